package io.quorate.cli;

import io.quorate.internal.admin.AdminClient;
import io.quorate.spi.plugin.Dialer;
import io.quorate.spi.plugin.Dialer.RefusedException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the node for a request from several addresses. Asks only for the status, so that the request is sent once.
 *
 * @param timeout the time after which silent nodes get no further attempt
 */
record AdminTarget(Dialer dialer, List<String> addresses, Duration timeout) {
    private static final Duration FIRST_LIMIT = Duration.ofSeconds(3);

    /**
     * Returns the first address whose node can serve clients, or else the first one whose node answers.
     *
     * @throws IOException if no node answers; a {@link RefusedException} if one of them refuses the connection
     */
    String choose() throws IOException {
        if (addresses.size() == 1) {
            return addresses.get(0);
        }
        long end = System.nanoTime() + timeout.toNanos();
        long slow = addresses.size();
        for (Duration limit = FIRST_LIMIT; ; limit = limit.multipliedBy(2)) {
            long share = Math.max(1, (end - System.nanoTime()) / slow);
            List<IOException> failures = new ArrayList<>();
            Optional<String> chosen = ask(Duration.ofNanos(Math.min(limit.toNanos(), share)), failures);
            if (chosen.isPresent()) {
                return chosen.get();
            } else if (share <= limit.toNanos() || failures.stream().noneMatch(AdminTarget::isSilence)) {
                throw summary(failures);
            }
            slow = failures.stream().filter(AdminTarget::hasUsedItsTime).count();
        }
    }

    private Optional<String> ask(Duration limit, List<IOException> failures) {
        List<String> answering = new ArrayList<>();
        for (String address : addresses) {
            try {
                if (new AdminClient(dialer, address, limit).status().status().canServe()) {
                    return Optional.of(address);
                }
                answering.add(address);
            } catch (IOException e) {
                failures.add(e);
            }
        }
        return answering.stream().findFirst();
    }

    /** A machine that is switched off is silent, too, but accepts no connection. */
    private static boolean isSilence(IOException failure) {
        return hasUsedItsTime(failure) && !RunningMemberCheck.isAbsence(failure);
    }

    private static boolean hasUsedItsTime(IOException failure) {
        return failure instanceof SocketTimeoutException || failure instanceof AdminClient.LostException;
    }

    private static IOException summary(List<IOException> failures) {
        List<String> reasons =
                failures.stream().map(IOException::getMessage).distinct().toList();
        return failures.stream()
                .filter(RefusedException.class::isInstance)
                .findFirst()
                .orElseGet(() -> new IOException(String.join("; ", reasons)));
    }
}
