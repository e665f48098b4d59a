package io.quorate.examples.paging;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import java.util.Map;
import java.util.TreeMap;

/** Texts by their names. A client reads them in pages, because together they may exceed the limit of an answer. */
final class Documents {
    private static final int PAGE_CHARACTERS = 500_000;

    private final TreeMap<String, String> texts = new TreeMap<>();

    /** Appends to a text. */
    record Append(String name, String text) implements Command<Documents, Void> {
        @Override
        public Void apply(Documents documents, Context context) {
            documents.texts.merge(name, text, String::concat);
            return null;
        }
    }

    /** Answers with the next texts, beginning at a name. The page is empty if there are no more. */
    record Page(String from) implements Query<Documents, TreeMap<String, String>> {
        @Override
        public TreeMap<String, String> ask(Documents documents) {
            TreeMap<String, String> page = new TreeMap<>();
            long characters = 0;
            for (Map.Entry<String, String> text : documents.texts.tailMap(from).entrySet()) {
                page.put(text.getKey(), text.getValue());
                characters += text.getKey().length() + text.getValue().length();
                if (characters >= PAGE_CHARACTERS) {
                    break;
                }
            }
            return page;
        }
    }

    static final StateMachine<Documents> MACHINE =
            StateMachine.of(Documents::new).command(1, Append.class).query(10, Page.class);
}
