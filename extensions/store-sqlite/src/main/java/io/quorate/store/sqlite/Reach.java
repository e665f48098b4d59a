package io.quorate.store.sqlite;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds what a statement may run and write, through triggers, views and the actions of foreign keys. It may find more than
 * SQLite runs, but never less. Each name is a {@link Token#word}.
 */
final class Reach {
    private static final Set<String> STARTS_ACTIONS = Set.of("delete", "update", "replace", "drop");

    private final Schema schema;
    private final List<List<Token>> texts = new ArrayList<>();
    private final Set<String> words = new HashSet<>();
    private final Set<String> written = new TreeSet<>();
    private final Set<String> parents = new HashSet<>();

    Reach(Schema schema, String sql) {
        this.schema = schema;
        texts.add(Token.split(sql));
        for (int next = 0; next < texts.size(); next++) {
            follow(texts.get(next), next > 0);
        }
    }

    /** Returns the tokens of the statement, and of each trigger and view. */
    List<List<Token>> texts() {
        return texts;
    }

    Set<String> words() {
        return words;
    }

    Set<String> writtenTables() {
        return written;
    }

    /** Returns the index of the name of the table that the keyword at an index begins to write, or -1. */
    static int target(List<Token> tokens, int keyword) {
        int name = switch (tokens.get(keyword).text()) {
            case "into" -> keyword + 1;
            case "update" -> keyword + (Token.has(tokens, keyword + 1, "or") ? 3 : 1);
            case "delete" -> keyword + 2;
            case "drop" -> keyword + (Token.has(tokens, keyword + 2, "if", "exists") ? 4 : 2);
            default -> tokens.size();
        };
        name += Token.has(tokens, name + 1, ".") ? 2 : 0;
        // The DO UPDATE SET of an upsert has no name.
        return name < tokens.size() && !tokens.get(name).is("set") ? name : -1;
    }

    private void follow(List<Token> tokens, boolean isTrigger) {
        for (Token token : tokens) {
            if (words.add(token.word())) {
                addTexts(token.word(), "view");
            }
        }
        // A trigger inherits the OR REPLACE of whichever statement fires it.
        boolean changesOldRows = isTrigger || !Collections.disjoint(STARTS_ACTIONS, words);
        for (int i = 0; i < tokens.size(); i++) {
            int name = target(tokens, i);
            if (name >= 0) {
                write(tokens.get(name).word(), changesOldRows);
            }
        }
    }

    private void write(String table, boolean changesOldRows) {
        if (written.add(table)) {
            addTexts(table, "trigger");
        }
        if (schema.childrenOf(table).isEmpty()) {
            return;
        }
        boolean runsActions = changesOldRows || schema.tables(table).stream().anyMatch(t -> t.mentions("replace"));
        if (runsActions && parents.add(table)) {
            for (Schema.Entry child : schema.childrenOf(table)) {
                if (child.mentions("cascade", "set")) {
                    write(Token.fold(child.name()), true);
                }
            }
        }
    }

    private void addTexts(String name, String type) {
        for (Schema.Entry entry : schema.named(name)) {
            if (entry.is(type) && Token.fold(entry.table()).equals(name)) {
                texts.add(Token.split(entry.sql()));
            }
        }
    }
}
