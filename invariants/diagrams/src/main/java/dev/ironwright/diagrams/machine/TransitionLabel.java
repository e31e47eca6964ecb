package dev.ironwright.diagrams.machine;

import java.util.Comparator;

/// The label of a transition in a state machine diagram.
///
/// @param actionName the name of the action, or a fault such as `crashes`
/// @param messageTypeName the message type that it receives or reads; empty if there is none
/// @param isFault whether the environment causes the transition
public record TransitionLabel(String actionName, String messageTypeName, boolean isFault)
        implements Comparable<TransitionLabel> {

    private static final Comparator<TransitionLabel> LABEL_ORDER =
            Comparator.comparing(TransitionLabel::isFault)
                    .thenComparing(TransitionLabel::actionName)
                    .thenComparing(TransitionLabel::messageTypeName);

    /// In a line, such as `Accept on Transfer`.
    public String text() {
        return messageTypeName.isEmpty() ? actionName : actionName + " on " + messageTypeName;
    }

    @Override
    public int compareTo(TransitionLabel other) {
        return LABEL_ORDER.compare(this, other);
    }
}
