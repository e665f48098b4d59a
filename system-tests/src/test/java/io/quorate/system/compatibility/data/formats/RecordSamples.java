package io.quorate.system.compatibility.data.formats;

import static io.quorate.system.compatibility.data.formats.Values.BALLOT;
import static io.quorate.system.compatibility.data.formats.Values.CONFIGURATION;
import static io.quorate.system.compatibility.data.formats.Values.EPOCH;
import static io.quorate.system.compatibility.data.formats.Values.GENESIS;
import static io.quorate.system.compatibility.data.formats.Values.HELLO;
import static io.quorate.system.compatibility.data.formats.Values.INCARNATION;
import static io.quorate.system.compatibility.data.formats.Values.LOWER_BALLOT;
import static io.quorate.system.compatibility.data.formats.Values.N1;
import static io.quorate.system.compatibility.data.formats.Values.N2;
import static io.quorate.system.compatibility.data.formats.Values.SNAPSHOT;
import static io.quorate.system.compatibility.data.formats.Values.START;

import io.quorate.api.Codec;
import io.quorate.api.Configuration;
import io.quorate.api.Member;
import io.quorate.api.Quorums;
import io.quorate.internal.admin.BackupFile;
import io.quorate.internal.data.Epoch;
import io.quorate.internal.data.Identity;
import io.quorate.internal.data.IdentityFormat;
import io.quorate.internal.data.InitialCluster;
import io.quorate.internal.data.KnownStart;
import io.quorate.internal.data.OriginNumber;
import io.quorate.internal.join.Lineage;
import io.quorate.spi.Ballot;
import io.quorate.spi.ConfigurationFormat;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The small records of a directory, the description of a backup, and the fingerprints that identify a cluster. */
final class RecordSamples {
    private RecordSamples() {}

    static Stream<Sample<?>> all() {
        return Stream.of(cells(), protocolStates(), others()).flatMap(List::stream);
    }

    private static List<Sample<?>> cells() {
        Identity empty = new Identity("orders", N1, INCARNATION, START, "raft", Optional.empty(), Optional.empty());
        List<KnownStart> peers = List.of(new KnownStart(N2, INCARNATION, -3, "h:2", 77, -5));
        return List.of(
                Sample.of(
                        "cell/identity-new", empty, IdentityFormat::encode, IdentityFormat::identity, Format.IDENTITY),
                Sample.of(
                        "cell/identity-refused",
                        empty.formed(GENESIS).refused("a copy"),
                        IdentityFormat::encode,
                        IdentityFormat::identity,
                        Format.IDENTITY,
                        Format.CONFIGURATION),
                Sample.of(
                        "cell/epoch",
                        new Epoch(0, GENESIS).towards(EPOCH),
                        IdentityFormat::encode,
                        IdentityFormat::epoch,
                        Format.IDENTITY,
                        Format.CONFIGURATION),
                Sample.of(
                        "cell/peers",
                        peers,
                        IdentityFormat::encode,
                        bytes -> IdentityFormat.starts(bytes, IdentityFormat.encode(77)),
                        Format.IDENTITY),
                Sample.of(
                        "cell/writes",
                        new long[] {77, 300},
                        IdentityFormat::encode,
                        bytes -> IdentityFormat.writes(bytes, 2)));
    }

    private static List<Sample<?>> protocolStates() {
        String raft = "io.quorate.raft.RaftState";
        String paxos = "io.quorate.omnipaxos.PaxosState";
        return List.of(
                state("cell/raft-voted", Internals.create(raft, 258, Optional.of(N1), 7), Format.RAFT_STATE),
                state("cell/raft-not-voted", Internals.create(raft, 258, Optional.empty(), 7), Format.RAFT_STATE),
                state(
                        "cell/omnipaxos-accepted",
                        Internals.create(paxos, BALLOT, LOWER_BALLOT, 7),
                        Format.OMNIPAXOS_STATE),
                state(
                        "cell/omnipaxos-promised",
                        Internals.create(paxos, BALLOT, Ballot.BOTTOM, 0),
                        Format.OMNIPAXOS_STATE));
    }

    private static Sample<Object> state(String name, Object state, Format format) {
        return Sample.of(
                name,
                state,
                value -> (byte[]) Internals.call(value, "encode"),
                bytes -> Internals.call(state.getClass(), "decode", bytes),
                format);
    }

    private static List<Sample<?>> others() {
        BackupFile backup = new BackupFile("orders", N1, Instant.ofEpochMilli(1_700_000_000_123L), SNAPSHOT);
        InitialCluster plan =
                new InitialCluster("orders", "raft", new TreeMap<>(Map.of(N1, "h:1", N2, "h:2")), new Quorums(2, 1));
        Class<?> lineage = Internals.type("io.quorate.internal.join.Lineage");
        Configuration recovered = (Configuration) Internals.call(lineage, "recovered", GENESIS, 200, INCARNATION);
        return List.of(
                configuration("configuration/joint", CONFIGURATION),
                configuration(
                        "configuration/group-address",
                        Configuration.genesis("raft", List.of(new Member(N1, INCARNATION, "h:1/300")))),
                Sample.of(
                        "configuration/copied-genesis",
                        true,
                        isCopy -> ConfigurationFormat.encode(isCopy ? Lineage.copied(GENESIS) : GENESIS),
                        bytes -> Lineage.isCopy(ConfigurationFormat.decode(ByteBuffer.wrap(bytes))),
                        Format.CONFIGURATION),
                configuration("configuration/recovered-genesis", recovered),
                configuration("configuration/dated-genesis", (Configuration)
                        Internals.call(lineage, "dated", recovered, GENESIS, 200)),
                Sample.of(
                        "backup/description",
                        backup,
                        value -> write(value, Optional.empty()),
                        RecordSamples::readBackup,
                        Format.BACKUP),
                Sample.of(
                        "backup/description-and-types",
                        new byte[] {1, 2},
                        types -> write(backup, Optional.of(types)),
                        bytes -> readTypes(backup, bytes),
                        Format.BACKUP_WITH_TYPES),
                number("number/settings-fingerprint", plan.fingerprint()),
                number("number/cluster-fingerprint", (long)
                        Internals.call(lineage, "fingerprint", "orders", recovered)),
                number("number/origin", OriginNumber.of(HELLO)));
    }

    private static Sample<Configuration> configuration(String name, Configuration value) {
        return Sample.of(
                name,
                value,
                ConfigurationFormat::encode,
                bytes -> ConfigurationFormat.decode(ByteBuffer.wrap(bytes)),
                Format.CONFIGURATION);
    }

    private static Sample<byte[]> number(String name, long value) {
        return Sample.opaque(name, Codec.int64().encode(value));
    }

    private static byte[] write(BackupFile backup, Optional<byte[]> types) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Internals.call(backup, "write", bytes, types);
        return bytes.toByteArray();
    }

    private static BackupFile readBackup(byte[] bytes) {
        Object head = Internals.call(BackupFile.class, "read", Path.of("sample"), new ByteArrayInputStream(bytes));
        return (BackupFile) Internals.field(head, "description");
    }

    private static byte[] readTypes(BackupFile backup, byte[] bytes) {
        Object head = Internals.call(backup, "readAgain", Path.of("sample"), new ByteArrayInputStream(bytes));
        return (byte[]) ((Optional<?>) Internals.field(head, "types")).orElseThrow();
    }
}
