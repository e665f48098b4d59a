package io.quorate.store.sqlite;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Writes times as ISO 8601 with a fixed length, so that their text sorts as they do. Also reads the text of SQLite. */
final class Times {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSSSSSSSS", Locale.ROOT);
    private static final int LAST_YEAR = 9999;

    private Times() {}

    static void checkYear(int year) {
        if (year < 0 || year > LAST_YEAR) {
            throw new DateTimeException("its year is not between 0 and " + LAST_YEAR);
        }
    }

    static String ofDate(LocalDate date) {
        checkYear(date.getYear());
        return date.toString();
    }

    static String ofTime(LocalTime time) {
        return TIME.format(time);
    }

    static String ofDateTime(LocalDateTime time) {
        return ofDate(time.toLocalDate()) + "T" + ofTime(time.toLocalTime());
    }

    static String ofInstant(Instant instant) {
        return ofDateTime(LocalDateTime.ofInstant(instant, ZoneOffset.UTC)) + "Z";
    }

    /** The time is in UTC, as in RFC 9557, because local times would not sort. */
    static String ofZoned(ZonedDateTime time) {
        return ofInstant(time.toInstant()) + "[" + time.getZone().getId() + "]";
    }

    static LocalDateTime toDateTime(String text) {
        return LocalDateTime.parse(text.replace(' ', 'T'));
    }

    /** Without an offset, a time is in UTC, as for the functions of SQLite. */
    static Instant toInstant(String text) {
        return toDateTime(text.endsWith("Z") ? text.substring(0, text.length() - 1) : text)
                .toInstant(ZoneOffset.UTC);
    }

    static ZonedDateTime toZoned(String text) {
        int zone = text.indexOf('[');
        return zone < 0 || !text.endsWith("]")
                ? ZonedDateTime.parse(text)
                : toInstant(text.substring(0, zone)).atZone(ZoneId.of(text.substring(zone + 1, text.length() - 1)));
    }
}
