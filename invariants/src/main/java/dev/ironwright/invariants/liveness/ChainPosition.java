package dev.ironwright.invariants.liveness;

/// The position of a state in a liveness proof chain: outside it, in a link, or at the goal.
public sealed interface ChainPosition {

    /// The state satisfies neither a link's condition nor the goal of the proof chain.
    record Outside() implements ChainPosition {}

    /// The state satisfies the condition of one link of the proof chain.
    ///
    /// @param link the zero-based index of the link
    /// @param name the name of the link
    record InLink(int link, String name, HelpfulStepStatus waiting) implements ChainPosition {}

    /// The state satisfies the goal of the proof chain.
    record Reached() implements ChainPosition {}

    /// Its name in reports.
    default String label() {
        return switch (this) {
            case Outside _ -> "outside";
            case InLink _ -> "link";
            case Reached _ -> "reached";
        };
    }
}
