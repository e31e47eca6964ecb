package dev.ironwright.prover;

import dev.ironwright.explorer.Report;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.prover.contract.ContractPlan;
import dev.ironwright.prover.solver.ObligationSolver;
import dev.ironwright.prover.solver.QueryFolder;
import dev.ironwright.prover.system.AssumedSkew;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntSupplier;

/// What a [ProofRun] has established so far, from which its report is built.
///
/// The prover's thread records each stage. Another thread may ask for the report at any time,
/// because it abandons a run that hangs. No method waits for a solver or calls the model.
final class ProofProgress {
    /// The facts that are reported only with a proof.
    private record Conclusion(
            List<String> claims,
            List<ClaimType> theorem,
            boolean sufficesForExport,
            List<String> generatedInvariants) {
        static final Conclusion NONE = new Conclusion(List.of(), List.of(), false, List.of());
    }

    /// The facts that the translation determines.
    private record Subject(
            List<String> parameters,
            Map<String, String> fixedBounds,
            List<String> requestedClaims,
            Optional<AssumedSkew> skew,
            boolean hasOpaqueCode) {
        static final Subject NONE =
                new Subject(List.of(), Map.of(), List.of(), Optional.empty(), false);
    }

    private final TimeBudget budget;
    private final FailureAnalysis analysis;
    private final Map<String, String> omittedClaims = Collections.synchronizedMap(new TreeMap<>());
    private Subject subject = Subject.NONE;
    private List<String> assumptions = List.of();
    private List<String> objections = List.of();
    private List<ProofOutcome.Unsupported> unsupported = List.of();
    private Optional<Report> shortCheck = Optional.empty();
    private List<ContractUse> contracts = List.of();
    private Optional<LivenessRun> liveness = Optional.empty();
    private IntSupplier obligationCount = () -> 0;
    private IntSupplier solverCallCount = () -> 0;
    private int comparisonCount;

    /// Empty until the translation has been compared with the compiled model.
    private List<String> validatedBounds = List.of();

    private List<String> sampledClaims = List.of();
    private List<String> tautologies = List.of();
    private Conclusion conclusion = Conclusion.NONE;

    /// Present once the safety claims are proved, if liveness claims remain.
    private Optional<ProofReport> safetyProof = Optional.empty();

    ProofProgress(TimeBudget budget, FailureAnalysis analysis) {
        this.budget = budget;
        this.analysis = analysis;
    }

    /// Returns the reason for each claim that the proof does not cover. Any stage may add to it.
    Map<String, String> omittedClaims() {
        return omittedClaims;
    }

    void recordTranslation(TranslatedModel translated) {
        var model = translated.model();
        var facts =
                new Subject(
                        Values.concat(model.bounds().descriptions(), model.boundsChecks()),
                        translated.request().scope().fixedBounds(),
                        Values.map(translated.selection().requestedClaims(), ClaimType::name),
                        AssumedSkew.of(model.system()),
                        translated.hasOpaqueCode());
        var hazards = translated.hazards();
        var described = translated.describeAssumptions();
        synchronized (this) {
            omittedClaims.putAll(translated.omittedClaims());
            subject = facts;
            assumptions = described;
            objections = hazards;
        }
    }

    synchronized void recordObjection(String objection) {
        objections = Values.append(objections, objection);
    }

    synchronized void recordUnsupported(List<ProofOutcome.Unsupported> constructs) {
        unsupported = constructs;
    }

    synchronized void countWorkOf(ObligationSolver solver, Obligations obligations) {
        solverCallCount = solver::queryCount;
        obligationCount = obligations::dischargedCount;
    }

    synchronized void recordShortCheck(Optional<Report> check) {
        shortCheck = check;
    }

    synchronized Optional<Report> shortCheck() {
        return shortCheck;
    }

    synchronized void recordContracts(List<ContractUse> uses) {
        contracts = uses;
    }

    /// @param allAssumptions those of the safety claims too
    synchronized void recordLiveness(
            LivenessRun run, List<String> allAssumptions, int comparisons) {
        liveness = Optional.of(run);
        assumptions = allAssumptions;
        comparisonCount += comparisons;
    }

