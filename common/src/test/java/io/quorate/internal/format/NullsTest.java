package io.quorate.internal.format;

import static java.util.Collections.singletonList;
import static java.util.Collections.singletonMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NullsTest {
    /** As in JSpecify. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.TYPE_USE)
    @interface Nullable {}

    interface Jakarta {
        @Retention(RetentionPolicy.RUNTIME)
        @interface Nullable {}
    }

    interface OnMethod {
        @Retention(RetentionPolicy.RUNTIME)
        @Target(ElementType.METHOD)
        @interface Nullable {}
    }

    interface OnParameter {
        @Retention(RetentionPolicy.RUNTIME)
        @Target(ElementType.PARAMETER)
        @interface Nullable {}
    }

    interface OnField {
        @Retention(RetentionPolicy.RUNTIME)
        @Target(ElementType.FIELD)
        @interface Nullable {}
    }

    interface OnComponent {
        @Retention(RetentionPolicy.RUNTIME)
        @Target(ElementType.RECORD_COMPONENT)
        @interface Nullable {}
    }

    @Retention(RetentionPolicy.RUNTIME)
    @interface Other {}

    record Box<T extends @Nullable Object>(T value, List<T> more) {}

    private static final List<String> WITH_NULL = singletonList(null);

    private static Optional<String> find(Object value) {
        return Nulls.find(value, Set.of());
    }

    @Test
    void anAnnotationWithAnyTargetAllowsNullInItsComponentOnly() {
        record All(
                @Nullable String a,
                @Jakarta.Nullable String b,
                @OnMethod.Nullable String c,
                @OnParameter.Nullable String d,
                @OnField.Nullable String e,
                @OnComponent.Nullable String f,
                @Other String plain) {}

        assertThat(find(new All(null, null, null, null, null, null, ""))).isEmpty();
        assertThat(find(new All("", "", "", "", "", "", null))).contains("component plain of All");
    }

    @Test
    void aCollectionAndItsItemsAreDeclaredSeparately() {
        record Items(List<@Nullable String> list) {}
        record Whole(@Nullable List<String> list) {}
        record Values(Optional<Map<String, List<? extends @Nullable String>>> map) {}

        assertThat(find(new Items(WITH_NULL))).isEmpty();
        assertThat(find(new Items(null))).contains("component list of Items");
        assertThat(find(new Whole(null))).isEmpty();
        assertThat(find(new Whole(WITH_NULL))).contains("an item in component list of Whole");
        assertThat(find(new Values(Optional.of(singletonMap("k", WITH_NULL))))).isEmpty();
        assertThat(find(new Values(Optional.of(singletonMap("k", null))))).isPresent();
        assertThat(find(new Values(Optional.of(singletonMap(null, WITH_NULL))))).isPresent();
    }

    @Test
    void anArrayAndItsElementsAreDeclaredSeparately() {
        record Elements(@Nullable String[] array) {}
        record Whole(
                String @Nullable [] array,
                @Jakarta.Nullable String[] other,
                @Nullable byte[] bytes) {}

        assertThat(find(new Elements(new String[1]))).isEmpty();
        assertThat(find(new Elements(null))).isPresent();
        assertThat(find(new Whole(null, null, null))).isEmpty();
        assertThat(find(new Whole(new String[1], null, null))).isPresent();
        assertThat(find(new Whole(null, new String[1], null))).isPresent();
    }

    @Test
    void theTypeArgumentOfARecordDecidesAboutItsComponents() {
        record Boxes(Box<@Nullable String> loose, @Nullable Box<String> strict) {}
        Box<String> empty = new Box<>(null, WITH_NULL);

        assertThat(find(new Boxes(empty, null))).isEmpty();
        assertThat(find(new Boxes(empty, empty))).contains("component value of Box in component strict of Boxes");
        assertThat(find(new Boxes(new Box<>("", null), null))).isPresent();
    }

    static final class State {}

    interface Nothing extends Command<State, Void> {
        @Override
        default Void apply(State state, Context context) {
            return null;
        }
    }

    interface Before {
        record Put(String text, List<String> list, String[] array) implements Nothing {}
    }

    interface After {
        record Put(@Jakarta.Nullable String text, List<@Nullable String> list, String @Nullable [] array)
                implements Nothing {}
    }

    @Test
    void annotationsChangeNoStoredShape() {
        assertThat(new Application<>(StateMachine.of(State::new).command(1, After.Put.class))
                        .shape()
                        .text())
                .contains("list")
                .isEqualTo(new Application<>(StateMachine.of(State::new).command(1, Before.Put.class))
                        .shape()
                        .text());
    }
}
