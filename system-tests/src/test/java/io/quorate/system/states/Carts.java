package io.quorate.system.states;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Records with lists, which commands copy, filter and return. */
final class Carts {
    record Cart(List<String> items) {}

    final TreeMap<String, Cart> carts = new TreeMap<>();

    enum Step {
        OPEN,
        ADD,
        CLOSE,
        COPY_SHALLOWLY,
        PRUNE_WITH_TO_LIST,
        RETURN_THE_CART
    }

    /** Throws on every replica while no cart is open. */
    record Do(Step step) implements Command<Carts, Cart> {
        @Override
        public Cart apply(Carts shop, Context context) {
            Cart cart = shop.carts.get("secret");
            switch (step) {
                case OPEN -> shop.carts.put("secret", new Cart(new ArrayList<>()));
                case ADD -> cart.items.add("tea");
                case CLOSE -> shop.carts.clear();
                case COPY_SHALLOWLY -> shop.carts.put("saved", new Cart(cart.items));
                case PRUNE_WITH_TO_LIST ->
                    shop.carts.put(
                            "secret", new Cart(cart.items.stream().limit(5).toList()));
                default -> {
                    return cart;
                }
            }
            return null;
        }
    }

    static StateMachine<Carts> machine() {
        return StateMachine.of(Carts::new)
                .command(1, Do.class)
                .value(2, Cart.class)
                .value(3, Step.class);
    }

    static Program<Carts> with(Step step) {
        return new Program<>(
                Carts::machine,
                Stream.of(Step.OPEN, Step.ADD, step, Step.CLOSE).map(Do::new).toList());
    }
}
