package io.quorate.coordination;

import io.quorate.api.Query;
import io.quorate.coordination.CoordinationState.Candidate;
import io.quorate.coordination.CoordinationState.Place;
import io.quorate.coordination.internal.HeldLock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Reads a page of the held locks, in the order of their names. The answer has only types that released nodes know, because
 * directories remember all value types. It maps the place of each holder to numbers; a later release may append more.
 *
 * @param from the least name
 * @param skipped the number of locks to leave out at the beginning
 * @param most the greatest number of locks
 */
record HeldLocks(String from, int skipped, int most) implements Query<CoordinationState, LinkedHashMap<Place, long[]>> {
    /** Together, these keep an answer below 1 MiB. */
    private static final int MAX_LOCKS = 250;

    private static final int MAX_CHARACTERS = 1_000;

    @Override
    public LinkedHashMap<Place, long[]> ask(CoordinationState state) {
        LinkedHashMap<Place, long[]> page = new LinkedHashMap<>();
        Optional<Place> next = state.firstFrom(from);
        for (int seen = 0; next.isPresent() && page.size() < Math.min(most, MAX_LOCKS); seen++) {
            Place place = next.get();
            if (seen >= skipped) {
                page.put(new Place(cut(place.lock()), place.index()), numbers(state, place));
            }
            next = state.firstFrom(place.lock() + '\0');
        }
        return page;
    }

    private static String cut(String name) {
        if (name.length() <= MAX_CHARACTERS) {
            return name;
        }
        boolean splitsPair = Character.isHighSurrogate(name.charAt(MAX_CHARACTERS - 1));
        return name.substring(0, splitsPair ? MAX_CHARACTERS + 1 : MAX_CHARACTERS);
    }

    private static long[] numbers(CoordinationState state, Place place) {
        Candidate holder = state.candidate(place).orElseThrow();
        return new long[] {
            place.lock().length(),
            holder.request().getMostSignificantBits(),
            holder.request().getLeastSignificantBits(),
            state.recentGrants().number(holder.number()),
            holder.timer(),
            state.queue(place.lock()).size() - 1L
        };
    }

    /** Converts an answer. */
    static List<HeldLock> read(Map<Place, long[]> page) {
        return page.entrySet().stream()
                .map(entry -> read(entry.getKey().lock(), entry.getValue()))
                .toList();
    }

    private static HeldLock read(String name, long[] numbers) {
        UUID request = new UUID(numbers[1], numbers[2]);
        return new HeldLock(name, numbers[0] > name.length(), request, numbers[3], numbers[4], numbers[5]);
    }
}
