package shop.commands;

import io.quorate.api.Command;
import io.quorate.api.Context;
import shop.state.Stock;

/** A public record in an exported package, which need not be open. */
public record Deliver(long count) implements Command<Stock, Long> {
    @Override
    public Long apply(Stock stock, Context context) {
        return stock.add(count);
    }
}
