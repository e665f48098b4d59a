package metadata;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import java.nio.file.Path;
import metadata.Metadata.Get;
import metadata.Metadata.Import;
import metadata.Metadata.Purge;
import metadata.Metadata.TakeOver;
import metadata.proto.FileInfo;
import metadata.proto.PutRequest;

/** The service before it had the field {@code only_if_absent}. It shares the generated messages, but ignores that field. */
final class FirstRelease {
    static final StateMachine<Table> MACHINE = StateMachine.stored(CheckpointStore::open)
            .value(1, FileInfo.class, Metadata.FILE)
            .value(2, PutRequest.class, new ProtobufCodec<>(PutRequest.parser()))
            .command(3, Put.class)
            .command(4, Import.class)
            .command(5, TakeOver.class)
            .command(6, Purge.class)
            .query(7, Get.class);

    record Put(PutRequest request) implements Command<Table, Boolean> {
        Put {
            Metadata.checkFile(request.getFile());
        }

        @Override
        public Boolean apply(Table table, Context context) {
            table.put(request.getFile().getPath(), Metadata.FILE.encode(request.getFile()));
            return true;
        }
    }

    public static void main(String[] args) throws InterruptedException {
        Node.run(Path.of(args[0]), MACHINE);
    }
}
