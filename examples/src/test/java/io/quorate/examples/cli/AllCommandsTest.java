package io.quorate.examples.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.ExitCode;
import io.quorate.cli.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

@Tag("slow")
class AllCommandsTest {
    private record Answer(int exitCode, String out, String err) {}

    private static Answer quorate(String... args) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        CommandLine line =
                AllCommands.commandLine().setOut(new PrintWriter(out)).setErr(new PrintWriter(err));
        int exitCode = line.execute(args);
        return new Answer(exitCode, out.toString(), err.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"demo", "kv", "counter", "compare", "migrate", "sim", "modules", "log"})
    void everyCommandHelps(String command) {
        Answer answer = quorate(command, "--help");
        assertThat(answer.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(answer.out()).startsWith("Usage: quorate " + command);
    }

    @ParameterizedTest
    @CsvSource({
        "sim --seeds 0, --seeds must be 1 or more",
        "sim --seeds -5, --seeds must be 1 or more",
        "sim --seed 3 --seeds 4, --seed runs only one seed",
        "sim --seed 3 --from 4, --seed runs only one seed",
        "sim --seeds ten, is not an int",
        "kv, Missing required option",
        "log verify, Missing required parameter",
        "log inspect /no/such/directory, is not a directory",
        "migrate --protocol rafft, did you mean 'raft'?",
        "sim --protocol rafft, did you mean 'raft'?",
        "live --protocol toy --protocol rafft, did you mean 'raft'?",
        "live --protocol toy --protocol toy, the protocol 'toy' is repeated",
        "live --protocol a --protocol b --protocol c --protocol d --protocol e, shows 1 to 4 protocols",
        "transferr, did you mean 'transfer'?",
        "dmeo, did you mean 'demo'?",
        "sim --sede 3, did you mean '--seed'?",
        "migrate --protocl=raft, did you mean '--protocol'?",
        "sim --protocol paxos, did you mean 'omnipaxos'?",
        "sim --life member, no preset is named 'member'",
        "sim --for 0, --for must be more than 0",
        "sim --for soon, is not a duration",
        "sim --for 1m --seed 3, remove --for",
        "sim --life --seed 3 --faults 99, Its plan is",
        "sim --set leader-election, --set takes KEY=VALUE",
        "sim --set leader-election=puls, did you mean 'pulse'?",
        "sim --set leader-elektion=pulse, did you mean 'leader-election'?",
        "sim --set leader-election=ble --set quorate.leader-election=pulse, names leader-election twice",
        "sim --set leader-election-ble.heartbeat-timeout=1ms, but must be",
        "sim --set leader-election-pulse.term=1s, --set leader-election=NAME",
        "compare --protocol raft --set leader-election=pulse, only omnipaxos takes an election",
        "sim --protocol raft --set leader-election=pulse, has no effect on a simulation of raft",
        "sim --set protocol-raft.election-timeout=1s, choose the protocol with --protocol",
        "sim --set protocol=raft, choose the protocol with --protocol",
        "sim --set reconfiguration=stop-sign, add --life",
        "compare --set storage=memory, ./quorate bench --set",
        "compare --set limits.deadline=1s, takes only the settings of protocols",
        "compare --set reconfiguration=floor --set reconfiguration-policy.lag=5, the policy that reads it",
        "compare --set reconfiguration-policy.donors=all, runs both values",
        "choices /no/such.conf, such.conf",
        "migrate --state -1, --state is 0 to",
        "shards --groups 0, --groups is 1 to 64",
        "frobnicate, Unmatched argument",
        "help amdin, did you mean 'admin'?",
        "help admin staus, did you mean 'status'?",
        "help demo now, has no command 'now'",
    })
    void aMistakeOnTheCommandLineIsRefused(String command, String why) {
        Answer answer = quorate(command.split(" "));
        assertThat(answer.exitCode()).isEqualTo(ExitCode.UNUSABLE);
        assertThat(answer.out()).isEmpty();
        assertThat(answer.err()).startsWith("quorate: ").contains(why).doesNotContain("Usage:");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "sim", "help", "admin", "admin status", "log verify"})
    void theHelpCommandShowsTheSameAsTheOption(String command) {
        Answer answer = quorate(("help " + command).split(" "));
        assertThat(answer.out()).startsWith("Usage: quorate " + command);
        assertThat(answer).isEqualTo(quorate((command + " --help").trim().split(" ")));
    }

    @Test
    void theCommandListSeparatesExamplesFromCommandsForOperators() {
        assertThat(quorate("help").out())
                .containsSubsequence("for operators:", "  admin ", "  serve ", "Examples", "  demo ");
        assertThat(Main.commandLine().getUsageMessage())
                .contains("for operators:")
                .doesNotContain("Examples");
        assertThat(quorate("help", "admin").out()).doesNotContain("Examples and");
    }

    @Test
    void aRunOfOneSeedPasses() {
        assertThat(quorate("sim", "--seeds", "1").exitCode()).isEqualTo(ExitCode.OK);
    }
}
