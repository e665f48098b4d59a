package io.quorate.transport.grpc;

import io.quorate.spi.stream.Streams;
import io.quorate.spi.tls.CredentialSource;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** Loads this module again, as in an application that lacks some packages. */
final class ClassPath extends ClassLoader {
    private final String missing;

    private ClassPath(String missing) {
        super(ClassPath.class.getClassLoader());
        this.missing = missing;
    }

    static Streams without(String prefix, Optional<CredentialSource> certificate) throws ReflectiveOperationException {
        return (Streams) new ClassPath(prefix)
                .loadClass(GrpcStreams.class.getName())
                .getConstructor(Optional.class, Optional.class, Optional.class)
                .newInstance(Optional.empty(), certificate, Optional.empty());
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (name.startsWith(missing)) {
            throw new ClassNotFoundException(name);
        } else if (!name.startsWith(ClassPath.class.getPackageName())) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
            byte[] bytes = file.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
