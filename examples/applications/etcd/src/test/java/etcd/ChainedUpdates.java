package etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.LongStream;

/** Counts up in a ConfigMap, where each update requires the previous version. It lists after each update, and watches all the time. */
final class ChainedUpdates implements AutoCloseable {
    final List<String> errors = new CopyOnWriteArrayList<>();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Queue<Long> events = new ConcurrentLinkedQueue<>();
    private final String maps;
    private final CompletableFuture<Void> writer;
    private final CompletableFuture<Void> watcher;
    private volatile long acknowledged;
    private volatile boolean isOver;

    /** Starts with a {@code kubectl proxy}, which retries nothing. */
    ChainedUpdates(int proxyPort) {
        maps = "http://127.0.0.1:" + proxyPort + "/api/v1/namespaces/default/configmaps";
        JsonObject first = call("POST", "", "{\"metadata\": {\"name\": \"chain\"}, \"data\": {\"count\": \"0\"}}")
                .orElseThrow();
        String version =
                first.getAsJsonObject("metadata").get("resourceVersion").getAsString();
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(maps + "?watch=1&fieldSelector=metadata.name=chain&resourceVersion=" + version))
                .build();
        watcher = http.sendAsync(request, HttpResponse.BodyHandlers.ofLines())
                .thenAcceptAsync(response -> response.body().forEach(this::noteEvent), threads);
        writer = CompletableFuture.runAsync(this::write, threads);
    }

    private void noteEvent(String line) {
        JsonObject event = JsonParser.parseString(line).getAsJsonObject();
        assertThat(event.get("type").getAsString()).as(line).isEqualTo("MODIFIED");
        events.add(countOf(event.getAsJsonObject("object")));
    }

    private void write() {
        while (!isOver) {
            call("GET", "?fieldSelector=metadata.name=chain", "").ifPresent(list -> {
                JsonObject map = list.getAsJsonArray("items").get(0).getAsJsonObject();
                assertThat(countOf(map)).as("the count in a list").isGreaterThanOrEqualTo(acknowledged);
                map.getAsJsonObject("data").addProperty("count", Long.toString(countOf(map) + 1));
                call("PUT", "/chain", map.toString()).ifPresent(updated -> acknowledged = countOf(updated));
            });
        }
    }

    private static long countOf(JsonObject map) {
        return map.getAsJsonObject("data").get("count").getAsLong();
    }

    private Optional<JsonObject> call(String method, String suffix, String body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(maps + suffix))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .header("Content-Type", "application/json")
                .build();
        HttpResponse<String> response =
                Programs.unchecked(() -> http.send(request, HttpResponse.BodyHandlers.ofString()));
        if (response.statusCode() >= 300) {
            errors.add(method + ": " + response.body());
            return Optional.empty();
        }
        return Optional.of(JsonParser.parseString(response.body()).getAsJsonObject());
    }

    void awaitProgress() {
        long goal = acknowledged + 30;
        await().atMost(Connection.TIMEOUT).until(() -> acknowledged >= goal || writer.isDone());
        assertThat(writer).isNotDone();
        assertThat(watcher).isNotDone();
    }

    /** Stops, and returns the number of updates. */
    long assertEachEventCameOnceAndInOrder() {
        isOver = true;
        assertThat(writer).succeedsWithin(Connection.TIMEOUT);
        await().atMost(Connection.TIMEOUT).until(() -> events.contains(acknowledged));
        assertThat(List.copyOf(events))
                .isEqualTo(LongStream.rangeClosed(1, acknowledged).boxed().toList());
        return acknowledged;
    }

    @Override
    public void close() {
        isOver = true;
        threads.shutdownNow();
    }
}
