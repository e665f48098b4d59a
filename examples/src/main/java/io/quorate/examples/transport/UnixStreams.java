package io.quorate.examples.transport;

import io.quorate.spi.stream.Streams;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ByteChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/** Connects nodes on one machine by Unix domain sockets. The file of a socket is named after the node's address. */
public final class UnixStreams implements Streams {
    private final Path directory;

    /**
     * Creates the connections.
     *
     * @param directory an existing directory for the sockets, the same for all nodes. Only users who may write there can take
     *     part
     */
    public UnixStreams(Path directory) {
        this.directory = directory;
    }

    private Path file(String address) {
        return directory.resolve(address.replace(':', '-'));
    }

    @Override
    public Listener listen(String address) throws IOException {
        Path file = file(address);
        if (Files.exists(file)) {
            try {
                SocketChannel.open(UnixDomainSocketAddress.of(file)).close();
                throw new BindException("another node listens at " + address + ", with the file " + file);
            } catch (ConnectException e) {
                Files.delete(file); // The process that has created it was killed.
            }
        }
        ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        server.bind(UnixDomainSocketAddress.of(file));
        return new Listener() {
            @Override
            public ByteChannel accept() throws IOException {
                return server.accept();
            }

            @Override
            public void close() throws IOException {
                server.close();
                Files.deleteIfExists(file);
            }
        };
    }

    @Override
    public ByteChannel connect(String address) throws IOException {
        if (Files.notExists(file(address))) {
            throw new ConnectException("there is no socket " + file(address));
        }
        return SocketChannel.open(UnixDomainSocketAddress.of(file(address)));
    }

    @Override
    public boolean isLocal(ByteChannel accepted) {
        return true;
    }
}
