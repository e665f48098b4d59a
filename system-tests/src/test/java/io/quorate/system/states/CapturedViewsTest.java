package io.quorate.system.states;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Quorate;
import io.quorate.api.AfterLoad;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Replica;
import io.quorate.api.StateMachine;
import io.quorate.testkit.StateMachineCheck;
import io.quorate.testkit.TestCluster;
import io.quorate.testkit.internal.life.SimDisasters;
import io.quorate.testkit.sim.SimCluster;
import io.quorate.testkit.sim.SimSetup;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A state captures a view of a stored map, as Kotlin's {@code by map.values} does. The map's values have a cache, as in protobuf. */
class CapturedViewsTest {
    static final class Title {
        private final String text;
        private String cachedEncoding;

        Title(String text) {
            this.text = text;
        }

        String encode() {
            cachedEncoding = cachedEncoding == null ? text.strip() : cachedEncoding;
            return cachedEncoding;
        }
    }

    abstract static class Shelf {
        final TreeMap<String, Title> byKey;

        Shelf(TreeMap<String, Title> byKey) {
            this.byKey = byKey;
        }

        void put(String text) {
            byKey.put(text, new Title(text));
        }

        abstract Collection<Title> titles();
    }

    record Put(String text) implements Command<Shelf, Void> {
        @Override
        public Void apply(Shelf shelf, Context context) {
            shelf.put(text);
            return null;
        }
    }

    @Test
    void aViewSurvivesASnapshot() {
        assertSurvives(() -> {
            TreeMap<String, Title> map = new TreeMap<>();
            Collection<Title> view = map.values();
            return new Shelf(map) {
                @Override
                Collection<Title> titles() {
                    return view;
                }
            };
        });
    }

    @Test
    void aViewBesideAHookSurvivesASnapshot() {
        assertSurvives(() -> {
            TreeMap<String, Title> map = new TreeMap<>();
            Collection<Title> view = map.values();
            return new Shelf(map) {
                @AfterLoad
                void unrelated() {}

                @Override
                Collection<Title> titles() {
                    return view;
                }
            };
        });
    }

    @Test
    void aListOfItsOwnIsNoViewEvenIfItKeepsItsSize() {
        TestCluster<Shelf> cluster = withOneTitle(() -> {
            List<Title> latest = new ArrayList<>(List.of(new Title("")));
            return new Shelf(new TreeMap<>()) {
                @Override
                void put(String text) {
                    latest.set(0, new Title(text));
                }

                @Override
                Collection<Title> titles() {
                    return latest;
                }
            };
        });

        assertThatThrownBy(() -> cluster.replica("n1").snapshot().join()).hasMessageContaining("val$latest");
    }

    static Stream<Supplier<Collection<Title>>> ownCollections() {
        return Stream.of(
                ArrayList::new,
                HashSet::new,
                () -> new TreeSet<>(Comparator.comparing(Title::encode)),
                ConcurrentHashMap::newKeySet,
                LinkedBlockingQueue::new,
                () -> Collections.synchronizedList(new ArrayList<>()),
                () -> new ArrayList<>() {});
    }

    @ParameterizedTest
    @MethodSource("ownCollections")
    void anEmptyCollectionOfAnyKindPreventsTheStart(Supplier<Collection<Title>> kind) {
        assertIsRefused("val$own", () -> {
            Collection<Title> own = kind.get();
            return new Shelf(new TreeMap<>()) {
                @AfterLoad
                void unrelated() {}

                @Override
                void put(String text) {
                    own.add(new Title(text));
                }

                @Override
                Collection<Title> titles() {
                    return own;
                }
            };
        });
    }

    @Test
    void aHookIsNotTrustedToRebuildACapturedList() {
        assertIsRefused("val$listed", () -> {
            List<Title> listed = new ArrayList<>();
            return new Shelf(new TreeMap<>()) {
                @AfterLoad
                void rebuild() {
                    listed.addAll(byKey.values());
                }

                @Override
                Collection<Title> titles() {
                    return listed;
                }
            };
        });
    }

    static Stream<Supplier<Collection<Title>>> collectionsWithoutOwnData() {
        List<Title> eventsOfTheTest = new ArrayList<>();
        return Stream.of(
                () -> eventsOfTheTest,
                () -> Stream.<Title>empty().toList(),
                () -> Collections.unmodifiableList(new ArrayList<>()),
                () -> new TreeSet<>(Comparator.comparing(Title::encode)).tailSet(new Title("A")),
                () -> new ArrayList<>(List.of(new Title("a constant"))));
    }

    @ParameterizedTest
    @MethodSource("collectionsWithoutOwnData")
    void aCollectionThatHoldsNoDataOfTheStateIsAllowed(Supplier<Collection<Title>> kind) {
        TestCluster<Shelf> cluster = withOneTitle(() -> {
            Collection<Title> captured = kind.get();
            return new Shelf(new TreeMap<>()) {
                @Override
                Collection<Title> titles() {
                    return captured;
                }
            };
        });

        cluster.restartFromSnapshot("n1");
        cluster.restartFromSnapshot("n1");

        assertThat(cluster.replica("n1")
                        .read(shelf -> shelf.byKey.size())
                        .join()
                        .orThrow())
                .isOne();
    }

