package io.quorate.system.compatibility.data.program.second;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import io.quorate.system.compatibility.data.program.Trace;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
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
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/** A service with the everyday types of Java in its commands, its results, its timers and its state in memory. */
public final class Everyday extends HostedService<Everyday.EverydayValues> {
    static final class EverydayValues {
        private final TreeMap<String, Shelf> shelves = new TreeMap<>();
    }

    /** Collections whose order is a part of their content. */
    record Shelf(
            LinkedHashMap<String, Values> recent,
            TreeSet<String> names,
            PriorityQueue<BigDecimal> highest,
            EnumMap<DayOfWeek, Long> perDay,
            LinkedHashMap<UUID, Instant> dates,
            ArrayDeque<Long> fencingNumbers) {
        static Shelf empty() {
            return new Shelf(
                    new LinkedHashMap<>(4, 0.75f, true),
                    new TreeSet<>(String.CASE_INSENSITIVE_ORDER),
                    new PriorityQueue<>(Comparator.reverseOrder()),
                    new EnumMap<>(DayOfWeek.class),
                    new LinkedHashMap<>(),
                    new ArrayDeque<>());
        }

        String text() {
            return List.of(recent, names, highest.element(), perDay, dates, fencingNumbers)
                    .toString();
        }
    }

    record Dates(
            LocalDate date,
            LocalTime time,
            LocalDateTime both,
            OffsetTime offsetTime,
            OffsetDateTime offsetBoth,
            ZonedDateTime zoned,
            ZoneId zone,
            ZoneOffset offset,
            Period period,
            Year year,
            YearMonth yearMonth,
            MonthDay monthDay) {}

    record Values(
            BigDecimal money, BigInteger huge, BitSet bits, EnumSet<DayOfWeek> days, Dates dates, Optional<URI> link) {
        @Override
        public String toString() {
            return Trace.show(this);
        }
    }

    /** Returns the values that the name had before. */
    record Keep(String label, String name, Values values) implements Command<EverydayValues, Optional<Values>> {
        @Override
        public Optional<Values> apply(EverydayValues state, Context context) {
            Shelf shelf = state.shelves.computeIfAbsent(label, absent -> Shelf.empty());
            shelf.names.add(name);
            shelf.highest.add(values.money);
            shelf.perDay.merge(values.dates.date.getDayOfWeek(), 1L, Long::sum);
            shelf.dates.put(new UUID(-1, context.index()), context.date());
            shelf.fencingNumbers.push(context.fencingNumber());
            return Optional.ofNullable(shelf.recent.put(name, values));
        }
    }

    record Later(String label, Values values) implements Command<EverydayValues, Long> {
        @Override
        public Long apply(EverydayValues state, Context context) {
            context.cancel(context.after(Duration.ZERO, new Keep(label, "cancelled", values)));
            context.at(context.date().plus(Duration.ofDays(365_000)), new Keep(label, "much later", values));
            return context.after(Duration.ofMillis(10), new Keep(label, label + " timer", values));
        }
    }

    record Content(String label) implements Query<EverydayValues, Optional<String>> {
        @Override
        public Optional<String> ask(EverydayValues state) {
            return Optional.ofNullable(state.shelves.get(label))
                    .filter(shelf -> shelf.names.contains(label + " timer"))
                    .map(Shelf::text);
        }
    }

    public Everyday() {
        super(StateMachine.of(EverydayValues::new)
                .command(1, Keep.class)
                .command(2, Later.class)
                .query(3, Content.class)
                .value(4, Shelf.class)
                .value(5, Dates.class)
                .value(6, Values.class)
                .value(7, URI.class, String.class, URI::toString, URI::create));
    }

    @Override
    List<Command<EverydayValues, ?>> commands(String label) {
        Values leapDay = values("-12.50", "2024-02-29T13:14:15.000000016+01:00[Europe/Berlin]");
        Values repeatedHour = values("1E+30", "1999-10-31T01:30-05:00[America/New_York]");
        return List.of(
                new Keep(label, "first", leapDay),
                new Keep(label, "Second", repeatedHour),
                new Keep(label, "SECOND", leapDay),
                new Keep(label, "first", repeatedHour),
                new Later(label, leapDay));
    }

    @Override
    Query<EverydayValues, Optional<String>> content(String label) {
        return new Content(label);
    }

    private static Values values(String money, String moment) {
        ZonedDateTime time = ZonedDateTime.parse(moment);
        Dates dates = new Dates(
                time.toLocalDate(),
                time.toLocalTime(),
                time.toLocalDateTime(),
                time.toOffsetDateTime().toOffsetTime(),
                time.toOffsetDateTime(),
                time,
                time.getZone(),
                time.getOffset(),
                Period.of(1, -2, 3),
                Year.from(time),
                YearMonth.from(time),
                MonthDay.from(time));
        return new Values(
                new BigDecimal(money),
                BigInteger.ONE.shiftLeft(70).negate(),
                BitSet.valueOf(new byte[] {5, 1}),
                EnumSet.of(DayOfWeek.MONDAY, time.getDayOfWeek()),
                dates,
                Optional.of(URI.create("urn:" + money)));
    }
}
