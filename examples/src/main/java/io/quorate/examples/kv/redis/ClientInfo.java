package io.quorate.examples.kv.redis;

import io.quorate.examples.kv.Reply;
import java.util.List;

/** Keeps the state that a client gives its connection, and answers CLIENT and HELLO. */
final class ClientInfo {
    private static final Reply NO_PROTOCOL = new Reply.Failure("NOPROTO unsupported protocol version");
    private static final Reply NO_LOGIN = new Reply.Failure(
            "NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO AUTH <user> <pass>"
                    + " option can be used to authenticate the client and select the RESP protocol version at the same time");

    private final long id;
    private final Login login;
    private final Transaction transaction = new Transaction();
    private Reply name = Reply.NULL;
    private int protocol = 2;

    ClientInfo(long id, Login login) {
        this.id = id;
        this.login = login;
    }

    Login login() {
        return login;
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

    /** Answers {@code HELLO [version [AUTH user password] [SETNAME name]]}. After an error, nothing has changed. */
    Call hello(Request request) {
        String version = request.size() > 1 ? request.text(1) : Integer.toString(protocol);
        if (!version.equals("2") && !version.equals("3")) {
            return new Call.Local(NO_PROTOCOL);
        }
        int auth = 0;
        int newName = 0;
        for (int i = 2; i < request.size(); i += i == auth ? 3 : 2) {
            if (request.upper(i).equals("AUTH") && i + 2 < request.size()) {
                auth = i;
            } else if (request.upper(i).equals("SETNAME") && i + 1 < request.size()) {
                newName = i + 1;
            } else {
                return new Call.Local(Reply.error("Syntax error in HELLO option '" + request.text(i) + "'"));
            }
        }
        return hello(request, Integer.parseInt(version), auth, newName);
    }

    /** Takes the positions of the word {@code AUTH} and of the new name; 0 for an option that is missing. */
    private Call hello(Request request, int version, int auth, int newName) {
        if (auth > 0 && login.check(request.text(auth + 1), request.bytes(auth + 2)) instanceof Reply.Failure wrong) {
            return new Call.Local(wrong);
        } else if (!login.isDone()) {
            return new Call.Local(NO_LOGIN);
        } else if (newName > 0) {
            named(request.bytes(newName));
        }
        protocol = version;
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
