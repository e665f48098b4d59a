package io.quorate.examples.recipes;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.StateMachine;
import java.util.Collection;
import java.util.Comparator;
import java.util.TreeMap;

/** Keeps the lines of all orders in one flat map, and refers to articles by their keys. */
final class Shop {
    // @start region=flat
    record Article(String title, long cents) {}

    record LineKey(long order, int position) {}

    record Line(String articleId, int count) {}

    final TreeMap<String, Article> articles = new TreeMap<>();
    final TreeMap<LineKey, Line> lines =
            new TreeMap<>(Comparator.comparingLong(LineKey::order).thenComparingInt(LineKey::position));

    Collection<Line> linesOf(long order) {
        return lines.subMap(new LineKey(order, 0), new LineKey(order + 1, 0)).values();
    }
    // @end region=flat

    long total(long order) {
        return linesOf(order).stream()
                .mapToLong(line -> line.count() * articles.get(line.articleId()).cents())
                .sum();
    }

    record Offer(String id, Article article) implements Command<Shop, Void> {
        @Override
        public Void apply(Shop shop, Context context) {
            shop.articles.put(id, article);
            return null;
        }
    }

    /** Returns false if the article is unknown. */
    record AddLine(long order, Line line) implements Command<Shop, Boolean> {
        @Override
        public Boolean apply(Shop shop, Context context) {
            boolean isKnown = shop.articles.containsKey(line.articleId());
            if (isKnown) {
                shop.lines.put(new LineKey(order, shop.linesOf(order).size()), line);
            }
            return isKnown;
        }
    }

    static final StateMachine<Shop> MACHINE = StateMachine.of(Shop::new)
            .command(1, Offer.class)
            .command(2, AddLine.class)
            .value(3, Article.class)
            .value(4, LineKey.class)
            .value(5, Line.class);
}
