package io.quorate.system.compatibility.data;

import java.util.List;
import java.util.stream.Stream;

/** A line of the ledger: the name that a command has appended, and the context in which it was applied. */
record Line(String name, long index, int version, long time) {
    static Line parse(String text) {
        String[] parts = text.split(",", -1);
        return new Line(parts[0], Long.parseLong(parts[1]), Integer.parseInt(parts[2]), Long.parseLong(parts[3]));
    }

    static List<Line> parseAll(String text) {
        return text.isEmpty()
                ? List.of()
                : Stream.of(text.split(" ")).map(Line::parse).toList();
    }

    /** Returns the numbers of the lines that the timers of a series have appended, in order. */
    static List<Long> ticks(List<Line> lines, String series) {
        return lines.stream()
                .map(Line::name)
                .filter(name -> name.startsWith(series + "-"))
                .map(name -> Long.valueOf(name.substring(series.length() + 1)))
                .toList();
    }
}
