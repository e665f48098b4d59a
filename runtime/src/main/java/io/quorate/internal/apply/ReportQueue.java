package io.quorate.internal.apply;

import io.quorate.api.Outcome;
import io.quorate.api.Query;
import io.quorate.internal.component.Component;
import io.quorate.spi.support.Invariant;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Runs reports beside the commands. A state in memory has {@link #NONE}, and treats them as other queries. */
public interface ReportQueue extends Component {
    ReportQueue NONE = new ReportQueue() {};

    /**
     * Adds a report that must see the present state, or a later one. Runs on the applier's lane.
     *
     * @param finish converts the answer, on the thread of the report
     * @param outcome is completed on any thread. Completing it earlier stops the report
     */
    default <T> void add(Query<?, ?> report, Function<Object, T> finish, CompletableFuture<Outcome<T>> outcome) {
        Invariant.check(false, () -> "a report on a state in memory");
    }
}
