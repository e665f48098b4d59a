package io.quorate.examples.kv.redis;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A client that sees the raw bytes, each as one character. */
final class Wire implements AutoCloseable {
    private final Socket socket;
    private final InputStream in;

    Wire(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(20_000);
        in = new BufferedInputStream(socket.getInputStream());
    }

    /** Returns a request in the form that client libraries send. */
    static String request(List<String> words) {
        StringBuilder text = new StringBuilder("*" + words.size() + "\r\n");
        words.forEach(word -> text.append("$" + word.length() + "\r\n" + word + "\r\n"));
        return text.toString();
    }

    void send(String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Sends an inline command and returns its reply. */
    String ask(String command) throws IOException {
        send(command + "\r\n");
        return reply();
    }

    /** Reads a whole reply, and returns its parts with spaces between them. */
    String reply() throws IOException {
        String line = line();
        if (line == null) {
            throw new IOException("the server has closed the connection");
        } else if (line.startsWith("$") && !line.equals("$-1")) {
            byte[] value = in.readNBytes(Integer.parseInt(line.substring(1)));
            return line + " " + new String(value, StandardCharsets.ISO_8859_1) + line();
        } else if (line.startsWith("*") || line.startsWith("%")) {
            return items(line).stream().map(item -> " " + item).collect(Collectors.joining("", line, ""));
        }
        return line;
    }

    /** Reads the items that follow the header of a list or a map. */
    List<String> items(String header) throws IOException {
        List<String> items = new ArrayList<>();
        for (int left = Integer.parseInt(header.substring(1)) * (header.startsWith("%") ? 2 : 1); left > 0; left--) {
            items.add(reply());
        }
        return items;
    }

    /** Returns the next line, or null if the server has closed the connection. */
    String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                return null;
            }
            line.append((char) next);
        }
        return line.substring(0, line.length() - 1);
    }

    List<String> lines(int count) throws IOException {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            lines.add(line());
        }
        return lines;
    }

    void closeOutput() throws IOException {
        socket.shutdownOutput();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
