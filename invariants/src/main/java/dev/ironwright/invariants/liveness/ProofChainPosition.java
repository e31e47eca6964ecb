package dev.ironwright.invariants.liveness;

/// The position of a state in a liveness proof chain: outside it, in a link, or at the goal.
public sealed interface ProofChainPosition {

    /// The state satisfies neither a link's condition nor the goal of the proof chain.
    record OutsideChain() implements ProofChainPosition {}

    /// The state satisfies the condition of one link of the proof chain.
    ///
    /// @param linkIndex the zero-based index of the link
    /// @param linkName the name of the link
    record InLink(int linkIndex, String linkName, HelpfulStepStatus helpfulStepStatus)
            implements ProofChainPosition {}

    /// The state satisfies the goal of the proof chain.
    record GoalReached() implements ProofChainPosition {}

    /// Its name in reports.
    default String label() {
        return switch (this) {
            case OutsideChain _ -> "outside";
            case InLink _ -> "link";
            case GoalReached _ -> "reached";
        };
    }
}
