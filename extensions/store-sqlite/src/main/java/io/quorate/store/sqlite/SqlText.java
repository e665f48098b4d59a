package io.quorate.store.sqlite;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The findings about a statement of the application, from its tokens. Views, triggers and defaults are checked as part of
 * the statement that creates them.
 *
 * @param changesRows whether it is an {@code INSERT}, {@code UPDATE} or {@code DELETE}
 * @param changesSchema whether it is a {@code CREATE}, {@code ALTER} or {@code DROP}
 * @param readsSchema whether it names {@code sqlite_schema}
 * @param hasHalfPair whether it contains half of a surrogate pair; see {@link ExactValues}
 */
record SqlText(boolean changesRows, boolean changesSchema, boolean readsSchema, boolean hasHalfPair) {
    /** Splits as SQLite does. Group 1 is a token; all else is space or a comment. A doubled quote begins a new token. */
    static final Pattern TOKEN = Pattern.compile(
            "[\\s\\x{FEFF}]++|--[^\\n]*+|/\\*.*?(?:\\*/|\\z)"
                    + "|('[^']*+'?|\"[^\"]*+\"?|`[^`]*+`?|\\[[^\\]]*+]?|\\?\\d*+|[\\w$\\x{80}-\\x{10FFFF}]++|.)",
            Pattern.DOTALL);

    private static final Set<String> ROW_VERBS =
            Set.of("select", "values", "with", "insert", "replace", "update", "delete");
    private static final Set<String> SCHEMA_VERBS = Set.of("create", "alter", "drop");
    private static final Set<String> TRANSACTION_VERBS =
            Set.of("begin", "commit", "end", "rollback", "savepoint", "release");

    /** Each statement that changes rows has one of these words, and SQLite accepts none of them as a name. */
    private static final Set<String> WRITING_WORDS = Set.of("into", "update", "delete");

    /** Aggregates of the driver, which overflow the native stack for sorted input. */
    private static final List<String> RECURSIVE = List.of("mode", "lower_quartile", "upper_quartile");

    private static final Set<String> SCHEMA_TABLES = Set.of("sqlite_schema", "sqlite_master");

    /**
     * The names of the store, and those that show the file or the installation. An export reads the row id as {@code
     * _rowid_}, so no column may hide that name.
     */
    private static final Pattern RESERVED = Pattern.compile(
            Database.POSITION + "|_rowid_|dbstat|load_extension|fts3_tokenizer|fts5_source_id|pragma_\\w+"
                    + "|sqlite_(?!(sequence|schema|master)$)\\w+");

    /**
     * Examines a statement.
     *
     * @throws IllegalArgumentException if neither a command nor a read may run it
     */
    static SqlText of(String sql) {
        refuseIf(sql.indexOf(0) >= 0, "the statement contains the character NUL: pass such text as a value");
        List<String> tokens = tokens(sql);
        refuseIf(tokens.isEmpty(), "the statement is empty");
        String verb = tokens.get(0);
        checkVerb(verb);
        checkIsSingle(tokens);
        checkKeepsTransaction(tokens);
        if (verb.equals("create")) {
            checkCreation(tokens);
        } else if (verb.equals("alter")) {
            checkAlteration(tokens);
        }
        tokens.forEach(SqlText::checkToken);
        checkCalls(tokens.stream().map(SqlText::unquoted).toList());
        boolean changesSchema = SCHEMA_VERBS.contains(verb);
        return new SqlText(
                !changesSchema && !Collections.disjoint(WRITING_WORDS, tokens),
                changesSchema,
                tokens.stream().map(SqlText::unquoted).anyMatch(SCHEMA_TABLES::contains),
                ExactValues.hasHalfPair(sql));
    }

    /** Refuses a statement that is allowed only in commands, or only in reads. */
    void checkUse(boolean isRead) {
        refuseIf(isRead && (changesRows || changesSchema), "a read must not change the database: propose a command");
        refuseIf(
                !isRead && readsSchema,
                "a command must not use sqlite_schema, whose order and page numbers differ between replicas: use IF NOT"
                        + " EXISTS, or keep the version of the schema in a table");
    }

