package io.quorate.testkit.internal.check;

import io.quorate.api.Query;
import io.quorate.testkit.internal.check.MachineCopy.Entry;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Finds losses that only a read would notice: a property that a codec or a mapping drops, and a transient collection that
 * {@code @AfterLoad} builds differently than the commands do. A transient collection that nothing rebuilds may be a cache, so it
 * fails the check only if one of the application's queries then has another answer.
 */
final class RestoredValuesCheck<S> extends SequenceCheck {
    private final CheckedRun<S> run;
    private final MachineCopy<S> control;
    private final VisibleContent content;
    private final S withoutHooks;
    private final List<Query<?, ?>> queries;
    private final Set<Field> rebuilt = new HashSet<>();
    private final Set<Field> emptied = new LinkedHashSet<>();

    RestoredValuesCheck(CheckedRun<S> run, VaryingCalls code) {
        super(run, Optional.of("a restart from a snapshot"));
        this.run = run;
        this.control = new MachineCopy<>(run.machine);
        this.withoutHooks = run.machine.empty();
        this.content = new VisibleContent(code, withoutHooks.getClass());
        this.queries = SampleQueries.of(run);
    }

    /** Restarts after each command of the sample and after all commands, and warns of the collections that may be caches. */
    void checkAll(OtherOrders orders, Consumer<String> warnings) {
        if (control.fields().entrySet().stream().noneMatch(field -> isCompared(field.getKey(), field.getValue()))) {
            return;
        }
        List<Entry> entries = orders.sampleTwice();
        for (int length = 1; length <= entries.size(); length++) {
            check(new Sequence(entries.subList(0, length), List.of()));
        }
        check(new Sequence(run.log(), List.of()));
        emptied.forEach(
                field -> warnings.accept(
                        "commands fill the transient field " + field.getName() + " of "
                                + field.getDeclaringClass().getName()
                                + ", but a restart loses its content. If reads use it, rebuild it in a method with"
                                + " @AfterLoad. If it is only a cache, pass your reads to the check, which then compares their answers instead"));
    }

    /** Generated formats lose nothing. A transient heap may contain outdated elements on purpose. */
    private boolean isCompared(Field field, Object value) {
        return Modifier.isTransient(field.getModifiers())
                ? ObjectGraph.isGroup(value) && !(value instanceof Queue)
                : !field.isSynthetic() && !ReloadedMachine.isExact(run.machine);
    }

    @Override
    Optional<String> violation(Sequence sequence) {
        if (!replay(running, sequence.before())) {
            return Optional.empty();
        }
        try {
            run.restarted.restart(running.effect());
        } catch (SnapshotFailure e) {
            return Optional.of(e.explain(running));
        }
        return running.fields().entrySet().stream()
                .filter(field -> isCompared(field.getKey(), field.getValue()))
                .flatMap(field -> compare(field.getKey(), sequence).stream())
                .findFirst();
    }

    private Optional<String> compare(Field field, Sequence sequence) {
        String before = content.of(running.fields().get(field));
        String after = content.of(run.restarted.fields().get(field));
        boolean isTransient = Modifier.isTransient(field.getModifiers());
        if (isTransient && !after.equals("[]") && !after.equals(content.of(ObjectGraph.read(field, withoutHooks)))) {
            rebuilt.add(field);
        }
        // What also differs without a restart, such as a local timestamp, is not the fault of the snapshot.
        if (before.equals(after)
                || !replay(control, sequence.before())
                || !before.equals(content.of(control.fields().get(field)))) {
            return Optional.empty();
        }
        String difference = "A restart from a snapshot changes the state."
                + Differences.ofTexts("The field " + field.getName(), before, after);
        if (!isTransient) {
            return Optional.of(
                    difference
                            + "\nLet the codec or mapping store this property, or declare it transient if a restart may lose it.");
        } else if (rebuilt.contains(field)) {
            return Optional.of(
                    difference
                            + "\nEach command must leave this transient field exactly as the @AfterLoad method would build it.");
        }
        emptied.add(field);
        return queries.stream()
                .filter(this::hasAnotherAnswer)
                .findFirst()
                .map(query -> difference + "\nThe query " + query
                        + " then has another answer. Rebuild this transient field in a method with @AfterLoad.");
    }

    private boolean hasAnotherAnswer(Query<?, ?> query) {
        String expected = answer(running, query);
        return expected.equals(answer(control, query)) && !expected.equals(answer(run.restarted, query));
    }

    private String answer(MachineCopy<?> copy, Query<?, ?> query) {
        try {
            return content.of(copy.application.answer(query));
        } catch (RuntimeException e) {
            return e.getClass().getName();
        }
    }
}
