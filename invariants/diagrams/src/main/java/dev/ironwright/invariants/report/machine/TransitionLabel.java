package dev.ironwright.invariants.report.machine;

import java.util.Comparator;

/// The label of a transition in a state machine diagram.
///
/// @param action the name of the action, or a fault such as `crashes`
/// @param message the message type that it receives or reads; empty if there is none
/// @param fault whether the environment causes the transition
public record TransitionLabel(String action, String message, boolean fault)
        implements Comparable<TransitionLabel> {

    private static final Comparator<TransitionLabel> ORDER =
            Comparator.comparing(TransitionLabel::fault)
                    .thenComparing(TransitionLabel::action)
                    .thenComparing(TransitionLabel::message);

    /// In a line, such as `Accept on Transfer`.
    public String text() {
        return message.isEmpty() ? action : action + " on " + message;
    }

    @Override
    public int compareTo(TransitionLabel other) {
        return ORDER.compare(this, other);
    }
}
