package io.quorate.system.process;

import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.client.Clients;
import io.quorate.coordination.Coordination;
import io.quorate.examples.kv.KvStore;
import io.quorate.examples.kv.Reply;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletionStage;

/**
 * A process with a remote client. It sends the calls from its standard input, and competes for the lock of the
 * {@link LockingNode}s. Tabs separate the fields of a line:
 *
 * <pre>
 * input:  number | operation | key | value
 * output: number | verdict | answer
 * </pre>
 */
final class RemoteWorker {
    /** What the client knows about a call. */
    enum Verdict {
        ANSWERED,
        REFUSED,
        UNKNOWN
    }

    private RemoteWorker() {}

    /**
     * Runs until the input ends.
     *
     * @param args the name of this worker, and the addresses of the nodes with commas between them
     */
    public static void main(String[] args) throws IOException {
        PrintStream out = System.out;
        System.setOut(System.err);
        try (Client<KvStore> client = Clients.to(args[1]).open(LockingNode.MACHINE);
                BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            LockingNode.startWriter(Coordination.of(client), args[0]);
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                String[] words = line.split("\t", -1);
                CompletionStage<Outcome<Reply>> end =
                        new KvCall(KvCall.Op.valueOf(words[1]), words[2], words[3]).send(client);
                end.thenApply(RemoteWorker::text).whenComplete((text, failure) -> {
                    // No call may fail, so the check gets the exception as a wrong answer.
                    out.println(words[0] + "\t" + (failure == null ? text : Verdict.ANSWERED + "\t" + failure));
                });
            }
        }
    }

    private static String text(Outcome<Reply> outcome) {
        if (outcome instanceof Outcome.Decided<Reply> decided) {
            return Verdict.ANSWERED + "\t" + KvCall.text(decided.result());
        }
        return (outcome instanceof Outcome.Unknown ? Verdict.UNKNOWN : Verdict.REFUSED) + "\t";
    }
}
