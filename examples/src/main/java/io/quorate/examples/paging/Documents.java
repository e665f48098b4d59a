package io.quorate.examples.paging;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import java.util.Map;
import java.util.TreeMap;

/** Texts by their names. A client reads them in pages, because together they may exceed the limit of an answer. */
final class Documents {
    /** The limit of a text with its name, so that a page that ends with it still fits into an answer. */
    static final int TEXT_CHARACTERS = 600_000;

    private static final int PAGE_CHARACTERS = 500_000;

    private final TreeMap<String, String> texts = new TreeMap<>();

    /** Appends to a text. Returns false, and changes nothing, if the text would be too long. */
    record Append(String name, String text) implements Command<Documents, Boolean> {
        @Override
        public Boolean apply(Documents documents, Context context) {
            return applyTo(documents.texts);
        }

        boolean applyTo(Map<String, String> texts) {
            String longer = texts.getOrDefault(name, "") + text;
            if (name.length() + longer.length() > TEXT_CHARACTERS) {
                return false;
            }
            texts.put(name, longer);
            return true;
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
