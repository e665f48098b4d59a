package io.quorate.system.compatibility.programs;

import static org.assertj.core.api.Assertions.fail;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The list of what programs rely on apart from Java signatures. It has one item on each line. */
final class ItemList {
    static final String FILE = "offered-to-programs.txt";

    private final Set<String> items = new TreeSet<>();

    ItemList(List<String> lines) {
        lines.stream().filter(line -> !line.isBlank() && !line.startsWith("#")).forEach(items::add);
    }

    /** Fails unless the build offers exactly the items of this list. */
    void requireOffered(Set<String> offered) {
        // A command that requires nothing any more still accepts all calls that it accepted before.
        List<String> notRelaxed = items.stream()
                .filter(item -> !offered.contains(item.replaceFirst("^(command .*) requires .*", "$1")))
                .toList();
        String missing = without(notRelaxed, offered);
        String added = without(offered, items);
        if (!missing.isEmpty()) {
            fail("Programs rely on these items of " + FILE + ", but the build no longer offers them:\n" + missing
                    + "\nRestore them. If users gain from the change, update the list and " + DeliberateBreaks.FILE
                    + "."
                    + (added.isEmpty() ? "" : " These items are new:\n" + added));
        }
        if (!added.isEmpty()) {
            fail("The build offers new items. Add these lines to " + FILE + "; the next release promises them:\n"
                    + added);
        }
    }

    /** Returns the items of an earlier list that this one lacks. */
    List<String> removedSince(ItemList earlier) {
        return earlier.items.stream().filter(item -> !items.contains(item)).toList();
    }

    private static String without(Collection<String> all, Set<String> others) {
        return String.join(
                "\n",
                all.stream().filter(item -> !others.contains(item)).sorted().toList());
    }
}
