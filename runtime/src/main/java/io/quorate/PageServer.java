package io.quorate;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Answers one HTTP request on each connection, with a limited number of sockets and threads. The server of the JDK has
 * such limits only for the whole process. Without them, slow clients block all others and use up the file descriptors.
 */
final class PageServer implements AutoCloseable {
    private static final int MAX_CLIENTS = 16;
    private static final int MAX_REQUEST_BYTES = 16 << 10;
    private static final int BAD_REQUEST = 400;
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final Pattern REQUEST = Pattern.compile("(?<method>GET|HEAD) (http://[^/ ]+)?(?<path>/[^? ]*)");

    private final ServerSocket listening;
    private final Function<String, Page> pages;
    private final Thread acceptor = daemon(this::acceptAll);
    /** The clients, oldest first. Only the acceptor uses the list. */
    private final List<HttpVisit> visits = new ArrayList<>();

    record Page(int status, String type, String text) {
        static Page plain(int status, String line) {
            return new Page(status, "text/plain; charset=utf-8", line + "\n");
        }
    }

    private record HttpVisit(Socket socket, Thread thread) {}

    /**
     * Starts a server.
     *
     * @param pages returns the page for a path; thread-safe, never blocks
     */
    PageServer(InetSocketAddress address, Function<String, Page> pages) throws IOException {
        this.pages = pages;
        this.listening = new ServerSocket();
        try {
            listening.bind(address);
        } catch (IOException e) {
            listening.close();
            throw new IOException("cannot listen for monitoring at " + address + ": " + e.getMessage(), e);
        }
        acceptor.start();
    }

    InetSocketAddress address() {
        return new InetSocketAddress(listening.getInetAddress(), listening.getLocalPort());
    }

    private void acceptAll() {
        while (!listening.isClosed()) {
            try {
                Socket socket = listening.accept();
                makeRoom();
                Thread thread = daemon(() -> serve(socket));
                visits.add(new HttpVisit(socket, thread));
                thread.start();
            } catch (IOException | OutOfMemoryError e) {
                // The process has no file descriptors or threads for now, or the server was closed.
                LockSupport.parkNanos(RETRY_NANOS);
            }
        }
        visits.forEach(visit -> end(visit.socket, visit.thread));
    }

    /** If all places are taken, closes the oldest connection of the host with the most. */
    private void makeRoom() {
        visits.removeIf(visit -> visit.socket.isClosed());
        if (visits.size() >= MAX_CLIENTS) {
            List<InetAddress> hosts =
                    visits.stream().map(visit -> visit.socket.getInetAddress()).toList();
            InetAddress busiest =
                    Collections.max(hosts, Comparator.comparing(host -> Collections.frequency(hosts, host)));
            HttpVisit oldest = visits.remove(hosts.indexOf(busiest));
            end(oldest.socket, oldest.thread);
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            Matcher request = REQUEST.matcher(readRequest(new BufferedInputStream(socket.getInputStream())));
            if (request.lookingAt()) {
                write(
                        socket,
                        pages.apply(request.group("path")),
                        request.group("method").equals("GET"));
            } else {
                write(
                        socket,
                        Page.plain(BAD_REQUEST, "send GET or HEAD, in at most " + MAX_REQUEST_BYTES + " bytes"),
                        true);
            }
        } catch (IOException e) {
            // The client has left, or has lost its place.
        }
    }

    /** Reads up to the first empty line. Returns an empty text if the request is incomplete or too long. */
    private static String readRequest(InputStream in) throws IOException {
        StringBuilder text = new StringBuilder();
        int previous = 0;
        while (previous >= 0 && text.length() < MAX_REQUEST_BYTES) {
            int next = in.read();
            if (next == '\n' && previous == '\n') {
                return text.toString();
            }
            text.append((char) next);
            previous = next == '\r' ? previous : next;
        }
        return "";
    }

    private static void write(Socket socket, Page page, boolean withBody) throws IOException {
        byte[] body = page.text.getBytes(StandardCharsets.UTF_8);
        String head = "HTTP/1.1 " + page.status + " \r\nContent-Type: " + page.type + "\r\nContent-Length: "
                + body.length + "\r\nConnection: close\r\n\r\n";
        OutputStream out = socket.getOutputStream();
        out.write(head.getBytes(StandardCharsets.US_ASCII));
        if (withBody) {
            out.write(body);
        }
    }

    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "quorate-monitoring");
        thread.setDaemon(true);
        return thread;
    }

    /** Closes a socket, and waits for the thread that uses it. */
    private static void end(Closeable socket, Thread user) {
        try {
            socket.close();
            user.join();
        } catch (IOException e) {
            // The socket is unusable in any case.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        end(listening, acceptor);
    }
}
