package io.quorate.system.compatibility.data.program;

import io.quorate.api.StateMachine;
import io.quorate.cli.Main;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * A process that runs replicas for a test. This package and its direct subpackages are compiled against each release that a
 * test runs, so they may use only the published API of the oldest one. Deeper packages may use that of the newest one.
 * The stored samples contain their types, so a registered
 * class must keep its name, its fields and its effect.
 *
 * <p>A request is a line on standard input: a number, an operation and its arguments, separated by tabs. The answer is
 * a line with the same number, {@code ok} or {@code failed}, and a text. Requests run concurrently.
 */
public final class Host {
    /** A variable with a regular expression. In these clusters, the process runs a release that has dropped the call. */
    public static final String WITHOUT_FAILING_ALONE = "WITHOUT_FAILING_ALONE";

    private final Map<String, Map<String, Operation>> hosted = new ConcurrentHashMap<>();

    /** An application other than the plain ledger. Both methods return operations by their names. */
    public interface Service {
        Map<String, Operation> start(Path settings);

        Map<String, Operation> connect(String address);
    }

    private Host() {}

    /** Adds {@code failingAlone()}, unless the variable {@link #WITHOUT_FAILING_ALONE} matches the cluster's name. */
    public static <S> StateMachine<S> failingAloneUnlessDropped(StateMachine<S> machine, Path settings) {
        String cluster = settings.getParent().getFileName().toString();
        return cluster.matches(System.getenv().getOrDefault(WITHOUT_FAILING_ALONE, ""))
                ? machine
                : machine.failingAlone();
    }

    public static void main(String[] args) throws IOException {
        PrintStream answers = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        System.setOut(System.err); // A logger must not write between the answers.
        Host host = new Host();
        Executor threads = Executors.newCachedThreadPool();
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = requests.readLine(); line != null; line = requests.readLine()) {
            List<String> words = List.of(line.split("\t", -1));
            threads.execute(() ->
                    answers.println(words.get(0) + "\t" + host.answer(words).replace('\n', ' ')));
        }
        // The input also ends when the test's process dies, so no host outlives it.
        Runtime.getRuntime().halt(0);
    }

    private String answer(List<String> words) {
        try {
            return "ok\t" + run(words.get(1), words.subList(2, words.size()));
        } catch (RuntimeException | LinkageError | ReflectiveOperationException e) {
            e.printStackTrace();
            return "failed\t" + e;
        }
    }

    private Object run(String operation, List<String> args) throws ReflectiveOperationException {
        return switch (operation) {
            case "origin" ->
                Class.forName(args.get(0)).getProtectionDomain().getCodeSource().getLocation();
            case "quorate" -> commandLine(args);
            case "start" -> keep(args.get(0), start(args.get(1), Path.of(args.get(0))));
            case "connect" -> keep(args.get(0), service(args.get(1)).connect(args.get(2)));
            default -> hosted.get(args.get(0)).get(operation).run(args.subList(1, args.size()));
        };
    }

    private String keep(String name, Map<String, Operation> operations) {
        hosted.put(name, operations);
        return "started";
    }

    private static Map<String, Operation> start(String application, Path settings) throws ReflectiveOperationException {
        return application.equals("Ledger")
                ? HostedReplica.start(settings)
                : service(application).start(settings);
    }

    private static Service service(String name) throws ReflectiveOperationException {
        return Class.forName(Host.class.getPackageName() + "." + name)
                .asSubclass(Service.class)
                .getConstructor()
                .newInstance();
    }

    /** Runs a command of {@code ./quorate}, and returns its output. */
    private static String commandLine(List<String> args) {
        StringWriter output = new StringWriter();
        PrintWriter printer = new PrintWriter(output);
        int exitCode = Main.commandLine().setOut(printer).setErr(printer).execute(args.toArray(String[]::new));
        if (exitCode != 0) {
            throw new IllegalStateException("exit code " + exitCode + ": " + output);
        }
        return output.toString();
    }
}
