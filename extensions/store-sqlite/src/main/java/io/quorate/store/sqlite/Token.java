package io.quorate.store.sqlite;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A token of SQL that SQLite has accepted, with its place in the text.
 *
 * @param text in lower case, with its quotes
 */
record Token(String text, int begin, int end) {
    private static final String DOUBLED_QUOTES = "'\"`";

    static List<Token> split(String sql) {
        List<Token> tokens = new ArrayList<>();
        for (Matcher matcher = SqlText.TOKEN.matcher(sql); matcher.find(); ) {
            if (matcher.group(1) != null) {
                int begin = matcher.start();
                if (!tokens.isEmpty() && tokens.get(tokens.size() - 1).continuesAt(begin, sql.charAt(begin))) {
                    begin = tokens.remove(tokens.size() - 1).begin;
                }
                tokens.add(new Token(fold(sql.substring(begin, matcher.end())), begin, matcher.end()));
            }
        }
        return tokens;
    }

    /** Returns the {@link #word} of each token. */
    static Set<String> words(String sql) {
        return split(sql).stream().map(Token::word).collect(Collectors.toSet());
    }

    /** Returns the {@link #word} before each opening parenthesis, and thus the name of each function that is called. */
    static Set<String> calls(String sql) {
        List<Token> tokens = split(sql);
        return IntStream.range(1, tokens.size())
                .filter(i -> tokens.get(i).is("("))
                .mapToObj(i -> tokens.get(i - 1).word())
                .collect(Collectors.toSet());
    }

    /** Returns whether some keywords follow each other from an index on. */
    static boolean has(List<Token> tokens, int index, String... sequence) {
        for (int i = 0; i < sequence.length; i++) {
            if (index + i >= tokens.size() || !tokens.get(index + i).is(sequence[i])) {
                return false;
            }
        }
        return true;
    }

    /** Returns a name as a {@link #word}. */
    static String fold(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    private boolean continuesAt(int index, char next) {
        return end == index && text.charAt(0) == next && DOUBLED_QUOTES.indexOf(next) >= 0;
    }

    boolean is(String keyword) {
        return text.equals(keyword);
    }

    /** Returns the text without its quotes. */
    String word() {
        String quote = text.substring(0, 1);
        if (text.length() > 1 && DOUBLED_QUOTES.contains(quote)) {
            return text.substring(1, text.length() - 1).replace(quote + quote, quote);
        }
        return text.length() > 1 && quote.equals("[") ? text.substring(1, text.length() - 1) : text;
    }
}
