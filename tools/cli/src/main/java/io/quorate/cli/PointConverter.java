package io.quorate.cli;

import io.quorate.internal.recovery.RestorePoint;
import picocli.CommandLine.ITypeConverter;

/** Reads the {@code INDEX|TIME} of an option. */
final class PointConverter implements ITypeConverter<RestorePoint> {
    @Override
    public RestorePoint convert(String text) {
        return text.matches("\\d{1,18}")
                ? RestorePoint.of(Long.parseLong(text))
                : RestorePoint.of(new TimeConverter().convert(text));
    }
}
