package io.quorate.client.internal;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;

/**
 * A socket that ignores failed writes during the handshake. A node refuses a certificate with an alert, and closes the
 * connection at once. After a failed write, TLS would not read that alert.
 */
final class HandshakeSocket extends Socket {
    private volatile boolean isIntroduced;

    /** Reports failed writes from now on. */
    void introduced() {
        isIntroduced = true;
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
        return new FilterOutputStream(super.getOutputStream()) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                try {
                    out.write(bytes, offset, length);
                } catch (SocketException e) {
                    if (isIntroduced) {
                        throw e;
                    }
                }
            }
        };
    }
}
