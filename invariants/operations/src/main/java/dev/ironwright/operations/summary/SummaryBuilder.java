package dev.ironwright.operations.summary;

import com.google.common.base.Splitter;
import com.google.common.base.Suppliers;

import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.scenario.BoundLifter;
import dev.ironwright.operations.code.Correction;
import dev.ironwright.operations.code.GeneratedImplementation;
import dev.ironwright.operations.prove.ProofAttempt;
import dev.ironwright.operations.prove.ProofDocument;
import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.operations.status.ClaimStatus;
import dev.ironwright.operations.status.ClaimVerdict;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.reports.CheckWarnings;
import dev.ironwright.reports.ClaimKind;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.VerdictSentence;
import dev.ironwright.reports.document.ModelSummary;
import dev.ironwright.reports.document.ReportDocument;
import dev.ironwright.reports.document.SourceWarnings;
import dev.ironwright.reports.document.TitledTrace;
import dev.ironwright.reports.explain.ChangedLines;
import dev.ironwright.reports.itf.PortableTrace;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;

/// Collects results into a [ModelSummary]. They must all belong to the same version of the model.

public final class SummaryBuilder {

    private static final int MAX_INLINE_BOUNDS = 5;

    private final Loaded model;
    private final Instance instance;
    private final Supplier<GeneratedImplementation> implementation;
    private final Map<String, ClaimStatus> statuses = new HashMap<>();
    private final List<Sentence> remarks = new ArrayList<>();
    private Optional<Trace> trace = Optional.empty();
    private Optional<ReportDocument> proof = Optional.empty();
    private boolean concealsVariant;

    public SummaryBuilder(Loaded model, Instance instance) {
        this(model, instance, Suppliers.memoize(() -> GeneratedImplementation.generate(model)));
    }

    private SummaryBuilder(
            Loaded model, Instance instance, Supplier<GeneratedImplementation> implementation) {
        this.model = model;
        this.instance = instance;
        this.implementation = implementation;
    }

    /// Summarizes another branch of the same exploration, without the results that were added.
    ///
    /// @param inBoundsStepCount the number of steps before the bounds are lifted, if they are
    public ModelSummary summarizeBranch(Trace branch, OptionalInt inBoundsStepCount) {
        var builder = new SummaryBuilder(model, instance, implementation);
        builder.concealsVariant = concealsVariant;
        builder.addTrace(branch, "", inBoundsStepCount);
        return builder.build();
    }

    /// Sets the status of a claim, unless the claim is already known to fail.
    public void addStatus(String claimName, ClaimStatus status) {
        statuses.merge(
                claimName, status, (known, added) -> known.verdict().isFailure() ? known : added);
    }

    /// Omits the marks on a variant's lines, and the step that its correction rejects.
    public void concealVariant() {
        concealsVariant = true;
    }

    public void addRemark(Sentence remark) {
        remarks.add(remark);
    }

    /// Adds the findings of a search that no claim's status shows, such as a deadlock.
    public void addSearch(Report report) {
        boolean isShownByClaims =
                switch (report.verdict()) {
                    case Verdict.Violated _,
                            Verdict.NotLive _,
                            Verdict.BrokenLink _,
                            Verdict.Unreached _ ->
                            true;
                    case Verdict.Holds _ ->
                            !ModelDescriptions.safetyAndLivenessNames(model.model()).isEmpty();
                    case Verdict.HoldsWithin _, Verdict.Deadlock _, Verdict.Failed _ -> false;
                };
        if (!isShownByClaims) {
            var headline =
                    ClaimEvidence.NONE.qualify(
                            new VerdictSentence(report).headline(), report.instance());
            var label =
                    ("Check " + abbreviate(ClaimStatus.scopeOf(report.instance()))).strip() + ". ";
            addRemark(new Sentence(headline.severity(), label, headline.toString()));
        }
        if (report.verdict() instanceof Verdict.Holds) {
            CheckWarnings.of(report)
                    .forEach(it -> addRemark(Sentence.caution("Warning: ", it.text() + ".")));
        }
    }

    public void addProofReport(ReportDocument report) {
        proof = Optional.of(report);
    }

