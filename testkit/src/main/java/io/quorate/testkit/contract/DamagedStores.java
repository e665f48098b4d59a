package io.quorate.testkit.contract;

import static io.quorate.testkit.contract.StorageCase.mustFail;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Damages copies of a store that has played {@link LongHistory}, and opens them.
 *
 * @param <S> the type of the state
 */
final class DamagedStores<S> {
    private static final List<FileDamage> SAMPLE =
            List.of(FileDamage.REMOVED, FileDamage.CUT_IN_HALF, FileDamage.MIDDLE_BLOCK_OVERWRITTEN);

    private final StoreCase<S> test;
    private final LongHistory<S> history;
    private final Path directory;
    private final Path original;

    /** Each copy is opened in the place of the store, in case its files contain their paths. */
    DamagedStores(StoreCase<S> test, Path directory) {
        this.test = test;
        this.history = new LongHistory<>(test);
        this.directory = directory;
        this.original = directory.resolveSibling("original");
    }

    /** Tries the damages, and deletes the store. */
    void check(int last, String ending) throws IOException {
        String story = "after commit " + last + " and " + ending;
        Files.move(directory, original);
        DirectoryCopy.make(original, directory);
        try (Store<S> store = test.open(directory)) {
            StoreHistory.assertPosition(store, last, story);
            history.assertWhole(store, false, story);
        }
        for (List<Path> target : targets(test.triesEveryStep || last < LongHistory.LARGE)) {
            for (FileDamage damage : test.triesEveryStep ? List.of(FileDamage.values()) : SAMPLE) {
                StoreFiles.delete(directory);
                DirectoryCopy.make(original, directory);
                for (Path file : target) {
                    damage.apply(directory.resolve(file));
                }
                String when = story + ", with " + target + " "
                        + damage.name().toLowerCase(Locale.ROOT).replace('_', ' ');
                // The first attempt must not hide the damage from the second, which a supervisor makes at once.
                if (isRefused(damage, when)) {
                    isRefused(damage, when + ", at the second attempt");
                }
            }
        }
        StoreFiles.delete(directory);
        StoreFiles.delete(original);
    }

    /** Returns the groups of files whose names differ only in numbers, and perhaps each of their files alone. */
    private List<List<Path>> targets(boolean alsoAlone) throws IOException {
        Map<String, List<Path>> kinds = new TreeMap<>();
        try (Stream<Path> all = Files.walk(original)) {
            for (Path file : all.filter(Files::isRegularFile)
                    .map(original::relativize)
                    .sorted()
                    .toList()) {
                kinds.computeIfAbsent(file.toString().replaceAll("\\d+", "0"), kind -> new ArrayList<>())
                        .add(file);
            }
        }
        List<List<Path>> targets = new ArrayList<>(kinds.values());
        for (List<Path> kind : kinds.values()) {
            if (alsoAlone && kind.size() > 1) {
                kind.forEach(file -> targets.add(List.of(file)));
            }
        }
        return targets;
    }

    private boolean isRefused(FileDamage damage, String when) {
        try (Store<S> store = test.open(directory)) {
            try {
                history.assertWhole(store, damage.overwrites(), when);
                return false;
            } catch (RuntimeException e) {
                mustFail(when + ", a read has thrown " + e + ". Then check", store::check);
                return true;
            }
        } catch (IOException e) {
            // Without a message, the operator sees the class, and one such as EOFException names the cause.
            if (e.getClass() == IOException.class || e.getMessage() != null) {
                assertThat(e.getMessage())
                        .as("the message for the operator in %s, %s", e, when)
                        .isNotBlank();
            }
            return true;
        } catch (RuntimeException e) {
            throw new AssertionError(when + ", the store must refuse with an IOException, but throws " + e, e);
        }
    }
}