    /** The cure for a captured list. */
    static final class ListedShelf extends Shelf {
        final List<Title> listed = new ArrayList<>();

        ListedShelf() {
            super(new TreeMap<>());
        }

        @Override
        void put(String text) {
            listed.add(new Title(text));
        }

        @Override
        Collection<Title> titles() {
            return listed;
        }
    }

    @Test
    void theLogKeepsTheItemsOfACapturedListUntilItIsAField() {
        TestCluster<Shelf> cluster = withOneTitle(() -> capturing(List.of(new Title("Preface"))));
        assertThatThrownBy(() -> cluster.replica("n1").snapshot().join()).hasMessageContaining("val$listed");
        cluster.stop("n1");
        assertThatThrownBy(() -> cluster.restart("n1", machine(() -> capturing(List.of()))))
                .hasStackTraceContaining("val$listed");

        cluster.restart("n1", machine(ListedShelf::new));
        cluster.restartFromSnapshot("n1");

        var titles = cluster.replica("n1").read(shelf -> List.copyOf(shelf.titles()));
        assertThat(titles.join().orThrow()).map(Title::encode).containsExactly("Emma");
    }

    @Test
    @SuppressWarnings("unchecked")
    void aBackupOpensOnceTheCapturedListIsAField(@TempDir Path directory) {
        SimSetup setup = SimSetup.of(Quorate.with().protocol("raft"), 1).withNodes(1);
        Supplier<Shelf> old = () -> {
            List<Title> listed = new ArrayList<>(List.of(new Title("Preface")));
            return new Shelf(new TreeMap<>()) {
                @Override
                Collection<Title> titles() {
                    return listed;
                }
            };
        };
        SimCluster sim = new SimCluster(setup, Optional.of(machine(old)));
        Supplier<Replica<Shelf>> replica =
                () -> (Replica<Shelf>) (Replica<?>) sim.replica("n1").orElseThrow();
        sim.runFor(5_000);
        replica.get().propose(new Put("Emma"));
        sim.runFor(100);
        SimDisasters disasters = new SimDisasters(sim);
        disasters.backUp("n1", directory.resolve("backup"));
        sim.crash("n1");
        sim.restart("n1", machine(ListedShelf::new));

        disasters.restore(directory.resolve("backup"), "restored");
        sim.runFor(5_000);

        var content = replica.get().read(shelf -> shelf.getClass().getSimpleName() + shelf.byKey.keySet());
        sim.runFor(100);
        assertThat(content.getNow(null).orThrow()).isEqualTo("ListedShelf[Emma]");
    }

    @Test
    void aFilledCacheDoesNotHideALaterLoss() {
        TestCluster<Shelf> cluster = withOneTitle(() -> {
            List<Title> known = new ArrayList<>(List.of(new Title("Emma")));
            return new Shelf(new TreeMap<>()) {
                @Override
                void put(String text) {
                    if (known.stream().map(Title::encode).noneMatch(text::equals)) {
                        known.add(new Title(text));
                    }
                }

                @Override
                Collection<Title> titles() {
                    return known;
                }
            };
        });
        cluster.replica("n1").snapshot().join();

        cluster.replica("n1").propose(new Put("Persuasion")).join().orThrow();

        assertThatThrownBy(() -> cluster.replica("n1").snapshot().join()).hasMessageContaining("val$known");
    }

    private static Shelf capturing(List<Title> first) {
        List<Title> listed = new ArrayList<>(first);
        return new Shelf(new TreeMap<>()) {
            @Override
            void put(String text) {
                listed.add(new Title(text));
            }

            @Override
            Collection<Title> titles() {
                return listed;
            }
        };
    }

    private static void assertIsRefused(String field, Supplier<Shelf> empty) {
        assertThatThrownBy(() -> TestCluster.of(1, machine(empty)))
                .hasStackTraceContaining(field)
                .hasStackTraceContaining("Declare the collection as a field of the state");
    }

    private static void assertSurvives(Supplier<Shelf> empty) {
        check(empty);
        TestCluster<Shelf> cluster = withOneTitle(empty);

        cluster.restartFromSnapshot("n1");

        var titles = cluster.replica("n1").read(shelf -> List.copyOf(shelf.titles()));
        assertThat(titles.join().orThrow()).map(Title::encode).containsExactly("Emma");
    }

    private static void check(Supplier<Shelf> empty) {
        StateMachineCheck.run(machine(empty), List.of(new Put("Emma")));
    }

    private static StateMachine<Shelf> machine(Supplier<Shelf> empty) {
        return StateMachine.of(empty)
                .command(1, Put.class)
                .value(2, Title.class, String.class, Title::encode, Title::new);
    }

    private static TestCluster<Shelf> withOneTitle(Supplier<Shelf> empty) {
        TestCluster<Shelf> cluster = TestCluster.of(1, machine(empty));
        cluster.replica("n1").propose(new Put("Emma")).join().orThrow();
        return cluster;
    }
}
