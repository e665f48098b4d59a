package io.quorate.system.states;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.google.inject.Scopes;
import io.quorate.api.StateMachine;
import io.quorate.spi.logging.GuardedLogger;
import io.quorate.system.states.Carts.Step;
import io.quorate.system.states.JobQueues.Flaw;
import io.quorate.testkit.StateMachineCheck;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/** Each wrong state is reported, and its corrected twin is not. The Kotlin application has the rows that need its compiler. */
@Tag("slow")
@Isolated("it reads all warnings")
class OrdinaryStatesTest {
    private static final String END = "no more warnings";
    private static final String NO_WARNING = "";

    /** The wrong program, its twin, a pattern for the check's failure, and one for the node's warning. */
    enum Mistake {
        INDEX_NEVER_REBUILT(
                Registries.of(Registries.NeverRebuilt::new),
                Registries.of(Registries.Rebuilt::new),
                "ServicesOn.* field byHost .* @AfterLoad.*: Register.*, a restart",
                NO_WARNING),
        INDEX_NEVER_CLEANED(
                Registries.of(Registries.NeverCleaned::new),
                Registries.of(Registries.Rebuilt::new),
                "field byHost .* @AfterLoad.*: Register.*, Deregister.*, a restart",
                NO_WARNING),
        HOOK_IN_AN_INTERFACE(
                Registries.of(Registries.MarkedInInterface::new),
                Registries.of(Registries.Rebuilt::new),
                "field byHost .* @AfterLoad",
                "@AfterLoad has no effect in .*Indexed"),
        HOOK_CHANGES_STORED_FIELD(
                Registries.of(Registries.ChangedByHook::new),
                Registries.of(Registries.Rebuilt::new),
                "after Register.* field hosts .* must not change stored values",
                NO_WARNING),
        INJECTED_SINGLETON(
                JacksonBeans.in(Scopes.SINGLETON),
                JacksonBeans.in(Scopes.NO_SCOPE),
                "field profile .* create its own object.*: AddTag",
                NO_WARNING),
        PROPERTY_MISSING_FROM_JSON(
                JacksonBeans.ignoringAProperty(),
                JacksonBeans.in(Scopes.NO_SCOPE),
                "field profile is .editedAt=1.*editedAt=0.* store this property.*: AddTag",
                NO_WARNING),
        PROTOBUF_LIST_CHANGED_IN_PLACE(
                ProtobufValues.copying(false),
                ProtobufValues.copying(true),
                "field histories.* remove replacingValues.*: Put.*, Put",
                NO_WARNING),
        LRU_CACHE_LOSES_ACCESS_ORDER(
                LruCaches.saving(LinkedHashMap::new),
                LruCaches.saving(entries -> entries),
                "field sessions .* access order.*: Use.*a restart",
                NO_WARNING),
        NESTED_COMPARATOR(
                JobQueues.with(Flaw.COMPARATOR),
                JobQueues.with(Flaw.NONE),
                "^A snapshot fails .* field byTopic .* Comparable.*: Submit",
                NO_WARNING),
        ENUM_HASH_ORDER_BESIDE_A_MAPPING(
                JobQueues.with(Flaw.HASH_MAP),
                JobQueues.with(Flaw.NONE),
                "field summary .* use a TreeMap.*: Submit.*, Summarize",
                NO_WARNING),
        TRANSIENT_TOTAL(
                Ledgers.neverRebuilt(),
                Ledgers.rebuilt(),
                "query Sum.* field total .* @AfterLoad.*: Pay.*, a restart",
                NO_WARNING),
        INJECTED_INTO_TRANSIENT_FIELD(
                Ledgers.injected(),
                Ledgers.rebuilt(),
                "query Sum.* field total.* in stored fields.*: ChooseCoin.*, Pay",
                NO_WARNING),
        SHARED_DEFAULT(
                Allowlists.sharedDefault(),
                Allowlists.own(),
                "field policy .* create its own object.*: Allow",
                NO_WARNING),
        STATIC_FIELD(
                Allowlists.inStaticField(),
                Allowlists.own(),
                "field NAMES.* Remove static.*: Allow.*, a restart .*, Enter",
                NO_WARNING);

        private final Program<?> wrong;
        private final Program<?> corrected;
        private final String failure;
        private final String warning;

        Mistake(Program<?> wrong, Program<?> corrected, String failure, String warning) {
            this.wrong = wrong;
            this.corrected = corrected;
            this.failure = failure;
            this.warning = warning;
        }
    }

