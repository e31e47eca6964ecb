package dev.ironwright.invariants.report.machine;

import java.util.Comparator;

/// The label of a transition in a state machine diagram.
///
/// @param action the name of the action, or a fault such as `crashes`
/// @param message the message type that it receives or reads; empty if there is none
/// @param fault whether the environment causes the transition
public record Label(String action, String message, boolean fault) implements Comparable<Label> {

    private static final Comparator<Label> ORDER =
            Comparator.comparing(Label::fault)
                    .thenComparing(Label::action)
                    .thenComparing(Label::message);

    /// In a line, such as `Accept on Transfer`.
    public String text() {
        return message.isEmpty() ? action : action + " on " + message;
    }

    @Override
    public int compareTo(Label other) {
        return ORDER.compare(this, other);
    }
}
