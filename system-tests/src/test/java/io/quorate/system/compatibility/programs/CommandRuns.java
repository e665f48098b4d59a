package io.quorate.system.compatibility.programs;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.quorate.cli.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Runs commands with {@code --json} in this process, and lists their exit codes and the fields that they print. */
final class CommandRuns {
    static final Duration TIMEOUT = Duration.ofSeconds(90);

    /** The exit code and the output of one command. */
    record Run(int exit, String output) {
        /** Returns the object on the last line. */
        JsonObject result() {
            List<String> lines = output.lines().toList();
            return JsonParser.parseString(lines.get(lines.size() - 1)).getAsJsonObject();
        }

        boolean succeeded() {
            return exit == 0;
        }

        /** Tells whether the answer is free of the failures that a busy machine can cause. */
        boolean answered() {
            return Stream.of("unreachable", "unknown", "try-again", "disk-hangs")
                    .noneMatch(word -> output.contains('"' + word + '"'));
        }

        boolean filled(String array) {
            return !output.contains('"' + array + "\":[]");
        }
    }

    private final Set<String> items = new TreeSet<>();

    Set<String> items() {
        return items;
    }

    /** Runs a command whose answer does not depend on timing. The title names the command and its situation. */
    Run once(String title, Object... arguments) {
        return until(title, run -> true, arguments);
    }

    /** Repeats a command until its answer shows the situation of the title, and lists only that answer. */
    Run until(String title, Predicate<Run> reached, Object... arguments) {
        List<String> words = words(title, arguments);
        Run run = Awaitility.await(title)
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .atMost(TIMEOUT)
                .until(() -> execute(words), reached);
        items.add("exit " + title + ": " + run.exit() + " " + run.result().get("result"));
        if (run.result().has("health")) {
            items.add("json " + title + ": .health = " + run.result().get("health"));
        }
        add("json " + title + ": ", "", run.result());
        // Whether a command prints progress depends on timing, so these lines have one entry for all commands.
        run.output()
                .lines()
                .limit(run.output().lines().count() - 1)
                .forEach(line -> add("json progress: ", "", JsonParser.parseString(line)));
        return run;
    }

    /** Runs a command only for its answer, and lists nothing. */
    Run find(String title, Object... arguments) {
        return execute(words(title, arguments));
    }

    private static List<String> words(String title, Object... arguments) {
        List<String> words =
                new ArrayList<>(List.of(title.replaceAll(" \\(.*", "").split(" ", -1)));
        Stream.of(arguments).map(Object::toString).forEach(words::add);
        words.add("--json");
        return words;
    }

    private static Run execute(List<String> words) {
        StringWriter output = new StringWriter();
        int exit = Main.commandLine().setOut(new PrintWriter(output)).execute(words.toArray(String[]::new));
        return new Run(exit, output.toString());
    }

    private void add(String prefix, String path, JsonElement value) {
        if (value instanceof JsonObject object) {
            addField(prefix, path, "object");
            object.asMap().forEach((name, inner) -> add(prefix, path + "." + name, inner));
        } else if (value.isJsonArray()) {
            addField(prefix, path, "array");
            // Arrays of texts, such as notes, are often empty, so only objects are described.
            value.getAsJsonArray().asList().stream()
                    .filter(JsonElement::isJsonObject)
                    .forEach(element -> add(prefix, path + "[]", element));
        } else if (value instanceof JsonPrimitive primitive) {
            addField(prefix, path, primitive.isNumber() ? "number" : primitive.isBoolean() ? "boolean" : "string");
        }
    }

    private void addField(String prefix, String path, String type) {
        if (!path.isEmpty() && !path.endsWith("[]")) {
            items.add(prefix + path + " " + type);
        }
    }
}
