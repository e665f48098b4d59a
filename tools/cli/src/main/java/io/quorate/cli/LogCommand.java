package io.quorate.cli;

import io.quorate.cli.Answer.Outcome;
import io.quorate.spi.ProposalId;
import io.quorate.spi.disk.FileErrors;
import io.quorate.spi.plugin.StorageInspector;
import io.quorate.spi.plugin.StorageInspector.EntrySummary;
import io.quorate.spi.plugin.StorageInspector.Inspection;
import io.quorate.spi.plugin.StorageInspector.Ownership;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

@Command(
        name = "log",
        description = "Reads the directory of a node, without changing it. The node may run at the same time.",
        synopsisSubcommandLabel = "COMMAND")
final class LogCommand extends CommandGroup {
    /** The directory that a command reads, and the exit codes of such a command. */
    @Command(
            exitCodeListHeading = "%nExit codes:%n",
            exitCodeList = {
                "0:no damage found",
                "1:inspect or verify found damage",
                "2:the command line or the directory cannot be used"
            })
    private static final class NodeDirectory {
        @Parameters(paramLabel = "DIR", description = "The directory of one node.")
        private Path path;
    }

    /** Reads a part of a directory. */
    private interface DirectoryReader<T> {
        T read(StorageInspector inspector) throws IOException;
    }

    @Option(names = "--json", scope = ScopeType.INHERIT, description = "Prints one JSON object.")
    private boolean json;

    @Command(
            name = "inspect",
            description = "Shows the content: segments, entries, cells, snapshots, and the first problem.")
    int inspect(@Mixin NodeDirectory node) {
        Inspection found = read(node, inspector -> inspector.inspect(node.path));
        return print(found, found.report());
    }

    @Command(
            name = "verify",
            description = "Checks everything against its checksums, and prints the result in one line.")
    int verify(@Mixin NodeDirectory node) {
        Inspection found = read(node, inspector -> inspector.inspect(node.path));
        return print(
                found, found.problem().map(problem -> "damaged: " + problem).orElse("good: " + node.path) + "\n");
    }

    private int print(Inspection found, String text) {
        Map<String, Object> values = new LinkedHashMap<>(found.values());
        found.problem().ifPresent(problem -> values.put("reason", problem));
        Outcome outcome = found.problem().isEmpty() ? Outcome.DONE : Outcome.DAMAGED;
        return new AnswerPrinter(line(), json).print(new Answer(outcome, false, text, values));
    }

    @Command(
            name = "entries",
            description =
                    "Shows single entries, one line each. Compare the lines of two nodes to see where their logs differ.")
    int entries(
            @Mixin NodeDirectory node,
            @Option(names = "--from", defaultValue = "1", description = "Index of the first entry. Default: 1.")
                    long from,
            @Option(
                            names = "--count",
                            defaultValue = "100",
                            description = "The largest number of entries. Default: 100.")
                    int count) {
        List<EntrySummary> entries = read(node, inspector -> inspector.entries(node.path, from, count));
        String text = entries.stream().map(LogCommand::line).collect(Collectors.joining());
        List<?> values = entries.stream().map(LogCommand::values).toList();
        return new AnswerPrinter(line(), json).print(new Answer(Outcome.DONE, false, text, Map.of("entries", values)));
    }

    private static String line(EntrySummary entry) {
        return String.format(
                Locale.ROOT,
                "%d %s round %d proposal %s %d bytes checksum %08x%n",
                entry.index(),
                Answer.word(entry.kind()),
                entry.round(),
                proposal(entry),
                entry.bytes(),
                entry.checksum());
    }

    private static Map<String, ?> values(EntrySummary entry) {
        return Map.of(
                "index", entry.index(),
                "kind", Answer.word(entry.kind()),
                "round", entry.round(),
                "proposal", proposal(entry),
                "bytes", entry.bytes(),
                "checksum", String.format(Locale.ROOT, "%08x", entry.checksum()));
    }

    private static String proposal(EntrySummary entry) {
        return entry.proposal().map(ProposalId::toString).orElse("-");
    }

    private static <T> T read(NodeDirectory node, DirectoryReader<T> reader) {
        UsageException.check(
                !Files.notExists(node.path) && !Files.isRegularFile(node.path), node.path + " is not a directory");
        try {
            return reader.read(inspector(ServiceLoader.load(StorageInspector.class), node.path));
        } catch (IOException e) {
            throw new UsageException(FileErrors.explain(e));
        }
    }

    /** Chooses the inspector of the storage that has made a directory. Any other one would find damage. */
    static StorageInspector inspector(Iterable<StorageInspector> inspectors, Path directory) throws IOException {
        List<StorageInspector> possible = new ArrayList<>();
        for (StorageInspector inspector : inspectors) {
            Ownership ownership = inspector.ownership(directory);
            if (ownership == Ownership.OWN) {
                return inspector;
            } else if (ownership == Ownership.UNKNOWN) {
                possible.add(inspector);
            }
        }
        UsageException.check(
                !possible.isEmpty(),
                "no storage module on the class path recognizes " + directory + ", so it was not checked. Name the"
                        + " directory of a node. If its storage is not file, add a jar with its StorageInspector");
        UsageException.check(
                possible.size() == 1,
                "several storage modules on the class path may have made " + directory
                        + ", so it was not checked. Keep only the jar of its storage");
        return possible.get(0);
    }
}
