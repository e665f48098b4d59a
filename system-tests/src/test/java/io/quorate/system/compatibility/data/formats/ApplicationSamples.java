package io.quorate.system.compatibility.data.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Command;
import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import io.quorate.coordination.Coordination;
import io.quorate.examples.kv.KvCommand;
import io.quorate.examples.kv.KvTransaction;
import io.quorate.examples.kv.Reply;
import io.quorate.internal.format.Application;
import io.quorate.internal.format.CommandFormat;
import io.quorate.internal.format.QueryFormat;
import io.quorate.internal.format.SnapshotInput;
import io.quorate.internal.shape.Shape;
import io.quorate.spi.EntryBlock;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The generated formats of commands, results and states: in general, of coordination, and of {@code ./quorate kv}. */
final class ApplicationSamples {
    private static final String COORDINATION = "io.quorate.coordination.CoordinationState$";

    private static final String PREFIX = "io.quorate.coordination.PrefixQueries$";

    private ApplicationSamples() {}

    static Stream<Sample<?>> all() {
        return Stream.of(generated(), everyday(), shapes(), coordination(), coordinationQueries(), kv(), notes())
                .flatMap(List::stream);
    }

    private static List<Sample<?>> generated() {
        Map<String, Command<?, ?>> commands = new LinkedHashMap<>();
        SampleState.items().forEach((name, item) -> commands.put(name, new SampleState.Store(item)));
        commands.put("empty", new SampleState.Schedule());
        commands.put("codec", new SampleState.Custom("text"));
        commands.put("part", command("Add", "counter", 5));
        List<Sample<?>> samples = commandsAndState("generated", SampleState.MACHINE, commands);
        samples.add(result(
                "generated/result",
                SampleState.MACHINE,
                commands.get("numbers"),
                SampleState.items().get("numbers")));
        return samples;
    }

    private static List<Sample<?>> everyday() {
        return commandsAndState("everyday", EverydayState.MACHINE, Map.of("store", EverydayState.command()));
    }

    /** The section that carries the notes of an application, and of a part within a part. Their content has its own version. */
    private static List<Sample<?>> notes() {
        String type = "io.quorate.internal.format.NotesSection";
        Map<List<Integer>, byte[]> notes = new LinkedHashMap<>();
        notes.put(List.of(100, 2), new byte[] {1, 2, 3});
        notes.put(List.of(), new byte[] {4});
        return List.of(Sample.<Object>of(
                "generated/notes-section",
                Internals.create(type, notes),
                section -> {
                    ByteArrayOutputStream out = new ByteArrayOutputStream();
                    Internals.call(section, "write", out);
                    return out.toByteArray();
                },
                bytes -> {
                    SnapshotInput.Source source = () -> new ByteArrayInputStream(bytes);
                    return Internals.call(Internals.type(type), "read", source, 0L, (long) bytes.length);
                },
                Format.SNAPSHOT_NOTES));
    }

    /** A build that described the same types in other words would refuse the directories of all earlier builds. */
    private static List<Sample<?>> shapes() {
        class Desks {
            final List<String> desks = new ArrayList<>(List.of("north", "south"));
        }
        return List.of(
                shape("generated/shape", SampleState.MACHINE),
                shape("everyday/shape", EverydayState.MACHINE),
                shape("generated/shape-with-order", StateMachine.of(Desks::new)));
    }

    static Sample<Shape> shape(String name, StateMachine<?> machine) {
        return Sample.of(
                name,
                Shape.NONE.running(new Application<>(machine).shape().withoutCode()),
                shape -> shape.text().getBytes(StandardCharsets.UTF_8),
                bytes -> Shape.parse(new String(bytes, StandardCharsets.UTF_8)),
                Format.SHAPE);
    }

    private static List<Sample<?>> coordination() {
        Object place = Internals.create(COORDINATION + "Place", "lock/a", 1);
        Object key = Internals.create(COORDINATION + "Key", "map", "key");
        Map<String, Command<?, ?>> commands = new LinkedHashMap<>();
        commands.put("enter", command("Enter", "lock/a", Values.INCARNATION, 5000, true, false));
        commands.put("enter-again", command("Enter", "lock/b", Values.INCARNATION, 5000, false, true));
        commands.put("renew", command("Renew", place, 6000));
        commands.put("leave", command("Leave", Internals.create(COORDINATION + "Place", "lock/c", 9)));
        commands.put("add", command("Add", "counter", -5));
        commands.put("put", command("Write", key, Optional.of(0L), Optional.of(new byte[] {1, 2})));
        commands.put("remove", command("Write", key, Optional.of(300L), Optional.empty()));
        commands.put("withdraw", command("Withdraw", "lock/c", Values.INCARNATION));
        List<Sample<?>> samples = commandsAndState("coordination", Coordination.MACHINE, commands);
        Object standing = Optional.of(Internals.create(COORDINATION + "Standing", place, 7));
        samples.add(result("coordination/result", Coordination.MACHINE, commands.get("enter"), standing));
        return samples;
    }