    /** Returns the tokens in lower case, with their quotes, and without semicolons at the end. */
    private static List<String> tokens(String sql) {
        List<String> tokens = new ArrayList<>();
        for (Matcher matcher = TOKEN.matcher(sql); matcher.find(); ) {
            if (matcher.group(1) != null) {
                tokens.add(matcher.group(1).toLowerCase(Locale.ROOT));
            }
        }
        while (!tokens.isEmpty() && tokens.get(tokens.size() - 1).equals(";")) {
            tokens.remove(tokens.size() - 1);
        }
        return tokens;
    }

    private static void checkVerb(String verb) {
        String upper = verb.toUpperCase(Locale.ROOT);
        refuseIf(TRANSACTION_VERBS.contains(verb), upper + " is refused, because the replica controls the transaction");
        refuseIf(
                !ROW_VERBS.contains(verb) && !SCHEMA_VERBS.contains(verb),
                upper + " is refused: a statement begins with SELECT, VALUES, WITH, INSERT, REPLACE, UPDATE, DELETE,"
                        + " CREATE, ALTER or DROP");
    }

    /** The driver would ignore all statements but the first. Only the body of a trigger contains semicolons. */
    private static void checkIsSingle(List<String> tokens) {
        int endOfTrigger = find(tokens, ";", "end");
        boolean isTrigger = find(tokens, "create", "trigger") == 0;
        boolean isSingle = isTrigger ? endOfTrigger < 0 || endOfTrigger == tokens.size() - 2 : !tokens.contains(";");
        refuseIf(!isSingle, "the text has several statements: run each with a call of its own");
    }

    private static void checkKeepsTransaction(List<String> tokens) {
        refuseIf(
                tokens.contains("rollback"),
                "ROLLBACK is refused, because it would undo other commands: use ABORT, or quote the word if it is a name");
        refuseIf(
                find(tokens, "initially", "deferred") >= 0,
                "a deferred foreign key is refused, because it would fail the commit of other commands: remove"
                        + " INITIALLY DEFERRED");
    }

    private static void checkCreation(List<String> tokens) {
        refuseIf(
                find(tokens, "create", "virtual") == 0,
                "a virtual table is refused, because snapshots cannot contain it");
        List<String> words = tokens.stream().map(SqlText::unquoted).toList();
        int name = find(tokens, "if", "not", "exists") == 2 ? 5 : 2;
        refuseIf(
                find(tokens, "create", "temp") == 0
                        || find(tokens, "create", "temporary") == 0
                        || find(words, "temp", ".") == name,
                "a TEMP object is refused, because a restart would lose it: create an ordinary one");
    }

    /**
     * SQLite does not compute an added column for the old rows, but an import would, and could fail. An added foreign key
     * would run in another order after an import; see {@link Export}.
     */
    private static void checkAlteration(List<String> tokens) {
        refuseIf(
                find(tokens, "as", "(") >= 0 || tokens.contains("references"),
                "adding a generated column or a foreign key is refused, because a snapshot could not repeat it: create a"
                        + " new table, and copy the rows, in a migration");
    }

    private static void checkCalls(List<String> words) {
        for (String name : RECURSIVE) {
            refuseIf(
                    find(words, name, "(") >= 0,
                    name
                            + "(...) is refused, because this function can crash the process: use GROUP BY and ORDER BY, or"
                            + " give a table another name");
        }
    }

    private static void checkToken(String token) {
        refuseIf(":@$#".indexOf(token.charAt(0)) >= 0, "named parameters are refused: write ? or ?1");
        // SQLite also accepts a string where it expects a name.
        String name = unquoted(token);
        if (RESERVED.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "the name " + name + " is refused, because it is reserved or differs between"
                            + " replicas: choose another name, or pass the text as a value");
        }
    }

    private static String unquoted(String token) {
        boolean isQuoted = token.length() > 1 && "'\"`[".indexOf(token.charAt(0)) >= 0;
        return isQuoted ? token.substring(1, token.length() - 1) : token;
    }

    private static int find(List<String> tokens, String... sequence) {
        return Collections.indexOfSubList(tokens, List.of(sequence));
    }

    private static void refuseIf(boolean condition, String reason) {
        if (condition) {
            throw new IllegalArgumentException(reason);
        }
    }
}
