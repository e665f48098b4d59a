package io.quorate.system.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Change;
import io.quorate.api.Client;
import io.quorate.api.Codec;
import io.quorate.api.Command;
import io.quorate.api.Configuration;
import io.quorate.api.Consistency;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.Session;
import io.quorate.api.StateMachine;
import io.quorate.api.Subscriber;
import io.quorate.client.Clients;
import io.quorate.coordination.Coordination;
import io.quorate.coordination.Lease;
import io.quorate.coordination.VersionedMap;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Makes every asynchronous call in a loop, on a thread of its own, before, during and after {@code close()}. */
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class CloseRaceTest {
    private static final StateMachine<Bank> MACHINE = Bank.MACHINE.with(100, Coordination.MACHINE);
    private static final Bank.Deposit DEPOSIT = new Bank.Deposit("anna", 1);
    private static final Bank.Balance BALANCE = new Bank.Balance("anna");
    private static final Duration LEASE = Duration.ofHours(1);
    /** Commands share a queue, so several threads must propose at the same time. */
    private static final int PROPOSERS = 6;

    private static final int CALLS_AFTER_CLOSE = 1_000;

    enum Callback {
        TAKES_A_LOCK,
        WAITS_FOR_ANOTHER_CALL
    }

    private record Call(String name, Supplier<CompletionStage<?>> start) {}

    private static final class Ignoring implements Subscriber {
        @Override
        public void applied(long index, Command<?, ?> command) {}

        @Override
        public void behind(long index) {}
    }

    @TempDir
    private Path directory;

    private final List<Call> calls = new ArrayList<>();
    private final Object applicationLock = new Object();
    private final Set<String> answeredLate = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosed;

    @ParameterizedTest
    @EnumSource
    void aReplicaAnswersEveryCall(Callback callback) throws InterruptedException {
        try (Members<Bank> members = start()) {
            Replica<Bank> replica = members.replica("n1");
            addCallsOfReplica(replica, members.address("n1"));
            race(replica, callback);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aRemoteClientAnswersEveryCall(Callback callback) throws InterruptedException {
        try (Members<Bank> members = start()) {
            race(Clients.to(members.address("n1")).connect(MACHINE), callback);
        }
    }

    private Members<Bank> start() {
        return new Members<>(directory, 1, MACHINE, "clients.allow.anonymous = [bank, coordination, subscribe]");
    }

    private void add(String name, Supplier<CompletionStage<?>> start) {
        calls.add(new Call(name, start));
    }

    private void addChange(String name, Supplier<Change> start) {
        add(name, () -> {
            Change change = start.get();
            change.onProgress(progress -> {});
            return change.result();
        });
    }

    private void addCallsOfReplica(Replica<Bank> replica, String address) {
        Configuration present = replica.status().configuration().orElseThrow();
        add("read", () -> replica.read(BALANCE::ask));
        add("local read", () -> replica.read(BALANCE::ask, Consistency.LOCAL));
        add("await", () -> replica.await(bank -> Optional.empty()));
        add("decided", () -> replica.decided(1, 100));
        add("snapshot", replica::snapshot);
        addChange("reconfigure", () -> replica.reconfigure(present));
        addChange("addLearner", () -> replica.addLearner(NodeId.of("n2"), true));
        addChange("removeLearner", () -> replica.removeLearner(NodeId.of("n3")));
        addChange("transferLeadership", () -> replica.transferLeadership(NodeId.of("n1")));
        addChange("updateAddress", () -> replica.updateAddress(NodeId.of("n1"), address));
    }

    private void addCallsOfClient(Client<Bank> client) {
        for (int i = 0; i < PROPOSERS; i++) {
            add("propose", () -> client.propose(DEPOSIT));
        }
        add("query", () -> client.query(BALANCE));
        add("query at an index", () -> client.query(BALANCE, 1));
        add("watch", () -> client.watch(new Bank.Reached("nobody", 1)));
        add("session", client::session);
        Session<Bank> session = client.session().join();
        Session<Bank> numbered = client.session().join();
        add("propose in a session", () -> session.propose(DEPOSIT));
        add("propose with a sequence", () -> numbered.propose(numbered.token().next(), DEPOSIT));
        add(
                "close a session",
                () -> client.session().thenCompose(opened -> {
                    try (opened) {
                        return opened.propose(DEPOSIT);
                    }
                }));
        add("subscribe", () -> {
            client.subscribe(0, new Ignoring()).close();
            return client.query(BALANCE);
        });
    }

    private void addCallsOfCoordination(Coordination coordination) {
        VersionedMap<String> map = coordination.map("settings", Codec.text());
        for (int i = 0; i < 2; i++) { // One holds the lock, and the other waits for it.
            add("lock", () -> coordination.lock("a").request(LEASE).thenCompose(Lease::lost));
        }
        add("listLocks", () -> coordination.listLocks("", Optional.empty(), 1));
        add("watchLocks", () -> coordination.watchLocks("unused", Map.of()));
        add("counter.add", () -> coordination.counter("a").add(1));
        add("counter.get", () -> coordination.counter("a").get());
        add("map.get", () -> map.get("a"));
        add("map.put", () -> map.put("a", "b"));
        add("map.replace", () -> map.replace("a", 1, "c"));
        add("map.remove", () -> map.remove("a", 1));
        add("map.list", () -> map.list("", Optional.empty(), 1));
        add("map.watch", () -> map.watch("unused", 0));
        add("map.watchPrefix", () -> map.watchPrefix("unused", Map.of()));
        add("lead", () -> {
            coordination.lead("role", lease -> {}).close();
            return coordination.counter("a").get();
        });
    }

    private void race(Client<Bank> client, Callback callback) throws InterruptedException {
        Coordination coordination = Coordination.of(client);
        addCallsOfClient(client);
        addCallsOfCoordination(coordination);
        CountDownLatch begun = new CountDownLatch(calls.size());
        List<CompletableFuture<Void>> callers = new ArrayList<>();
        for (Call call : calls) {
            callers.add(CompletableFuture.runAsync(() -> repeat(call, client, callback, begun), task -> {
                Thread thread = new Thread(task, "caller of " + call.name());
                thread.setDaemon(true);
                thread.start();
            }));
        }
        begun.await();

        coordination.close();
        client.close();
        isClosed = true;

        for (int i = 0; i < calls.size(); i++) {
            assertThat(callers.get(i)).as(calls.get(i).name()).succeedsWithin(Members.TIMEOUT);
        }
        assertThat(answeredLate)
                .as("calls after close() that returned an open future")
                .isEmpty();
    }

    private void repeat(Call call, Client<Bank> client, Callback callback, CountDownLatch begun) {
        CompletableFuture<?> first = make(call, client, callback);
        begun.countDown();
        first.join();
        while (!isClosed) {
            make(call, client, callback).join();
        }
        for (int i = 0; i < CALLS_AFTER_CLOSE; i++) {
            make(call, client, callback).join();
        }
    }

    /** Returns a future that completes after the callback of the call, whatever its result is. */
    private CompletableFuture<?> make(Call call, Client<Bank> client, Callback callback) {
        if (callback == Callback.WAITS_FOR_ANOTHER_CALL) {
            return start(call)
                    .handle((result, failure) -> client.propose(DEPOSIT).join());
        }
        CompletableFuture<?> unlocked = start(call).handle((result, failure) -> takeLock());
        synchronized (applicationLock) {
            return CompletableFuture.allOf(unlocked, client.propose(DEPOSIT).thenRun(this::takeLock));
        }
    }

    private boolean takeLock() {
        synchronized (applicationLock) {
            return true;
        }
    }

    private CompletableFuture<?> start(Call call) {
        boolean wasClosed = isClosed;
        CompletableFuture<?> future = call.start().get().toCompletableFuture();
        if (wasClosed && !future.isDone()) {
            answeredLate.add(call.name());
        }
        return future;
    }
}
