package io.quorate.cli;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/**
 * Catches the signals that would end or suspend this process, and with it the renewal of a lease. Before the job begins, a
 * signal interrupts the thread that has created this object. Afterwards, it waits in a queue. Thread-safe.
 *
 * <p>The JVM lets no program catch QUIT, and ignores PIPE itself. It survives both. It uses USR2 only for the sampler of
 * its flight recorder.
 *
 * <p>If its process group receives two different signals almost simultaneously, {@code lock} can mistake one for a signal to itself
 * alone, and signal the command again.
 */
final class Signals {
    /** What a signal asks for. */
    enum Kind {
        END("TERM INT HUP"),
        /** Only the job knows what these mean. */
        OTHER("USR1 USR2 ALRM ABRT VTALRM PROF XCPU IO PWR SYS TRAP STKFLT"),
        SUSPEND("TSTP TTIN TTOU");

        private final String names;

        Kind(String names) {
            this.names = names;
        }
    }

    /** A signal that has arrived, at a time of {@link System#nanoTime}. */
    record Caught(Kind kind, String name, int number, long time) {
        int exitCode() {
            return KILLED + number;
        }
    }

    /** The exit code of a process that a signal has ended is the number of the signal plus this. */
    static final int KILLED = 128;

    private final Thread owner = Thread.currentThread();
    private final boolean ownsProcess;
    private final Queue<Caught> waiting = new ConcurrentLinkedQueue<>();
    private boolean jobHasBegun;
    private Optional<Caught> ending = Optional.empty();

    /** Catches nothing in the process of an application, which has its own rules for signals. */
    Signals(boolean ownsProcess) {
        this.ownsProcess = ownsProcess;
        listen(Kind.END, this::arrive);
        listen(Kind.OTHER, this::arrive);
    }

    /**
     * Ends the time of interrupts. Throws if a signal has arrived already.
     *
     * @param afterSuspend runs on a new thread for each signal of the kind {@link Kind#SUSPEND}
     */
    synchronized void beginJob(Runnable afterSuspend) throws InterruptedException {
        if (Thread.interrupted() || ending.isPresent()) {
            throw new InterruptedException();
        }
        jobHasBegun = true;
        listen(Kind.SUSPEND, signal -> {
            arrive(signal);
            afterSuspend.run();
        });
    }

    /** Returns the signals that have arrived during the job. The caller removes those that it has handled. */
    Queue<Caught> waiting() {
        return waiting;
    }

    /** Returns the first signal that has told this program to end. */
    synchronized Optional<Caught> ending() {
        return ending;
    }

    private synchronized void arrive(Caught signal) {
        if (jobHasBegun) {
            waiting.add(signal);
        } else if (ending.isEmpty()) {
            owner.interrupt();
        }
        if (ending.isEmpty() && (!jobHasBegun || signal.kind() == Kind.END)) {
            ending = Optional.of(signal);
        }
    }

    private void listen(Kind kind, Consumer<Caught> receiver) {
        for (String name : ownsProcess ? kind.names.split(" ", -1) : new String[0]) {
            try {
                listen(kind, name, receiver);
            } catch (ReflectiveOperationException e) {
                // This system lacks the signal, or this runtime the module jdk.unsupported. InterruptOnExit remains.
            }
        }
    }

    /** Uses reflection, because the compiler warns about each use of these classes. */
    private static void listen(Kind kind, String name, Consumer<Caught> receiver) throws ReflectiveOperationException {
        Class<?> signalType = Class.forName("sun.misc.Signal");
        Class<?> handlerType = Class.forName("sun.misc.SignalHandler");
        Object signal = signalType.getConstructor(String.class).newInstance(name);
        int number = (Integer) signalType.getMethod("getNumber").invoke(signal);
        Runnable action = () -> receiver.accept(new Caught(kind, name, number, System.nanoTime()));
        MethodHandle run = MethodHandles.publicLookup()
                .findVirtual(Runnable.class, "run", MethodType.methodType(void.class))
                .bindTo(action);
        Object handler =
                MethodHandleProxies.asInterfaceInstance(handlerType, MethodHandles.dropArguments(run, 0, signalType));
        Method handle = signalType.getMethod("handle", signalType, handlerType);
        Object ignoring = handlerType.getField("SIG_IGN").get(null);
        if (ignoring.equals(handle.invoke(null, signal, handler))) {
            handle.invoke(null, signal, ignoring); // The caller has asked for this, and the job inherits it.
        }
    }
}
