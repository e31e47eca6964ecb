package dev.ironwright.prover.liveness;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.prover.logic.Term;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/// How the proof of one liveness claim ended.
public sealed interface LivenessResult {

    /// The argument for a proved claim.
    ///
    /// @param steps numbered sentences, which refer to each other
    /// @param fairness the fairness assumptions that it uses
    /// @param lemmas the liveness claims that it names
    /// @param isLemma whether the claim was proved only because another one names it
    /// @param bound the sentence that a deadline states
    record Proved(
            ClaimType type,
            List<String> steps,
            List<String> fairness,
            List<Remark> remarks,
            List<String> lemmas,
            boolean isLemma,
            Optional<String> bound)
            implements LivenessResult {
        Proved(
                TemporalClaim claim,
                List<String> steps,
                List<String> fairness,
                List<Remark> remarks) {
            this(claim.type(), steps, fairness, remarks, List.of(), false, Optional.empty());
        }

        static Proved vacuous(TemporalClaim claim, String reason) {
            return new Proved(claim, List.of(), List.of(), List.of(Remark.vacuous(reason)));
        }

        public String claim() {
            return type.name();
        }

        /// Returns the eventual assumptions on which the claim rests, also through its lemmas.
        public List<ClaimType> assumptions() {
            return type.assumptions();
        }

        /// Returns the texts of the remarks.
        public List<String> caveats() {
            return Values.map(remarks, Remark::text);
        }

        public Optional<Remark> remarkOf(Remark.Kind kind) {
            return remarks.stream().filter(it -> it.kind() == kind).findFirst();
        }

        public Proved withRemark(Remark remark) {
            return new Proved(
                    type, steps, fairness, Values.append(remarks, remark), lemmas, isLemma, bound);
        }

        public Proved withBound(Optional<String> sentence) {
            return new Proved(type, steps, fairness, remarks, lemmas, isLemma, sentence);
        }

        /// Returns a copy that also has the fairness and the ranks of these lemmas.
        public Proved restingOn(List<Proved> proofs, boolean isOnlyLemma) {
            var allFairness = new LinkedHashSet<>(fairness);
            var allRemarks = new LinkedHashSet<>(remarks);
            for (var lemma : proofs) {
                allFairness.addAll(lemma.fairness);
                allRemarks.addAll(
                        Values.filter(lemma.remarks, it -> it.kind() == Remark.Kind.BOUND_AS_RANK));
            }
            var names = Values.map(proofs, Proved::claim);
            return new Proved(
                    type,
                    steps,
                    List.copyOf(allFairness),
                    List.copyOf(allRemarks),
                    names,
                    isOnlyLemma,
                    bound);
        }
    }

    /// A claim that is not proved.
    ///
    /// @param problem a clause that says what was not excluded
    /// @param advice what to do, unless there is a state in which the system stops
    /// @param state the formulas of a state that shows the problem
    /// @param isStop whether that is a state in which no fair step is enabled
    record Open(String problem, String advice, List<Term> state, boolean isStop)
            implements LivenessResult {}
}