    /// Adds the report of a proof attempt, and the statuses that it establishes.
    public void addProof(ProofRequest request, ProofDocument document) {
        addProofReport(document.fullReport());
        var evidence = ClaimEvidence.NONE.withProof(request, document);
        for (var claim : allClaims()) {
            var reason = document.proofReport().omittedClaims().get(claim.name());
            var unproved =
                    new ClaimStatus(
                            ClaimVerdict.UNKNOWN,
                            "",
                            "Not proved" + (reason == null ? "." : ": " + reason + "."));
            addStatus(claim.name(), evidence.statusOf(claim.name(), unproved));
        }
    }

    /// Adds a trace, after any other results, and evaluates the claims along it. Runs model code.
    ///
    /// @param verdict the trace's verdict label and claim, such as `violated Agreement`. It is not
    ///     trusted, because a stored trace may be older than the model
    public void addTrace(Trace shownTrace, String verdict) {
        addTrace(shownTrace, verdict, OptionalInt.empty());
    }

    /// Adds a trace that may continue beyond the bounds, as an exploration by hand does.
    ///
    /// @param inBoundsStepCount the number of steps before the bounds are lifted, if they are
    public void addTrace(Trace shownTrace, String verdict, OptionalInt inBoundsStepCount) {
        var steps = shownTrace.transitions();
        int boundedCount = Math.min(steps.size(), inBoundsStepCount.orElse(steps.size()));
        trace = Optional.of(shownTrace);
        var words = Splitter.on(' ').splitToList(verdict);
        if (words.getFirst().equals("error")) {
            return; // The failing code may be a claim that never returns.
        }
        try {
            var bounded = new Trace(shownTrace.initial(), steps.subList(0, boundedCount));
            var portableTrace = PortableTrace.of(new TitledTrace(bounded, "", "", ""), instance);
            if (portableTrace.replay(instance).isEmpty()) {
                addRemark(
                        Sentence.caution(
                                "Not an execution within the bounds: ",
                                "this trace starts in a state that may be unreachable, or leaves"
                                        + " the bounds."));
                return;
            }
            evaluateClaims(shownTrace, 0, boundedCount, instance);
            if (boundedCount < steps.size()) {
                addRemark(
                        new Sentence(
                                Severity.NEUTRAL,
                                "Beyond the checked bounds: ",
                                "from state %s on, this execution exceeds the bounds listed below, so a check with them does not cover it."
                                        .formatted(TraceTree.displayNumber(boundedCount + 1))));
                evaluateClaims(
                        shownTrace,
                        boundedCount + 1,
                        steps.size(),
                        BoundLifter.liftBounds(instance));
            }
        } catch (MistakeException e) {
            addRemark(Sentence.bad("Error: ", e.mistake().what() + "."));
            return;
        }
        if (Set.of("violated", "liveness").contains(words.getFirst())
                && words.size() > 1
                && !statusOf(words.getLast()).verdict().isFailure()) {
            addUnconfirmedViolation(words.getLast());
        }
    }

    private void addUnconfirmedViolation(String claimName) {
        boolean wasEvaluated =
                instance.model()
                        .claim(claimName)
                        .filter(it -> !ClaimKind.of(it).isLiveness())
                        .isPresent();
        var text =
                "this trace was saved as a counterexample to "
                        + claimName
                        + (wasEvaluated
                                ? ", but satisfies it in this version of the model."
                                : ". Its steps were replayed, but the claim was not evaluated"
                                        + " again.");
        addRemark(Sentence.caution("Recorded verdict: ", text));
    }

    private void evaluateClaims(Trace execution, int firstState, int lastState, Instance scope) {
        var claims = new StateClaims(scope);
        var states = execution.states();
        for (int i = firstState; i <= lastState; i++) {
            int previous = Math.max(0, i - 1);
            var step =
                    new Trace(states.get(previous), execution.transitions().subList(previous, i));
            var location = " at state %s of the trace.".formatted(TraceTree.displayNumber(i));
            for (var violation : claims.violations(step)) {
                var tuple = ModelDescriptions.formatClaimInstance(violation.tuple(), scope);
                addStatus(
                        violation.property(),
                        new ClaimStatus(
                                ClaimVerdict.VIOLATED,
                                ClaimStatus.scopeOf(scope),
                                tuple + " is false" + location));
            }
            for (var goal : claims.goalsMet(step.last())) {
                if (!statusOf(goal).verdict().isSuccess()) {
                    statuses.put(
                            goal,
                            new ClaimStatus(
                                    ClaimVerdict.REACHED,
                                    ClaimStatus.scopeOf(scope),
                                    "The goal is reached" + location));
                }
            }
        }
    }

