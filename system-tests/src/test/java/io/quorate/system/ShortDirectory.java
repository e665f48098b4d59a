package io.quorate.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

/** Creates a directory for Unix domain sockets, whose paths have at most about 100 bytes. The mutants' temporary directory is longer. */
public final class ShortDirectory implements TempDirFactory {
    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension) throws IOException {
        Path shared = Path.of("/tmp");
        return Files.isWritable(shared) ? Files.createTempDirectory(shared, "q") : Files.createTempDirectory("q");
    }
}
