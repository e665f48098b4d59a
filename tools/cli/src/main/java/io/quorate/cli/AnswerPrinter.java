package io.quorate.cli;

import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValueFactory;
import io.quorate.spi.logging.ForeignText;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine;

/**
 * Prints the progress and the answer of a command.
 *
 * @param line the command
 * @param json true to print one JSON object per line
 */
record AnswerPrinter(CommandLine line, boolean json) {
    /** Prints the answer, and returns its exit code. */
    int print(Answer answer) {
        if (json) {
            Map<String, Object> values = new LinkedHashMap<>(answer.values());
            values.put("result", Answer.word(answer.outcome()));
            values.put("exit", answer.outcome().exitCode);
            printJson(values);
        } else {
            PrintWriter to = answer.isError() ? line.getErr() : line.getOut();
            to.print(printable(answer.text()));
            to.flush();
        }
        return answer.outcome().exitCode;
    }

    /** Prints a step of the command. */
    void progress(String step, String detail) {
        if (json) {
            printJson(Map.of("progress", step, "detail", detail));
        } else {
            line.getOut().println(printable("  " + step + ": " + detail));
            line.getOut().flush();
        }
    }

    /** Keeps the lines of a text, but no character with which a file or a node could control the terminal. */
    static String printable(String text) {
        return Arrays.stream(text.split("\r?\n", -1)).map(ForeignText::line).collect(Collectors.joining("\n"));
    }

    private void printJson(Map<String, ?> values) {
        String sorted = ConfigValueFactory.fromMap(values).render(ConfigRenderOptions.concise());
        line.getOut().println(ValueText.FOR_PROGRAMS.escape(sorted));
        line.getOut().flush();
    }
}
