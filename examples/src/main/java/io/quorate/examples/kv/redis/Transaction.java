package io.quorate.examples.kv.redis;

import io.quorate.examples.kv.KvCommand;
import io.quorate.examples.kv.KvTransaction;
import io.quorate.examples.kv.Reply;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Collects the requests of one client between MULTI and EXEC. Nothing reaches the store before EXEC. */
final class Transaction {
    /** The limit for the weight of all requests. The transaction then fits into one log entry. */
    static final int MAX_BYTES = RequestDecoder.MAX_REQUEST;
    /**
     * Each APPEND copies a value, and the reply of a later GET keeps that copy. Without a limit, one small entry of the
     * log could fill the heap of every replica, and again after each restart.
     */
    static final int MAX_APPENDS = 100;
    /** Follows an error among the replies to EXEC, because some clients throw it and drop the other replies. */
    static final String OTHERS_APPLIED = " (the transaction was applied, except for its commands with an error)";

    /** The heap for a queued call, in addition to the bytes of its request. */
    private static final int CALL_OVERHEAD = 128;

    private static final Reply QUEUED = new Reply.Text("QUEUED");
    private static final Reply ABORTED =
            new Reply.Failure("EXECABORT Transaction discarded because of previous errors.");

    private List<Call> queued = new ArrayList<>();
    private long bytes;
    private int appends;
    private boolean open;
    /** The reply to the next EXEC if it must apply nothing; otherwise null. */
    private Reply abort;

    boolean isOpen() {
        return open;
    }

    /** Returns the memory of the queued calls. */
    long weight() {
        return bytes + (long) queued.size() * CALL_OVERHEAD;
    }

    Reply begin() {
        if (open) {
            return Reply.error("MULTI calls can not be nested");
        }
        open = true;
        return Reply.OK;
    }

    /** Queues a {@link Call.Local}, or a {@link Call.Replicated} whose result is its reply. */
    Reply queue(Request request, Call call) {
        if (abort != null) {
            return QUEUED;
        }
        queued.add(call);
        bytes += request.weight();
        if (call instanceof Call.Replicated replicated && replicated.command().op() == KvCommand.Op.APPEND) {
            appends++;
        }
        return bytes <= MAX_BYTES && appends <= MAX_APPENDS
                ? QUEUED
                : refuse(Reply.error("the transaction is too large and will not be applied: at most " + MAX_BYTES
                        + " bytes and " + MAX_APPENDS + " APPEND commands are allowed; split it"));
    }

    /** Returns the error for a refused request, after which an open transaction can only fail. */
    Reply refuse(Reply error) {
        if (open && abort == null) {
            clear();
            abort = ABORTED;
        }
        return error;
    }

    /** Refuses WATCH, and also the next EXEC: a client that does not wait for this error has sent it already. */
    Reply watch() {
        clear();
        abort = new Reply.Failure("EXECABORT Transaction discarded because it follows WATCH, which is not supported");
        return Reply.error("WATCH is not supported, so the next EXEC will apply nothing; send UNWATCH to go on");
    }

    Reply unwatch() {
        if (!open) {
            abort = null;
        }
        return Reply.OK;
    }

    Reply discard() {
        if (!open) {
            return Reply.error("DISCARD without MULTI");
        }
        end();
        return Reply.OK;
    }

    Call exec() {
        if (!open) {
            return new Call.Local(Reply.error("EXEC without MULTI"));
        }
        Call call = abort == null ? exec(queued, weight()) : new Call.Local(abort);
        end();
        return call;
    }

    private static Call exec(List<Call> calls, long weight) {
        List<KvCommand> commands = new ArrayList<>();
        for (Call call : calls) {
            if (call instanceof Call.Replicated replicated) {
                commands.add(replicated.command());
            }
        }
        return commands.isEmpty()
                ? new Call.Local(replies(calls, List.of()))
                : new Call.Exec(
                        new KvTransaction(commands), weight, result -> replies(calls, ((Reply.Many) result).items()));
    }

    /** Merges the results of the store with the replies to local calls. */
    private static Reply replies(List<Call> calls, List<Reply> results) {
        Iterator<Reply> result = results.iterator();
        List<Reply> replies = new ArrayList<>();
        for (Call call : calls) {
            Reply reply = call instanceof Call.Local local ? local.reply() : result.next();
            replies.add(
                    reply instanceof Reply.Failure error ? new Reply.Failure(error.text() + OTHERS_APPLIED) : reply);
        }
        return new Reply.Many(replies);
    }

    private void end() {
        clear();
        open = false;
        abort = null;
    }

    private void clear() {
        queued = new ArrayList<>();
        bytes = 0;
        appends = 0;
    }
}