    private ClaimStatus statusOf(String claimName) {
        return statuses.getOrDefault(claimName, ClaimStatus.UNCHECKED);
    }

    private List<ClaimType> allClaims() {
        boolean hasLemmas =
                statuses.keySet().stream().anyMatch(it -> model.model().claim(it).isEmpty());
        var completeModel =
                proof.isPresent() || hasLemmas ? ProofAttempt.withProofOnlyClaims(model) : model;
        return Values.filter(completeModel.model().claims(), it -> ClaimKind.of(it).canBeOmitted());
    }

    public ModelSummary build() {
        var claims =
                allClaims().stream()
                        .filter(it ->
                                !Model.isProofOnly(it.record()) || statuses.containsKey(it.name()))
                        .sorted(
                                Comparator.<ClaimType, Boolean>comparing(
                                                it -> !statusOf(it.name()).verdict().isFailure())
                                        .thenComparing(it -> Model.isProofOnly(it.record())))
                        .map(this::toLine)
                        .toList();
        var sentences = new ArrayList<>(headlines(claims));
        proof.ifPresent(it -> sentences.addAll(it.conclusion()));
        sentences.addAll(remarks);
        SourceWarnings.of(model)
                .texts()
                .forEach(it -> sentences.add(Sentence.caution("Warning: ", it + ".")));
        trace.filter(_ -> !concealsVariant)
                .flatMap(it -> Correction.of(model, instance, it))
                .filter(it -> it.rejectedIndex().isPresent())
                .ifPresent(it -> sentences.add(new Sentence(Severity.NEUTRAL, "", it.describe())));
        var changes = concealsVariant ? ChangedLines.NONE : ChangedLines.of(model);
        return new ModelSummary(
                model,
                instance,
                trace,
                sentences.stream().distinct().toList(),
                claims,
                InstanceAssumptions.of(instance),
                proof,
                changes,
                PageImplementation.of(model, implementation, instance, trace, !changes.isEmpty()));
    }

    private ModelSummary.ClaimLine toLine(ClaimType claim) {
        var status = statusOf(claim.name()).withAssumptionsOf(claim);
        var verdict = status.verdict();
        var severity =
                switch (verdict) {
                    case PROVED, HOLDS, REACHED -> Severity.GOOD;
                    case VIOLATED, BROKEN_CHAIN, NOT_REACHED -> Severity.BAD;
                    case VACUOUS, PROVED_ASSUMING_CONTRACTS -> Severity.CAUTION;
                    case UNKNOWN, NOT_CHECKED -> Severity.NEUTRAL;
                };
        var label = verdict == ClaimVerdict.HOLDS ? "holds within bounds" : status.label();
        var sentence = new Sentence(severity, label, abbreviate(status.scope()));
        return new ModelSummary.ClaimLine(
                claim,
                verdict.isSuccess()
                        ? sentence.weakenedBy(SourceWarnings.of(model).doubts())
                        : sentence,
                verdict == ClaimVerdict.NOT_CHECKED ? "" : status.explanation());
    }

    /// Refers to the page's list of bounds instead of repeating a long one.
    private String abbreviate(String text) {
        var scope = ClaimStatus.scopeOf(instance);
        return ModelDescriptions.boundValues(instance).size() > MAX_INLINE_BOUNDS
                        && text.endsWith(scope)
                ? text.replace(scope, "at the bounds listed below")
                : text;
    }

    /// Returns a sentence for each failure, and one for the claims that were only checked.
    private List<Sentence> headlines(List<ModelSummary.ClaimLine> claims) {
        var sentences = new ArrayList<Sentence>();
        int boundedCount = 0;
        for (var line : claims) {
            var name = line.claim().name();
            var status = statusOf(name);
            if (status.verdict().isFailure()) {
                sentences.add(Sentence.bad(name + ": ", abbreviate(status.summary()) + "."));
            } else if (status.verdict() == ClaimVerdict.HOLDS) {
                boundedCount++;
            }
        }
        if (boundedCount > 0) {
            sentences.add(
                    new Sentence(
                            Severity.NEUTRAL,
                            "Bounded check: ",
                            TextFormat.formatCount(boundedCount, "claim")
                                    + " held within the stated bounds. This is not a proof."));
        }
        return sentences;
    }
}
