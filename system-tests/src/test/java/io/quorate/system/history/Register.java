package io.quorate.system.history;

import io.quorate.system.history.Specification.Step;

/** A number. The commands are {@code read}, {@code write N} and {@code add N}, which returns the sum. */
final class Register implements Specification<Integer, String, Integer> {
    @Override
    public Integer initial() {
        return 0;
    }

    @Override
    public Step<Integer, Integer> apply(Integer state, String command) {
        String[] words = command.split(" ");
        return switch (words[0]) {
            case "read" -> new Step<>(state, state);
            case "write" -> new Step<>(Integer.valueOf(words[1]), 0);
            case "add" -> new Step<>(state + Integer.parseInt(words[1]), state + Integer.parseInt(words[1]));
            default -> throw new IllegalArgumentException(command);
        };
    }

    @Override
    public boolean isRead(String command) {
        return command.equals("read");
    }
}
