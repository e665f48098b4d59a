package shop.narrow.commands;

import io.quorate.api.Command;
import io.quorate.api.Context;
import shop.narrow.Till;

/** A public record in a package that is exported only to {@code io.quorate}. */
public record Pay(long cents) implements Command<Till, Long> {
    @Override
    public Long apply(Till till, Context context) {
        return till.add(cents);
    }
}
