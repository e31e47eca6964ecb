package dev.ironwright.invariants.induction.inference;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.induction.counterexample.Reach;
import dev.ironwright.invariants.induction.domain.FieldDomain;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.model.Instance;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The result of inferring an inductive invariant.
public sealed interface InferenceOutcome {

    /// The properties and the lemmas together are inductive.
    ///
    /// @param needs for each property and lemma, the others from which its preservation follows
    /// @param singleCopies the messages of which the lemmas imply at most one copy in flight
    /// @param domains the derived and restricted domains at the requested bounds
    record Inductive(
            List<InferredLemma> lemmas,
            Map<String, List<String>> needs,
            List<String> singleCopies,
            List<FieldDomain> domains,
            Evidence evidence)
            implements InferenceOutcome {}

    /// A lemma as Java source.
    ///
    /// @param excludes a counterexample to induction that exists without this lemma
    record InferredLemma(String name, String comment, String source, Optional<Breach> excludes) {}

    /// A step from a state that satisfies the invariants to one that does not.
    ///
    /// @param lemma the meaning of the claim, if it is a lemma that had to be withdrawn
    /// @param escape how the step leaves the domains; then the trace has only the first state
    record Breach(
            Instance instance,
            String claim,
            Optional<String> lemma,
            String action,
            Trace trace,
            Optional<String> escape) {}

    /// The instances on which the result rests.
    ///
    /// @param inductive the instances for which the solver showed inductiveness
    /// @param learned the instances whose states the lemmas were fitted to
    /// @param validated the instances that were explored only afterwards
    /// @param refuted an instance for which no inductive lemmas were found, although it seems safe
    /// @param minimal whether pruning finished, so that no lemma can be removed
    record Evidence(
            List<Instance> inductive,
            List<Exploration> learned,
            List<Exploration> validated,
            Optional<Instance> refuted,
            boolean minimal) {}

    /// The explored states of one instance.
    ///
    /// @param complete whether these are all reachable states
    /// @param violated the properties and lemmas that are false in one of them
    record Exploration(Instance instance, int states, boolean complete, List<String> violated) {}

    /// A reachable state violates a property.
    record Violated(String property, Claim tuple, Trace trace) implements InferenceOutcome {}

    /// No invariant of the supported form was found, although no violation was found either.
    ///
    /// @param breach the counterexample to induction that no lemma excludes
    /// @param reach the result of the search for a violation
    /// @param unsafe the nearby instances in which a property is violated
    record NoInvariant(Breach breach, Reach reach, List<Exploration> unsafe)
            implements InferenceOutcome {}

    /// The inference did not finish.
    ///
    /// @param breach the counterexample that a simpler form of lemmas could not exclude
    record Unknown(String why, Optional<Breach> breach) implements InferenceOutcome {}

    /// Returns the verdict in reports.
    default String verdict() {
        return switch (this) {
            case Inductive _ -> "inductive";
            case Violated _, NoInvariant _ -> "not-inductive";
            case Unknown _ -> "unknown";
        };
    }
}
