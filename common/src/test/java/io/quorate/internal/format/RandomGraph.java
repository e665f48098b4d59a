package io.quorate.internal.format;

import io.quorate.api.StateMachine;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;

/** A state in which random changes share lists, arrays, records, mapped objects and objects of plain classes in every way. */
final class RandomGraph {
    static class Node {
        int value;
        Node next;
        List<Node> children = new ArrayList<>();
        final LinkedHashMap<Node, List<String>> labels = new LinkedHashMap<>();
        List<String> tags = List.of();
        Box box;
    }

    static final class Special extends Node {
        int[] numbers = new int[1];
    }

    /** Has a mapping. */
    static final class Cell {
        int value;
    }

    record Box(Cell cell, int[] numbers, List<String> tags) {}

    static final StateMachine<RandomGraph> MACHINE = StateMachine.of(RandomGraph::new)
            .value(1, Node.class)
            .value(2, Special.class)
            .value(3, Box.class)
            .value(4, Cell.class, Integer.class, cell -> cell.value, value -> {
                Cell cell = new Cell();
                cell.value = value;
                return cell;
            });

    final ArrayList<Node> nodes = new ArrayList<>();
    final ArrayList<Box> boxes = new ArrayList<>();
    final TreeMap<Integer, List<String>> lists = new TreeMap<>();
    final ArrayList<String> top = new ArrayList<>();
    final Box fixed = new Box(new Cell(), new int[1], new ArrayList<>());
    Box current = new Box(new Cell(), new int[1], new ArrayList<>());
    final Node root = new Node();
    Node cursor = new Node();

    /** Makes one change, and returns what a command would see of it. */
    String change(long seed) {
        try {
            return String.valueOf(new Change(new Random(seed)).run());
        } catch (RuntimeException e) {
            return e.getClass().getSimpleName();
        }
    }

    private final class Change {
        private final Random random;

        Change(Random random) {
            this.random = random;
        }

        Object run() {
            return any(
                    () -> nodes.add(any(Node::new, Special::new, this::node)),
                    () -> (node().next = node()).value,
                    () -> node().children.add(node()),
                    () -> (node().children = node().children).size(),
                    () -> node().labels.put(node(), list()),
                    () -> node().tags = list(),
                    () -> (node().box = box()).tags,
                    () -> (cursor = node()).value,
                    () -> node().value++,
                    () -> nodes.remove(node()),
                    () -> boxes.add(box()),
                    () -> boxes.remove(box()),
                    () -> (current = box()).tags,
                    () -> lists.put(random.nextInt(4), list()),
                    () -> list().add("x"),
                    () -> list().set(0, "y" + random.nextInt(9)),
                    () -> list().removeIf("x"::equals),
                    () -> list().contains(null),
                    () -> box().cell.value++,
                    () -> numbers()[0]++);
        }

        @SafeVarargs
        private <T> T any(Supplier<? extends T>... choices) {
            return choices[random.nextInt(choices.length)].get();
        }

        private <T> T in(List<T> all, T otherwise) {
            return all.isEmpty() ? otherwise : all.get(random.nextInt(all.size()));
        }

        private Node node() {
            return any(
                    () -> root,
                    () -> cursor,
                    () -> in(nodes, root),
                    () -> in(nodes, cursor),
                    () -> Objects.requireNonNullElse(node().next, root),
                    () -> in(node().children, cursor));
        }

        private int[] numbers() {
            return any(
                    () -> new int[1],
                    () -> box().numbers,
                    () -> node() instanceof Special it ? it.numbers : fixed.numbers);
        }

        private Box box() {
            return any(
                    () -> current,
                    () -> fixed,
                    () -> in(boxes, current),
                    () -> Objects.requireNonNullElse(node().box, fixed),
                    () -> new Box(any(Cell::new, () -> box().cell), numbers(), list()));
        }

        private List<String> list() {
            return any(
                    ArrayList::new,
                    List::of,
                    LinkedList::new,
                    () -> List.of("a", "b", "c"),
                    () -> Arrays.asList("b", "a"),
                    () -> top,
                    () -> top.stream().limit(2).toList(),
                    () -> lists.getOrDefault(random.nextInt(4), Collections.emptyList()),
                    () -> node().tags,
                    () -> node().labels.getOrDefault(node(), top),
                    () -> box().tags);
        }
    }
}
