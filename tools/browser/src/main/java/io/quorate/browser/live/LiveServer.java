package io.quorate.browser.live;

import com.google.common.util.concurrent.Uninterruptibles;
import io.quorate.browser.report.Assets;
import io.quorate.testkit.sim.SimFailure;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the page on the loopback address. {@code GET /events} starts a run, and sends its views as server-sent events until
 * the page is closed. {@code POST /control} passes an action or a speed to that run.
 */
public final class LiveServer implements AutoCloseable {
    /** A browser has six connections to a server. Each run keeps one, and actions need another. */
    static final int MAX_RUNS = 4;

    private static final Logger LOG = LoggerFactory.getLogger(LiveServer.class);
    private static final Pattern LOCAL_HOST = Pattern.compile("(localhost|127\\.0\\.0\\.1)(:\\d+)?");

    private final Map<String, String> files;
    private final Protocols protocols;
    private final boolean real;
    private final ServerSocket server;
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();
    private final Thread acceptor = new Thread(this::acceptAll, "quorate-live");
    /** A browser's idle connections also occupy a thread each. */
    private final ExecutorService threads = Executors.newFixedThreadPool(8 * MAX_RUNS);

    private final Semaphore places = new Semaphore(MAX_RUNS);
    /** The runs by a random name, which only their pages know. */
    private final Map<String, Playback> runs = new ConcurrentHashMap<>();

    /**
     * Begins to listen. The page shows OmniPaxos and Raft.
     *
     * @param port the port; 0 for any free one
     * @param real true for real sockets and files, false for the simulator
     * @throws IOException if the port is in use
     */
    public LiveServer(int port, boolean real) throws IOException {
        this(port, real, List.of());
    }

    /**
     * Begins to listen. The page shows one cluster for each protocol.
     *
     * @param port the port; 0 for any free one
     * @param real true for real sockets and files, false for the simulator
     * @param names up to four protocols on the class path, from left to right; empty for OmniPaxos and Raft
     * @throws IllegalArgumentException if a name is repeated, or there are too many
     * @throws io.quorate.api.ConfigurationException if a protocol is unknown, or does not run with its default settings
     * @throws IOException if the port is in use
     */
    public LiveServer(int port, boolean real, List<String> names) throws IOException {
        this.real = real;
        protocols = names.isEmpty() ? Protocols.DEFAULT : new Protocols(names);
        protocols.checkAvailable();
        files = Map.of(
                "/", Assets.file("live.html"),
                "/live.css", Assets.style() + Assets.file("live.css"),
                "/charts.js", Assets.script(),
                "/live.js", Assets.file("live.js"),
                "/cluster.js", Assets.file("cluster.js"),
                "/scenes.js", "export default " + Assets.json(Scene.all(protocols)));
        server = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
        acceptor.start();
    }

    /** Returns the address of the page. */
    public URI address() {
        return URI.create("http://localhost:" + server.getLocalPort() + "/");
    }

    private void acceptAll() {
        try {
            while (true) {
                Socket socket = server.accept();
                connections.add(socket);
                threads.execute(() -> serve(socket));
            }
        } catch (IOException e) {
            if (!server.isClosed()) {
                LOG.error("the page's server accepts no more connections; start it again: {}", e.toString());
            }
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            handle(Exchange.read(socket));
        } catch (IOException e) {
            // The page was closed, or the connection was never used.
        } finally {
            connections.remove(socket);
        }
    }

    private void handle(Exchange exchange) throws IOException {
        String path = exchange.path();
        if (files.containsKey(path)) {
            String type = path.equals("/") ? "html" : path.endsWith(".css") ? "css" : "javascript";
            exchange.answer(200, type, files.get(path));
        } else if (!isFromOwnPage(exchange)) {
            exchange.answer(403, "plain", "only the page at " + address() + " may use this server");
        } else if (path.equals("/events")) {
            stream(exchange);
        } else if (path.equals("/control")) {
            control(exchange);
        } else {
            exchange.answer(404, "plain", "there is no such page; open " + address());
        }
    }

    /** False for requests of other web sites in the same browser, even if their names lead to this machine. */
    private static boolean isFromOwnPage(Exchange exchange) {
        String site = exchange.headers().get("Sec-Fetch-Site");
        String host = String.valueOf(exchange.headers().get("Host"));
        return LOCAL_HOST.matcher(host).matches()
                && (site == null || site.equals("same-origin") || site.equals("none"));
    }

    private void stream(Exchange exchange) throws IOException {
        exchange.answer(200, "event-stream", "");
        try {
            play(exchange, new Playback(new Query(exchange.query()), protocols, real));
        } catch (IllegalArgumentException wrongAddress) {
            send(
                    exchange,
                    "end",
                    "This run is not possible: " + wrongAddress.getMessage()
                            + ". Correct the address, or press Start over.");
        }
    }

    private void play(Exchange exchange, Playback playback) throws IOException {
        // A page that changes its scene may ask before its former run has ended.
        if (!Uninterruptibles.tryAcquireUninterruptibly(places, Duration.ofSeconds(real ? 15 : 2))) {
            send(exchange, "end", MAX_RUNS + " pages are open already. Close one, and reload this page.");
            return;
        }
        String name = UUID.randomUUID().toString();
        try {
            runs.put(name, playback);
            send(
                    exchange,
                    "start",
                    Map.of(
                            "run",
                            name,
                            "real",
                            real,
                            "title",
                            Vocabulary.titles(protocols.names()),
                            "inputs",
                            playback.inputs()));
            playback.play(view -> send(exchange, "view", view));
            send(
                    exchange,
                    "end",
                    "A run ends after " + Script.MAX_MILLIS / 60_000 + " minutes. Start over, or choose a scene.");
        } catch (RuntimeException | SimFailure e) {
            LOG.error("a run has failed: {}", e.toString(), e);
            send(exchange, "end", "This run has failed. Please report it with the address of this page: " + e);
        } finally {
            runs.remove(name);
            places.release();
        }
    }

    private void control(Exchange exchange) throws IOException {
        try {
            Query query = new Query(exchange.query());
            Optional.ofNullable(runs.get(query.text("run")))
                    .orElseThrow(() -> new IllegalArgumentException("This run has ended. Start over."))
                    .control(query);
            exchange.answer(200, "plain", "");
        } catch (IllegalArgumentException e) {
            exchange.answer(400, "plain", e.getMessage());
        }
    }

    private static void send(Exchange exchange, String event, Object data) throws IOException {
        exchange.write("event: " + event + "\ndata: " + Assets.json(data) + "\n\n");
    }

    /** Closes all connections, and waits until their runs have deleted their directories. */
    @Override
    public void close() {
        closeQuietly(server);
        Uninterruptibles.joinUninterruptibly(acceptor);
        connections.forEach(LiveServer::closeQuietly);
        threads.shutdown();
        if (!Uninterruptibles.awaitTerminationUninterruptibly(threads, Duration.ofSeconds(30))) {
            LOG.error("a run has not ended; delete quorate-live* in {}", System.getProperty("java.io.tmpdir"));
        }
    }

    private static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // The socket is unusable in any case.
        }
    }
}
