package io.quorate.browser.live;

import com.google.common.base.Splitter;
import com.google.common.io.ByteStreams;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One HTTP request without a body, and its answer, which ends with the connection. The JDK's server is not an option: it
 * answers a mistyped address such as {@code ?nodes=%zz} with its own bare error, so the page could not explain the mistake.
 *
 * @param query the text after the question mark, not decoded
 * @param headers the request's headers, whose names ignore case
 */
record Exchange(String path, String query, Map<String, String> headers, OutputStream out) {
    private static final int MAX_REQUEST_BYTES = 256 << 10;
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final Pattern REQUEST = Pattern.compile("(?:GET|POST) (?<path>[^? ]*)\\??(?<query>[^ ]*) HTTP/.*");

    /** Reads a request. Its path is empty if it is not a valid GET or POST. */
    static Exchange read(Socket socket) throws IOException {
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.setTcpNoDelay(true);
        BufferedReader in = new BufferedReader(new InputStreamReader(
                ByteStreams.limit(socket.getInputStream(), MAX_REQUEST_BYTES), StandardCharsets.UTF_8));
        Matcher request = REQUEST.matcher(line(in));
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String line = line(in); !line.isEmpty(); line = line(in)) {
            List<String> parts = Splitter.on(':').limit(2).trimResults().splitToList(line);
            headers.put(parts.get(0), parts.get(parts.size() - 1));
        }
        return request.matches()
                ? new Exchange(request.group("path"), request.group("query"), headers, socket.getOutputStream())
                : new Exchange("", "", headers, socket.getOutputStream());
    }

    private static String line(BufferedReader in) throws IOException {
        String line = in.readLine();
        if (line == null) {
            throw new IOException("the request is incomplete or too long");
        }
        return line;
    }

    /** Begins the answer. {@link #write} continues it. */
    void answer(int status, String type, String text) throws IOException {
        write("HTTP/1.1 " + status + " \r\nContent-Type: text/" + type + "; charset=utf-8\r\n"
                + "Content-Security-Policy: default-src 'self'; img-src data:; frame-ancestors 'none'\r\n"
                + "Cache-Control: no-store\r\nConnection: close\r\n\r\n" + text);
    }

    void write(String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.UTF_8));
    }
}
