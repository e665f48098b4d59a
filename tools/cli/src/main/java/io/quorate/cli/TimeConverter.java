package io.quorate.cli;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the {@code TIME} of an option. It needs an offset, so that it means the same on every machine. */
final class TimeConverter implements ITypeConverter<Instant> {
    private static final String ADVICE = "Write it like 2026-03-01T14:30:00Z or 2026-03-01T15:30:00+01:00";

    /** The forms that logs, databases and the command {@code date} print. */
    private static final Pattern TIME = Pattern.compile(
            "(\\d{4}-\\d\\d-\\d\\d)[T ]([\\d:.,]+) ?(?:Z|UTC|([+-]\\d\\d)(?::?(\\d\\d))?)", Pattern.CASE_INSENSITIVE);

    @Override
    public Instant convert(String text) {
        try {
            return OffsetDateTime.parse(iso(text.strip())).toInstant();
        } catch (DateTimeParseException e) {
            throw new TypeConversionException("'" + text + "' is not a time with an offset. " + ADVICE);
        }
    }

    private static String iso(String text) {
        Matcher parts = TIME.matcher(text);
        if (!parts.matches()) {
            return text;
        }
        String offset =
                parts.group(3) == null ? "Z" : parts.group(3) + ":" + Objects.requireNonNullElse(parts.group(4), "00");
        return parts.group(1) + "T" + parts.group(2).replace(',', '.') + offset;
    }
}
