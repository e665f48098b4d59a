package io.quorate.internal.format;

import static io.quorate.internal.format.BasicFormat.add;

import io.quorate.spi.wire.WireInput;
import io.quorate.spi.wire.WireOutput;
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

/** The formats of the values in {@code java.time}. The factories of these classes refuse invalid numbers. */
final class TimeFormats {
    private static final int LAST_NANO = 999_999_999;
    private static final int MAX_ZONE_BYTES = 256;

    private TimeFormats() {}

    /** Adds all formats to {@link BasicFormat}. */
    static void addAll() {
        add(
                Instant.class,
                (it, out) -> out.signed(it.getEpochSecond()).number(it.getNano()),
                in -> Instant.ofEpochSecond(in.signed(), in.number(LAST_NANO)));
        add(
                Duration.class,
                (it, out) -> out.signed(it.getSeconds()).number(it.getNano()),
                in -> Duration.ofSeconds(in.signed(), in.number(LAST_NANO)));
        add(
                Period.class,
                (it, out) -> out.signed(it.getYears()).signed(it.getMonths()).signed(it.getDays()),
                in -> Period.of(in.signed32(), in.signed32(), in.signed32()));
        add(LocalDate.class, TimeFormats::write, TimeFormats::date);
        add(LocalTime.class, TimeFormats::write, TimeFormats::time);
        add(LocalDateTime.class, TimeFormats::write, TimeFormats::dateTime);
        add(Year.class, (it, out) -> out.signed(it.getValue()), in -> Year.of(in.signed32()));
        add(
                YearMonth.class,
                (it, out) -> out.signed(it.getYear()).signed(it.getMonthValue()),
                in -> YearMonth.of(in.signed32(), in.signed32()));
        add(
                MonthDay.class,
                (it, out) -> out.signed(it.getMonthValue()).signed(it.getDayOfMonth()),
                in -> MonthDay.of(in.signed32(), in.signed32()));
        addZoned();
    }

    private static void addZoned() {
        add(ZoneOffset.class, TimeFormats::write, TimeFormats::offset);
        add(ZoneId.class, (it, out) -> out.text(it.getId()), TimeFormats::zone);
        add(
                OffsetTime.class,
                (it, out) -> write(it.getOffset(), write(it.toLocalTime(), out)),
                in -> OffsetTime.of(time(in), offset(in)));
        add(
                OffsetDateTime.class,
                (it, out) -> write(it.getOffset(), write(it.toLocalDateTime(), out)),
                in -> OffsetDateTime.of(dateTime(in), offset(in)));
        // The offset tells the two hours apart that have the same local time, and keeps the instant if zone rules
        // change.
        add(
                ZonedDateTime.class,
                (it, out) -> write(it.getOffset(), write(it.toLocalDateTime(), out))
                        .text(it.getZone().getId()),
                in -> zoned(dateTime(in), offset(in), zone(in)));
    }

    /** The text of the result names the zone unless zone and offset are one object. */
    private static ZonedDateTime zoned(LocalDateTime local, ZoneOffset offset, ZoneId zone) {
        return ZonedDateTime.ofInstant(local, offset, zone.equals(offset) ? offset : zone);
    }

    private static WireOutput write(LocalDate date, WireOutput out) {
        return out.signed(date.toEpochDay());
    }

    private static WireOutput write(LocalTime time, WireOutput out) {
        return out.number(time.toNanoOfDay());
    }

    private static WireOutput write(LocalDateTime both, WireOutput out) {
        return write(both.toLocalTime(), write(both.toLocalDate(), out));
    }

    private static WireOutput write(ZoneOffset offset, WireOutput out) {
        return out.signed(offset.getTotalSeconds());
    }

    private static LocalDate date(WireInput in) {
        return LocalDate.ofEpochDay(in.signed());
    }

    private static LocalTime time(WireInput in) {
        return LocalTime.ofNanoOfDay(in.number());
    }

    private static LocalDateTime dateTime(WireInput in) {
        return LocalDateTime.of(date(in), time(in));
    }

    private static ZoneOffset offset(WireInput in) {
        return ZoneOffset.ofTotalSeconds(in.signed32());
    }

    private static ZoneId zone(WireInput in) {
        return ZoneId.of(in.text(MAX_ZONE_BYTES));
    }
}
