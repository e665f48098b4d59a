package io.quorate.system.compatibility.data.program;

import io.quorate.api.Command;
import io.quorate.api.Subscriber;
import io.quorate.api.Subscription;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Lists the commands that a replica has applied, from the beginning of the log up to an index. It fails for a replica
 * that has continued from a snapshot or from a commit of its database, because that one has not applied them all.
 */
public class Trace implements Subscriber {
    private final long last;
    private final List<String> lines = new ArrayList<>();
    private final CompletableFuture<String> text = new CompletableFuture<>();

    /** The only argument is the index of the last command. */
    public Trace(List<String> args) {
        last = Long.parseLong(args.get(0));
    }

    /** Returns the lines, separated by tabs. */
    public final String collect(Function<Trace, Subscription> subscribe) {
        Subscription subscription = subscribe.apply(this);
        try {
            return text.join();
        } finally {
            subscription.close();
        }
    }

    @Override
    public final void applied(long index, Command<?, ?> command) {
        // A later release may add components to its own commands.
        boolean isOfProgram = command.getClass().getName().startsWith(Trace.class.getPackageName());
        lines.add(index + " " + command.getClass().getSimpleName() + " " + (isOfProgram ? show(command) : ""));
        if (index >= last) {
            text.complete(String.join("\t", lines));
        }
    }

    @Override
    public final void behind(long index) {
        text.completeExceptionally(new IllegalStateException("the replica has not applied the log before " + index));
    }

    /** Returns a text that depends only on the content of a value. */
    public static String show(Object value) {
        if (value instanceof byte[] bytes) {
            return "0x" + HexFormat.of().formatHex(bytes);
        }
        if (value instanceof Optional<?> optional) {
            return optional.map(Trace::show).orElse("empty");
        }
        if (value instanceof Collection<?> items) {
            return items.stream().map(Trace::show).toList().toString();
        }
        if (value instanceof Record) {
            return Stream.of(value.getClass().getRecordComponents())
                    .map(component -> show(read(component, value)))
                    .toList()
                    .toString();
        }
        return String.valueOf(value);
    }

    private static Object read(RecordComponent component, Object record) {
        try {
            Method accessor = component.getAccessor();
            accessor.setAccessible(true);
            return accessor.invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
