package service;

import dev.ironwright.runtime.service.TypedMachine;
import org.pcollections.TreePMap;

/// The replicated state. It is immutable: a command returns the next state and a reply.
public record Bank(TreePMap<String, Long> balances) implements TypedMachine<Bank, Bank.Command, Long> {
    public sealed interface Command {}
    public record Deposit(String account, long amount) implements Command {}
    public record Balance(String account) implements Command {}

    @Override
    public Applied<Bank, Long> apply(Command command) {
        return switch (command) {
            case Balance(var account) -> new Applied<>(this, balances.getOrDefault(account, 0L));
            case Deposit(var account, var amount) -> {
                long balance = Math.addExact(balances.getOrDefault(account, 0L), amount);
                if (balance < 0) throw new IllegalArgumentException("insufficient funds");
                yield new Applied<>(new Bank(balances.plus(account, balance)), balance);
            }
        };
    }
}
