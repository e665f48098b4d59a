package io.quorate.internal.format;

import io.quorate.api.Codec;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Stack;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.Vector;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/** A state with every supported type, in fields and within other values. */
final class Everything {
    static final StateMachine<Everything> MACHINE = StateMachine.of(Everything::new)
            .command(1, Put.class)
            .value(2, Numbers.class)
            .value(3, Times.class)
            .value(4, Rows.class)
            .value(5, Lists.class)
            .value(6, Tables.class)
            .value(7, Colour.class)
            .value(8, Leaf.class)
            .value(9, Branch.class)
            .value(10, AtomicLong.class, long.class, AtomicLong::get, AtomicLong::new)
            .value(11, StringBuilder.class, new BuilderCodec());

    enum Colour {
        RED,
        GREEN,
        BLUE
    }

    sealed interface Tree {}

    record Leaf(String text, Void nothing) implements Tree {}

    record Branch(Tree left, Tree[] others) implements Tree {}

    record Numbers(
            boolean flag,
            byte tiny,
            short small,
            int usual,
            long large,
            float single,
            double precise,
            char letter,
            Boolean boxedFlag,
            Byte boxedTiny,
            Short boxedSmall,
            Integer boxedUsual,
            Long boxedLarge,
            Float boxedSingle,
            Double boxedPrecise,
            Character boxedLetter,
            BigInteger huge,
            BigDecimal money,
            UUID id) {}

    record Times(
            Instant instant,
            Duration duration,
            Period period,
            LocalDate date,
            LocalTime time,
            LocalDateTime both,
            OffsetTime offsetTime,
            OffsetDateTime offsetBoth,
            ZonedDateTime zoned,
            ZoneId zone,
            ZoneOffset offset,
            Year year,
            YearMonth yearMonth,
            MonthDay monthDay,
            Month month,
            DayOfWeek day) {}

    record Rows(
            byte[] bytes,
            boolean[] flags,
            short[] shorts,
            int[] ints,
            long[][] longs,
            float[] floats,
            double[] doubles,
            char[] letters,
            String[] texts,
            BitSet bits,
            ByteBuffer buffer,
            AtomicLong mapped,
            StringBuilder encoded) {}

    record Lists(
            List<String> list,
            ArrayList<Long> array,
            LinkedList<String> linked,
            Deque<String> deque,
            ArrayDeque<String> ring,
            PriorityQueue<String> heap,
            CopyOnWriteArrayList<String> copying,
            ConcurrentLinkedQueue<String> queue,
            ConcurrentLinkedDeque<String> ends,
            Optional<Tree> maybe) {}

    record Tables(
            LinkedHashSet<String> linkedSet,
            TreeSet<String> treeSet,
            SortedSet<String> sortedSet,
            NavigableSet<String> navigableSet,
            ConcurrentSkipListSet<String> skipSet,
            EnumSet<Colour> colours,
            TreeMap<String, Long> treeMap,
            SortedMap<String, Long> sortedMap,
            NavigableMap<String, Long> navigableMap,
            ConcurrentSkipListMap<String, Long> skipMap,
            EnumMap<Colour, List<Long>> byColour,
            LinkedHashMap<String, Long> linkedMap) {}

    record Put(Numbers numbers, Times times, Rows rows, Lists lists, Tree tree, Set<Long> set, Map<String, Tree> map)
            implements Command<Everything, Put> {
        @Override
        public Put apply(Everything state, Context context) {
            return this;
        }
    }

    private static final class BuilderCodec implements Codec<StringBuilder> {
        @Override
        public byte[] encode(StringBuilder value) {
            return Codec.text().encode(value.toString());
        }

        @Override
        public StringBuilder decode(ByteBuffer bytes) {
            return new StringBuilder(Codec.text().decode(bytes));
        }
    }

    Numbers numbers;
    Times times;
    Rows rows;
    Lists lists;
    Tables tables;
    Tree tree;
    long limit = 100;
    final ByteBuffer buffer = ByteBuffer.allocate(16);
    final int[] counts = new int[4];
    final EnumSet<Colour> colours = EnumSet.noneOf(Colour.class);
    final Map<Colour, ByteBuffer> buffers = new EnumMap<>(Colour.class);
    final Map<String, Long> recent = new LinkedHashMap<>(4, 0.75f, true);
    final Map<String, LinkedHashMap<String, Long>> nested = new TreeMap<>();
    final List<String> vector = new Vector<>();
    final List<String> stack = new Stack<>();
    final List<String> seeded = new LinkedList<>(List.of("first"));
    /** Items of one length are equal for this comparator, so the order depends on the layout of the heap. */
    final Queue<String> jobs = new PriorityQueue<>(Comparator.comparing(String::length));

    final Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
}
