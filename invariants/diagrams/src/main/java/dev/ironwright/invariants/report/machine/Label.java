package dev.ironwright.invariants.report.machine;

import java.util.Comparator;

/// What a transition is labelled with.
///
/// @param action the name of the action, or what a fault does, such as `crashes`
/// @param message the type of the message that it receives or reads; empty when there is none
/// @param fault true when no action of the model does it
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
