package metadata;

import io.quorate.api.Codec;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Query;
import io.quorate.api.Since;
import io.quorate.api.StateMachine;
import java.util.List;
import java.util.Optional;
import metadata.proto.FileInfo;
import metadata.proto.PutRequest;

/** The commands and queries of a service that knows the owner of each file. The key of a file is its path. */
final class Metadata {
    // @start region=machine
    static final Codec<FileInfo> FILE = new ProtobufCodec<>(FileInfo.parser());

    static final StateMachine<Table> MACHINE = StateMachine.stored(CheckpointStore::open)
            .value(1, FileInfo.class, FILE)
            .value(2, PutRequest.class, new ProtobufCodec<>(PutRequest.parser()))
            .command(3, Put.class)
            .command(4, Import.class)
            .command(5, TakeOver.class)
            .command(6, Purge.class)
            .query(7, Get.class)
            .version(2); // The first release lacks this line.

    record Get(String path) implements Query<Table, Optional<FileInfo>> {
        Get {
            checkPath(path);
        }

        @Override
        public Optional<FileInfo> ask(Table table) {
            return table.get(path).map(FILE::decode);
        }
    }
    // @end region=machine

    private Metadata() {}

    /** Returns false if the request was only for an absent file, and the file exists. */
    // @start region=put
    record Put(PutRequest request, @Since(2) boolean usesVersion2) implements Command<Table, Boolean> {
        Put {
            checkFile(request.getFile());
        }

        static Put of(PutRequest request) {
            return new Put(request, request.getOnlyIfAbsent());
        }

        @Override
        public Boolean apply(Table table, Context context) {
            FileInfo file = request.getFile();
            boolean onlyIfAbsent = usesVersion2 && request.getOnlyIfAbsent();
            if (onlyIfAbsent && table.get(file.getPath()).isPresent()) {
                return false;
            }
            table.put(file.getPath(), FILE.encode(file));
            return true;
        }
    }
    // @end region=put

    record Import(List<FileInfo> files) implements Command<Table, Void> {
        Import {
            files = List.copyOf(files);
            files.forEach(Metadata::checkFile);
        }

        @Override
        public Void apply(Table table, Context context) {
            files.forEach(file -> table.put(file.getPath(), FILE.encode(file)));
            return null;
        }
    }

    /** Returns a new fencing token, and makes all earlier tokens invalid. */
    record TakeOver() implements Command<Table, Long> {
        @Override
        public Long apply(Table table, Context context) {
            table.put("token", Codec.int64().encode(context.fencingNumber()));
            return context.fencingNumber();
        }
    }

    /** Removes a file, unless a client has changed it meanwhile. Returns false if the token is invalid. */
    record Purge(long token, FileInfo file) implements Command<Table, Boolean> {
        @Override
        public Boolean apply(Table table, Context context) {
            if (!table.get("token").map(Codec.int64()::decode).equals(Optional.of(token))) {
                return false;
            }
            if (table.get(file.getPath()).map(FILE::decode).equals(Optional.of(file))) {
                table.delete(file.getPath());
            }
            return true;
        }
    }

    /** Refuses the unknown fields of a newer client before the log. In {@code apply}, the exception would delay all clients. */
    static void checkFile(FileInfo file) {
        checkPath(file.getPath());
        FILE.encode(file);
    }

    /** Keeps clients away from the keys that are no files. */
    static void checkPath(String path) {
        if (!path.startsWith("/")) {
            throw new IllegalArgumentException("the path '" + path + "' must begin with a slash");
        }
    }
}
