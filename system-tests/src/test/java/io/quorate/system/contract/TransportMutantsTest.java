package io.quorate.system.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.quorate.examples.transport.UnixStreams;
import io.quorate.spi.Transport;
import io.quorate.spi.plugin.Dialer;
import io.quorate.spi.stream.StreamDialer;
import io.quorate.spi.stream.StreamTransport;
import io.quorate.system.Repository;
import io.quorate.testkit.contract.TransportContract;
import io.quorate.testkit.internal.verdict.Verdicts;
import io.quorate.testkit.mutant.Mutant;
import java.io.Closeable;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Transports with deliberate bugs. The named clause of the contract must fail for each of them.
 */
@Isolated("it counts threads and open files, which other tests also use")
@Tag("contract")
final class TransportMutantsTest {
    /** The clause, a description of the bug, the class, the text to replace, and the new text. */
    private static final String BUGS = """
            anotherClusterIsRefused | accepts any cluster | Greeting | purpose != Purpose.VISIT && !cluster.equals(self.cluster()) | false
            anotherNodeAtTheAddressIsRefused | accepts a dialer that wants another node | Greeting | expected.filter(node -> !node.equals(self.node())).isPresent() | false
            aProbeOfAnotherClusterFails | answers probes of any cluster | Greeting | purpose != Purpose.VISIT && !cluster | purpose == Purpose.NODE && !cluster
            whatAVisitorAsksIsAnsweredInOrder | demands the cluster of visitors | Greeting | purpose != Purpose.VISIT && !cluster | !cluster
            whoIsNotLetInIsToldWhy | hides the reason of a refusal | Greeting | new RefusedGreetingException(answer.text(MAX_BYTES)) | new RefusedGreetingException("no")
            oneFrameCanGoToSeveralPeers | moves the sender's buffers | FrameChannel | part.duplicate() | part
            aFrameOfThousandsOfPartsArrivesWhole | ignores the position of a part | FrameChannel | part.duplicate() | part.duplicate().rewind()
            aFrameOfThousandsOfPartsArrivesWhole | sends 1,024 parts at most | FrameChannel | for (ByteBuffer part : frame) { | for (ByteBuffer part : frame.subList(0, Math.min(1_024, frame.size()))) {
            aFrameOfSeveralPartsArrivesAsOne | takes an empty frame for a sign of life | FrameChannel | frame.isEmpty() ? ALIVE : length(frame) | length(frame) == 0 ? ALIVE : length(frame)
            framesArriveInOrderWithTheHelloOfTheirSender | mixes the order | FrameChannel | waiting.add(frame); | ((ArrayDeque<List<ByteBuffer>>) waiting).addFirst(frame);
            framesArriveInOrderWithTheHelloOfTheirSender | sends each frame twice | FrameChannel | waiting.add(frame); | waiting.add(frame);\\nwaiting.add(frame);
            framesOfAllSizesArriveWhole | reads beyond the end of a large frame | FrameChannel | (int) Math.min(length, 2L * begin.capacity()) | 2 * begin.capacity()
            aFrameOfThousandsOfPartsArrivesWhole | counts the parts that were sent | FrameChannel | 0 : cost(frame) | 0 : length(frame)
            aPeerThatDoesNotReadCostsBoundedMemory | has no limit for waiting frames | FrameChannel | (waitingBytes > 0 && waitingBytes + cost > maxWaitingBytes) | false
            aPeerThatDoesNotReadCostsBoundedMemory | blocks the sender | FrameChannel | long cost = cost(frame); | long cost = cost(frame);\\nwhile (!isClosed && waitingBytes > 0 && waitingBytes + cost > maxWaitingBytes) { try { wait(); } catch (InterruptedException e) { return false; } }
            theEndOfAVisitIsTold | takes frames after its end | FrameChannel | isClosed = true; |
            endedConnectionsLeaveNothingBehind | closes only connections that were accepted | FrameChannel |             channel.close(); | if (maxWaitingBytes > 0) { channel.close(); }
            aFrameOverTheLimitIsLostWithoutHarm | adds the lengths of the parts as int | FrameChannel | mapToLong(ByteBuffer::remaining).sum() | mapToInt(ByteBuffer::remaining).sum()
            aFrameOfSeveralPartsArrivesAsOne | loses a frame without parts | FrameChannel | parts.isEmpty() ? List.of(ByteBuffer.allocate(0)) : parts | parts
            aPeerThatRestartsIsConnectedAgain | connects only once | PeerStream | pause = SHORTEST_PAUSE_MILLIS;\\n                } | return;\\n}
            aFrameCanBeSentAsSoonAsThePeerIsConnected | reports a connection before it can send | PeerStream | if (begin(there.channel())) {\\n                transport.call(() -> transport.receiver().connected(there.hello())); | transport.call(() -> transport.receiver().connected(there.hello()));\\nif (begin(there.channel())) {
            theEndOfAConnectionIsTold | hides the end of a connection | PeerStream | transport.call(() -> transport.receiver().disconnected(node)); |
            theDialerLearnsTheHelloOfItsPeer | introduces itself to itself | PeerStream | connected(there.hello()) | connected(transport.self())
            aReplyReachesTheStartThatSpokeAndNoOther | names the wrong sender of a reply | PeerStream | received(there.hello(), reply) | received(transport.self(), reply)
            dialReplacesThePeers | stays connected to former peers | PeerStream | channel.ifPresent(FrameChannel::close); |
            aReplyReachesTheStartThatSpokeAndNoOther | replies to every start of a node | StreamTransport | from.isSameStart(to) | from.node().equals(to.node())
            aReplyReachesTheStartThatSpokeAndNoOther | loses the largest reply | StreamTransport | FrameChannel.length(frame) <= MAX_REPLY_BYTES | FrameChannel.length(frame) < MAX_REPLY_BYTES
            aReplyReachesTheStartThatSpokeAndNoOther | sends replies of any size | StreamTransport | FrameChannel.length(frame) <= MAX_REPLY_BYTES | true
            endedConnectionsLeaveNothingBehind | never dials a former peer again | StreamTransport | peers.keySet().retainAll(next.keySet()); |
            dialKeepsWhatIsThereAndFollowsWhoMoves | dials all peers again | StreamTransport | now != null && now.address().equals(address) ? now | now != null && address == null ? now
            dialKeepsWhatIsThereAndFollowsWhoMoves | ignores a new address | StreamTransport | now != null && now.address().equals(address) ? now | now != null ? now
            dialReplacesThePeers | only adds peers | StreamTransport | now.end(); |
            theLargestFrameArrives | loses the largest frame | StreamTransport | FrameChannel.length(frame) <= MAX_FRAME_BYTES | FrameChannel.length(frame) < MAX_FRAME_BYTES
            aFrameOverTheLimitIsLostWithoutHarm | sends frames of any size | StreamTransport | FrameChannel.length(frame) <= MAX_FRAME_BYTES | true
            endedConnectionsLeaveNothingBehind | leaks the connections of probes | StreamTransport | ended(there.channel()); |
            aProbeOfNobodyFails | never ends a failed probe | StreamTransport | call(() -> answer.completeExceptionally(e)); |
            closeFreesTheAddress | keeps its address | StreamTransport | one.close(); | if (self == null) { one.close(); }
            framesArriveInOrderWithTheHelloOfTheirSender | names the wrong sender | StreamTransport | receiver.received(from, frame) | receiver.received(self, frame)
            closeFreesTheAddress | leaks a thread | StreamTransport | while (!isClosed) {\\n                wait( | while (true) {\\nwait(
            aReplyReachesTheStartThatSpokeAndNoOther | serves one connection at a time | StreamTransport | run("reader", () -> serve(channel)); | serve(channel);
            eachVisitorHearsItsOwnAnswers | answers the newest visitor | StreamVisitor | private final FrameChannel channel; | private static FrameChannel channel;
            whoIsNotLetInIsToldWhy | says that a refused visitor left | StreamVisitor | channel.write(Greeting.refused(refusal.get())); | transport.call(() -> reception.get().left(this));\\nchannel.write(Greeting.refused(refusal.get()));
            theEndOfAVisitIsTold | hides the end of a visit | StreamVisitor | transport.call(() -> reception.get().left(this)); |
            theLargestRequestAndAnswerArrive | loses the largest answer | StreamVisitor | <= Reception.MAX_ANSWER_BYTES | < Reception.MAX_ANSWER_BYTES
            theLargestRequestAndAnswerArrive | refuses the largest request | StreamVisitor | channel.read(Reception.MAX_REQUEST_BYTES) | channel.read(Reception.MAX_REQUEST_BYTES - 1)
            aRequestOverTheLimitEndsOnlyItsVisit | accepts requests of any size | StreamVisitor | channel.read(Reception.MAX_REQUEST_BYTES) | channel.read(Integer.MAX_VALUE)
            theLargestRequestAndAnswerArrive | sends answers of any size | StreamVisitor | frame.remaining() <= Reception.MAX_ANSWER_BYTES &&  |
            aVisitorIsNoPeer | takes requests for frames of a peer | StreamVisitor | () -> reception.get().asked(this, request) | () -> { transport.receiver().received(transport.self(), request.duplicate()); reception.get().asked(this, request); }
            aVisitorThatDoesNotReadCostsBoundedMemory | has no limit for waiting answers | StreamVisitor | MAX_ANSWERS_BYTES = 4 << 20 | MAX_ANSWERS_BYTES = Long.MAX_VALUE
            whatAVisitorAsksIsAnsweredInOrder | takes a local visitor for a remote one | StreamVisitor | return isLocal; | return false;
            whoIsNotLetInIsToldWhy | takes a refusal for a lost connection | StreamDialer | throw new RefusedException(refused.getMessage()); | throw new IOException(refused.getMessage());
            theEndOfTheNodeIsNoticed | reports the end of a visit only once | StreamDialer | heard.add(next); |
            whoIsNotLetInIsToldWhy | leaks the connection of a refused visitor | StreamDialer | channel.close();\\n                throw e; | throw e;
            whatAVisitorAsksIsAnsweredInOrder | throws if there is no answer yet | StreamDialer | return Optional.empty(); | throw new IOException("no answer in time");
            theEndOfAVisitIsTold | never leaves | StreamDialer | public void close() {\\n            channel.close(); | public void close() {
            framesThatWereSentTakeNoRoom | counts frames that were sent | FrameChannel | waitingBytes -= frame.isEmpty() ? 0 : cost(frame); |
            whatArrivesBelongsToTheReceiver | uses the memory of a frame again | FrameChannel | ByteBuffer frame = ByteBuffer.allocate(Math.min(length, BUFFER_BYTES)); | if (length <= in.remaining()) { ByteBuffer view = in.slice(in.position(), length); in.position(in.position() + length); return view; }\\nByteBuffer frame = ByteBuffer.allocate(Math.min(length, BUFFER_BYTES));
            aPeerThatDoesNotReadCostsBoundedMemory | closes the connection if too much waits | FrameChannel | return false;\\n        }\\n        waitingBytes += cost; | close();\\nreturn false;\\n}\\nwaitingBytes += cost;
            aFrameOfSeveralPartsArrivesAsOne | needs parts with an array | FrameChannel | out.put(rest.slice(rest.position(), count)); | out.put(rest.array(), rest.arrayOffset() + rest.position(), count);
            aFrameIsNeverCutOff | passes on the begin of a frame | FrameChannel | ByteBuffer begin = read(frame); | ByteBuffer begin;\\ntry { begin = read(frame); } catch (IOException e) { return frame.flip(); }
            theEndOfAConnectionIsToldBeforeTheNextBegins | connects before the end of the old connection | PeerStream | before.await(); |
            theEndOfAConnectionIsToldBeforeTheNextBegins | forgets the connections to former peers | StreamTransport | ends.put(node, peer.ended()); | if (peers.containsKey(node)) { ends.put(node, peer.ended()); }
            framesToUnknownOrAbsentPeersAreLostSilently | gives up a peer that is not there yet | PeerStream | if (serve(maxWaitingBytes, maxReplyBytes)) { | if (!serve(maxWaitingBytes, maxReplyBytes)) { return; } else {
            endedConnectionsLeaveNothingBehind | leaks the connections that it dialled | PeerStream | transport.ended(there.channel()); |
            endedConnectionsLeaveNothingBehind | counts connections that have ended | StreamTransport | open.remove(channel); |
            endedConnectionsLeaveNothingBehind | remembers each connection that it accepted | StreamTransport | accepted.remove(channel); |
            aProbeOfASilentListenerEnds | ends a probe after the close | StreamTransport | call(() -> answer.completeExceptionally(e)); | answer.completeExceptionally(e);
            closeWaitsForTheCallUnderWay | closes during a call | StreamTransport | calls.writeLock().lock(); // Waits until no call is running. | if (!calls.writeLock().tryLock()) { return; }
            closeIsFinal | calls the receiver after the close | StreamTransport | if (!isClosed) {\\n                what.run(); | if (what != null) {\\nwhat.run();
            theEndOfAConnectionIsTold | leaves connections open | StreamTransport | open.forEach(FrameChannel::close); |
            theReceiverMayUseTheTransport | dials only between calls | StreamTransport | Map<NodeId, PeerStream> next = new HashMap<>(); | Map<NodeId, PeerStream> next = new HashMap<>();\\ncalls.writeLock().lock();\\ncalls.writeLock().unlock();
            aPeerThatDoesNotReadCostsBoundedMemory | writes replies at once | StreamTransport | channel.send(frame); | try { channel.write(frame); } catch (IOException e) { channel.close(); }
            aPeerThatDoesNotReadCostsBoundedMemory | throws if too many replies wait | StreamTransport | channel.send(frame); | if (!channel.send(frame)) { throw new IllegalStateException("full"); }
            aReplyReachesANodeThatHasReconnected | replies over the first connection | StreamTransport | accepted.put(channel, from); | if (!accepted.containsValue(from)) { accepted.put(channel, from); }
            anotherClusterIsRefused | stops listening after a refusal | StreamTransport | channel.write(Greeting.refused(refusal.get())); | channel.write(Greeting.refused(refusal.get()));\\nlistener.get().close();
            closeCanBeRepeated | throws if it is closed | StreamTransport | Map<NodeId, PeerStream> next = new HashMap<>(); | if (isClosed) { throw new IllegalStateException("closed"); }\\nMap<NodeId, PeerStream> next = new HashMap<>();
            endedVisitsLeaveNothingBehind | remembers each visitor | StreamTransport | channel.close();\\n        open.remove(channel); | channel.close();\\nif (accepted.containsKey(channel)) { open.remove(channel); }
            theEndOfAVisitIsTold | takes answers for a visitor that left | StreamVisitor | channel.close(); // From now on, answers are lost. |
            theEndOfAVisitIsTold | reports the end of an unknown visitor | StreamVisitor | reception.get().left(this) | reception.get().left(new StreamVisitor(transport, channel, isLocal, isClient))
            closeWaitsForTheReception | closes during a call of the reception | StreamVisitor | transport.call(() -> reception.get().asked(this, request)); | reception.get().asked(this, request);
            whatAVisitorAsksIsAnsweredInOrder | loses an empty request | StreamDialer | channel.write(List.of(request)); | if (request.hasRemaining()) { channel.write(List.of(request)); }
            theEndOfTheNodeIsNoticed | hides that a request is lost | StreamDialer | channel.write(List.of(request)); | channel.send(List.of(request));
            whereNobodyListensNobodyRefuses | dials for ever | StreamDialer | task.get(timeout.toNanos(), TimeUnit.NANOSECONDS) | task.get(1, TimeUnit.DAYS)
            aProbeOfASilentListenerEnds | sends no signs of life | FrameChannel | while (waiting.isEmpty() && !isClosed && System.nanoTime() - end < 0) | while (waiting.isEmpty() && !isClosed)
            aProbeOfASilentListenerEnds | waits for ever for a silent node | FrameChannel | since != 0 && | false &&
            aProbeOfASilentListenerEnds | is impatient with idle nodes | StreamTransport | SILENCE_MILLIS = 5_000 | SILENCE_MILLIS = 500
            """;

