package io.quorate.examples.kv.redis;

import io.netty.channel.Channel;
import io.quorate.examples.kv.Reply;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Tracks whether a connection has sent the password, and limits its input and its lifetime until then. Only the
 * connection's event loop uses it.
 */
final class Login {
    /** The bytes that a connection may send in total before it has authenticated. */
    static final int MAX_INPUT = 8 << 10;
    /** The time after which a connection without the password gives up its place. */
    static final int MAX_SECONDS = 10;

    static final Reply REQUIRED = new Reply.Failure("NOAUTH Authentication required.");

    private static final Reply WRONG =
            new Reply.Failure("WRONGPASS invalid username-password pair or user is disabled.");
    private static final Reply NEEDLESS = Reply.error("AUTH <password> called without any password configured for the"
            + " default user. Are you sure your configuration is correct?");
    private static final String USER = "default";

    /** Digests have one length, so the time of a comparison does not even reveal the password's length. */
    private final Optional<byte[]> expected;

    private boolean done;
    private int inputLeft = MAX_INPUT;

    /** Creates the state of a new connection. Without a password, it is authenticated from the start. */
    Login(Optional<String> password) {
        expected = password.map(text -> digest(text.getBytes(StandardCharsets.UTF_8)));
        done = password.isEmpty();
    }

    boolean isDone() {
        return done;
    }

    /** Answers {@code AUTH [user] password}. */
    Reply auth(Request request) {
        return switch (request.size()) {
            case 2 -> expected.isEmpty() ? NEEDLESS : check(USER, request.bytes(1));
            case 3 -> check(request.text(1), request.bytes(2));
            default -> CommandTable.SYNTAX_ERROR;
        };
    }

    /** Returns OK or an error. As in Redis, a failure does not undo an earlier success. */
    Reply check(String user, byte[] password) {
        boolean right =
                (expected.isEmpty() || MessageDigest.isEqual(digest(password), expected.get())) && user.equals(USER);
        done |= right;
        return right ? Reply.OK : WRONG;
    }

    /**
     * Checks that the connection may send this many more bytes.
     *
     * @throws ProtocolException if it must authenticate first
     */
    void permit(int bytes) {
        if (!done && bytes > inputLeft) {
            throw new ProtocolException("too much input before authentication; send AUTH first");
        }
    }

    /** Like {@link #permit}, but also counts the bytes. */
    void spend(int bytes) {
        permit(bytes);
        inputLeft -= done ? 0 : bytes;
    }

    void closeIfLate(Channel channel) {
        if (!done) {
            Runnable close = () -> {
                if (!done) {
                    var unused = channel.close();
                }
            };
            Future<?> limit = channel.eventLoop().schedule(close, MAX_SECONDS, TimeUnit.SECONDS);
            channel.closeFuture().addListener(closed -> limit.cancel(false));
        }
    }

    private static byte[] digest(byte[] password) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(password);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
