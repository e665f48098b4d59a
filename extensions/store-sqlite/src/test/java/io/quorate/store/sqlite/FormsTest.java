package io.quorate.store.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FormsTest extends OpenStore {
    private enum Status {
        OPEN,
        PAID {
            @Override
            public String toString() {
                return "paid";
            }
        }
    }

    private record Order(short count, Optional<Status> status, Optional<Instant> paid) {}

    private record Seat(long id, String ownerName) {}

    private record Booking(long id, String ownerName, String title) {}

    private <T> void assertForm(Class<T> type, T value, String form) {
        assertThat(db.one(String.class, "select quote(?)", value)).isEqualTo(form);
        assertThat(db.one(type, "select " + form)).isEqualTo(value);
    }

    /** Databases contain these forms, so none may change. */
    @Test
    void eachTypeHasItsForm() {
        assertForm(Byte.class, (byte) -3, "-3");
        assertForm(Short.class, (short) 300, "300");
        assertForm(Float.class, 0.5f, "0.5");
        assertForm(Character.class, 'x', "'x'");
        assertForm(BigDecimal.class, new BigDecimal("19.90"), "'19.90'");
        assertForm(BigDecimal.class, new BigDecimal("0.1234567890123456"), "'0.1234567890123456 exact'");
        assertForm(BigInteger.class, BigInteger.TEN, "'10'");
        assertForm(BigInteger.class, BigInteger.TEN.pow(20), "'100000000000000000000 exact'");
        assertForm(UUID.class, new UUID(10, 11), "'00000000-0000-000a-0000-00000000000b'");
        assertForm(Status.class, Status.PAID, "'PAID'");
        assertForm(ByteBuffer.class, ByteBuffer.wrap(new byte[] {1, 2, 3}, 1, 2), "X'0203'");
        assertForm(BitSet.class, BitSet.valueOf(new long[] {258}), "X'0201'");
    }

    @Test
    void eachTypeOfTimeHasItsForm() {
        LocalDateTime time = LocalDateTime.of(2030, 1, 2, 3, 4);
        OffsetDateTime offset = time.atOffset(ZoneOffset.ofHours(1));
        ZoneId zone = ZoneId.of("Europe/Oslo");
        assertForm(Instant.class, offset.toInstant(), "'2030-01-02T02:04:00.000000000Z'");
        assertForm(LocalDate.class, time.toLocalDate(), "'2030-01-02'");
        assertForm(LocalTime.class, time.toLocalTime(), "'03:04:00.000000000'");
        assertForm(LocalDateTime.class, time, "'2030-01-02T03:04:00.000000000'");
        assertForm(OffsetDateTime.class, offset, "'2030-01-02T02:04:00.000000000Z[+01:00]'");
        assertForm(ZonedDateTime.class, time.atZone(zone), "'2030-01-02T02:04:00.000000000Z[Europe/Oslo]'");
        assertForm(OffsetTime.class, offset.toOffsetTime(), "'03:04:00.000000000+01:00'");
        assertForm(YearMonth.class, YearMonth.from(time), "'2030-01'");
        assertForm(MonthDay.class, MonthDay.from(time), "'--01-02'");
        assertForm(Period.class, Period.of(1, 2, 3), "'P1Y2M3D'");
        assertForm(ZoneId.class, zone, "'Europe/Oslo'");
        assertForm(ZoneOffset.class, offset.getOffset(), "'+01:00'");
        assertForm(Duration.class, Duration.ofMillis(-2), "-2000000");
        assertForm(Year.class, Year.from(time), "2030");
        assertForm(Month.class, Month.MARCH, "3");
        assertForm(DayOfWeek.class, DayOfWeek.SUNDAY, "7");
        assertThat(db.one(Instant.class, "select datetime(?, '+1 day')", Instant.EPOCH))
                .isEqualTo(Instant.ofEpochSecond(86_400));
    }

    @Test
    void anOptionalIsItsContentOrNull() {
        assertThat(db.one(Order.class, "select 2, ?, ?", Optional.of(Status.OPEN), Optional.empty()))
                .isEqualTo(new Order((short) 2, Optional.of(Status.OPEN), Optional.empty()));
    }

    @Test
    void whatDoesNotFitIsRefused() {
        for (Object value : List.of(Instant.MAX, LocalDate.of(10_000, 1, 1), Duration.ofDays(110_000), (char) 0xD800)) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> reads.update("select ?", value))
                    .withMessageContaining("value 1 is beyond the range");
        }
        for (Class<?> type : List.of(Status.class, UUID.class, Instant.class, BigDecimal.class, Character.class)) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> reads.one(type, "select 'other'"))
                    .withMessageContaining("column 1 is text, which is no " + type.getSimpleName());
        }
        for (Class<?> type : List.of(Byte.class, Short.class, Month.class)) {
            assertThatIllegalArgumentException().isThrownBy(() -> reads.one(type, "select 40000"));
        }
        assertThatIllegalArgumentException().isThrownBy(() -> reads.one(BigInteger.class, "select '1.5'"));
    }

    @Test
    void noTypeOfColumnRoundsADecimal() {
        db.update("create table t(a text, b decimal(10, 2), c real, d integer, e)");
        Random random = new Random(1);
        for (int i = 0; i < 500; i++) {
            var number = new BigDecimal(new BigInteger(random.nextInt(80), random), random.nextInt(30) - 5);
            db.update("replace into t(rowid, a, b, c, d, e) values (1, ?1, ?1, ?1, ?1, ?1)", number);
            assertThat(db.one(BigDecimal.class, "select a from t")).isEqualTo(number);
            for (String column : List.of("b", "c", "d", "e")) {
                assertThat(db.one(BigDecimal.class, "select " + column + " from t"))
                        .isEqualByComparingTo(number);
            }
        }
    }

    @Test
    void theRoundingOfSqlIsNoDecimal() {
        for (String sql : List.of("select ? + 0.2", "select format('%!.17g', ? + 0.2)")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> reads.one(BigDecimal.class, sql, new BigDecimal("0.1")))
                    .withMessageContaining("Calculate in Java");
        }
    }

    @Test
    void decimalsSortByValueInANumericColumnOrWithACast() {
        List<BigDecimal> sorted = Stream.of("-10", "-9.5", "1E-7", "9", "9.01", "10")
                .map(BigDecimal::new)
                .toList();
        db.update("create table t(number real check (number >= -10), written text) strict");
        sorted.forEach(amount -> db.update("insert into t values (?1, ?1)", amount));
        assertThat(db.list(BigDecimal.class, "select number from t where number > ? order by 1", sorted.get(0)))
                .isEqualTo(sorted.subList(1, 6));

        BigDecimal longer = new BigDecimal("9.5000000000000000001");
        for (BigDecimal refused : List.of(new BigDecimal("-10.01"), longer)) {
            assertThatThrownBy(() -> db.update("insert into t(number) values (?)", refused))
                    .isInstanceOf(ConstraintException.class);
        }
        db.update("insert into t(written) values (?)", longer);
        assertThat(db.list(BigDecimal.class, "select written from t order by cast(written as real)"))
                .endsWith(sorted.get(4), longer, sorted.get(5));
    }

    @Test
    void aStarStillFillsItsRecordAfterAColumnIsAdded() {
        String join = "select * from seat, event";
        run(db, "create table seat(id, owner_name)", "create table event(title)");
        run(db, "insert into seat values (1, 'ann')", "insert into event values ('opera')");
        Booking booking = db.one(Booking.class, join);
        db.update("alter table seat add column note default 'none'");
        assertThat(db.one(Booking.class, join)).isEqualTo(booking);
        assertThat(db.one(Booking.class, "select *, 'opera' as title from seat"))
                .isEqualTo(booking);
        db.update("alter table seat rename column owner_name to who");
        for (String sql :
                List.of("select * from seat", "select s.* from seat s, event", "update seat set id = 1 returning *")) {
            assertThat(db.one(Seat.class, sql)).as(sql).isEqualTo(new Seat(1, "ann"));
        }
        for (String uncertain : List.of(
                join, "select *, id as title from seat", "select * from seat a, seat b", "select 1, 2, 3, 4 * 5")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> reads.one(Booking.class, uncertain))
                    .withMessageContaining("but Booking needs 3");
        }
    }
}
