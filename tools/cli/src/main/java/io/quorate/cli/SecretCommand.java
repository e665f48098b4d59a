package io.quorate.cli;

import io.quorate.spi.tls.Secret;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "secret",
        description = {
            "Creates the secret that the nodes of a cluster share.",
            "",
            "Copy DIR to all nodes, and name it in quorate.transport-tcp.tls.directory, --tls or Clients.tls. Or put the printed"
                    + " secret into the variable QUORATE_SECRET. Whoever has the secret can read and change all data.",
            ""
        })
final class SecretCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(
            arity = "0..1",
            paramLabel = "DIR",
            description = "The directory for the file 'secret', which is never replaced. Default: print the secret.")
    private Path directory;

    @Option(names = "--json", description = "Prints one JSON object per line.")
    private boolean json;

    @Override
    public Integer call() throws IOException {
        if (directory == null) {
            String secret = Secret.generate();
            return print(secret, Map.of("secret", secret));
        }
        new OutputPlace(Main.builder(spec.commandLine())).checkDirectory(directory);
        UsageException.check(
                Secret.create(directory),
                directory + " has a secret already, and it stays. To rotate it, follow docs/tls.md");
        String file = directory.resolve("secret").toString();
        return print("created " + file, Map.of("file", file));
    }

    private int print(String line, Map<String, Object> values) {
        return new AnswerPrinter(spec.commandLine(), json)
                .print(new Answer(Answer.Outcome.DONE, false, line + "\n", values));
    }
}
