package dev.ironwright.workbench.explore.hosts;

import dev.ironwright.explorer.Trace;
import dev.ironwright.workbench.explore.steps.EnabledStep;

import java.util.Locale;
import java.util.function.Supplier;

/// A row in the Explore page's action list: a heading, an enabled step or a disabled action.
public sealed interface ActionListRow {

    /// The heading above the actions of a host, the shared variables or the network.
    ///
    /// @param roleIndex the index of the host's role, which selects its colour, or -1
    record GroupHeader(String name, int roleIndex, int enabledCount) implements ActionListRow {}

    /// An enabled step that the user can take.
    ///
    /// @param title the action and its arguments
    /// @param messageDetail the messages received and sent
    /// @param effect compares the states, which is too slow to do for every step in advance
    /// @param isAmbiguous whether another step differs from this one only in its effect

    record StepEntry(
            String hostName,
            EnabledStep enabledStep,
            String title,
            String messageDetail,
            Supplier<String> effect,
            boolean isAmbiguous,
            StepMarker marker)
            implements ActionListRow {
        /// Returns a one-line summary of the state change.
        public String effectSummary() {
            return effect.get();
        }

        public Trace.Transition transition() {
            return enabledStep.transition();
        }
    }

    /// What sets a step apart from the others in its state.
    enum StepMarker {
        NONE,
        VISITED,
        LEAVES_BOUNDS
    }

    /// A disabled action and the reason that it is disabled.
    ///
    /// @param rejectedPacketsText a description of the packets that it rejects, or empty
    record DisabledAction(
            String hostName, String title, String rejectedPacketsText, String disabledReason)
            implements ActionListRow {}

    /// Returns true if the row's text contains this lower-case word.
    default boolean containsTerm(String searchTerm) {
        return searchTerm.isEmpty()
                || searchableText().toLowerCase(Locale.ROOT).contains(searchTerm);
    }

    private String searchableText() {
        return switch (this) {
            case GroupHeader(var name, var _, var _) -> name;
            case StepEntry step ->
                    String.join(
                            " ",
                            step.hostName,
                            step.title,
                            step.messageDetail,
                            step.effectSummary());
            case DisabledAction(
                            var hostName,
                            var title,
                            var rejectedPacketsText,
                            var disabledReason) ->
                    String.join(" ", hostName, title, rejectedPacketsText, disabledReason);
        };
    }
}
