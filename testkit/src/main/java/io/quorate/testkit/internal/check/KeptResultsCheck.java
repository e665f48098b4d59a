package io.quorate.testkit.internal.check;

import io.quorate.api.Command;
import io.quorate.internal.format.Application;
import io.quorate.testkit.internal.check.MachineCopy.Entry;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.BaseStream;
import java.util.stream.IntStream;

/**
 * Checks that later commands change no result or answer that a client may still use. A replica cannot copy the answer of a read
 * function, and hands out the original of a result whose copy fails.
 */
final class KeptResultsCheck<S> extends SequenceCheck {
    private static final String ADVICE =
            "\nLater commands change it while the client uses it. Return a copy, for instance List.copyOf(...).";

    /** A value that a client has received, with its content at that time. */
    private record Kept(Supplier<String> name, Supplier<Object> content, Object original) {
        Kept(Supplier<String> name, Supplier<Object> content) {
            this(name, content, content.get());
        }

        boolean hasChanged() {
            try {
                return !content.get().equals(original);
            } catch (ConcurrentModificationException e) {
                return true; // A view, such as a subList.
            }
        }
    }

    private final Application<S> application;
    private final List<Function<? super S, ?>> reads;
    private final VisibleContent visible;

    KeptResultsCheck(CheckedRun<S> run, List<Function<? super S, ?>> reads, VisibleContent visible) {
        super(run, reads.isEmpty() ? Optional.empty() : Optional.of("the reads"));
        this.application = running.application.part(run.machine);
        this.reads = reads;
        this.visible = visible;
    }

    @Override
    Optional<String> violation(Sequence sequence) {
        List<Kept> kept = new ArrayList<>();
        replay(running, List.of());
        if (!applyAndKeep(sequence.before(), kept)) {
            return Optional.empty();
        }
        IntStream.range(0, reads.size())
                .forEach(position -> keepAnswer(position).ifPresent(kept::add));
        if (!applyAndKeep(sequence.after(), kept)) {
            return Optional.empty();
        }
        return kept.stream()
                .filter(Kept::hasChanged)
                .findFirst()
                .map(one -> one.name.get() + " contains a part of the state" + changedByLastCommand(sequence) + "."
                        + ADVICE);
    }

    private boolean applyAndKeep(List<Entry> entries, List<Kept> kept) {
        for (Entry entry : entries) {
            if (running.attempt(entry).isPresent()) {
                return false;
            }
            Object result = running.result();
            if (result != null
                    && !(result instanceof Number || result instanceof Boolean || result instanceof String)) {
                Command<?, ?> command = running.command(entry);
                kept.add(new Kept(
                        () -> "The result of " + name(entry),
                        () -> ByteBuffer.wrap(application.commands().encodeResult(command, result))));
            }
        }
        return true;
    }

    private Optional<Kept> keepAnswer(int position) {
        try {
            Object answer = application.ask(reads.get(position));
            return Optional.of(new Kept(
                    () -> "The answer of read " + (position + 1), () -> Texts.of(answer) + visible.of(answer)));
        } catch (RuntimeException | AssertionError e) {
            return Optional.empty(); // The read may expect the given order.
        }
    }

    /** In a shrunk sequence, the last command is the one that changes the value. */
    private String changedByLastCommand(Sequence sequence) {
        Map<String, String> after = Texts.ofStoredFields(running);
        replay(running, sequence.all().subList(0, sequence.size() - 1));
        return Differences.namesOfFields(Texts.ofStoredFields(running), after);
    }

    /** Checks that a value is not the state or one of its collections. Destroys the state. */
    static void checkIsCopy(MachineCopy<?> copy, Supplier<String> name, Object value) {
        String before = Texts.of(value);
        Supplier<String> failure = () -> name.get() + " is a part of the state: " + Texts.part(before, 0);
        if ((value != null && copy.isState(value)) || value instanceof BaseStream || value instanceof Iterator) {
            throw new AssertionError(failure.get() + ADVICE);
        }
        Kept kept = new Kept(name, () -> Texts.of(value), before);
        copy.fields().forEach((field, content) -> {
            if (ObjectGraph.isGroup(content)) {
                clear(content);
                if (kept.hasChanged()) {
                    throw new AssertionError(failure.get() + ", in the field " + field.getName() + "." + ADVICE);
                }
            }
        });
    }

    /** Removes the items of a group and of the groups in it, as later commands could. */
    private static void clear(Object value) {
        if (value instanceof Map<?, ?> map) {
            clear(map.values());
        } else if (value instanceof Collection<?> group) {
            group.forEach(KeptResultsCheck::clear);
            try {
                group.clear();
            } catch (UnsupportedOperationException e) {
                return; // Nothing can change this group.
            }
        }
    }
}
