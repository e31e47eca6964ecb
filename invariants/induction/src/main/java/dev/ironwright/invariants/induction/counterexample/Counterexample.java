package dev.ironwright.invariants.induction.counterexample;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.Claim;

import java.util.List;
import java.util.Optional;

/// A counterexample to induction: a type-correct state that satisfies every invariant, and a step after
/// which one is false.
///
/// @param before the state; what the pattern does not mention is as good as anything else there
/// @param step the step with the state after it; empty when it leaves the types, or when a property
///     is false in `before` itself
/// @param tuple the record that is false at the end, when it is a claim
/// @param explanation in words, what the step does that it must not, when no claim says so
/// @param pattern what of `before` matters
/// @param reach whether a reachable state is like that
/// @param skeleton a record in Java that excludes the pattern and is true of the states that were
///     explored, to begin a new invariant with; empty when there is none
public record Counterexample(
        GlobalState before,
        Optional<Trace.Transition> step,
        Optional<Claim> tuple,
        Optional<String> explanation,
        List<RelevantPart> pattern,
        Reach reach,
        String skeleton) {

    public Counterexample {
        pattern = List.copyOf(pattern);
    }

    /// What to do when no record excludes it.
    public String advice() {
        return "No record about these hosts and packets alone excludes it and is true of what was"
                + " explored. Say more of the state in an invariant: of all packets at once"
                + " (Packets), of a witness (Witnessed), or that a packet is not sent while it is"
                + " there.";
    }

    /// The two states, or the one.
    public Trace trace() {
        var alone = new Trace(before, List.of());
        return step.map(alone::then).orElse(alone);
    }
}
