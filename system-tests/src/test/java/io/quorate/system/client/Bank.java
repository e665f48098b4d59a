package io.quorate.system.client;

import io.quorate.api.Command;
import io.quorate.api.Context;
import io.quorate.api.Query;
import io.quorate.api.StateMachine;
import java.util.Optional;
import java.util.TreeMap;

/** The application of the tests with remote clients. */
final class Bank {
    static final StateMachine<Bank> MACHINE = StateMachine.of(Bank::new)
            .command(1, Deposit.class)
            .command(2, Clear.class)
            .query(3, Balance.class)
            .query(4, Reached.class)
            .query(5, Statement.class)
            .command(6, Print.class);

    private final TreeMap<String, Long> balances = new TreeMap<>();

    record Deposit(String account, long amount) implements Command<Bank, Long> {
        @Override
        public Long apply(Bank bank, Context context) {
            return bank.balances.merge(account, amount, Long::sum);
        }
    }

    record Clear() implements Command<Bank, Void> {
        @Override
        public Void apply(Bank bank, Context context) {
            bank.balances.clear();
            return null;
        }
    }

    /** Has a result of any size. */
    record Print(int bytes) implements Command<Bank, String> {
        @Override
        public String apply(Bank bank, Context context) {
            return "x".repeat(bytes);
        }
    }

    record Balance(String account) implements Query<Bank, Long> {
        @Override
        public Long ask(Bank bank) {
            return bank.balances.getOrDefault(account, 0L);
        }
    }

    record Reached(String account, long min) implements Query<Bank, Optional<Long>> {
        @Override
        public Optional<Long> ask(Bank bank) {
            return Optional.ofNullable(bank.balances.get(account)).filter(balance -> balance >= min);
        }
    }

    /** Has an answer of any size, and throws for a negative one. */
    record Statement(int bytes) implements Query<Bank, String> {
        @Override
        public String ask(Bank bank) {
            return "x".repeat(bytes);
        }
    }
}
