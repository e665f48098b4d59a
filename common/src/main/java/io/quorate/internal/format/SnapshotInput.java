package io.quorate.internal.format;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** The stream from which an application loads its state. */
final class SnapshotInput extends FilterInputStream {
    private SnapshotInput(InputStream in) {
        super(in);
    }

    static SnapshotInput of(InputStream in, Application<?> application) throws IOException {
        return in instanceof SnapshotInput known ? known : new SnapshotInput(in);
    }

    void checkEnd() throws IOException {}
}
