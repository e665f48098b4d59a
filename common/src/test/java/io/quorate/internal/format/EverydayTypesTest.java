package io.quorate.internal.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.AfterLoad;
import io.quorate.api.Codec;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Retired;
import io.quorate.api.Since;
import io.quorate.api.StateMachine;
import io.quorate.api.StoredAs;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Currency;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Types that the application adds, fields that change, and the messages of a start. */
class EverydayTypesTest {
    record Account(String owner, BigDecimal balance, Currency currency) {}

    record Open(long id, Account account) implements Command<Ledger, Currency> {
        @Override
        public Currency apply(Ledger state, Context context) {
            state.accounts.put(id, account);
            return account.currency;
        }
    }

    static class Ledger {
        static final StateMachine<Ledger> MACHINE = StateMachine.of(Ledger::new)
                .command(1, Open.class)
                .value(2, Account.class)
                .value(3, Currency.class, String.class, Currency::getCurrencyCode, Currency::getInstance);

        final TreeMap<Long, Account> accounts = new TreeMap<>();
        final transient List<String> owners = new ArrayList<>();

        @AfterLoad
        void index() {
            accounts.values().forEach(account -> owners.add(account.owner));
        }
    }

    private static final Open OPEN =
            new Open(7, new Account("anna", new BigDecimal("1.50"), Currency.getInstance("EUR")));

    @Test
    void aMappedTypeWorksInCommandsResultsAndTheState() {
        Application<Ledger> application = new Application<>(Ledger.MACHINE);
        CommandFormat format = application.commands();
        assertThat(format.decode(ByteBuffer.wrap(format.encode(OPEN)))).isEqualTo(OPEN);
        Object result = application.apply(OPEN, null);
        assertThat(format.decodeResult(OPEN, format.encodeResult(OPEN, result))).isSameAs(OPEN.account.currency);
        assertThat(Snapshots.restarted(application, Ledger.MACHINE).accounts).containsEntry(7L, OPEN.account);
    }

    @Test
    void aMappedTypeMayChangeInPlaceUnlessTheApplicationPromisesOtherwise() {
        assertThat(largeLedger(Ledger.MACHINE).freeze()).isEmpty();
        assertThat(largeLedger(Ledger.MACHINE.replacingValues()).freeze()).isPresent();
    }

    private static Application<Ledger> largeLedger(StateMachine<Ledger> machine) {
        Application<Ledger> application = new Application<>(machine);
        Ledger ledger = application.ask(state -> state);
        for (long id = 0; id < MutableFields.MAX_BYTES / 20; id++) {
            ledger.accounts.put(id, OPEN.account);
        }
        return application;
    }

    @Test
    void aMappingOfAnInterfaceCoversItsClasses() {
        class Files {
            Path declared = Path.of("a");
            Comparable<?> any = Path.of("a");
        }
        StateMachine<Files> machine =
                StateMachine.of(Files::new).value(1, Path.class, String.class, Path::toString, Path::of);
        Application<Files> application = new Application<>(machine);
        application.ask(state -> state.any = state.declared = Path.of("b"));
        Files loaded = Snapshots.restarted(application, machine);
        assertThat(List.of(loaded.declared, loaded.any)).containsOnly(Path.of("b"));
    }

    /** So a later release of Quorate can add formats without changing the bytes of an application. */
    @Test
    void aCodecTakesPrecedenceOverABuiltInFormat() {
        class Sum {
            Long sum;
        }
        Application<Sum> plain = new Application<>(StateMachine.of(Sum::new));
        Application<Sum> own = new Application<>(StateMachine.of(Sum::new).value(1, Long.class, Codec.int64()));
        List.of(plain, own).forEach(application -> application.ask(state -> state.sum = 1L));
        assertThat(Snapshots.of(own)).hasSize(Snapshots.of(plain).length + Long.BYTES - 1);
    }

    @Test
    void theMethodsWithAfterLoadRunOnceEachFromTheSuperclassDown() {
        class Counting extends Ledger {
            transient int count;

            @AfterLoad
            void count() {
                count = owners.size();
            }
        }
        class Overriding extends Ledger {
            @Override
            @AfterLoad
            void index() {
                owners.add("once");
            }
        }
        Application<Ledger> application = new Application<>(Ledger.MACHINE);
        application.apply(OPEN, null);
        assertThat(Snapshots.restarted(application, withValues(StateMachine.of(Counting::new))).count)
                .isEqualTo(1);
        assertThat(Snapshots.restarted(application, withValues(StateMachine.of(Overriding::new))).owners)
                .containsExactly("once");
    }

    @Test
    void anIndexIsAlsoBuiltForTheFirstContentOfAState() {
        class Seeded extends Ledger {
            Seeded() {
                accounts.put(1L, OPEN.account);
            }
        }
        assertThat(new Application<>(withValues(StateMachine.of(Seeded::new))).<List<String>>ask(state -> state.owners))
                .containsExactly("anna");
    }

