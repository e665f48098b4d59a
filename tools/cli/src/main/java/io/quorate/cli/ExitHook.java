package io.quorate.cli;

/** Runs an action if SIGTERM or Ctrl-C ends the process before this hook is closed. */
final class ExitHook implements AutoCloseable {
    private final Thread hook;

    ExitHook(Runnable action) {
        hook = new Thread(action, "ending");
        Runtime.getRuntime().addShutdownHook(hook);
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The process is ending already.
        }
    }
}
