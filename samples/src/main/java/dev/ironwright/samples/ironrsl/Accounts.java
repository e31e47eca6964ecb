package dev.ironwright.samples.ironrsl;

import org.pcollections.TreePMap;

import java.util.Map;

/// An example [StateMachine] that stores account balances.
///
/// | request | effect |
/// |---|---|
/// | `ann 5` | deposits 5 |
/// | `ann -5` | withdraws 5 if the balance allows |
/// | `ann` | returns the balance |
public record Accounts(Map<String, Long> balances) implements StateMachine {

    /// Creates the initial state.
    public Accounts() {
        this(TreePMap.empty());
    }

    @Override
    public Applied apply(String request) {
        var words = request.split(" ", 2);
        var name = words[0];
        long balance = balances.getOrDefault(name, 0L);
        if (words.length == 1) return new Applied(this, "" + balance);
        long next = balance + Long.parseLong(words[1]);
        if (next < 0) return new Applied(this, "only " + balance);
        // Shares all other entries with the map before, so that nothing is copied.
        return new Applied(new Accounts(Persistent.copyOf(balances).plus(name, next)), "" + next);
    }

    @Override
    public String save() {
        var lines = new StringBuilder();
        balances.forEach((name, balance) -> lines.append(name + " " + balance + "\n"));
        return lines.toString();
    }

    @Override
    public StateMachine restore(String saved) {
        var restoredBalances = TreePMap.<String, Long>empty();
        for (var line : saved.lines().toList()) {
            int space = line.lastIndexOf(' ');
            restoredBalances =
                    restoredBalances.plus(
                            line.substring(0, space), Long.valueOf(line.substring(space + 1)));
        }
        return new Accounts(restoredBalances);
    }
}
