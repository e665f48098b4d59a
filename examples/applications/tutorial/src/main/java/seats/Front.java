package seats;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quorate.api.Client;
import io.quorate.api.Outcome;
import io.quorate.client.Clients;
import io.quorate.store.sqlite.Sql;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** Serves GET and PUT for /seats/NUMBER. The arguments are addresses of nodes. */
public final class Front {
    private record Reply(int status, String text) {}

    public static void main(String[] args) throws IOException {
        Client<Sql> seats = Clients.to(args).open(Seats.MACHINE);
        System.setProperty("sun.net.httpserver.maxReqTime", "10"); // A stalled upload frees its thread after 10 s.
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 8080), 0);
        server.setExecutor(Executors.newFixedThreadPool(64));
        server.createContext("/seats/", exchange -> {
            try (exchange) {
                Reply reply = answer(seats, exchange);
                byte[] body = (reply.text() + "\n").getBytes(UTF_8);
                exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
                exchange.sendResponseHeaders(reply.status(), body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
    }

    private static Reply answer(Client<Sql> seats, HttpExchange request) throws IOException {
        try {
            int seat = Integer.parseInt(request.getRequestURI().getPath().substring("/seats/".length()));
            String owner = new String(request.getRequestBody().readNBytes(1024), UTF_8);
            return switch (request.getRequestMethod()) {
                case "GET" ->
                    reply(
                            seats.query(new Seats.Owner(seat)).join(),
                            found -> new Reply(found.isPresent() ? 200 : 404, found.orElse("free")));
                case "PUT" ->
                    reply(
                            seats.propose(new Seats.Reserve(seat, owner)).join(),
                            isYours -> isYours ? new Reply(200, "reserved") : new Reply(409, "taken"));
                default -> new Reply(405, "use GET or PUT");
            };
        } catch (NumberFormatException noSeat) {
            return new Reply(404, "use /seats/NUMBER");
        } catch (IllegalArgumentException badInput) {
            return new Reply(400, badInput.getMessage());
        } catch (CompletionException failed) {
            return new Reply(500, failed.getCause().getMessage());
        }
    }

    private static <R> Reply reply(Outcome<R> outcome, Function<R, Reply> ofResult) {
        if (outcome instanceof Outcome.Decided<R> decided) {
            return ofResult.apply(decided.result());
        }
        if (outcome instanceof Outcome.Unknown) {
            return new Reply(504, outcome.toString());
        }
        return new Reply(outcome.isRetryable() ? 503 : 500, outcome.toString());
    }
}
