package io.quorate.storage.file;

import io.quorate.spi.LogWrite.Cell;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/** The format of cells on disk. Each cell is: byte code | int length | content. */
final class Cells {
    private static final int HEAD = 5;
    private static final Cell[] ALL = Cell.values();

    private Cells() {}

    static long size(Map<Cell, byte[]> cells) {
        long size = 0;
        for (Cell cell : ALL) {
            byte[] content = cells.get(cell);
            size += content == null ? 0 : HEAD + content.length;
        }
        return size;
    }

    /** Encodes cells into a reused buffer, or into a new one if they do not fit. */
    static ByteBuffer encode(Map<Cell, byte[]> cells, ByteBuffer reused) {
        int size = Math.toIntExact(size(cells));
        ByteBuffer bytes = size <= reused.capacity() ? reused.clear() : ByteBuffer.allocate(size);
        cells.forEach((cell, content) ->
                bytes.put((byte) code(cell)).putInt(content.length).put(content));
        return bytes.flip();
    }

    /** Decodes cells. Returns empty if the bytes are not complete, known cells. */
    static Optional<Map<Cell, byte[]>> decode(ByteBuffer bytes) {
        Map<Cell, byte[]> cells = new EnumMap<>(Cell.class);
        try {
            while (bytes.hasRemaining()) {
                byte code = bytes.get();
                Optional<Cell> cell =
                        Arrays.stream(ALL).filter(known -> code(known) == code).findFirst();
                int length = bytes.getInt();
                if (cell.isEmpty() || length < 0 || length > bytes.remaining()) {
                    return Optional.empty();
                }
                byte[] content = new byte[length];
                bytes.get(content);
                cells.put(cell.get(), content);
            }
        } catch (BufferUnderflowException e) {
            return Optional.empty();
        }
        return Optional.of(cells);
    }

    private static int code(Cell cell) {
        return switch (cell) {
            case IDENTITY -> 1;
            case EPOCH -> 2;
            case PROTOCOL -> 3;
            case WRITES -> 4;
            case PEERS -> 5;
            case PEER_WRITES -> 6;
        };
    }
}