    synchronized Optional<LivenessRun> liveness() {
        return liveness;
    }

    List<QueryFolder.Entry> livenessEntries() {
        return liveness().map(LivenessRun::entries).orElse(List.of());
    }

    synchronized void recordValidation(int comparisons, List<String> bounds, List<String> claims) {
        comparisonCount += comparisons;
        validatedBounds = bounds;
        sampledClaims = claims;
    }

    synchronized void recordTautologies(List<String> claims) {
        tautologies = claims;
    }

    synchronized boolean isValidated() {
        return !validatedBounds.isEmpty();
    }

    /// Records claims as proved, and returns the outcome.
    ///
    /// @param contractsByClaim each proved claim, with the contracts on which it rests
    ProofOutcome recordProof(
            TranslatedModel translated,
            Map<String, Set<Class<?>>> contractsByClaim,
            List<String> generatedInvariants) {
        var names = NowBinding.reportedAmong(contractsByClaim.keySet(), translated, omittedClaims);
        var theorem = Values.filter(translated.plans().theorem(), it -> names.contains(it.name()));
        boolean sufficesForExport = translated.plans().sufficeForExport(theorem);
        contractsByClaim.replaceAll((_, used) -> ContractPlan.withLemmas(used));
        synchronized (this) {
            conclusion = new Conclusion(names, theorem, sufficesForExport, generatedInvariants);
            contracts = Values.map(contracts, it -> it.withClaims(contractsByClaim));
            var tested = Values.filter(contracts, it -> !it.isProved() && !it.claims().isEmpty());
            return new ProofOutcome.Proved(Values.map(tested, ContractUse::name));
        }
    }

    /// Keeps the report of the safety claims, in case a liveness claim fails later.
    synchronized void keepSafetyProof(ProofOutcome outcome, List<String> safetyAssumptions) {
        if (!conclusion.claims.isEmpty()) {
            safetyProof = Optional.of(report(outcome, safetyAssumptions));
        }
    }

    synchronized ProofReport report(ProofOutcome outcome) {
        return report(outcome, assumptions);
    }

    private Optional<ProofFindings.OpaqueAssumption> opaqueAssumption() {
        var all = Values.concat(objections, ContractUse.objectionsTo(contracts));
        return subject.hasOpaqueCode || !all.isEmpty()
                ? Optional.of(new ProofFindings.OpaqueAssumption(all))
                : Optional.empty();
    }

    private ProofReport report(ProofOutcome outcome, List<String> usedAssumptions) {
        assert Thread.holdsLock(this);
        boolean isProved = outcome instanceof ProofOutcome.Proved;
        boolean isModelError =
                outcome instanceof ProofOutcome.Violated it && it.claimName().isEmpty();
        // The safety claims may be concluded although the run then fails.
        var proved = isProved ? conclusion : Conclusion.NONE;
        var findings =
                new ProofFindings(
                        shortCheck,
                        analysis.failuresFor(outcome),
                        unsupported,
                        proved.theorem,
                        liveness.filter(_ -> isProved).map(LivenessRun::proofs).orElse(List.of()),
                        liveness.map(LivenessRun::failures).orElse(List.of()),
                        safetyProof.filter(_ -> !isProved && !isModelError),
                        Values.filter(contracts, it -> isProved != it.claims().isEmpty()),
                        subject.fixedBounds,
                        subject.requestedClaims,
                        sampledClaims,
                        tautologies,
                        proved.sufficesForExport,
                        subject.skew,
                        opaqueAssumption());
        var statistics =
                new ProofReport.Statistics(
                        obligationCount.getAsInt() + livenessEntries().size(),
                        solverCallCount.getAsInt(),
                        comparisonCount,
                        validatedBounds,
                        budget.elapsed());
        synchronized (omittedClaims) {
            return new ProofReport(
                    outcome,
                    proved.claims,
                    omittedClaims,
                    subject.parameters,
                    usedAssumptions,
                    proved.generatedInvariants,
                    findings,
                    statistics);
        }
    }
}
