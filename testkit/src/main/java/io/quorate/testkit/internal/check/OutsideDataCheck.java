package io.quorate.testkit.internal.check;

import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import io.quorate.internal.format.Application;
import io.quorate.internal.format.EmptyState;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Watches what all copies of a state share: static fields and injected objects. Comparing copies cannot find data there, but an
 * empty state gives it away when its fields or answers change with the commands of another state.
 */
final class OutsideDataCheck<S> {
    private static final int MAX_LOOKS = 20;

    private final VisibleContent content;
    private final boolean hasReads;
    private final Map<Field, List<String>> initialContent = new LinkedHashMap<>();
    private final Map<String, Supplier<?>> questions = new LinkedHashMap<>();
    private final Map<String, String> initialAnswers = new HashMap<>();
    private final Set<Field> changed = new LinkedHashSet<>();
    private final Set<Field> filled = new LinkedHashSet<>();
    private final List<String> steps = new ArrayList<>();
    private Optional<S> untouched = Optional.empty();
    private Optional<EmptyState> stored = Optional.empty();
    private Optional<String> failure = Optional.empty();

    /** Takes the first look. Call this before any command runs. */
    OutsideDataCheck(
            StateMachine<S> machine,
            VisibleContent content,
            List<Query<?, ?>> queries,
            List<Function<? super S, ?>> reads) {
        this.content = content;
        this.hasReads = !reads.isEmpty();
        if (machine.store().isPresent() || machine.snapshots().isPresent()) {
            return;
        }
        Application<S> empty = new Application<>(machine);
        S state = empty.ask(same -> same);
        S other = machine.empty();
        untouched = Optional.of(state);
        stored = Optional.of(new EmptyState(machine));
        ObjectGraph.allFields(state.getClass())
                .filter(field -> isOutside(field, state, other) && mayHoldData(ObjectGraph.read(field, state)))
                .forEach(field -> initialContent.put(field, contentOf(field)));
        if (!initialContent.isEmpty()) {
            queries.forEach(query -> questions.put("the query " + query, () -> empty.answer(query)));
            reads.forEach(read -> questions.put("read " + (reads.indexOf(read) + 1), () -> empty.ask(read)));
            questions.forEach((name, question) -> initialAnswers.put(name, content.ofAnswer(question)));
        }
    }

    private static boolean isOutside(Field field, Object state, Object other) {
        if (Modifier.isStatic(field.getModifiers())) {
            return !field.isSynthetic();
        }
        Object value = ObjectGraph.read(field, state);
        boolean isOmitted = Modifier.isTransient(field.getModifiers())
                || (field.isSynthetic()
                        && ObjectGraph.instanceFields(state.getClass()).stream()
                                .noneMatch(own -> !own.isSynthetic() && ObjectGraph.read(own, state) == value));
        return isOmitted && !field.getType().isPrimitive() && value != null && value == ObjectGraph.read(field, other);
    }

    /** The objects of libraries are services, such as loggers and metrics. */
    private boolean mayHoldData(Object value) {
        return value == null || ObjectGraph.isOfJdk(value.getClass()) || content.isOfApplication(value.getClass());
    }

    private List<String> contentOf(Field field) {
        try {
            return ObjectGraph.reachableFrom(ObjectGraph.read(field, untouched.orElseThrow())).stream()
                    .filter(one -> one instanceof CharSequence
                            || one instanceof Number
                            || one instanceof Boolean
                            || one instanceof Enum)
                    .map(Object::toString)
                    .sorted()
                    .toList();
        } catch (RuntimeException e) {
            return List.of(); // Another test may be changing it.
        }
    }

    /** Looks again after one of the first commands, because a later one may remove the data again. */
    void afterCommand(Supplier<String> command) {
        checkStoredFields(() -> "\nIt has changed after this command: " + command.get());
        if (initialContent.isEmpty() || steps.size() >= MAX_LOOKS || failure.isPresent()) {
            return;
        }
        steps.add(command.get());
        initialContent.forEach((field, initial) -> {
            List<String> now = contentOf(field);
            if (!now.equals(initial)) {
                changed.add(field);
                Object value = ObjectGraph.read(field, untouched.orElseThrow());
                if (ObjectGraph.isGroup(value) || (value != null && !ObjectGraph.isOfJdk(value.getClass()))) {
                    filled.add(field);
                }
            }
        });
        failure = questions.keySet().stream()
                .filter(name -> !changed.isEmpty()
                        && !content.ofAnswer(questions.get(name)).equals(initialAnswers.get(name)))
                .findFirst()
                .map(name -> "The answer of " + name + " comes from outside the state, so a restart changes it."
                        + causes() + "\nThis sequence shows it: " + String.join(", ", steps));
    }

    /** Fails if commands have changed an object with which a stored field begins. */
    void checkStoredFields() {
        checkStoredFields(() -> "");
    }

    private void checkStoredFields(Supplier<String> when) {
        Optional<String> place = stored.flatMap(EmptyState::changedField);
        if (place.isPresent()) {
            stored = Optional.empty(); // A later look must not replace this failure.
            throw new AssertionError("The " + place.get()
                    + " is initialized with an object that all states in this process share, such as an injected bean or a"
                    + " static default, and that object has changed. A failed command cannot be undone in it, and after a load"
                    + " from a snapshot, commands change a copy instead. Let each state create its own object, and read it"
                    + " through the replica." + when.get());
        }
    }

    /** Fails if a new state begins with other values than the first one. */
    void checkInitialValues() {
        stored.flatMap(EmptyState::varyingField).ifPresent(place -> {
            throw new AssertionError(
                    "The " + place + " has another initial value in each new state, so replicas differ from the"
                            + " beginning. Initialize it with a constant, and let a command set the value.");
        });
    }

    /** Returns a line for each changed field. */
    String causes() {
        return changed.stream().map(field -> "\n" + cause(field)).collect(Collectors.joining());
    }

    private static String cause(Field field) {
        return Modifier.isStatic(field.getModifiers())
                ? "Commands change the static field " + field.getName()
                        + ", which snapshots omit. Remove static, or copy a default before you store it."
                : "Commands change an injected object in the field " + field.getName()
                        + ", which snapshots omit. Keep its data in stored fields.";
    }

    /**
     * Fails if an answer or a Kotlin delegate has changed. Without reads, it is unknown whether a changed collection or bean holds data.
     * A captured one may be a test's record of events.
     */
    void finish(Consumer<String> warnings) {
        if (failure.isPresent()) {
            throw new AssertionError(failure.get());
        }
        for (Field field : filled) {
            if (field.getName().startsWith("$$delegate_")) {
                throw new AssertionError(cause(field) + " It is the object after Kotlin's 'by' in "
                        + field.getDeclaringClass().getName() + ". Let each state create it, in a property.");
            } else if (!hasReads) {
                warnings.accept(cause(field) + " If a restart may lose it, pass your reads to the check.");
            } else if (field.isSynthetic() && ObjectGraph.isGroup(ObjectGraph.read(field, untouched.orElseThrow()))) {
                warnings.accept(cause(field));
            }
        }
    }
}
