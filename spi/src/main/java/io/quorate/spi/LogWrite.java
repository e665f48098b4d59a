package io.quorate.spi;

import io.quorate.spi.support.ShortLists;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * One atomic write to the log. The order is: truncate, move the beginning, append, cells.
 *
 * @param truncateFrom index of the first entry to remove; 0 to remove none
 * @param base the new beginning of the log: entries up to this mark are dropped. If no entry follows it, the next
 *     appended entry does. {@link Mark#NONE} leaves the beginning unchanged. The beginning never moves back
 * @param first index of the first entry of {@code blocks}; 0 if there are none
 * @param blocks the entries to append, in order
 * @param cells the new contents of cells
 */
public record LogWrite(long truncateFrom, Mark base, long first, List<EntryBlock> blocks, Map<Cell, byte[]> cells) {
    /** A small named record beside the entries. A write replaces its whole content. */
    public enum Cell {
        /** Of the runtime: genesis, incarnation and start number. */
        IDENTITY,
        /** Of the runtime: the present epoch, the beginning of its log, its protocol and its configuration. */
        EPOCH,
        /** Of the protocol: its promise or vote. */
        PROTOCOL,
        /**
         * Of the runtime: the number of writes so far. Every write updates it, so that the age of a copied directory is
         * known.
         */
        WRITES,
        /** Of the runtime: the present starts of the other members. */
        PEERS,
        /** Of the runtime: the number of writes that each of these starts has reported. */
        PEER_WRITES
    }

    /** Copies the collections. */
    public LogWrite {
        blocks = ShortLists.copy(blocks);
        cells = CellMap.copyOf(cells);
    }

    /**
     * Creates a write of one cell.
     *
     * @param cell the cell
     * @param content its new content
     * @return the write
     */
    public static LogWrite of(Cell cell, byte[] content) {
        return new LogWrite(0, Mark.NONE, 0, List.of(), Map.of(cell, content));
    }

    /**
     * Returns the number of appended entries.
     *
     * @return 0 or more
     */
    public int count() {
        int count = 0;
        for (int i = 0; i < blocks.size(); i++) {
            count += blocks.get(i).count();
        }
        return count;
    }

    /**
     * Returns the size of the appended entries.
     *
     * @return bytes
     */
    public long bytes() {
        long bytes = 0;
        for (int i = 0; i < blocks.size(); i++) {
            bytes += blocks.get(i).size();
        }
        return bytes;
    }

    /**
     * Adds a cell to this write.
     *
     * @param cell the cell
     * @param content its new content
     * @return one write with both
     */
    public LogWrite and(Cell cell, byte[] content) {
        return new LogWrite(truncateFrom, base, first, blocks, new CellMap(cells, cell, content));
    }

    /**
     * Merges this write with the next one, for group commit.
     *
     * @param next the write that follows this one
     * @return one write with the effect of both
     */
    public LogWrite then(LogWrite next) {
        Mark begin = next.base.index() > base.index() ? next.base : base;
        long cut = next.truncateFrom == 0 ? Long.MAX_VALUE : next.truncateFrom;
        List<EntryBlock> merged = keptBetween(begin.index(), cut);
        long start = merged.isEmpty() ? next.first : Math.max(first, begin.index() + 1);
        merged.addAll(next.blocks);
        return new LogWrite(
                truncation(next), begin, merged.isEmpty() ? 0 : start, merged, new CellMap(cells, next.cells));
    }

    /**
     * Returns the truncation that the merged write needs on disk. Entries that only this write appends are not on disk
     * yet.
     */
    private long truncation(LogWrite next) {
        boolean cutsBelow = next.truncateFrom != 0 && (blocks.isEmpty() || next.truncateFrom < first);
        if (!cutsBelow) {
            return truncateFrom;
        }
        return truncateFrom == 0 ? next.truncateFrom : Math.min(truncateFrom, next.truncateFrom);
    }

    private List<EntryBlock> keptBetween(long begin, long cut) {
        List<EntryBlock> kept = new ArrayList<>();
        long at = first;
        for (EntryBlock block : blocks) {
            int skip = (int) Math.max(0, Math.min(block.count(), begin + 1 - at));
            int end = (int) Math.max(skip, Math.min(block.count(), cut - at));
            if (end > skip) {
                kept.add(block.slice(skip, end));
            }
            at += block.count();
        }
        return kept;
    }

    /**
     * Tells if there is nothing to write.
     *
     * @return true if all parts are empty
     */
    public boolean isEmpty() {
        return truncateFrom == 0 && base.index() == 0 && blocks.isEmpty() && cells.isEmpty();
    }
}
