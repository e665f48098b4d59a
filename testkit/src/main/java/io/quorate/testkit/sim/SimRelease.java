package io.quorate.testkit.sim;

import io.quorate.api.Codec;
import io.quorate.spi.Transport;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The release that a simulated node runs. */
public enum SimRelease {
    /** The current build with the current application. */
    PRESENT,
    /**
     * A future build. It uses the next format, and sends messages of a new kind. Its application has a new type of
     * command. After such a command, it also uses a new format for its state.
     */
    NEXT,
    /**
     * The current build with version 2 of the application. This version has a new command, and changes the effect of an
     * earlier one.
     */
    SECOND_VERSION,
    /** The same release, with the setting that holds the switch to version 2 back. */
    SECOND_VERSION_HELD,
    /**
     * Version 3 of the application, which has another new command. Its build uses the next format, like {@link #NEXT}.
     */
    THIRD_VERSION;

    /**
     * The number of releases of the {@link Ledger}.
     *
     * @hidden
     */
    public static final int VERSIONS = 3;

    /**
     * A node cannot load the snapshot of one that has moved to a database.
     *
     * @hidden
     */
    public static final String NEEDS_STORE = "but this release has its state in memory";

    private static final String NEW_TYPE = "new ";
    private static final String OF_SECOND = "second ";
    private static final String OF_THIRD = "third ";

    /** Thrown by the application of the current release for unknown data. */
    static final class UnknownFormatException extends IllegalArgumentException {
        UnknownFormatException(String what) {
            super(what);
        }
    }

    /**
     * Returns a command that only the next release can read.
     *
     * @param command a command that no other client proposes
     * @return the command with the new type
     */
    public static String ofNewType(String command) {
        return NEW_TYPE + command;
    }

    /**
     * Returns a command of version 2.
     *
     * @param command a command that no other client proposes
     * @return the command; only a node with version 2 can propose it
     */
    public static String ofSecondVersion(String command) {
        return OF_SECOND + command;
    }

    static boolean isOfSecondVersion(String command) {
        return command.startsWith(OF_SECOND);
    }

    /**
     * Returns a command of the newest version that this release has.
     *
     * @hidden
     */
    public String ofOwnVersion(String command) {
        return List.of("", OF_SECOND, OF_THIRD).get(version() - 1) + command;
    }

    static boolean isOfThirdVersion(String command) {
        return command.startsWith(OF_THIRD);
    }

    /**
     * Returns the newest version of the application that this release has.
     *
     * @hidden
     */
    public int version() {
        return switch (this) {
            case PRESENT, NEXT -> 1;
            case SECOND_VERSION, SECOND_VERSION_HELD -> 2;
            case THIRD_VERSION -> 3;
        };
    }

    /**
     * Returns the release with a version, counted from 1.
     *
     * @hidden
     */
    public static SimRelease of(int version) {
        return List.of(PRESENT, SECOND_VERSION, THIRD_VERSION).get(version - 1);
    }

    /** Returns the setting {@code max-application-version}. */
    int maxVersion() {
        return this == SECOND_VERSION_HELD ? 1 : Integer.MAX_VALUE;
    }

    /** True if this release may meet data that it cannot read. */
    boolean isOlderThan(Throwable cause) {
        return cause instanceof UnknownFormatException
                || String.valueOf(cause.getMessage()).contains(", but this release has version " + version());
    }

    Transport around(Transport transport) {
        return this == NEXT || this == THIRD_VERSION ? new NextRelease(transport) : transport;
    }

    static boolean isOfNewType(String command) {
        return command.startsWith(NEW_TYPE);
    }

    Codec<Ledger.Line> commands() {
        return new Codec<>() {
            @Override
            public byte[] encode(Ledger.Line line) {
                return Codec.text().encode(line.text());
            }

            @Override
            public Ledger.Line decode(ByteBuffer bytes) {
                // A copy first: the text codec reads a read-only buffer byte by byte, which slows runs with large logs.
                String command = new String(Codec.bytes().decode(bytes), StandardCharsets.UTF_8);
                if (SimRelease.this == PRESENT && isOfNewType(command)) {
                    throw new UnknownFormatException("a command of an unknown type");
                }
                return new Ledger.Line(command);
            }
        };
    }
}
