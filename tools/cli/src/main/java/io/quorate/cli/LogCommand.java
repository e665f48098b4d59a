package io.quorate.cli;

import io.quorate.cli.Answer.Outcome;
import io.quorate.internal.config.NodeModules;
import io.quorate.internal.config.ReplicaBuilder;
import io.quorate.spi.LogStorage;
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
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

@Command(
        name = "log",
        description = {
            "Reads the log of a node. Name its directory, or its configuration file with --config.",
            "",
            "The storage file, and any other one with a StorageInspector, is not changed, and its node may run. All other"
                    + " storages need --config and a stopped node. They are opened as at a start, which may remove an"
                    + " unfinished write.",
            "",
            "If the state is in a database, the log needs no snapshot. The command does not check that database.",
            ""
        },
        synopsisSubcommandLabel = "COMMAND")
final class LogCommand extends CommandGroup {
    /** The node whose log a command reads, and the exit codes of such a command. */
    @Command(
            exitCodeListHeading = "%nExit codes:%n",
            exitCodeList = {
                "0:no damage found",
                "1:inspect or verify found damage",
                "2:the command line, the configuration or the storage cannot be used"
            })
    private static final class Node {
        @Parameters(index = "0", arity = "0..1", paramLabel = "DIR", description = "The directory of one node.")
        private Path directory;

        @Option(
                names = {"-c", "--config"},
                paramLabel = "FILE",
                description = "The configuration file of one node, instead of DIR. Works for every storage.")
        private Path file;

        void check() {
            UsageException.check(
                    directory != null || file != null, "Missing required parameter: 'DIR', or --config FILE");
            UsageException.check(directory == null || file == null, "name either DIR or --config FILE, not both");
        }
    }

    /** Reads a part of a directory. */
    private interface DirectoryReader<T> {
        T read(StorageInspector inspector, Path directory) throws IOException;
    }

    @Option(names = "--json", scope = ScopeType.INHERIT, description = "Prints one JSON object.")
    private boolean json;

    @Command(
            name = "inspect",
            description = "Shows the content: segments, entries, cells, snapshots, and the first problem.")
    int inspect(@Mixin Node node) {
        Inspection found = read(node, StorageInspector::inspect, StoredLogText::inspect);
        return print(found, found.report());
    }

    @Command(name = "verify", description = "Checks everything against its checksums, and prints only the result.")
    int verify(@Mixin Node node) {
        return read(
                node,
                (inspector, directory) -> printVerdict(inspector.inspect(directory), directory.toString()),
                log -> printVerdict(
                        StoredLogText.inspect(log), StoredLogText.title(log) + "\nchecked: " + StoredLogText.CHECKED));
    }

    private int printVerdict(Inspection found, String ifGood) {
        return print(
                found, found.problem().map(problem -> "damaged: " + problem).orElse("good: " + ifGood) + "\n");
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
                    "Shows single entries, one line each. Compare the lines of two nodes to see where their logs differ.",
            footerHeading = "%nHow to read the details:%n",
            footer = {
                "An entry with failed or refused had no effect. The output does not mark the ignored commands of a removed"
                        + " node or an expired session.",
                "",
                "A command that was sent again can appear twice, with the same proposal, or the same session and sequence."
                        + " It was applied at most once.",
                "",
                "The last entries are often not known to be decided. Another leader may replace such an entry.",
                "",
                "Old commands are shown with the newest names and types. If these types have been edited, the values may"
                        + " be wrong.",
                "",
                "If the node has removed old entries, the first remaining ones have no date, and --since and --until"
                        + " leave them out."
            })
    int entries(@Mixin Node node, @Mixin EntrySelection selection) {
        if (selection.hasDetails()) {
            return search(node, new EntrySearch(line(), selection, json));
        }
        List<EntrySummary> entries = read(
                node,
                (inspector, directory) -> inspector.entries(directory, selection.from, selection.count),
                log -> log.entries(selection.from, selection.count));
        String text = entries.stream().map(LogCommand::line).collect(Collectors.joining());
        List<?> values = entries.stream().map(LogCommand::values).toList();
        return new AnswerPrinter(line(), json).print(new Answer(Outcome.DONE, false, text, Map.of("entries", values)));
    }

    private int search(Node node, EntrySearch search) {
        node.check();
        if (node.file != null) {
            return NodeLog.read(line(), node.file, found -> search.run(found.storage(), found.protocols()));
        }
        checkExists(node.directory, "");
        NodeModules modules = new NodeModules(Main.builder(line()));
        try (LogStorage view = inspector(modules.services(StorageInspector.class), node.directory)
                .openToRead(node.directory)
                .orElseThrow(
                        () -> new UsageException(
                                "this storage shows details only for a stopped node. Stop it, and name its configuration file with --config"))) {
            return search.run(view, modules.protocols());
        } catch (IOException e) {
            throw new UsageException(FileErrors.explain(e));
        }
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

    /** Prefers an inspector, because it changes nothing, and knows the checksums of its storage. */
    private <T> T read(Node node, DirectoryReader<T> inspecting, StoppedNode.Reader<T> opening) {
        node.check();
        ReplicaBuilder builder = Main.builder(line());
        NodeModules modules = new NodeModules(builder);
        try {
            if (node.file == null) {
                checkExists(node.directory, "");
                return inspecting.read(
                        inspector(modules.services(StorageInspector.class), node.directory), node.directory);
            }
            NodeModules.Storage storage = modules.storage(node.file);
            storage.directory()
                    .ifPresent(
                            directory -> checkExists(
                                    directory,
                                    ", so there is nothing to check. Run the command on the machine of the node, with its environment"));
            if (storage.directory().isEmpty() || storage.inspectors().isEmpty()) {
                return new StoppedNode(builder, node.file, storage.directory()).read(opening);
            }
            Path directory = storage.directory().get();
            return inspecting.read(inspector(storage.inspectors(), directory), directory);
        } catch (IOException e) {
            throw new UsageException(FileErrors.explain(e));
        }
    }

    static void checkExists(Path directory, String advice) {
        UsageException.check(
                !Files.notExists(directory) && !Files.isRegularFile(directory),
                directory + " is not a directory" + advice);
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
                        + " directory of a node. If its storage is not file, name its configuration file with --config instead");
        UsageException.check(
                possible.size() == 1,
                "several storage modules on the class path may have made " + directory
                        + ", so it was not checked. Name the configuration file of its node with --config instead");
        return possible.get(0);
    }
}
