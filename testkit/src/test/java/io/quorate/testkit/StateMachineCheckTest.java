package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Each command and each read with a mistake must be found, and the message must name it. */
class StateMachineCheckTest {
    /** Rooms that guests use for a limited time. */
    static final class Hotel {
        enum Size {
            SMALL,
            MEDIUM,
            LARGE,
            HUGE
        }

        private static final LongSupplier HIDDEN_CLOCK = System::nanoTime;
        private static final Random HIDDEN_RANDOM = new Random();
        private static long bookings;

        final TreeMap<String, Long> rooms = new TreeMap<>();
        final TreeMap<String, ArrayList<String>> guests = new TreeMap<>();
        final ArrayList<String> news = new ArrayList<>();
        private transient long cached;

        void tell(Object text) {
            news.add(String.valueOf(text));
        }

        boolean isOver(long until) {
            return until < System.currentTimeMillis();
        }

        /** A correct command with a timer. */
        record Book(String room, String guest) implements Command<Hotel, Optional<Long>> {
            @Override
            public Optional<Long> apply(Hotel hotel, Context context) {
                if (hotel.rooms.containsKey(room)) {
                    return Optional.empty();
                }
                hotel.guests.computeIfAbsent(room, name -> new ArrayList<>()).add(guest);
                hotel.rooms.put(room, context.after(Duration.ofSeconds(3), new Leave(room)));
                return Optional.of(context.index());
            }
        }

        /** A correct command without a result. */
        record Leave(String room) implements Command<Hotel, Void> {
            @Override
            public Void apply(Hotel hotel, Context context) {
                hotel.rooms.remove(room);
                return null;
            }
        }

        record AskClock(long until) implements Command<Hotel, Boolean> {
            @Override
            public Boolean apply(Hotel hotel, Context context) {
                return hotel.isOver(until);
            }
        }

        record CreateId(UUID id) implements Command<Hotel, Void> {
            CreateId {
                id = id == null ? UUID.randomUUID() : id;
            }

            @Override
            public Void apply(Hotel hotel, Context context) {
                return null;
            }
        }

        record HideClock() implements Command<Hotel, Long> {
            @Override
            public Long apply(Hotel hotel, Context context) {
                return HIDDEN_CLOCK.getAsLong();
            }
        }

        record HideRandom() implements Command<Hotel, Void> {
            @Override
            public Void apply(Hotel hotel, Context context) {
                hotel.tell(HIDDEN_RANDOM.nextLong());
                return null;
            }
        }

        record Count() implements Command<Hotel, Long> {
            @Override
            public Long apply(Hotel hotel, Context context) {
                return ++bookings;
            }
        }

        record SortByEnum() implements Command<Hotel, Void> {
            @Override
            public Void apply(Hotel hotel, Context context) {
                Map<Size, List<Size>> bySize =
                        List.of(Size.values()).stream().collect(Collectors.groupingBy(Function.identity()));
                bySize.keySet().forEach(hotel::tell);
                return null;
            }
        }

        record SortByIdentity() implements Command<Hotel, Void> {
            @Override
            public Void apply(Hotel hotel, Context context) {
                Set<int[]> set = new HashSet<>();
                IntStream.range(0, 9).forEach(i -> set.add(new int[] {i}));
                set.forEach(one -> hotel.tell(one[0]));
                return null;
            }
        }

        record Cache() implements Command<Hotel, Long> {
            @Override
            public Long apply(Hotel hotel, Context context) {
                return ++hotel.cached;
            }
        }

        record GetGuests(String room) implements Command<Hotel, ArrayList<String>> {
            @Override
            public ArrayList<String> apply(Hotel hotel, Context context) {
                return hotel.guests.get(room);
            }
        }

        record Fail() implements Command<Hotel, Void> {
            @Override
            public Void apply(Hotel hotel, Context context) {
                throw new IllegalStateException("no such room");
            }
        }

        static final StateMachine<Hotel> MACHINE =
                StateMachine.of(Hotel::new).command(1, Book.class).command(2, Leave.class);
    }

    private static final List<Command<Hotel, ?>> COMMANDS = List.of(
            new Hotel.Book("1", "ann"),
            new Hotel.Book("2", "bob"),
            new Hotel.Book("2", "eve"),
            new Hotel.Leave("1"),
            new Hotel.Book("1", "eve"),
            new Hotel.Leave("3"));

    private static void isFound(Command<Hotel, ?> wrong, String... texts) {
        List<Command<Hotel, ?>> commands = new ArrayList<>(COMMANDS);
        commands.add(wrong);
        commands.add(wrong);
        @SuppressWarnings("unchecked")
        Class<? extends Command<Hotel, ?>> type = (Class<? extends Command<Hotel, ?>>) wrong.getClass();
        assertThatThrownBy(() -> StateMachineCheck.run(Hotel.MACHINE.command(9, type), commands))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll(texts);
    }

    private static void isFound(Function<Hotel, ?> wrong, String... texts) {
        assertThatThrownBy(() -> StateMachineCheck.run(Hotel.MACHINE, COMMANDS, hotel -> hotel.rooms.size(), wrong))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll(texts);
    }