    @TempDir
    static Path directory;

    /** Creates the contract for the mutated transport. */
    static final class Suspect implements Supplier<BiFunction<Path, Duration, Object>> {
        @Override
        public BiFunction<Path, Duration, Object> get() {
            return (sockets, timeout) -> new TransportContract() {
                @Override
                protected Duration patience() {
                    return timeout;
                }

                @Override
                protected Transport transport() {
                    return new StreamTransport(new UnixStreams(sockets));
                }

                @Override
                protected Closeable silentListener(String address) throws IOException {
                    return new UnixStreams(sockets).listen(address);
                }

                @Override
                protected Optional<Dialer> dialer() {
                    return Optional.of(new StreamDialer(new UnixStreams(sockets)) {});
                }
            };
        }
    }

    record Bug(String clause, Mutant mutant) {
        static Bug of(String line) {
            String[] cells = line.translateEscapes().split(" \\|( |$)", -1);
            return new Bug(cells[0], Mutant.of(cells[1], cells[2] + ".java", cells[3], cells[4]));
        }

        /** A silent node counts as lost after 5 s. On a busy machine, full buffers also need seconds to drain. */
        Duration patience() {
            return clause.contains("Silent") || clause.contains("DoesNotRead") || clause.contains("CutOff")
                    ? Duration.ofSeconds(12)
                    : Duration.ofMillis(500);
        }

