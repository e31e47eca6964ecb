package dev.ironwright.protocols;

import java.util.List;

/// A liveness claim with its justification: a sequence of conditions (links) that leads to a
/// goal, as in IronFleet's proofs by the TLA rule WF1.
///
/// It claims that from any link, [#reached] eventually holds. Each link names a fair, helpful
/// step. The checker verifies that every step stays in the link or advances, that the helpful
/// step advances, and that it is enabled throughout the link. A state that satisfies several
/// links belongs to the last of them.
public non-sealed interface Chain extends Temporal {

    /// Returns the links in order. Only their conditions may depend on the state.
    List<Link> links();

    /// Returns true if the goal of the chain holds.
    boolean reached();

    /// Starts a link. Complete it by naming the helpful step with a method of [Link.Start].
    ///
    /// @param name a description of the condition, for reports
    /// @param conditionHolds whether the condition holds in the current state
    default Link.Start link(String name, boolean conditionHolds) {
        return new Link.Start(name, conditionHolds);
    }
}
