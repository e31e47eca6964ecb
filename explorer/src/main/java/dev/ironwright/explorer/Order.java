package dev.ironwright.explorer;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// The order in which a search expands states.
public enum Order {

    /// Expands states level by level. Counterexamples are shortest, and the reported depth is
    /// exact.
    BREADTH_FIRST,

    /// Expands the most recently found state first, and keeps full states only on its stack.
    /// Uses one worker, so results are reproducible.
    DEPTH_FIRST,

    /// Repeats depth-first search with an increasing depth limit. Counterexamples are shortest,
    /// and no state log is kept. Uses one worker.
    ITERATIVE_DEEPENING,

    /// Expands sets of states that are stored as decision diagrams. Counts are exact, and
    /// counterexamples are shortest where that is feasible. Uses one worker.
    SYMBOLIC,

    /// Expands nodes that have a set of states for each host. Counts are exact, and shallow
    /// counterexamples are shortest.
    HOST_SETS;

    /// Returns the command-line name, such as `breadth-first`.
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Returns the command-line names of all orders.
    public static List<String> labels() {
        return Arrays.stream(values()).map(Order::label).toList();
    }

    /// Returns the order with the given command-line name.
    public static Order of(String label) {
        return Arrays.stream(values())
                .filter(order -> order.label().equals(label))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "unknown search order '%s'. Use one of: %s"
                                        .formatted(label, String.join(", ", labels()))));
    }

    /// Returns true if this order always finds shortest counterexamples.
    public boolean shortest() {
        return this == BREADTH_FIRST || this == ITERATIVE_DEEPENING;
    }
}
