package io.quorate.internal.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.StateMachine;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A record whose module exports its package without opening it, so that only its accessors can be read. */
class ClosedRecordTest {
    static final class State {
        IntSupplier cart;
    }

    private static Class<?> compileCart(Path directory) throws Exception {
        Path module = Files.writeString(directory.resolve("module-info.java"), "module shop { exports shop; }");
        Path cart = Files.writeString(directory.resolve("Cart.java"), """
                package shop;
                import java.util.List;
                public record Cart(List<String> items) implements java.util.function.IntSupplier {
                    public List<String> items() { return List.copyOf(items); }
                    public int getAsInt() { items.add("x"); return items.size(); }
                }
                """);
        Path classes = directory.resolve("classes");
        ToolProvider.findFirst("javac")
                .orElseThrow()
                .run(
                        System.out,
                        System.err,
                        "-proc:none",
                        "-d",
                        classes.toString(),
                        module.toString(),
                        cart.toString());
        ModuleLayer boot = ModuleLayer.boot();
        return boot.defineModulesWithOneLoader(
                        boot.configuration().resolve(ModuleFinder.of(classes), ModuleFinder.of(), Set.of("shop")), null)
                .findLoader("shop")
                .loadClass("shop.Cart");
    }

    @Test
    void itsListStaysModifiableIfItsAccessorReturnsAnUnmodifiableCopy(@TempDir Path directory) throws Exception {
        Class<?> type = compileCart(directory);
        StateMachine<State> machine = StateMachine.of(State::new).value(1, type);
        IntSupplier cart = (IntSupplier) type.getConstructor(List.class).newInstance(new ArrayList<>(List.of("a")));

        State loaded = Snapshots.restarted(Snapshots.with(machine, s -> s.cart = cart), machine);

        assertThat(loaded.cart.getAsInt()).isEqualTo(2);
    }
}
