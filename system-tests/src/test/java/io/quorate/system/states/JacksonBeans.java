package io.quorate.system.states;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.inject.Guice;
import com.google.inject.Scope;
import com.google.inject.Scopes;
import io.quorate.api.Codec;
import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.TreeSet;

/** A bean that Guice injects into the state, and that Jackson encodes. */
final class JacksonBeans {
    private JacksonBeans() {}

    /** The cached text is rightly missing from the JSON. */
    public static final class Profile {
        private final TreeSet<String> tags = new TreeSet<>();
        private long editedAt;
        String cachedText;

        public TreeSet<String> getTags() {
            return tags;
        }

        public long getEditedAt() {
            return editedAt;
        }

        String text() {
            if (cachedText == null) {
                cachedText = String.join(" ", tags);
            }
            return cachedText;
        }
    }

    @JsonIgnoreProperties("editedAt")
    private interface WithoutEditedAt {}

    static final class Account {
        final Profile profile;

        @Inject
        Account(Profile profile) {
            this.profile = profile;
        }
    }

    record AddTag(String tag) implements Command<Account, String> {
        @Override
        public String apply(Account account, Context context) {
            account.profile.tags.add(tag);
            account.profile.editedAt = context.index();
            account.profile.cachedText = null;
            return account.profile.text();
        }
    }

    private record Json(ObjectMapper mapper) implements Codec<Profile> {
        @Override
        public byte[] encode(Profile profile) {
            try {
                return mapper.writeValueAsBytes(profile);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public Profile decode(ByteBuffer bytes) {
            try {
                return mapper.readValue(Codec.bytes().decode(bytes), Profile.class);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    static Program<Account> in(Scope scope) {
        return of(scope, new ObjectMapper());
    }

    static Program<Account> ignoringAProperty() {
        return of(Scopes.NO_SCOPE, new ObjectMapper().addMixIn(Profile.class, WithoutEditedAt.class));
    }

    private static Program<Account> of(Scope scope, ObjectMapper mapper) {
        return new Program<>(
                () -> StateMachine.of(Guice.createInjector(
                                        binder -> binder.bind(Profile.class).in(scope))
                                .getProvider(Account.class)::get)
                        .command(1, AddTag.class)
                        .value(2, Profile.class, new Json(mapper)),
                List.of(new AddTag("secret")));
    }
}
