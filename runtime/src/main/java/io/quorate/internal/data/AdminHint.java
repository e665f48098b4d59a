package io.quorate.internal.data;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.spi.logging.ForeignText;
import java.util.List;
import java.util.stream.Collectors;

/** Writes commands for operators in full, so that they can copy them from a message. */
public final class AdminHint {
    /** The only way on for a cluster that has lost a quorum of its directories. */
    public static final String RECOVER =
            "stop all nodes, continue with the newest directory (quorate recover --config FILE),"
                    + " and add the other nodes again with empty ones; see docs/disaster.md";

    /** The same for a storage in memory. Each node that runs tells new ones of the old cluster, so that they form none. */
    public static final String START_ANEW =
            "Only if the cluster has served before, and now decides nothing because most voters"
                    + " have lost their logs in memory: first save the state of a node that has not restarted, with "
                    + at("HOST:PORT", "backup --local FILE")
                    + ". Then stop all nodes, and start them when none runs any more. They form an empty cluster;"
                    + " docs/storages.md explains how to restore the backup instead";

    private static final String ADMIN = "quorate admin ";
    private static final String CONNECT = "--connect ";

    private AdminHint() {}

    /**
     * Returns a command for the node at an address.
     *
     * @param address the address at which the node listens for other nodes
     * @param command the command with its arguments, already quoted for a shell
     * @return the whole command line
     */
    public static String at(String address, String command) {
        return ADMIN + CONNECT + ForeignText.shellWord(address) + " " + command;
    }

    /** Adds options, each with a space after it, to the commands in a text. Only the operator's tool knows them. */
    public static String withOptions(String text, String options) {
        return text.replace(ADMIN + CONNECT, ADMIN + options + CONNECT);
    }

    /**
     * Returns the words that change the address of a member.
     *
     * @param node the member
     * @param address its new address, which a peer may have chosen
     * @return the command with its arguments, for {@link #at}
     */
    public static String updateAddress(NodeId node, String address) {
        return "update-address " + node + " " + ForeignText.shellWord(address);
    }

    /**
     * Returns the address of a member for a command.
     *
     * @param configuration the members
     * @param node the member
     * @return its address, or a placeholder if it is not a member
     */
    public static String address(Configuration configuration, NodeId node) {
        return configuration.member(node).map(Member::address).orElse("HOST:PORT");
    }

    /**
     * Returns the command that makes voters learners.
     *
     * @param address the address at which a node listens for other nodes
     * @param voters the remaining voters
     * @return the whole command line
     */
    public static String demote(String address, List<NodeId> voters) {
        String names = voters.stream().map(NodeId::text).collect(Collectors.joining(","));
        return at(address, "reconfigure --voters " + names + " --retain");
    }

    /**
     * Returns a command for any member except one.
     *
     * @param configuration the members
     * @param except the node that cannot run the command
     * @param command the command with its arguments
     * @return the whole command line, with the address of the first other member
     */
    public static String atAnother(Configuration configuration, NodeId except, String command) {
        return at(
                configuration.members().stream()
                        .filter(member -> !member.id().equals(except))
                        .map(Member::address)
                        .findFirst()
                        .orElse("HOST:PORT"),
                command);
    }
}