    private final Logger logger = (Logger) LoggerFactory.getLogger("io.quorate");
    private final Level usualLevel = logger.getLevel();
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            lines.add(event.getFormattedMessage());
        }
    };

    @BeforeEach
    void listen() {
        appender.start();
        logger.addAppender(appender);
        logger.setLevel(Level.WARN);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(appender);
        logger.setLevel(usualLevel);
    }

    /** Another thread writes the log, in order. */
    private List<String> warnings() throws InterruptedException {
        new GuardedLogger(OrdinaryStatesTest.class).warn(END);
        List<String> warnings = new ArrayList<>();
        for (String line = lines.take(); !line.equals(END); line = lines.take()) {
            warnings.add(line);
        }
        return warnings;
    }

    @ParameterizedTest
    @EnumSource
    void theCheckNamesTheFieldARemedyAndASequence(Mistake mistake) {
        assertThatThrownBy(mistake.wrong::check)
                .isInstanceOf(AssertionError.class)
                .hasMessageFindingMatch(mistake.failure.replace(" ", "\\s"));
    }

    @ParameterizedTest
    @EnumSource
    void aNodeWarnsOnceOfWhatItSeesAndShowsNoData(Mistake mistake) throws InterruptedException {
        mistake.wrong.runOnNode();

        assertThat(warnings())
                .hasSize(mistake.warning.equals(NO_WARNING) ? 0 : 1)
                .allSatisfy(line -> assertThat(line)
                        .startsWith("n1: ")
                        .containsPattern(mistake.warning)
                        .doesNotContain("secret"));
    }

    @ParameterizedTest
    @EnumSource
    void theCorrectedTwinPassesInSilence(Mistake mistake) throws InterruptedException {
        mistake.corrected.check();
        mistake.corrected.runOnNode();

        assertThat(warnings()).isEmpty();
    }

    static Stream<Program<?>> faithfulStates() {
        return Stream.of(
                OrderBooks.of(OrderBooks.QueueOfOrders::new),
                Carts.with(Step.COPY_SHALLOWLY),
                Carts.with(Step.PRUNE_WITH_TO_LIST),
                Carts.with(Step.RETURN_THE_CART));
    }

    @ParameterizedTest
    @MethodSource("faithfulStates")
    void sharedObjectsUnmodifiableListsAndResultsFromTheStatePassInSilence(Program<?> program)
            throws InterruptedException {
        program.check();
        program.runOnNode();

        assertThat(warnings()).isEmpty();
    }

    @Test
    void aStateThatCapturesACollectionIsRefused() {
        assertThatThrownBy(Allowlists.captured()::check)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("field val$allowed ", "as a field");
    }

    @Test
    void aTransientCollectionThatMayBeACacheGetsAWarningUntilReadsAreGiven() throws InterruptedException {
        var machine = Registries.withoutQuery(Registries.NeverRebuilt::new);
        var commands = List.of(new Registries.Register("mail", "a"));

        StateMachineCheck.run(machine, commands);
        assertThat(warnings()).singleElement().asString().contains("byHost", "@AfterLoad");

        StateMachineCheck.run(machine, commands, registry -> registry.hosts.size());
        assertThat(warnings()).isEmpty();
    }

    @Test
    void aChangedBeanInATransientFieldGetsAWarningEvenIfNothingReadsIt() throws InterruptedException {
        Ledgers.Total bean = new Ledgers.Total();
        var machine = StateMachine.of(() -> new Ledgers.Ledger(bean)).command(1, Ledgers.Pay.class);

        StateMachineCheck.run(machine, List.of(new Ledgers.Pay(3)));

        assertThat(warnings()).singleElement().asString().contains("injected object in the field total");
    }

    @Test
    void aStaleIndexFailsWithoutAnyQueryUnlessTheGivenReadsAgree() {
        var machine = Registries.withoutQuery(Registries.NeverCleaned::new);
        var commands = Registries.of(Registries.NeverCleaned::new).commands();

        assertThatThrownBy(() -> StateMachineCheck.run(machine, commands))
                .hasMessageContainingAll("field byHost", "pass the reads");
        StateMachineCheck.run(machine, commands, registry -> registry.hosts.size());
    }

    @Test
    void aReadThatWrapsAListOfTheStateFailsTheCheck() {
        assertThatThrownBy(() -> StateMachineCheck.run(
                        Carts.machine(), Carts.with(Step.ADD).commands(), shop -> shop.carts.get("secret")))
                .hasMessageContainingAll("The answer of read 1", "field carts", "the reads, Do[step=ADD]");
    }

    @Test
    void aLongListOfCommandsAtMostTriplesTheWorkOfElevenCopies() {
        AtomicInteger encoded = new AtomicInteger();
        Program<LruCaches> program = LruCaches.saving(entries -> {
            encoded.incrementAndGet();
            return entries;
        });
        var commands = IntStream.range(0, 1_000)
                .mapToObj(key -> new LruCaches.Use("k" + key))
                .toList();

        StateMachineCheck.run(program.machine().get(), commands);

        int perSnapshot = 2; // One call compares the field with its initial value.
        assertThat(encoded.get()).isBetween(11_000 * perSnapshot, 3 * 11_000 * perSnapshot);
    }
}
