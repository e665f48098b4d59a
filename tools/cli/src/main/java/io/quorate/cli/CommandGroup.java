package io.quorate.cli;

import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command with subcommands. Prints the list of them if none was given. */
abstract class CommandGroup implements Runnable {
    @Spec
    private CommandSpec spec;

    final CommandLine line() {
        return spec.commandLine();
    }

    @Override
    public void run() {
        line().usage(line().getOut());
    }
}
