package io.quorate.internal.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Codec;
import io.quorate.api.Command;
import io.quorate.api.Configuration;
import io.quorate.api.Context;
import io.quorate.api.EntryKind;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Outcome;
import io.quorate.api.SnapshotFormat;
import io.quorate.api.StateMachine;
import io.quorate.internal.Blocks;
import io.quorate.internal.Tasks;
import io.quorate.internal.Texts;
import io.quorate.internal.command.CommandPath;
import io.quorate.internal.command.OpenCommands;
import io.quorate.internal.data.KnownLeader;
import io.quorate.internal.data.LogTime;
import io.quorate.internal.data.OriginNumber;
import io.quorate.internal.data.ReplicaLimits;
import io.quorate.internal.data.SystemEntry;
import io.quorate.internal.format.Application;
import io.quorate.internal.session.SessionBounds;
import io.quorate.internal.session.SessionEntry;
import io.quorate.internal.session.SessionSnapshot;
import io.quorate.spi.Ballot;
import io.quorate.spi.ConfigurationFormat;
import io.quorate.spi.EntryBlock;
import io.quorate.spi.Hello;
import io.quorate.spi.Mark;
import io.quorate.spi.Origin;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ApplierTest {
    private static final Configuration GENESIS =
            Configuration.genesis("toy", List.of(member("n1", 1), member("n2", 1)));
    /** The incarnation of n1. */
    private static final UUID OWN = new UUID(0, 1);

    private final List<String> state = new ArrayList<>();
    private long current;
    private final StateMachine<Texts> machine = StateMachine.of(Texts::new)
            .command(1, Spoken.class, new Codec<>() {
                @Override
                public byte[] encode(Spoken command) {
                    return Codec.text().encode(command.text);
                }

                @Override
                public Spoken decode(ByteBuffer bytes) {
                    String text = Codec.text().decode(bytes);
                    if (text.equals("little")) {
                        bytes.order(ByteOrder.LITTLE_ENDIAN);
                    } else if (text.equals("newer")) {
                        throw new IllegalArgumentException("an unknown kind of text");
                    }
                    return new Spoken(ApplierTest.this, text);
                }
            })
            .snapshots(new SnapshotFormat<>() {
                @Override
                public void save(Texts texts, OutputStream out) {}

                @Override
                public Texts load(InputStream in) throws IOException {
                    state.clear();
                    if (in.read() < 0) {
                        throw new EOFException("cut off");
                    }
                    return new Texts();
                }
            });
    private final Applier applier = applier(1, new OpenCommands(System::nanoTime));

    /** A command that records the entry that the applier reports as current. */
    private record Spoken(ApplierTest test, String text) implements Command<Texts, String> {
        @Override
        public String apply(Texts texts, Context context) {
            test.state.add(context.index() + text);
            if (text.equals("timer")) {
                context.after(Duration.ZERO, new Spoken(test, "rings"));
            }
            test.current = test.applier.activity().current();
            return text;
        }
    }

    private Applier applier(long start, OpenCommands open) {
        return new Applier(NodeId.of("n1"), OWN, start, new Application<>(machine), open);
    }

    /** Creates commands with the number of {@link Spoken}. */
    private static EntryBlock commands(String origin, long start, long sequence, String... texts) {
        return Blocks.commands(
                origin,
                start,
                sequence,
                Arrays.stream(texts).map(text -> "\u0001" + text).toArray(String[]::new));
    }

    private static Member member(String name, int incarnation) {
        return new Member(NodeId.of(name), new UUID(0, incarnation), name + ":1");
    }

    @BeforeEach
    void begin() {
        applier.state().begin(GENESIS, List.of(), Long.MAX_VALUE);
    }

    private void apply(EntryBlock block) {
        applier.apply(block);
    }

    private void configure(EntryKind kind, Member... voters) {
        Configuration next = Configuration.genesis("toy", List.of(voters));
        apply(EntryBlock.of(kind, 1, ConfigurationFormat.encode(next)));
    }

    @Test
    void aCommandThatIsInTheLogTwiceIsAppliedOnce() {
        apply(commands("n2", 1, 1, "a", "b"));
        apply(commands("n2", 1, 1, "a", "b", "c"));
        assertThat(state).containsExactly("1a", "2b", "5c");
        assertThat(applier.state().applied()).isEqualTo(5);
    }

    /** Subscribers find the applied commands in the log, except for these. */
    @Test
    void theIndexesOfRepeatedCommandsAreKnown() {
        apply(commands("n2", 1, 1, "a", "b"));
        assertThat(applier.takeExceptions()).isEmpty();
        apply(commands("n2", 1, 2, "b", "c"));
        assertThat(applier.takeExceptions()).isEqualTo(Map.of(3L, Optional.empty()));
        assertThat(applier.takeExceptions()).isEmpty();
    }

    /** The log contains only the numbers of timers. A number that comes twice has no effect. */
    @Test
    void theCommandsOfTimersAreKnown() {
        apply(commands("n2", 1, 1, "timer"));
        EntryBlock due = new EntryBlock.Builder()
                .addOfSession(new Origin(NodeId.of("n2"), 1), SystemEntry.OF_LEADER, SystemEntry.due(1))
                .build();
        apply(due);
        apply(due);
        Map<Long, Optional<byte[]>> exceptions = applier.takeExceptions();
        assertThat(state).containsExactly("1timer", "2rings");
        assertThat(exceptions).containsOnlyKeys(2L);
        assertThat(exceptions.get(2L)).get().isEqualTo("\u0001rings".getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void theCommandThatKeepsTheStateMachineBusyIsKnown() {
        apply(commands("n2", 1, 1, "a", "b"));
        assertThat(current).isEqualTo(2);
        assertThat(applier.activity().current()).isZero();
    }

    @Test
    void whatWasOvertakenIsSkipped() {
        apply(commands("n2", 1, 2, "b"));
        apply(commands("n2", 1, 1, "a"));
        assertThat(state).containsExactly("1b");
    }

    @Test
    void aNewBootStartsItsSequenceAgainAndEndsTheOldOne() {
        apply(commands("n2", 1, 7, "a"));
        apply(commands("n2", 2, 1, "b"));
        apply(commands("n2", 1, 8, "late"));
        assertThat(state).containsExactly("1a", "2b");
    }

    @Test
    void originsDoNotDisturbEachOther() {
        apply(commands("n2", 1, 5, "a"));
        apply(commands("n1", 1, 1, "b"));
        assertThat(state).containsExactly("1a", "2b");
    }

    @Test
    void commandsOfStrangersAreSkipped() {
        apply(commands("n9", 1, 1, "a"));
        assertThat(state).isEmpty();
        assertThat(applier.state().applied()).isEqualTo(1);
    }

    @Test
    void fromAConfigurationOnTheCommandsOfItsMembersCount() {
        configure(EntryKind.CONFIGURATION, member("n1", 1), member("n3", 1));
        apply(commands("n2", 1, 1, "removed"));
        apply(commands("n3", 1, 1, "added"));
        configure(EntryKind.STOP_SIGN, member("n1", 1), member("n2", 1));
        apply(commands("n3", 1, 2, "removed"));
        apply(commands("n2", 1, 1, "back"));
        assertThat(state).containsExactly("3added", "6back");
    }

    @Test
    void aMemberThatStaysKeepsItsRowAndOneThatWasFormattedAnewBeginsAgain() {
        apply(commands("n1", 3, 7, "a"));
        apply(commands("n2", 3, 7, "b"));
        configure(EntryKind.CONFIGURATION, member("n1", 1), member("n2", 2));
        apply(commands("n1", 3, 7, "again"));
        apply(commands("n2", 1, 1, "anew"));
        assertThat(state).containsExactly("1a", "2b", "5anew");
    }

    /** Late commands of a replaced directory are not applied, and do not count as commands of the new directory. */
    @Test
    void commandsOfAFormerDirectoryOfThatNameAreSkipped() {
        Member former = new Member(NodeId.of("n2"), new UUID(1L << 50, 7), "n2:1");
        Member successor = new Member(NodeId.of("n2"), new UUID(1L << 60, 8), "n2:1");
        long late = start(former);
        long own = start(successor);
        configure(EntryKind.CONFIGURATION, member("n1", 1), former);
        apply(commands("n2", late, 1, "a"));
        configure(EntryKind.CONFIGURATION, member("n1", 1), successor);
        apply(commands("n2", late, 2, "late"));
        apply(commands("n2", own, 1, "b"));
        apply(commands("n2", late, 3, "late"));
        assertThat(state).containsExactly("2a", "5b");
    }

    private static long start(Member member) {
        return OriginNumber.of(new Hello(
                "c", member.id(), member.incarnation(), new Hello.Start(1, 5, 0), member.address(), List.of()));
    }

    @Test
    void whatADirectoryHadAppliedIsNotAppliedAgainWhenItIsAMemberAgain() {
        apply(commands("n2", 1, 1, "a", "b", "c"));
        configure(EntryKind.CONFIGURATION, member("n1", 1));
        configure(EntryKind.CONFIGURATION, member("n1", 1), member("n2", 1));
        apply(commands("n2", 1, 2, "late", "late", "d"));
        assertThat(state).containsExactly("1a", "2b", "3c", "8d");
    }

    @Test
    void whatADirectoryHadAppliedIsKnownThoughAnotherOfItsNameWasAMemberMeanwhile() {
        apply(commands("n2", 3, 1, "a", "b"));
        configure(EntryKind.STOP_SIGN, member("n1", 1), member("n2", 2));
        apply(commands("n2", 1, 1, "other"));
        configure(EntryKind.STOP_SIGN, member("n1", 1), member("n2", 1));
        apply(commands("n2", 3, 2, "late", "c"));
        configure(EntryKind.STOP_SIGN, member("n1", 1), member("n2", 2));
        apply(commands("n2", 1, 1, "late", "more"));
        assertThat(state).containsExactly("1a", "2b", "4other", "7c", "10more");
    }

    @Test
    void aSnapshotRemembersTheDeparted() throws IOException {
        apply(commands("n2", 1, 1, "a", "b"));
        configure(EntryKind.CONFIGURATION, member("n1", 1));
        SnapshotPreface preface = applier.state().preface(new Mark(3, 1));
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        preface.write(snapshot);
        applier.state().save(snapshot);
        snapshot.write(1);
        begin();
        applier.load(new Mark(3, 1), new ByteArrayInputStream(snapshot.toByteArray()));
        assertThat(applier.state().preface(new Mark(3, 1)).head()).isEqualTo(preface.head());
        configure(EntryKind.CONFIGURATION, member("n1", 1), member("n2", 1));
        apply(commands("n2", 1, 2, "late", "c"));
        assertThat(state).containsExactly("6c");
    }

    /** Clients may propose while a restarted replica still loads its snapshot. */
    @Test
    void aCommandThatWasSentDuringTheLoadGetsItsResult() throws IOException {
        apply(commands("n1", 1, 1, "before"));
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        applier.state().preface(new Mark(1, 1)).write(snapshot);
        applier.state().save(snapshot);
        snapshot.write(1);
        NodeId n2 = NodeId.of("n2");
        Tasks loop = new Tasks();
        CommandPath sent = CommandPath.of(NodeId.of("n1"), 2, new ReplicaLimits(true, 9, 999, 99, 99, 0, 0, 0), loop);
        Applier restarted = applier(2, sent.open());
        sent.forwarder().lead(new KnownLeader(Optional.of(n2), Ballot.of(1, 0, n2)));
        CompletionStage<Outcome<Object>> outcome = sent.propose(new byte[] {'a'}, 1);
        loop.runAll();
        assertThat(sent.forwarder().next()).isPresent();
        restarted.load(new Mark(1, 1), new ByteArrayInputStream(snapshot.toByteArray()));
        restarted.apply(commands("n1", 2, 1, "a"));
        assertThat(outcome).isCompletedWithValue(new Outcome.Decided<>(2, "a"));
    }

    /** The clients of this start would get results of commands that they did not propose. */
    @Test
    void resultsOfAnotherStartOrDirectoryOfThisNodeEndNoCommand() {
        Tasks loop = new Tasks();
        CommandPath sent = CommandPath.of(NodeId.of("n1"), 2, new ReplicaLimits(true, 9, 999, 99, 99, 0, 0, 0), loop);
        Applier restarted = applier(2, sent.open());
        CompletionStage<Outcome<Object>> outcome = sent.propose(new byte[] {'a'}, 1);
        loop.runAll();
        restarted.state().begin(Configuration.genesis("toy", List.of(member("n1", 9))), List.of(), Long.MAX_VALUE);
        restarted.apply(commands("n1", 2, 1, "another directory"));
        restarted.state().begin(GENESIS, List.of(), Long.MAX_VALUE);
        restarted.apply(commands("n1", 1, 1, "an earlier start"));
        restarted.apply(commands("n1", 2, 1, "a"));
        assertThat(state).hasSize(3);
        assertThat(outcome).isCompletedWithValue(new Outcome.Decided<>(3, "a"));
    }

    /** The node that was removed first is forgotten. A node that returned in the meantime is not. */
    @Test
    void ofTheDepartedSoManyAreRemembered() {
        for (int i = 1; i <= Origins.MAX_DEPARTED + 1; i++) {
            configure(EntryKind.CONFIGURATION, member("n1", 1), member("n2", i));
            apply(commands("n2", 1, 1, "x"));
            if (i == 2) {
                configure(EntryKind.CONFIGURATION, member("n1", 1), member("n2", 1));
            }
        }
        configure(EntryKind.CONFIGURATION, member("n1", 1));
        List<DepartedOrigin> departed = applier.state()
                .preface(new Mark(applier.state().applied(), 1))
                .head()
                .departed();
        assertThat(departed).hasSize(Origins.MAX_DEPARTED);
        assertThat(departed.subList(0, 2))
                .extracting(one -> one.incarnation().getLeastSignificantBits())
                .containsExactly(1L, 3L);
    }

    @Test
    void theFrameworksOwnEntriesTakeAnIndex() {
        apply(EntryBlock.of(EntryKind.NOOP, 1, new byte[0]));
        apply(commands("n2", 1, 1, "a"));
        assertThat(state).containsExactly("2a");
    }

    @Test
    void aStateThatWasLoadedHalfwayIsOfNoUse() throws IOException {
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        new SnapshotHead(new Mark(9, 1), 0, LogTime.BEGIN, 1, GENESIS, new TreeMap<>(), List.of()).write(snapshot);
        SessionSnapshot.NONE.write(snapshot);
        Timers.Kept.NONE.write(snapshot);
        applier.state().save(snapshot);
        assertThatThrownBy(() -> applier.load(new Mark(9, 1), new ByteArrayInputStream(snapshot.toByteArray())))
                .isInstanceOf(ApplyFailure.class)
                .hasMessage(
                        "the snapshot at index 9 cannot be read: cut off; upgrade this node to the release that runs on the"
                                + " other nodes. If it has the newest release, correct that release");
        assertThat(applier.state().failure()).map(ApplyFailure::index).contains(9L);
    }

    @Test
    void aSnapshotThatExhaustsTheHeapIsNotBlamedOnACommand() {
        InputStream tooLarge = new InputStream() {
            @Override
            public int read() {
                throw new OutOfMemoryError("Java heap space");
            }
        };
        assertThatThrownBy(() -> applier.load(new Mark(9, 1), tooLarge))
                .hasMessageContainingAll("the state machine failed at index 9", "more heap (-Xmx)")
                .hasMessageNotContainingAny("command", "failingAlone");
    }

    @Test
    void aSnapshotOfANewerReleaseIsNotRead() {
        byte[] snapshot = {0, 0, 0, 1, 99};
        assertThatThrownBy(() -> applier.load(new Mark(9, 1), new ByteArrayInputStream(snapshot)))
                .isInstanceOf(ApplyFailure.class)
                .hasMessageContaining("data of format 99");
    }

    /** Both commands come from a newer release. The second one belongs to a session. */
    @Test
    void aCommandThatCannotBeReadIsNotSkipped() {
        assertThatThrownBy(() -> apply(commands("n2", 1, 1, "known", "newer")))
                .isInstanceOf(ApplyFailure.class)
                .hasMessage(
                        "the command at index 2, proposed by n2, cannot be read: an unknown kind of text; upgrade this"
                                + " node to the release that runs on n2. If that is the same one, start a release that still has this command");
        assertThat(applier.state().failure()).map(ApplyFailure::index).contains(2L);
        Applier other = applier(1, new OpenCommands(System::nanoTime));
        other.state().begin(GENESIS, List.of(), Long.MAX_VALUE);
        assertThatThrownBy(() -> other.apply(ofSession(1, new byte[] {99})))
                .isInstanceOf(ApplyFailure.class)
                .hasMessageContaining("at index 1, proposed by n2, cannot be read");
    }

    private static EntryBlock ofSession(long proposal, byte[] payload) {
        return new EntryBlock.Builder()
                .addOfSession(new Origin(NodeId.of("n2"), 1), proposal, payload)
                .build();
    }

    private static byte[] command(long sequence, String text) {
        return SessionEntry.command(1, sequence, 0, ("\u0001" + text).getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aCodecThatChangesTheByteOrderDoesNotChangeTheNextEntry() {
        apply(EntryBlock.joined(List.of(
                ofSession(1, SessionEntry.opening(SessionBounds.DEFAULT)),
                ofSession(2, command(1, "little")),
                ofSession(3, command(2, "b")))));
        assertThat(state).containsExactly("2little", "3b");
    }

    @Test
    void aCommandOfASessionIsAppliedOnceWhoeverProposesIt() throws IOException {
        apply(ofSession(1, SessionEntry.opening(SessionBounds.DEFAULT)));
        apply(ofSession(2, command(1, "a")));
        apply(ofSession(3, command(1, "a")));
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        applier.state().preface(new Mark(3, 1)).write(snapshot);
        applier.state().save(snapshot);
        snapshot.write(1);
        apply(ofSession(4, command(2, "b")));
        applier.load(new Mark(3, 1), new ByteArrayInputStream(snapshot.toByteArray()));
        assertThat(state).isEmpty();
        apply(ofSession(5, command(1, "a")));
        apply(ofSession(6, command(2, "b")));
        assertThat(state).containsExactly("5b");
    }
}
