package dev.ironwright.workbench.explore.hosts;

import dev.ironwright.explorer.Trace;
import dev.ironwright.workbench.explore.steps.Offer;

import java.util.Locale;

/// A row in the Explore page's action list: a heading, an enabled step or a disabled action.
public sealed interface Choice {

    /// The heading above the actions of a host, the shared variables or the network.
    ///
    /// @param role the index of the host's role, which selects its colour, or -1
    record Header(String name, int role, int enabled) implements Choice {}

    /// An enabled step that the user can take.
    ///
    /// @param title the action and its arguments
    /// @param detail the messages received and sent
    /// @param effect a one-line summary of the state change
    /// @param ambiguous whether another step differs from this one only in its effect

    record Step(
            String host,
            Offer offer,
            String title,
            String detail,
            String effect,
            boolean ambiguous,
            Marker marker)
            implements Choice {
        public Trace.Transition transition() {
            return offer.transition();
        }
    }

    /// What sets a step apart from the others in its state.
    enum Marker {
        NONE,
        VISITED,
        LEAVES_BOUNDS
    }

    /// A disabled action and the reason that it is disabled.
    ///
    /// @param packets a description of the packets that it rejects, or empty
    record DisabledAction(String host, String title, String packets, String reason)
            implements Choice {}

    /// Returns true if the row's text contains this lower-case word.
    default boolean matches(String word) {
        return text().toLowerCase(Locale.ROOT).contains(word);
    }

    private String text() {
        return switch (this) {
            case Header(var name, var _, var _) -> name;
            case Step step -> String.join(" ", step.host, step.title, step.detail, step.effect);
            case DisabledAction(var host, var title, var packets, var reason) ->
                    String.join(" ", host, title, packets, reason);
        };
    }
}
