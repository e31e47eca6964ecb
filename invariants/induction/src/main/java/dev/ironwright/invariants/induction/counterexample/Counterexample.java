package dev.ironwright.invariants.induction.counterexample;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.protocols.Claim;

import java.util.List;
import java.util.Optional;

/// A counterexample to induction: a type-correct state that satisfies every invariant, and a
/// step after which one is false.
///
/// @param stateBefore the state; values outside `relevantParts` are arbitrary
/// @param step the transition; empty if its result is not type-correct, or if `stateBefore` itself
///   violates a property
/// @param violatedClaim the violated instance of the claim, if any
/// @param explanation a description of the failure, if it is not a claim violation
/// @param relevantParts the parts of `stateBefore` that cause the failure
/// @param reachability whether a reachable state reproduces the failure
/// @param suggestedLemma Java source for an invariant that excludes the pattern and holds in all
///   explored states; empty if none was found
/// @param lemmaSearchFinished whether the search for that invariant ran to its end
public record Counterexample(
        GlobalState stateBefore,
        Optional<Trace.Transition> step,
        Optional<Claim> violatedClaim,
        Optional<String> explanation,
        List<RelevantStatePart> relevantParts,
        ReachabilityResult reachability,
        String suggestedLemma,
        boolean lemmaSearchFinished) {

    public Counterexample {
        relevantParts = List.copyOf(relevantParts);
    }

    /// Returns what to do if there is no suggested invariant.
    public String adviceWithoutLemma() {
        if (!lemmaSearchFinished) {
            return "The search for a lemma that excludes the counterexample did not finish. "
                    + Advice.USE_INFERENCE.text()
                    + " to find lemmas.";
        }
        return "No short lemma was found that excludes the counterexample and holds in the explored"
                + " states. Add an invariant over all packets (Packets), an existential one"
                + " (Witnessed), or one stating that a packet is not resent while in flight.";
    }

    /// Returns the state and its step, if any, as a trace.
    public Trace trace() {
        var singleStateTrace = new Trace(stateBefore, List.of());
        return step.map(singleStateTrace::then).orElse(singleStateTrace);
    }

    /// Returns an unclassified counterexample from a trace of one or two states.
    public static Counterexample of(
            Trace trace, Optional<Claim> violatedClaim, Optional<String> explanation) {
        return new Counterexample(
                trace.initial(),
                trace.transitions().stream().findFirst(),
                violatedClaim,
                explanation,
                List.of(),
                new ReachabilityResult.Unknown(
                        "the check was interrupted or reached its time limit"),
                "",
                false);
    }

    public Counterexample withRelevantParts(List<RelevantStatePart> newRelevantParts) {
        return new Counterexample(
                stateBefore,
                step,
                violatedClaim,
                explanation,
                newRelevantParts,
                reachability,
                suggestedLemma,
                lemmaSearchFinished);
    }

    public Counterexample withReachability(ReachabilityResult newReachability) {
        return new Counterexample(
                stateBefore,
                step,
                violatedClaim,
                explanation,
                relevantParts,
                newReachability,
                suggestedLemma,
                lemmaSearchFinished);
    }

    public Counterexample withSuggestedLemma(String lemmaSource) {
        return new Counterexample(
                stateBefore,
                step,
                violatedClaim,
                explanation,
                relevantParts,
                reachability,
                lemmaSource,
                true);
    }
}
