package io.quorate.store.sqlite;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds out whether a statement needs a {@link Savepoint}. Most changes of one row do not, because SQLite runs all their
 * checks before their first write. Each instruction that is not known here counts as one that can fail, so another version
 * of SQLite can only cost time. The answer is valid until the schema changes, or foreign keys are switched.
 */
final class Bytecode {
    private static final Set<String> WRITES = Set.of("Insert", "IdxInsert", "Delete", "IdxDelete", "Clear");

    /** Like the writes, these fail only if the database does, and go on with the next instruction. */
    private static final Set<String> HARMLESS = Set.of(
            "Affinity",
            "Close",
            "Column",
            "Copy",
            "DeferredSeek",
            "FinishSeek",
            "FkCounter",
            "IdxRowid",
            "IntCopy",
            "Integer",
            "Noop",
            "Null",
            "OpenRead",
            "RealAffinity",
            "Rowid",
            "SCopy");

    /** These may also go on at their second operand. */
    private static final Set<String> BRANCHES =
            Set.of("FkIfZero", "IdxGT", "IsNull", "Next", "NotExists", "NotNull", "RowSetRead");

    /** Stores an {@code AUTOINCREMENT} counter that has grown. Unlike other records, this one cannot be too big. */
    private static final List<String> SAVES_COUNTER =
            List.of("Le", "OpenWrite", "NotNull", "NewRowid", "MakeRecord", "Insert", "Close");

    private final String sql;

    /** Null until it is asked for. */
    private Boolean mayFailHalfway;

    private record Instruction(String name, long first, long second) {
        /** A trigger has instructions of its own, and a counted violation of a foreign key shows only at the end. */
        boolean mayFailLate() {
            return name.equals("Program") || (name.equals("FkCounter") && second > 0);
        }

        /** Without a target, {@code MustBeInt} fails instead. */
        boolean isBranch() {
            return BRANCHES.contains(name) || (name.equals("MustBeInt") && second != 0);
        }
    }

    /**
     * The root pages of the tables and indexes that the statement, its triggers or foreign keys write.
     *
     * @param filled get entries
     * @param copiedTo get the entries of an equal table as they are, without any check or computation
     * @param losingKeys indexes in which SQLite searches an entry to remove it
     */
    record Pages(Set<Long> filled, Set<Long> copiedTo, Set<Long> losingKeys) {}

    Bytecode(String sql) {
        this.sql = sql;
    }

    /** Returns false only if a statement that changes rows cannot fail after its first write. */
    boolean mayFailHalfway(Database database) throws SQLException {
        if (mayFailHalfway == null) {
            mayFailHalfway = mayFailAfterWrite(instructions(database));
        }
        return mayFailHalfway;
    }

    Pages pages(Database database) throws SQLException {
        Map<Long, Long> pageOfCursor = new HashMap<>();
        Pages pages = new Pages(new HashSet<>(), new HashSet<>(), new HashSet<>());
        String previous = "";
        for (Instruction instruction : instructions(database)) {
            long page = pageOfCursor.getOrDefault(instruction.first, 0L);
            switch (instruction.name) {
                case "Init" -> pageOfCursor.clear();
                case "OpenWrite" -> pageOfCursor.put(instruction.first, instruction.second);
                case "Insert", "IdxInsert" -> {
                    pages.filled.add(page);
                    if (previous.equals("RowData") || previous.equals("RowCell")) {
                        pages.copiedTo.add(page);
                    }
                }
                case "IdxDelete" -> pages.losingKeys.add(page);
                default -> {}
            }
            previous = instruction.name;
        }
        return pages;
    }

    private List<Instruction> instructions(Database database) throws SQLException {
        try (Prepared explain = database.prepare("explain " + sql)) {
            List<Instruction> program = new ArrayList<>();
            for (explain.start(new Object[explain.parameters()]); explain.hasRow(); explain.next()) {
                Object[] row = explain.row();
                program.add(new Instruction((String) row[1], (Long) row[2], (Long) row[3]));
            }
            return program;
        }
    }

    private static boolean mayFailAfterWrite(List<Instruction> program) {
        Deque<Integer> open = new ArrayDeque<>();
        for (int address = 0; address < program.size(); address++) {
            if (program.get(address).mayFailLate()) {
                return true;
            }
            if (WRITES.contains(program.get(address).name)) {
                open.add(address);
            }
        }
        return open.isEmpty() || reachesFailure(program, open);
    }

    private static boolean reachesFailure(List<Instruction> program, Deque<Integer> open) {
        BitSet seen = new BitSet();
        while (!open.isEmpty()) {
            int address = open.remove();
            if (!seen.get(address)) {
                seen.set(address);
                if (!addSuccessors(program, address, open)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns false if the instruction may fail. */
    private static boolean addSuccessors(List<Instruction> program, int address, Deque<Integer> open) {
        Instruction instruction = program.get(address);
        String name = instruction.name;
        if (WRITES.contains(name) || HARMLESS.contains(name)) {
            open.add(address + 1);
        } else if (instruction.isBranch()) {
            open.add(address + 1);
            open.add((int) instruction.second);
        } else if (name.equals("Goto") || savesCounter(program, address)) {
            open.add((int) instruction.second);
        } else {
            return name.equals("Halt") && instruction.first == 0;
        }
        return true;
    }

    private static boolean savesCounter(List<Instruction> program, int address) {
        int end = address + SAVES_COUNTER.size();
        return program.get(address).second == end
                && program.subList(address, end).stream()
                        .map(Instruction::name)
                        .toList()
                        .equals(SAVES_COUNTER);
    }
}