    @Test
    void aSnapshotCallsNoMethodOfANestedSubclass() {
        class Caches {
            final List<LinkedHashMap<String, Long>> all = new ArrayList<>();
        }
        Application<Caches> application = new Application<>(StateMachine.of(Caches::new));
        application.ask(state -> state.all.add(new LinkedHashMap<>() {
            @Override
            protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
                throw new AssertionError("called");
            }
        }));
        assertThatThrownBy(() -> Snapshots.of(application))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("field all", "methods or fields of its own");
    }

    private static <S> StateMachine<S> withValues(StateMachine<S> machine) {
        return machine.value(2, Account.class)
                .value(3, Currency.class, String.class, Currency::getCurrencyCode, Currency::getInstance);
    }

    @Test
    void aFieldCanBeRenamedOrRetired() {
        class First {
            long fees;
            final TreeSet<String> notes = new TreeSet<>();
        }
        @Retired("notes")
        class Second {
            @StoredAs("fees")
            long totalFees;
        }
        class Careless {}
        Application<First> first = new Application<>(StateMachine.of(First::new));
        first.ask(state -> state.fees = state.notes.add("note") ? 5 : 0);
        assertThat(Snapshots.restarted(first, StateMachine.of(Second::new)).totalFees)
                .isEqualTo(5);
        assertThatThrownBy(() -> Snapshots.restarted(first, StateMachine.of(Careless::new)))
                .hasMessageContainingAll("@StoredAs(\"fees\")", "@Retired(\"fees\")");
    }

    record Inner(URI link) {}

    record Outer(Inner inner, Inner again, @Since(2) int later) {}

    @Retired("gone")
    static final class Wrong {
        Outer outer;
        final HashMap<String, Long> unordered = new HashMap<>();
        final TreeMap<String, HashMap<String, Long>> nested = new TreeMap<>();
        long gone;

        @AfterLoad
        void index(int parameter) {
            gone = parameter;
        }
    }

    @Test
    void oneStartReportsEachProblemOnce() {
        class Part {
            Currency currency;
        }
        StateMachine<Wrong> machine = StateMachine.of(Wrong::new).with(9, StateMachine.of(Part::new));
        assertThatThrownBy(() -> new Application<>(machine))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll(
                        "has 9 problems",
                        ".value(NUMBER, Outer.class)",
                        ".value(NUMBER, Inner.class)",
                        ".value(NUMBER, URI.class, STORED_CLASS, TO_STORED, FROM_STORED)",
                        "add .version(2)",
                        "is initialized with java.util.HashMap, whose order can differ",
                        "has no defined order: declare a TreeMap or LinkedHashMap",
                        "which is @Retired",
                        "one method with @AfterLoad",
                        "field currency");
    }

    @Test
    void anUnsupportedListIsNotBlamedForItsOrder() {
        class Fixed {
            final List<String> names = List.of();
        }
        assertThatThrownBy(() -> new Application<>(StateMachine.of(Fixed::new)))
                .hasMessageContainingAll("field names", "which is not supported", "ArrayList")
                .hasMessageNotContaining("can differ");
    }

    @Test
    void aFieldWithAnEvictingSubclassIsToldToMoveThatCode() {
        class Cache {
            final LinkedHashMap<String, String> recent = new LinkedHashMap<>() {
                @Override
                protected boolean removeEldestEntry(Map.Entry<String, String> eldest) {
                    return size() > 2;
                }
            };
        }
        assertThatThrownBy(() -> new Application<>(StateMachine.of(Cache::new)))
                .hasMessageContainingAll("field recent", "Move the code of its subclass into the commands");
    }

    record Job(long id, byte[] payload) {}

    @Test
    void aRecordWithAnArrayInTwoFieldsStaysEqualToItself() {
        class Once {
            final TreeMap<Long, Job> byId = new TreeMap<>();
        }
        class Twice extends Once {
            final ArrayDeque<Job> queue = new ArrayDeque<>();
        }
        StateMachine<Twice> machine = StateMachine.of(Twice::new).value(1, Job.class);
        Application<Twice> application = new Application<>(machine);
        Job job = new Job(1, new byte[2]);
        Snapshots.state(application).byId.put(1L, job);
        Snapshots.state(application).queue.add(job);

        Twice loaded = Snapshots.restarted(application, machine);

        assertThat(loaded.queue).containsExactly(loaded.byId.get(1L));
        assertThat(application.warnings()).isEmpty();
    }

    record Later(
            @Since(2) long number,
            @Since(2) String text,
            @Since(2) List<String> list,
            @Since(2) Optional<Long> maybe) implements Command<Ledger, Void> {
        @Override
        public Void apply(Ledger state, Context context) {
            return null;
        }
    }

    @Test
    void aConstructorThatRefusesADefaultGetsAdvice() {
        record Before(long id) {}
        record After(long id, String note) {
            After {
                Objects.requireNonNull(note);
            }
        }
        class First {
            Before last;
        }
        class Second {
            After last;
        }
        Application<First> first = new Application<>(StateMachine.of(First::new).value(1, Before.class));
        first.ask(state -> state.last = new Before(1));
        assertThatThrownBy(() ->
                        Snapshots.restarted(first, StateMachine.of(Second::new).value(1, After.class)))
                .hasMessageContaining(
                        "ends before component note of After, so the constructor must accept its default");
    }

    /** This is the rule that {@link CommandFormat#DEFAULTS} states. */
    @Test
    void onlyTheDefaultOfANewComponentNeedsNoVersion() {
        CommandFormat format =
                new Application<>(Ledger.MACHINE.command(4, Later.class).version(2)).commands();
        assertThat(format.version(new Later(0, null, List.of(), Optional.empty())))
                .isEqualTo(1);
        assertThat(List.of(
                        new Later(1, null, List.of(), Optional.empty()),
                        new Later(0, "", List.of(), Optional.empty()),
                        new Later(0, null, null, Optional.empty()),
                        new Later(0, null, List.of(), Optional.of(0L))))
                .allSatisfy(command -> assertThat(format.version(command)).isEqualTo(2));
    }
}
