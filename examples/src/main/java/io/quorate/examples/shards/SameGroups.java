package io.quorate.examples.shards;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.quorate.api.Query;
import io.quorate.api.StateMachine;

/** A query whose type number contains the number of groups, so that only a node with the same number answers it. */
record SameGroups<S>() implements Query<S, Boolean> {
    /** The application must use lower type numbers. */
    private static final int FIRST_NUMBER = 20_000;

    @Override
    public Boolean ask(S state) {
        return true;
    }

    @SuppressWarnings("unchecked") // The query fits every state.
    static <S> StateMachine<S> addedTo(StateMachine<S> machine, int groups) {
        return machine.query(FIRST_NUMBER + groups, (Class<SameGroups<S>>) (Class<?>) SameGroups.class);
    }

    /** Grants the query to each client that the settings admit. */
    static Config allowedIn(Config settings) {
        String allow = "quorate.clients.allow";
        StringBuilder rights = new StringBuilder();
        if (settings.hasPath(allow)) {
            for (var client : settings.getConfig(allow).entrySet()) { // Skips a client that is set to null.
                rights.append(allow + "." + client.getKey() + " += SameGroups\n");
            }
        }
        return ConfigFactory.parseString(rights.toString())
                .withFallback(settings)
                .resolve();
    }
}
