package io.quorate.spi.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.spi.logging.ForeignText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * A file with certificates, a key or a password.
 *
 * @param name the name for messages
 * @param content one character for each byte
 */
record TlsFile(String name, String content) {
    private static final int MAX_MIB = 4;

    static TlsFile read(Path file) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes((MAX_MIB << 20) + 1);
        } catch (NoSuchFileException e) {
            throw new IOException(file + " is missing", e);
        } catch (AccessDeniedException e) {
            throw new IOException("cannot read " + file + ": this user has no permission; let it read the file", e);
        } catch (IOException e) {
            throw new IOException("cannot read " + file + ": " + e.getMessage(), e);
        }
        if (bytes.length > MAX_MIB << 20) {
            throw new IOException(file + " is larger than " + MAX_MIB + " MiB, the limit for keys and certificates");
        }
        return new TlsFile(file.getFileName().toString(), new String(bytes, ISO_8859_1));
    }

    byte[] bytes() {
        return content.getBytes(ISO_8859_1);
    }

    /** Tells if the file begins like a sequence in DER. */
    boolean isBinary() {
        return content.startsWith("0");
    }

    /** Decodes the file as text. Removes all byte order marks, because joined files have several. */
    String text() {
        return new String(bytes(), charset()).replace("\uFEFF", "");
    }

    private Charset charset() {
        return content.startsWith("\377\376") || content.startsWith("\376\377") ? UTF_16 : UTF_8;
    }

    /** Reports a failure of a parser. Those of the JDK also throw unchecked exceptions, and quote the file. */
    IOException unreadable(Throwable failure) {
        String reason = failure.getMessage() == null ? "it is damaged" : failure.getMessage();
        return new IOException(name + " cannot be read: " + ForeignText.cut(reason), failure);
    }

    /** Returns only the name, because the content may be secret. */
    @Override
    public String toString() {
        return name;
    }
}
