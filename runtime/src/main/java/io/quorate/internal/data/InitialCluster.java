package io.quorate.internal.data;

import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Quorums;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The first configuration in the settings of one node. It has no incarnations yet.
 *
 * @param cluster the name of the cluster
 * @param protocol the first protocol; may be empty if there are no members
 * @param members the first voters and their addresses; empty on a node that only joins
 * @param quorums the sizes of the quorums
 * @param mayExist false if no earlier cluster of these nodes can exist, which only the simulator knows
 * @param forgets true if the storage of the node is new at each start
 * @param redialTicks for such a node, the longest pause between two attempts of its transport to connect; 0 if no setting gives it
 */
public record InitialCluster(
        String cluster,
        String protocol,
        SortedMap<NodeId, String> members,
        Quorums quorums,
        boolean mayExist,
        boolean forgets,
        int redialTicks) {
    /** Creates the settings of a node with a disk. */
    public InitialCluster(
            String cluster, String protocol, SortedMap<NodeId, String> members, Quorums quorums, boolean mayExist) {
        this(cluster, protocol, members, quorums, mayExist, false, 0);
    }

    /** Creates the settings of a node that cannot know if the cluster exists. */
    public InitialCluster(String cluster, String protocol, SortedMap<NodeId, String> members, Quorums quorums) {
        this(cluster, protocol, members, quorums, true);
    }

    /** Copies the map. */
    public InitialCluster {
        members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
    }

    /** Returns these settings for a node whose storage is new at each start. */
    public InitialCluster forgetting(int longestRedialTicks) {
        return new InitialCluster(cluster, protocol, members, quorums, mayExist, true, longestRedialTicks);
    }

    /**
     * Returns a number for the comparison with the settings of other nodes.
     *
     * @return different numbers for different settings
     */
    public long fingerprint() {
        return fingerprint(cluster + " " + protocol + " " + members + " " + quorums);
    }

    /**
     * Returns a stable fingerprint of a text (FNV-1a, 64 bits).
     *
     * @param text the text
     * @return the same number for the same text, in every release
     */
    public static long fingerprint(String text) {
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
        }
        return hash;
    }

    /**
     * Returns a fingerprint of a cluster. Another cluster may have the same name, but not the same directories.
     *
     * @param cluster the name of the cluster
     * @param genesis its first configuration
     * @param recoveries the recoveries since; empty if there were none
     * @return the same number on all nodes of the cluster, in every release
     */
    public static long fingerprint(String cluster, Configuration genesis, String recoveries) {
        return fingerprint(cluster + " "
                + genesis.members().stream().map(Member::incarnation).toList() + recoveries);
    }

    public Configuration genesis(Map<NodeId, UUID> incarnations) {
        return Configuration.genesis(
                protocol,
                members.entrySet().stream()
                        .map(entry -> new Member(entry.getKey(), incarnations.get(entry.getKey()), entry.getValue()))
                        .toList(),
                quorums);
    }
}
