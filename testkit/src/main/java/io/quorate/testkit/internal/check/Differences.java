package io.quorate.testkit.internal.check;

import io.quorate.testkit.internal.check.MachineCopy.Effect;
import io.quorate.testkit.internal.check.MachineCopy.Entry;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes how the effects of a command differ between two replicas. */
final class Differences {
    private static final String RULE =
            "\nEach replica runs this code, so it may use only the state, the context and the components of the command.";
    static final String CLOCK = RULE + " Use context.time() for leases, and context.date() for the calendar.";
    static final String RANDOM = RULE + " Use context.index() as a unique number, or choose the random value before"
            + " you propose the command, and put it into a component.";
    private static final String ORDER =
            "\nThe values are equal, but their order differs: use a TreeMap or a LinkedHashMap, not a HashMap or Map.of.";
    static final String VALUES =
            RULE + " Look for a clock, a random number, a static field, or the order of a HashMap or HashSet.";
    private static final String INSPECT =
            " If the store exports files, let Store.inspect write its keys and values in sorted order.";

    private final MachineCopy<?> scratch;

    /** Creates an object that loads snapshots into a copy, to read their fields. */
    Differences(MachineCopy<?> scratch) {
        this.scratch = scratch;
    }

    /** Returns the first difference, followed by a reason unless only an order differs. */
    String between(Entry entry, Effect one, Effect other, String reason) {
        if (!one.result().equals(other.result())) {
            return ofTexts("The result", result(entry, one), result(entry, other), reason);
        }
        return ofFields(fields(one), fields(other), reason)
                .orElse((one.state().equals(other.state())
                                ? "\nIt sets another timer."
                                : "\nThe snapshots differ."
                                        + (scratch.machine.store().isPresent() ? INSPECT : ""))
                        + reason);
    }

    private String result(Entry entry, Effect effect) {
        return Texts.deep(scratch.application
                .commands()
                .decodeResult(scratch.command(entry), effect.result().array()));
    }

    private Map<String, String> fields(Effect effect) {
        scratch.restart(effect);
        return Texts.ofStoredFields(scratch);
    }

    private static Stream<String> differing(Map<String, String> fields, Map<String, String> others) {
        return fields.keySet().stream().filter(name -> !fields.get(name).equals(others.get(name)));
    }

    /** Returns a phrase that names the fields whose texts differ, or nothing if there are none. */
    static String namesOfFields(Map<String, String> fields, Map<String, String> others) {
        String names = differing(fields, others).collect(Collectors.joining(" or "));
        return names.isEmpty() ? "" : ", in the field " + names;
    }

    static Optional<String> ofFields(Map<String, String> fields, Map<String, String> others, String reason) {
        return differing(fields, others)
                .findFirst()
                .map(name -> ofTexts("The field " + name, fields.get(name), others.get(name), reason));
    }

    /** An empty reason means that the caller knows the cause. */
    static String ofTexts(String what, String one, String other, String reason) {
        return ofTexts(what, one, other) + (isOnlyOrder(one, other) && !reason.isEmpty() ? ORDER : reason);
    }

    static boolean isOnlyOrder(String one, String other) {
        return Arrays.equals(
                one.chars().sorted().toArray(), other.chars().sorted().toArray());
    }

    /** Shows the first difference between two texts. */
    static String ofTexts(String what, String one, String other) {
        int from = Math.max(0, Arrays.mismatch(one.toCharArray(), other.toCharArray()) - Texts.SHOWN);
        return "\n" + what + " is " + Texts.part(one, from) + " on one replica, and " + Texts.part(other, from)
                + " on the other one.";
    }
}
