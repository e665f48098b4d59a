package io.quorate.testkit.mutant;

import io.quorate.testkit.internal.verdict.Verdicts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A program with a deliberate mistake. It replaces text in the sources, compiles them in memory, and loads the result
 * beside the correct program.
 *
 * <pre>
 * Mutant mutant = Mutant.of("counts itself before persisted", "Leader.java", "log.durable()", "log.last()");
 * ProtocolFactory wrong = mutant.load(Path.of("src/main/java"), ProtocolFactory.class, Making.class);
 *
 * final class Making implements Supplier&lt;ProtocolFactory&gt; { ... return new RaftFactory(); ... }
 * </pre>
 *
 * @param description a short description of the mistake
 * @param patches the replacements; at least one
 */
public record Mutant(String description, List<Patch> patches) {
    /**
     * One replacement.
     *
     * @param file the name of the source file, in the mutated package or in one below it; names with a directory, for
     *     instance {@code codec/Heads.java}, are relative to the mutated package
     * @param text the text to replace, which must occur exactly once
     * @param replacement the new text
     */
    public record Patch(String file, String text, String replacement) {}

    /** Copies the list. */
    public Mutant {
        patches = List.copyOf(patches);
    }

    /**
     * Creates a mutant with one replacement.
     *
     * @param description a short description of the mistake
     * @param file the name of the source file
     * @param text the text to replace, which must occur exactly once
     * @param replacement the new text
     * @return the mutant
     */
    public static Mutant of(String description, String file, String text, String replacement) {
        return new Mutant(description, List.of(new Patch(file, text, replacement)));
    }

    /**
     * Adds a replacement. It can remove a check that would find the mistake immediately.
     *
     * @param file the name of the source file
     * @param text the text to replace, which must occur exactly once
     * @param replacement the new text
     * @return a new mutant with all replacements
     */
    public Mutant and(String file, String text, String replacement) {
        List<Patch> more = new ArrayList<>(patches);
        more.add(new Patch(file, text, replacement));
        return new Mutant(description, more);
    }

    /**
     * Compiles the patched sources and loads them with the rest of their package and the packages below. Then the
     * supplier creates an object from these classes.
     *
     * @param sources the root directory of the sources, for instance {@code src/main/java}
     * @param type the type of the object, from a package that is not mutated
     * @param supplier a class in the mutated package, usually a test class, with a constructor without parameters;
     *     its whole package is loaded again and sees the mutated classes
     * @param <T> the type of the object
     * @return the object from the supplier
     * @throws IllegalStateException if a text does not occur exactly once, or the result does not compile; otherwise,
     *     a test would count a missing mutant as caught
     */
    public <T> T load(Path sources, Class<T> type, Class<? extends Supplier<? extends T>> supplier) {
        return load(sources, supplier.getPackageName(), type, supplier);
    }

    /**
     * Mutates a package that other packages use. The users are loaded again and see the mutated classes.
     *
     * @param sources the root directory of the mutated sources
     * @param mutated the name of the mutated package, which includes the packages below it
     * @param type the type of the object, from a package that is not loaded again
     * @param supplier a class with a constructor without parameters, in a package that uses the mutated one; its
     *     whole package is loaded again
     * @param users other packages that use the mutated one
     * @param <T> the type of the object
     * @return the object from the supplier
     * @throws IllegalStateException if a text does not occur exactly once, or the result does not compile
     */
    public <T> T load(
            Path sources,
            String mutated,
            Class<T> type,
            Class<? extends Supplier<? extends T>> supplier,
            String... users) {
        MutantSources patched = patch(sources, mutated);
        List<String> anew = new ArrayList<>(List.of(users));
        anew.add(mutated);
        MutantLoader loader = new MutantLoader(supplier, patched.compile(this), anew);
        return type.cast(loader.instance().get());
    }

    /**
     * Checks that the mutant still fits the sources. Compiles nothing, so a build that tries no mutants can afford it.
     *
     * @param sources the root directory of the mutated sources
     * @param mutated the name of the mutated package, which includes the packages below it
     * @throws IllegalStateException if a text does not occur exactly once
     */
    public void check(Path sources, String mutated) {
        patch(sources, mutated);
    }

    private MutantSources patch(Path sources, String mutated) {
        MutantSources patched = MutantSources.read(sources, mutated);
        patches.forEach(patch -> patched.patch(this, patch));
        return patched;
    }

    /**
     * Chooses the mutants that a test tries. A build may try only some of them, because each one needs a second or more.
     * With {@code -Dmutants.every=1}, the test tries all, and with {@code -Dmutants.named=TEXT} those with this text in
     * their description.
     *
     * @param every the normal build tries one mutant of this many
     * @param all all mutants
     * @return the chosen ones, the first one included
     */
    public static Stream<Mutant> sample(int every, Stream<Mutant> all) {
        String named = System.getProperty("mutants.named", "");
        int step = named.isEmpty() ? Integer.getInteger("mutants.every", every) : 1;
        List<Mutant> matching =
                all.filter(mutant -> mutant.description.contains(named)).toList();
        return IntStream.range(0, matching.size()).filter(i -> i % step == 0).mapToObj(matching::get);
    }

    /**
     * Runs the tests of a contract one after the other, without JUnit. A full heap or a class that cannot be loaded is
     * not a failure of a clause, so this method throws such errors. A skipped test is no failure either.
     *
     * @param contract an object of a contract's subclass, whose module may have a mistake
     * @return the name of the first test that fails; empty if all succeed
     */
    public static Optional<String> brokenClause(Object contract) {
        return Verdicts.failures(contract).map(Map.Entry::getKey).findFirst();
    }

    @Override
    public String toString() {
        return description;
    }
}