        @Override
        public String toString() {
            return mutant.toString();
        }
    }

    static Stream<Bug> bugs() {
        return BUGS.lines()
                .filter(line -> line.contains(System.getProperty("mutants.named", "")))
                .map(Bug::of);
    }

    static Stream<String> clauses() {
        return bugs().map(Bug::clause).distinct();
    }

    /** Otherwise, a clause would catch every bug. */
    @ParameterizedTest
    @MethodSource("clauses")
    @Tag("mutant")
    void theRightTransportPassesInTheSameHarness(String clause) {
        Mutant same = Mutant.of("is right", "FrameChannel.java", "waiting.add(frame);", "waiting.add(frame) ;");
        assertThatCode(() -> check(new Bug(clause, same))).doesNotThrowAnyException();
    }

    @Test
    void everyMutantMatchesItsSource() {
        assertThat(bugs().map(Bug::mutant))
                .isNotEmpty()
                .allSatisfy(mutant -> mutant.check(Repository.sources("spi"), "io.quorate.spi.stream"));
    }

    @ParameterizedTest
    @MethodSource("bugs")
    @Tag("mutant")
    void isCaught(Bug bug) {
        Throwable verdict = catchThrowable(() -> check(bug));
        assertThat(verdict).as(bug.clause()).isInstanceOfAny(AssertionError.class, IOException.class);
        Verdicts.assertShort(bug.clause(), verdict);
    }

    /** Runs one clause as JUnit does. */
    private static void check(Bug bug) {
        Object contract = bug.mutant()
                .load(
                        Repository.sources("spi"),
                        "io.quorate.spi.stream",
                        BiFunction.class,
                        Suspect.class,
                        UnixStreams.class.getPackageName())
                .apply(directory, bug.patience());
        assertTimeoutPreemptively(Duration.ofSeconds(20), () -> {
            try {
                callAll(contract, BeforeEach.class);
                ReflectionSupport.invokeMethod(clause(contract, bug).orElseThrow(), contract);
            } finally {
                callAll(contract, AfterEach.class);
            }
        });
    }

    private static Optional<Method> clause(Object contract, Bug bug) {
        return ReflectionSupport.findMethod(contract.getClass(), bug.clause());
    }

    private static void callAll(Object contract, Class<? extends Annotation> when) {
        AnnotationSupport.findAnnotatedMethods(contract.getClass(), when, HierarchyTraversalMode.TOP_DOWN)
                .forEach(method -> ReflectionSupport.invokeMethod(method, contract));
    }
}
