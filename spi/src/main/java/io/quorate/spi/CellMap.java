package io.quorate.spi;

import io.quorate.spi.LogWrite.Cell;
import java.util.AbstractMap;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * The cells of a {@link LogWrite}. It is immutable, so writes share it without a copy. The cells have a fixed order, so
 * that equal writes give equal bytes.
 */
final class CellMap extends AbstractMap<Cell, byte[]> {
    private static final Cell[] CELLS = Cell.values();

    /** The contents by the position in {@link #CELLS}; null for a missing cell. */
    private final byte[][] contents = new byte[CELLS.length][];

    private final int size;

    /** Copies the cells of two maps. The newer one wins. */
    CellMap(Map<Cell, byte[]> older, Map<Cell, byte[]> newer) {
        int found = 0;
        for (int i = 0; i < CELLS.length; i++) {
            contents[i] = newer.containsKey(CELLS[i]) ? newer.get(CELLS[i]) : older.get(CELLS[i]);
            found += contents[i] == null ? 0 : 1;
        }
        size = found;
    }

    /** Copies the cells of a map, and adds or replaces one. */
    CellMap(Map<Cell, byte[]> older, Cell cell, byte[] content) {
        for (int i = 0; i < CELLS.length; i++) {
            contents[i] = CELLS[i] == cell ? content : older.get(CELLS[i]);
        }
        size = older.size() + (older.containsKey(cell) ? 0 : 1);
    }

    /** Returns an immutable map with a fixed order. */
    static Map<Cell, byte[]> copyOf(Map<Cell, byte[]> cells) {
        if (cells instanceof CellMap) {
            return cells;
        }
        return cells.size() <= 1 ? Map.copyOf(cells) : new CellMap(Map.of(), cells);
    }

    @Override
    @SuppressWarnings("EnumOrdinal") // The position in CELLS is never stored.
    public byte[] get(Object key) {
        return key instanceof Cell cell ? contents[cell.ordinal()] : null;
    }

    @Override
    public boolean containsKey(Object key) {
        return get(key) != null;
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public void forEach(BiConsumer<? super Cell, ? super byte[]> action) {
        for (int i = 0; i < CELLS.length; i++) {
            if (contents[i] != null) {
                action.accept(CELLS[i], contents[i]);
            }
        }
    }

    @Override
    public Set<Map.Entry<Cell, byte[]>> entrySet() {
        Map<Cell, byte[]> all = new EnumMap<>(Cell.class);
        forEach(all::put);
        return Collections.unmodifiableMap(all).entrySet();
    }
}
