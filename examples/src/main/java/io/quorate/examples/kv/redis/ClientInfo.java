package io.quorate.examples.kv.redis;

import io.quorate.examples.kv.Reply;
import java.util.List;

/** Keeps the state that a client gives its connection, and answers CLIENT and HELLO. */
final class ClientInfo {
    private static final Reply NO_PROTOCOL = new Reply.Failure("NOPROTO unsupported protocol version");

    private final long id;
    private final Transaction transaction = new Transaction();
    private Reply name = Reply.NULL;
    private int protocol = 2;

    ClientInfo(long id) {
        this.id = id;
    }

    Transaction transaction() {
        return transaction;
    }

    boolean usesResp3() {
        return protocol == 3;
    }

    Reply client(Request request) {
        String what = request.upper(1);
        return switch (what) {
            case "ID" -> new Reply.Int(id);
            case "GETNAME" -> name;
            case "SETNAME" -> request.size() == 3 ? named(request.bytes(2)) : CommandTable.wrongArity("client|setname");
            case "SETINFO" -> request.size() == 4 ? Reply.OK : CommandTable.wrongArity("client|setinfo");
            default -> CommandTable.unknownSubcommand(request);
        };
    }

    private Reply named(byte[] value) {
        name = value.length == 0 ? Reply.NULL : Reply.of(value);
        return Reply.OK;
    }

    /** Answers {@code HELLO [version [SETNAME name]]}. After an error, the version of the protocol stays. */
    Call hello(Request request) {
        String version = request.size() > 1 ? request.text(1) : Integer.toString(protocol);
        if (!version.equals("2") && !version.equals("3")) {
            return new Call.Local(NO_PROTOCOL);
        }
        for (int i = 2; i < request.size(); i += 2) {
            if (!request.upper(i).equals("SETNAME") || i + 1 == request.size()) {
                return new Call.Local(Reply.error("Syntax error in HELLO option '" + request.text(i) + "'"));
            }
            named(request.bytes(i + 1));
        }
        protocol = Integer.parseInt(version);
        return new Call.Pairs(List.of(
                Reply.of("server"), Reply.of("redis"),
                Reply.of("version"), Reply.of(Info.REDIS_VERSION),
                Reply.of("proto"), new Reply.Int(protocol),
                Reply.of("id"), new Reply.Int(id),
                Reply.of("mode"), Reply.of("standalone"),
                Reply.of("role"), Reply.of("master"),
                Reply.of("modules"), new Reply.Many(List.of())));
    }
}
