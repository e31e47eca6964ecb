package dev.ironwright.invariants.induction.inference;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.induction.counterexample.ReachabilityResult;
import dev.ironwright.invariants.induction.domain.FieldDomain;
import dev.ironwright.invariants.induction.sample.StateSample;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The result of inferring an inductive invariant.
public sealed interface InferenceOutcome {

    /// The properties and the lemmas together are inductive.
    ///
    /// @param lemmas all lemmas; reports show only the [Inductive#suggestedLemmas]
    /// @param dependencies for each property and lemma, the others from which its preservation
    ///     follows
    /// @param singleCopyMessages the messages of which the lemmas imply at most one copy in flight
    /// @param domains the derived and restricted domains at the requested bounds
    /// @param falseStatements the comments of all lemmas, including earlier candidates, that
    ///     failed in a reachable state at other bounds
    record Inductive(
            List<InferredLemma> lemmas,
            Map<String, List<String>> dependencies,
            List<String> singleCopyMessages,
            List<FieldDomain> domains,
            Evidence evidence,
            Set<String> falseStatements)
            implements InferenceOutcome {

        /// Returns the lemmas that are not known to be false.
        public List<InferredLemma> suggestedLemmas() {
            return Values.filter(lemmas, it -> !falseStatements.contains(it.comment()));
        }

        /// Returns the lemmas that are false at other bounds.
        public List<InferredLemma> withheldLemmas() {
            return Values.filter(lemmas, it -> falseStatements.contains(it.comment()));
        }

        Inductive withFalseStatements(Set<String> statements) {
            return new Inductive(
                    lemmas, dependencies, singleCopyMessages, domains, evidence, statements);
        }
    }

    /// A lemma as Java source.
    ///
    /// @param excludedCounterexample a counterexample to induction that exists without this lemma
    record InferredLemma(
            String name,
            String comment,
            String javaSource,
            Optional<InductionCounterexample> excludedCounterexample) {}

    /// A step from a state that satisfies the invariants to one that does not.
    ///
    /// @param lemmaDescription the meaning of the claim, if it is a lemma that had to be withdrawn
    /// @param domainViolation how the step leaves the domains; then the trace has only the first
    ///     state
    record InductionCounterexample(
            Instance instance,
            String claimName,
            Optional<String> lemmaDescription,
            String actionName,
            Trace trace,
            Optional<String> domainViolation) {}

    /// The instances on which the result rests.
    ///
    /// @param inductiveInstances the instances for which the solver showed inductiveness
    /// @param trainingExplorations the instances whose states the lemmas were fitted to
    /// @param validationExplorations the instances that were explored only afterwards
    /// @param refutedInstance an instance for which no inductive lemmas were found, although it
    ///     seems safe
    /// @param isMinimal whether pruning finished, so that no lemma can be removed
    record Evidence(
            List<Instance> inductiveInstances,
            List<Exploration> trainingExplorations,
            List<Exploration> validationExplorations,
            Optional<Instance> refutedInstance,
            boolean isMinimal) {}

    /// The explored states of one instance.
    ///
    /// @param isComplete whether these are all reachable states
    /// @param violatedClaims the properties and lemmas that are false in one of them
    /// @param violation the trace to a state in which a property is false
    /// @param error an error of a step or property
    /// @param trace an execution that violates the first of the claims, or leads to the error
    record Exploration(
            Instance instance,
            int stateCount,
            boolean isComplete,
            List<String> violatedClaims,
            Optional<Violated> violation,
            Optional<Mistake> error,
            Optional<Trace> trace) {

        static Exploration of(
                StateSample sample, List<String> violatedLemmas, Optional<Trace> trace) {
            return new Exploration(
                    sample.instance(),
                    sample.stateCount(),
                    sample.isComplete(),
                    violatedLemmas,
                    Optional.empty(),
                    Optional.empty(),
                    trace);
        }

        /// Returns whether a property, a lemma or the model's code failed.
        public boolean hasFailed() {
            return !violatedClaims.isEmpty() || error.isPresent();
        }

        /// Returns whether the failure is one of the model, rather than of a lemma.
        public boolean showsBug() {
            return violation.isPresent() || error.isPresent();
        }
    }

    /// A reachable state violates a property.
    record Violated(String property, Claim claimInstance, Trace trace)
            implements InferenceOutcome {}

    /// No invariant of the supported form was found, although no violation was found either.
    ///
    /// @param counterexample the counterexample to induction that no lemma excludes
    /// @param reachability the result of the search for a violation
    /// @param unsafeInstances the nearby instances in which a property is violated
    record NoInvariant(
            InductionCounterexample counterexample,
            ReachabilityResult reachability,
            List<Exploration> unsafeInstances)
            implements InferenceOutcome {}

    /// The inference did not finish.
    ///
    /// @param counterexample the counterexample that a simpler form of lemmas could not exclude
    /// @param unsafeInstances the nearby instances in which the model fails
    record Unknown(
            String reason,
            Optional<InductionCounterexample> counterexample,
            List<Exploration> unsafeInstances)
            implements InferenceOutcome {
        public Unknown(String reason, Optional<InductionCounterexample> counterexample) {
            this(reason, counterexample, List.of());
        }
    }

    /// Returns the explorations at other bounds in which the model or a lemma fails, those of
    /// the model first.
    default List<Exploration> failedExplorations() {
        List<Exploration> explorations =
                switch (this) {
                    case Inductive it -> it.evidence().validationExplorations();
                    case NoInvariant it -> it.unsafeInstances();
                    case Unknown it -> it.unsafeInstances();
                    case Violated _ -> List.of();
                };
        return explorations.stream()
                .filter(Exploration::hasFailed)
                .sorted(Comparator.comparing(it -> !it.showsBug()))
                .toList();
    }

    /// Returns the verdict in reports.
    default String verdict() {
        return switch (this) {
            case Inductive _ -> "inductive";
            case Violated _, NoInvariant _ -> "not-inductive";
            case Unknown _ -> "unknown";
        };
    }
}
