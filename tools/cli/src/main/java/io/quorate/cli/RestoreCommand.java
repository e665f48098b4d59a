package io.quorate.cli;

import io.quorate.api.NodeId;
import io.quorate.cli.Answer.Outcome;
import io.quorate.internal.admin.BackupFile;
import io.quorate.internal.recovery.NodeDirectory;
import io.quorate.internal.recovery.RestoredDirectory;
import io.quorate.spi.disk.FileErrors;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "restore",
        description = {
            "Makes the directories of a new cluster from a backup.",
            "",
            "Run it for each first member, on its machine, with the same backup. The files of the nodes must name a new"
                    + " cluster and empty directories. Then start the nodes.",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:done; with --inspect: the backup is good",
            "1:the backup is damaged, or a disk has failed",
            "2:the command line, the file, a configuration or a directory cannot be used",
        })
final class RestoreCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "FILE", description = "The backup, made by the command admin backup.")
    private Path file;

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "The configuration file of a node of the new cluster. Can be repeated.")
    private List<Path> configurations = new ArrayList<>();

    @Option(
            names = "--copy",
            description = "Makes a copy, for instance for tests, which no client of the original cluster follows."
                    + " Use it for all nodes of the new cluster, or for none.")
    private boolean copy;

    @Option(names = "--inspect", description = "Only shows the content of the backup and verifies its checksum.")
    private boolean inspect;

    @Option(names = "--json", description = "Prints one JSON object per line.")
    private boolean json;

    @Override
    public Integer call() {
        UsageException.check(
                inspect == configurations.isEmpty(),
                "name the node to restore with --config FILE, or use --inspect to see what the backup contains");
        checkFile();
        AnswerPrinter printer = new AnswerPrinter(spec.commandLine(), json);
        try {
            BackupFile backup = BackupFile.read(file);
            if (inspect) {
                backup.copy(file, part -> {});
                return printer.print(Answer.done(
                        "the backup is good: " + BackupText.of(backup) + BackupText.noteOnTypes(backup, file),
                        BackupText.values(backup)));
            }
            String members = "";
            Map<String, Object> values = BackupText.values(backup);
            Set<NodeId> restored = new TreeSet<>();
            for (Path configuration : configurations) {
                NodeDirectory node = Main.builder(spec.commandLine()).directory(configuration);
                members = restore(backup, node);
                values.put("new-cluster", node.settings().initialCluster().cluster());
                printer.progress("restored", configuration.toString());
                restored.add(node.settings().node());
            }
            return printer.print(Answer.done(
                    "the directories begin with " + BackupText.of(backup) + ". The new cluster "
                            + values.get("new-cluster") + " has the members "
                            + members + ". Start them when each one is restored from this backup"
                            + ". This command has restored " + restored
                            + BackupText.noteOnTypes(backup, file),
                    values));
        } catch (AccessDeniedException | NoSuchFileException | NotDirectoryException e) {
            return printer.print(Answer.failed(Outcome.UNUSABLE, "cannot use " + FileErrors.explain(e)));
        } catch (IOException e) {
            return printer.print(Answer.failed(Outcome.REFUSED, FileErrors.explain(e)));
        }
    }

    private void checkFile() {
        String advice = "; name the file that the command admin backup has written";
        UsageException.check(!Files.notExists(file), "the backup " + file + " does not exist" + advice);
        UsageException.check(!Files.isDirectory(file), file + " is a directory, not a file" + advice);
        UsageException.check(
                Files.isReadable(file), "the backup " + file + " cannot be read; check its path and its permissions");
    }

    private String restore(BackupFile backup, NodeDirectory node) throws IOException {
        try (RestoredDirectory directory = new RestoredDirectory(node, file, backup)) {
            // Opening the log creates its directory, which may lie within that of the database.
            Optional<Path> used = usedDatabase(node);
            return directory
                    .restore(!copy, () -> used.ifPresent(RestoreCommand::refuse))
                    .voterIds()
                    .toString();
        }
    }

    private static Optional<Path> usedDatabase(NodeDirectory node) throws IOException {
        Optional<Path> database = node.settings().stateDirectory();
        return database.isEmpty() || DatabaseDirectory.isEmpty(database.get()) ? Optional.empty() : database;
    }

    /** The node would refuse an earlier database, but only at its start, after the backup was copied. */
    private static void refuse(Path database) {
        throw new UsageException(
                "the directory of the database is not empty: " + database
                        + ". The node loads the backup into a new database, so name an empty directory in quorate.state.directory");
    }
}
