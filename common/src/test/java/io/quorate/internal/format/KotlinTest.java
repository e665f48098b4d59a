package io.quorate.internal.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import kotlin.Lazy;
import kotlin.Metadata;
import kotlin.Pair;
import kotlin.Unit;
import kotlin.collections.ArrayDeque;
import kotlin.jvm.JvmRecord;
import org.intellij.lang.annotations.Pattern;
import org.jetbrains.annotations.NotNull;
import org.jetbrains.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Imitates the output of the Kotlin compiler. The tests in {@code examples/applications/kotlin} use the compiler itself. */
class KotlinTest {
    static class Holder<T> {
        T value;
    }

    static final class Empty {}

    @JvmRecord
    @Metadata
    record Order(List<? extends String> notes) {}

    @Metadata
    static final class Close implements Command<Empty, Unit> {
        static final Close INSTANCE = new Close();
        static final List<String> NAMES = new ArrayList<>(List.of("close", "shut"));

        @Override
        public Unit apply(Empty state, Context context) {
            return Unit.INSTANCE;
        }
    }

    @Metadata
    static final class Tally {
        static final Tally INSTANCE = new Tally();
        static int count;
    }

    @Metadata
    static final class Names {
        static final Names INSTANCE = new Names();
        static final List<String> ALL = new ArrayList<>();
    }

    @Metadata
    abstract static class Counted {
        int uses;
    }

    @Metadata
    static final class Heir extends Counted {
        static final Heir INSTANCE = new Heir();
    }

    @Metadata
    static final class Circle extends Counted {}

    @Metadata
    static final class Ping {}

    private static void refused(StateMachine<?> machine, String... advice) {
        assertThatThrownBy(() -> new Application<>(machine))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll(advice);
    }

    @Test
    void anObjectAndUnitAreDecodedAsThemselves() {
        CommandFormat format = new Application<>(StateMachine.of(Empty::new).command(1, Close.class)).commands();

        assertThat(format.decode(ByteBuffer.wrap(format.encode(Close.INSTANCE))))
                .isSameAs(Close.INSTANCE);
        assertThat(format.decodeResult(Close.INSTANCE, format.encodeResult(Close.INSTANCE, Unit.INSTANCE)))
                .isSameAs(Unit.INSTANCE);
    }

    @Test
    void anObjectAndARecordNeedANumber() {
        refused(StateMachine.of(() -> new Holder<Order>() {}), "add .value(NUMBER, Order::class.java) to");
        refused(StateMachine.of(() -> new Holder<Close>() {}), "add .value(NUMBER, Close::class.java) to");
    }

    @Test
    void anObjectWithStateIsRefused() {
        refused(StateMachine.of(() -> new Holder<Tally>() {}).value(20, Tally.class), "property count can change");
        refused(StateMachine.of(() -> new Holder<Names>() {}).value(20, Names.class), "property ALL can change");
        refused(StateMachine.of(() -> new Holder<Heir>() {}).value(20, Heir.class), "property uses can change");
        refused(StateMachine.of(() -> Tally.INSTANCE), "declare it as a class");
    }

    @Test
    void theAdviceForAClassIsInKotlin() {
        refused(StateMachine.of(() -> new Holder<Ping>() {}), "data object Ping");
        refused(
                StateMachine.of(() -> new Holder<Circle>() {}),
                "@JvmRecord data class Circle",
                "make its superclass an interface");
    }

    @Test
    void theAdviceDoesNotAskToRewriteTheLibrary() {
        class Waiting {
            final ArrayDeque<String> names = new ArrayDeque<>();
        }
        refused(StateMachine.of(Waiting::new), "import java.util.ArrayDeque");
        refused(StateMachine.of(() -> new Holder<ArrayDeque<String>>() {}), "import java.util.ArrayDeque");
        refused(StateMachine.of(() -> new Holder<Pair<String, Long>>() {}), "data class of your own");
        refused(StateMachine.of(() -> new Holder<Lazy<String>>() {}), "get() =", "@delegate:Transient");
        refused(StateMachine.of(() -> new Holder<kotlin.UInt>() {}), "nor an enum: store it as");
    }

    @Test
    void aClientMaySendNullWhereTheConstructorAcceptsIt() {
        record InJava(String note) {}
        assertThat(Nulls.find(new Order(null), Set.of())).isEmpty();
        assertThat(Nulls.find(new Order(Collections.singletonList(null)), Set.of()))
                .contains("an item in component notes of Order");
        assertThat(Nulls.find(new InJava(null), Set.of())).isPresent();
    }

    @Metadata
    static class Person {
        @NotNull
        String name = "n";

        @Pattern(".*")
        @Nullable
        String note;
    }

    @Test
    void aClientMaySendNullOnlyInTheNullableFieldsOfAPlainClass() {
        class Customer extends Person {}
        Person person = new Customer();

        assertThat(Nulls.find(person, Set.of(Customer.class))).isEmpty();
        person.name = null;
        assertThat(Nulls.find(person, Set.of(Customer.class))).contains("field name of Customer");
    }

    @Test
    void theAdviceForAClassNamesTheCodec() {
        assertThat(TypeAdvice.of(Holder.class)).contains("Codec", ".value(NUMBER, Holder.class, CODEC)");
        assertThat(TypeAdvice.of(Circle.class)).contains(".value(NUMBER, Circle::class.java, CODEC)");
    }
}