    @Test
    void aCorrectMachinePasses() {
        String sum = StateMachineCheck.run(
                Hotel.MACHINE, COMMANDS, hotel -> List.copyOf(hotel.rooms.keySet()), hotel -> hotel.guests.get("none"));
        assertThat(sum).isEqualTo("19c53877");
    }

    @Test
    void findsAClock() {
        isFound(
                new Hotel.AskClock(5),
                "AskClock uses a clock",
                "Hotel calls System.currentTimeMillis",
                "context.time()");
        isFound(
                new Hotel.HideClock(),
                "HideClock[] (command 7) has another effect on another replica",
                "The result is ");
    }

    @Test
    void findsRandomNumbers() {
        isFound(new Hotel.CreateId(null), "CreateId uses a random number", "UUID.randomUUID", "context.index()");
        isFound(new Hotel.HideRandom(), "HideRandom[]", "on another replica", "The field news is [");
    }

    @Test
    void findsAnOrderThatDiffers() {
        isFound(new Hotel.SortByEnum(), "SortByEnum[]", "their order differs", "use a TreeMap");
        isFound(new Hotel.SortByIdentity(), "SortByIdentity[]", "their order differs");
    }

    @Test
    void findsStateOutsideOfTheSnapshot() {
        isFound(new Hotel.Count(), "Count[]", "The result is", "a static field");
        isFound(
                new Hotel.Cache(),
                "Cache[]",
                "after a restart from a snapshot",
                "The result is 2 on one replica, and 1 on the other one",
                "transient");
    }

    @Test
    void findsAnIndexThatOnlyAReadUses() {
        class Indexed {
            long sum;
            transient long doubled;
        }
        record Add() implements Command<Indexed, Long> {
            @Override
            public Long apply(Indexed state, Context context) {
                state.doubled = 2 * ++state.sum;
                return state.sum;
            }
        }
        StateMachine<Indexed> machine = StateMachine.of(Indexed::new).command(1, Add.class);
        assertThatThrownBy(() -> StateMachineCheck.run(machine, List.of(new Add()), state -> state.doubled))
                .hasMessageContainingAll("read 1 has another answer", "is 2 on one replica, and 0", "@AfterLoad");
    }

    @Test
    void findsAnException() {
        isFound(new Hotel.Fail(), "Fail[]", "no such room", "Return a rejection as a result");
    }

    @Test
    void findsAReadThatWrites() {
        isFound(hotel -> hotel.news.add("a guest asks"), "read 2 changes the state after Book[room=1, guest=ann]");
    }

    @Test
    void findsLiveState() {
        isFound(hotel -> hotel.rooms.keySet(), "The answer of read 2", "is a part of the state: [1]", "List.copyOf");
        isFound(hotel -> hotel.guests.get("1"), "is a part of the state: [ann]");
        isFound(hotel -> Map.copyOf(hotel.guests), "is a part of the state: {1=[ann]}");
        isFound(hotel -> hotel.rooms.values().stream(), "is a part of the state");
        isFound(hotel -> hotel, "is a part of the state");
    }

    @Test
    void aResultMayBeACollectionOfTheState() {
        List<Command<Hotel, ?>> commands = new ArrayList<>(COMMANDS);
        commands.add(1, new Hotel.GetGuests("1"));

        assertThat(StateMachineCheck.run(Hotel.MACHINE.command(9, Hotel.GetGuests.class), commands))
                .isNotEmpty();
    }

    @Test
    void findsLiveStateInAResultThatCannotBeCopied() {
        record Page(List<String> lines) {}
        record Publish() implements Command<Hotel, Page> {
            @Override
            public Page apply(Hotel hotel, Context context) {
                hotel.tell("published");
                return new Page(hotel.news);
            }
        }
        StateMachine<Hotel> machine = Hotel.MACHINE
                .command(9, Publish.class)
                .value(10, Page.class, String[].class, page -> page.lines.toArray(String[]::new), lines -> {
                    throw new UnsupportedOperationException();
                });

        assertThatThrownBy(() -> StateMachineCheck.run(machine, List.of(new Publish())))
                .hasMessageContainingAll("The result of Publish[]", "field news", "Return a copy");
    }

    /** A command whose effect depends on the version, and one that only the second version has. */
    static final class Sum {
        long value;

        record Add(long amount) implements Command<Sum, Long> {
            @Override
            public Long apply(Sum sum, Context context) {
                return sum.value += context.version() >= 2 ? 2 * amount : amount;
            }
        }

        record Clear() implements Command<Sum, Long> {
            @Override
            public Long apply(Sum sum, Context context) {
                return sum.value = 0;
            }
        }
    }

    @Test
    void aCommandMayDependOnTheVersion() {
        StateMachine<Sum> machine = StateMachine.of(Sum::new)
                .command(2, Sum.Add.class)
                .version(2)
                .command(1, Sum.Clear.class)
                .version(3);
        StateMachineCheck.run(machine, List.of(new Sum.Add(1), new Sum.Clear(), new Sum.Add(1)));
    }
}