    /** Remote clients of one release send these queries to nodes of another. */
    private static List<Sample<?>> coordinationQueries() {
        Object key = Internals.create(COORDINATION + "Key", "map", "key");
        Optional<Object> item =
                Optional.of(Internals.create(COORDINATION + "Item", 301, ByteBuffer.wrap(new byte[] {1, 2})));
        Object scope = Internals.create(PREFIX + "Scope", Optional.of("map"), "k");
        Object page = Internals.create(
                PREFIX + "Page", new LinkedHashMap<>(Map.of("key", item.orElseThrow())), Optional.of(7L));
        Object changes = Internals.create(PREFIX + "Changes", page, true, 3, Optional.of(new long[] {299}));
        return Stream.of(
                        queryAndAnswer(
                                "prefix-page",
                                Internals.create(PREFIX + "PrefixPage", scope, Optional.of("ka"), 9),
                                Optional.of(page)),
                        queryAndAnswer(
                                "prefix-change",
                                Internals.create(PREFIX + "PrefixChange", scope, 300, 2, true),
                                Optional.of(changes)),
                        queryAndAnswer("get", Internals.create(COORDINATION + "Get", key), item),
                        queryAndAnswer(
                                "key-change",
                                Internals.create(COORDINATION + "KeyChange", key, 300),
                                Optional.of(item)))
                .flatMap(List::stream)
                .toList();
    }

    private static List<Sample<?>> queryAndAnswer(String name, Object request, Object answer) {
        QueryFormat format = new Application<>(Coordination.MACHINE).queries();
        Query<?, ?> query = (Query<?, ?>) request;
        int maxBytes = 1_000;
        return List.of(
                Sample.<Query<?, ?>>of(
                        "coordination/query-" + name,
                        query,
                        value -> format.encode(value, maxBytes),
                        bytes -> format.decode(ByteBuffer.wrap(bytes))),
                Sample.of(
                        "coordination/answer-" + name,
                        answer,
                        value -> format.encodeAnswer(query, value, maxBytes),
                        bytes -> format.decodeAnswer(query, ByteBuffer.wrap(bytes))));
    }

    private static Command<?, ?> command(String name, Object... args) {
        return (Command<?, ?>) Internals.create(COORDINATION + name, args);
    }

    private static List<Sample<?>> kv() {
        Map<String, Command<?, ?>> commands = new LinkedHashMap<>();
        for (KvCommand.Op op : KvCommand.Op.values()) {
            if (op.isWrite()) {
                byte[] key = op.name().getBytes(StandardCharsets.US_ASCII);
                commands.put(
                        op.name().toLowerCase(Locale.ROOT),
                        new KvCommand(op, op == KvCommand.Op.DEL ? List.of(key) : List.of(key, new byte[] {'7'})));
            }
        }
        // It repeats a write, so that the recorded state stays the same.
        commands.put(
                "transaction",
                new KvTransaction(List.of((KvCommand) commands.get("set"), KvCommand.of(KvCommand.Op.DBSIZE))));
        List<Sample<?>> samples = commandsAndState("kv", KvTransaction.MACHINE, commands);
        Reply reply = new Reply.Many(List.of(
                new Reply.Text("OK"),
                new Reply.Failure("no"),
                new Reply.Int(7),
                new Reply.Bulk(ByteBuffer.wrap(new byte[] {1})),
                new Reply.Null()));
        samples.add(result("kv/result", KvTransaction.MACHINE, commands.get("set"), reply));
        return samples;
    }

    /** Returns a sample of each command, and one of the state after all of them. */
    private static List<Sample<?>> commandsAndState(
            String prefix, StateMachine<?> machine, Map<String, Command<?, ?>> commands) {
        assertThat(commands.values().stream().<Class<?>>map(Object::getClass))
                .as("the commands of %s that have a sample", prefix)
                .containsAll(machine.types().stream()
                        .filter(StateMachine.Type::isCommand)
                        .<Class<?>>map(StateMachine.Type::type)
                        .toList());
        Application<?> application = new Application<>(machine);
        CommandFormat format = application.commands();
        List<Sample<?>> samples = new ArrayList<>();
        EntryBlock.Builder log = new EntryBlock.Builder();
        commands.forEach((name, command) -> {
            samples.add(Sample.<Command<?, ?>>of(
                    prefix + "/command-" + name,
                    command,
                    format::encode,
                    bytes -> format.decode(ByteBuffer.wrap(bytes))));
            log.add(LogSamples.ORIGIN, samples.size(), format.encode(command));
        });
        LogSamples.applier(application).apply(log.build());
        samples.add(Sample.<Application<?>>of(
                prefix + "/state", application, ApplicationSamples::save, bytes -> load(machine, bytes)));
        return samples;
    }

    private static Sample<Object> result(String name, StateMachine<?> machine, Command<?, ?> command, Object result) {
        CommandFormat format = new Application<>(machine).commands();
        return Sample.of(
                name,
                result,
                value -> format.encodeResult(command, value),
                bytes -> format.decodeResult(command, bytes));
    }

    private static byte[] save(Application<?> application) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        application.save(bytes);
        return bytes.toByteArray();
    }

    private static Application<?> load(StateMachine<?> machine, byte[] bytes) throws IOException {
        Application<?> application = new Application<>(machine);
        application.load(new ByteArrayInputStream(bytes));
        return application;
    }
}
