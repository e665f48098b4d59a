package io.quorate.examples.paging;

import io.quorate.api.Client;
import io.quorate.api.Command;
import io.quorate.api.Outcome;
import io.quorate.api.Subscriber;
import io.quorate.examples.paging.Documents.Append;
import io.quorate.examples.paging.Documents.Page;
import java.util.Map;
import java.util.TreeMap;

/**
 * Follows the {@link Documents}, and reads them in pages when it has fallen behind. Commands continue between the pages, so
 * each page shows the state at another index. The copy skips a command if the page of its name already contains its effect.
 */
final class PagedCopy implements Subscriber {
    private final Client<Documents> client;
    private final TreeMap<String, String> texts = new TreeMap<>();
    /** The index of each page, by the name at which its range begins. */
    private final TreeMap<String, Long> pageIndexes = new TreeMap<>(Map.of("", 0L));

    /** Creates an empty copy. Subscribe it after the index 0. */
    PagedCopy(Client<Documents> client) {
        this.client = client;
    }

    @Override
    public synchronized void applied(long index, Command<?, ?> command) {
        if (command instanceof Append append
                && index > pageIndexes.floorEntry(append.name()).getValue()) {
            append.applyTo(texts);
        }
    }

    @Override
    public synchronized void behind(long index) {
        texts.clear();
        pageIndexes.clear();
        String from = "";
        while (readPage(from)) {
            from = texts.lastKey() + '\0'; // The first possible name after the last one.
        }
        client.subscribe(pageIndexes.firstEntry().getValue(), this);
    }

    /** Adds a page to the copy. Returns false for the empty page at the end. */
    private boolean readPage(String from) {
        var outcome = client.query(new Page(from)).join();
        if (!(outcome instanceof Outcome.Decided<TreeMap<String, String>> page)) {
            throw new IllegalStateException("no answer yet: " + outcome); // The client calls behind again.
        }
        pageIndexes.put(from, page.index());
        texts.putAll(page.result());
        return !page.result().isEmpty();
    }

    synchronized Map<String, String> texts() {
        return new TreeMap<>(texts);
    }
}
