package io.quorate.internal.component;

import io.quorate.api.NodeId;
import io.quorate.spi.Hello;
import io.quorate.spi.Message;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The handlers that components have registered for what other nodes send. They run in the order of their registration. */
public final class Routes {
    /** For the messages of any node of this cluster, even before this replica takes part. */
    public final Messages fromAnyNode = new Messages();

    /** For the messages of the members, and of those of the previous epoch, while the core runs. */
    public final Messages fromPeers = new Messages();

    /** For each frame of a start that counts. */
    public final Event<Hello> frames = new Event<>();

    /** For each connection to such a start, while the core runs. */
    public final Event<Hello> connections = new Event<>();

    public final Event<NodeId> disconnections = new Event<>();

    /** The handlers for each type of message. */
    public static final class Messages {
        private final Map<Class<?>, BiConsumer<Hello, Message>> handlers = new HashMap<>();

        /** Registers a handler for one type, or for each one of a sealed family. */
        public <M extends Message> void on(Class<M> type, BiConsumer<Hello, M> handler) {
            add(type, (from, message) -> handler.accept(from, type.cast(message)));
        }

        private void add(Class<?> type, BiConsumer<Hello, Message> handler) {
            if (type.isSealed()) {
                List.of(type.getPermittedSubclasses()).forEach(member -> add(member, handler));
            } else {
                handlers.merge(type, handler, BiConsumer::andThen);
            }
        }

        public void pass(Hello from, Message message) {
            BiConsumer<Hello, Message> handler = handlers.get(message.getClass());
            if (handler != null) {
                handler.accept(from, message);
            }
        }
    }

    /** The handlers for one kind of event. */
    public static final class Event<T> {
        private Consumer<T> handlers = event -> {};

        public void on(Consumer<T> handler) {
            handlers = handlers.andThen(handler);
        }

        public void pass(T event) {
            handlers.accept(event);
        }
    }
}
