package etcd;

import io.quorate.api.Command;
import io.quorate.api.Context;
import java.util.Optional;

/** A command that may refuse before it changes anything. The refusal becomes its result, because an exception would delay all clients. */
interface Refusable<R> extends Command<Keys, Refusable.Result<R>> {
    /** Has either a response or a refusal. */
    record Result<R>(Optional<R> response, Optional<Refusal> refusal) {
        R orThrow() {
            return response.orElseThrow(() -> refusal.orElseThrow().exception());
        }
    }

    R run(Keys keys, Context context);

    @Override
    default Result<R> apply(Keys keys, Context context) {
        try {
            return new Result<>(Optional.of(run(keys, context)), Optional.empty());
        } catch (Refusal.RefusedException e) {
            return new Result<>(Optional.empty(), Optional.of(e.refusal));
        }
    }
}
