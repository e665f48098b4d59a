package io.quorate.cli;

/** The exit codes of the command line. */
public final class ExitCode {
    /** The command succeeded. */
    public static final int OK = 0;
    /** A demonstration or a check failed, or the program has a bug. */
    public static final int FAILED = 1;
    /** The command line, a configuration, a directory or an address cannot be used. */
    public static final int UNUSABLE = 2;
    /** The replica has halted. */
    public static final int HALTED = 3;

    /** Only admin and locks: no node answers at the address. */
    public static final int UNREACHABLE = 4;
    /** Only admin and locks: the result of a change is still unknown. */
    public static final int UNKNOWN = 5;
    /** Only admin and locks: the request was refused, but can succeed later. */
    public static final int TRY_AGAIN = 6;

    /** Only admin: the node answers, but cannot serve clients now. */
    public static final int CANNOT_SERVE = 7;

    private ExitCode() {}
}
