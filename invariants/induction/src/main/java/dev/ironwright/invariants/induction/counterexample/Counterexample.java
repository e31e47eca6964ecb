package dev.ironwright.invariants.induction.counterexample;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.Claim;

import java.util.List;
import java.util.Optional;

/// A counterexample to induction: a type-correct state that satisfies every invariant, and a
/// step after which one is false.
///
/// @param before the state; values outside `pattern` are arbitrary
/// @param step the transition; empty if its result is not type-correct, or if `before` itself
///   violates a property
/// @param tuple the violated instance of the claim, if any
/// @param explanation a description of the failure, if it is not a claim violation
/// @param pattern the parts of `before` that cause the failure
/// @param reach whether a reachable state reproduces the failure
/// @param skeleton Java source for an invariant that excludes the pattern and holds in all
///   explored states; empty if none was found
/// @param searched whether the search for that invariant ran to its end
public record Counterexample(
        GlobalState before,
        Optional<Trace.Transition> step,
        Optional<Claim> tuple,
        Optional<String> explanation,
        List<RelevantPart> pattern,
        Reach reach,
        String skeleton,
        boolean searched) {

    public Counterexample {
        pattern = List.copyOf(pattern);
    }

    /// Returns what to do if there is no suggested invariant.
    public String advice() {
        if (!searched) {
            return "The search for a lemma that excludes the counterexample did not finish. Use"
                    + " infer to find lemmas.";
        }
        return "No short lemma was found that excludes the counterexample and holds in the explored"
                + " states. Add an invariant over all packets (Packets), an existential one"
                + " (Witnessed), or one stating that a packet is not resent while in flight.";
    }

    /// Returns the state and its step, if any, as a trace.
    public Trace trace() {
        var stateOnly = new Trace(before, List.of());
        return step.map(stateOnly::then).orElse(stateOnly);
    }

    /// Returns an unclassified counterexample from a trace of one or two states.
    public static Counterexample of(
            Trace trace, Optional<Claim> tuple, Optional<String> explanation) {
        return new Counterexample(
                trace.initial(),
                trace.transitions().stream().findFirst(),
                tuple,
                explanation,
                List.of(),
                new Reach.Unknown("the check was interrupted or reached its time limit"),
                "",
                false);
    }

    public Counterexample withPattern(List<RelevantPart> parts) {
        return new Counterexample(
                before, step, tuple, explanation, parts, reach, skeleton, searched);
    }

    public Counterexample withReach(Reach newReach) {
        return new Counterexample(
                before, step, tuple, explanation, pattern, newReach, skeleton, searched);
    }

    public Counterexample withSkeleton(String lemma) {
        return new Counterexample(before, step, tuple, explanation, pattern, reach, lemma, true);
    }
}
