package dev.ironwright.reports.document;

import dev.ironwright.explorer.Coverage.ClaimCoverage;
import dev.ironwright.explorer.Doubt;
import dev.ironwright.explorer.Edge;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.UncheckedClaims;
import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.invariants.liveness.AssumptionWitness;
import dev.ironwright.invariants.liveness.LivenessClaimResult;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.liveness.LivenessVerdict;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.protocols.model.StepLimit;
import dev.ironwright.reports.CheckWarnings;
import dev.ironwright.reports.ClaimKind;
import dev.ironwright.reports.StatelessClaims;
import dev.ironwright.reports.TextFormat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// Derives the doubts about the result of a check.
public final class CheckDoubts {

    private CheckDoubts() {}

    /// Returns the doubts about a search from the initial states.
    public static List<Doubt> of(Loaded model, LivenessReport search) {
        return of(model, search, /* startsFromTrace= */ false);
    }

    /// Returns the doubts about a search. A counterexample is its own evidence, and has none.
    public static List<Doubt> of(Loaded model, LivenessReport search, boolean startsFromTrace) {
        var verdict = search.report().verdict();
        if (verdict.counterexample().isPresent() || verdict instanceof Verdict.Failed) {
            return List.of();
        }
        var doubts = new ArrayList<>(SourceWarnings.of(model).doubts());
        if (search.report().symmetry().sampled()) {
            doubts.add(sampledSymmetry());
        }
        var instance = search.report().instance();
        var stateless = StatelessClaims.in(instance.model());
        stateless.forEach(it -> doubts.add(readsNoState(it, instance)));
        var vacuous = new ArrayList<>(vacuousClaims(search, startsFromTrace));
        vacuous.removeAll(Values.map(stateless, ClaimType::name));
        if (!vacuous.isEmpty()) {
            doubts.add(vacuity(vacuous));
        }
        if (!startsFromTrace) {
            prunedTooEarly(search.report()).ifPresent(doubts::add);
            doubts.addAll(uncheckedClaims(search));
        }
        return List.copyOf(doubts);
    }

    /// Returns the doubt about a search that relies on a symmetry that was only sampled.
    public static Doubt sampledSymmetry() {
        return new Doubt(
                Doubt.Kind.SAMPLED_SYMMETRY,
                "The declared symmetry was only sampled, so the search may have skipped states that"
                        + " behave differently. To verify the result fully, "
                        + Advice.DISABLE_SYMMETRY.text()
                        + ".");
    }

    /// Returns the doubt about a claim that [reads no state][StatelessClaims].
    public static Doubt readsNoState(ClaimType claim, Instance instance) {
        var remedy =
                Arrays.stream(claim.record().getRecordComponents())
                        .flatMap(it ->
                                instance.domains().stateComponentLike(it.getGenericType()).stream())
                        .findFirst()
                        .orElse("Let it read a component such as At<…> or Packet<…>.");
        return new Doubt(
                Doubt.Kind.VACUOUS,
                List.of(claim.name()),
                claim.name() + " reads no state, so it says nothing about the protocol. " + remedy);
    }

    /// Returns a doubt if constraints ended a complete search before some action could occur.
    private static Optional<Doubt> prunedTooEarly(Report report) {
        var constraints = pruningConstraints(report);
        if (constraints.isEmpty() || !report.exploredAll()) {
            return Optional.empty();
        }
        var actions =
                CheckWarnings.of(report).stream()
                        .filter(it -> it.kind() == CheckWarnings.Kind.NEVER_ENABLED)
                        .map(CheckWarnings.Warning::subjectName)
                        .toList();
        boolean hasOnlyInitialStates =
                report.census().symbolic().isEmpty()
                        ? report.census().depth() <= 1
                        : report.census().distinct() == 1;
        if (actions.isEmpty() && !hasOnlyInitialStates) {
            return Optional.empty();
        }
        return Optional.of(
                new Doubt(
                        Doubt.Kind.VACUOUS,
                        ("%s ended the search before %s could occur. A constraint states when the"
                                        + " search continues: correct it, or choose larger bounds.")
                                .formatted(
                                        TextFormat.joinWithAnd(constraints),
                                        actions.isEmpty()
                                                ? "a second step"
                                                : TextFormat.joinWithAnd(actions))));
    }

    private static List<String> pruningConstraints(Report report) {
        var names = Values.map(report.remarks().edge().leftOut(), Edge.LeftOut::constraint);
        boolean hasExcludedStep =
                report.coverage().actions().stream()
                        .flatMap(it -> it.skipped().keySet().stream())
                        .anyMatch(it -> it.startsWith(StepLimit.SKIP_PREFIX));
        if (!hasExcludedStep) {
            return names;
        }
        var limits = report.instance().model().limits();
        return Values.concat(
                List.of(limits.size() == 1 ? limits.getFirst().name() : "Step constraints"), names);
    }

    /// Any other verdict is inconclusive by itself.
    private static List<Doubt> uncheckedClaims(LivenessReport search) {
        var report = search.report();
        if (!(report.verdict() instanceof Verdict.Holds)) {
            return List.of();
        }
        var claims =
                Values.filter(
                        report.instance().model().claims(), it -> ClaimKind.of(it).canBeOmitted());
        var names = Values.map(claims, ClaimType::name);
        var undecided = search.undecidedClaimNames();
        return UncheckedClaims.doubts(
                names,
                Values.filter(names, it -> !undecided.contains(it)),
                _ ->
                        new UncheckedClaims.Cause(
                                "this search does not decide liveness",
                                "Use the default search on one machine, or select the other"
                                        + " claims"));
    }

    private static Doubt vacuity(List<String> claims) {
        var pattern =
                claims.size() == 1
                        ? "%s holds only vacuously, and may be false where it applies. Correct the"
                                + " claim or the model, or choose bounds that exercise it."
                        : "%s hold only vacuously, and may be false where they apply. Correct the"
                                + " claims or the model, or choose bounds that exercise them.";
        return new Doubt(
                Doubt.Kind.VACUOUS, claims, pattern.formatted(TextFormat.joinWithAnd(claims)));
    }

    /// Omits lemmas, which often state that a combination of packets does not exist. The end of a
    /// trace may lie beyond the states that a claim is about, so a search from there shows only
    /// that assumptions cannot be met.
    private static List<String> vacuousClaims(LivenessReport search, boolean startsFromTrace) {
        var names = new ArrayList<String>();
        if (!startsFromTrace) {
            names.addAll(vacuousSafetyClaims(search.report()));
        }
        search.claimResults().stream()
                .filter(it -> it.verdict() instanceof LivenessVerdict.Holds)
                .filter(it ->
                        startsFromTrace
                                ? it.assumptionWitness() == AssumptionWitness.NONE
                                : !it.warnings().isEmpty())
                .map(LivenessClaimResult::claimName)
                .forEach(names::add);
        return search.report().instance().model().claims().stream()
                .filter(it -> names.contains(it.name()) && !Model.isProofOnly(it.record()))
                .map(ClaimType::name)
                .toList();
    }

    /// Returns the safety claims that a complete search never evaluated, or one of whose premises
    /// was never true. An incomplete search may just have stopped before the states that they are
    /// about.
    public static List<String> vacuousSafetyClaims(Report report) {
        if (!report.exploredAll()) {
            return List.of();
        }
        var warnings = CheckWarnings.of(report);
        var model = report.instance().model();
        return Values.map(
                Values.filter(
                        report.coverage().claims(),
                        it ->
                                ClaimKind.of(model, it.claim()) != ClaimKind.GOAL
                                        && isVacuous(it, warnings)),
                ClaimCoverage::claim);
    }

    private static boolean isVacuous(ClaimCoverage coverage, List<CheckWarnings.Warning> warnings) {
        var premises = coverage.premises().values();
        return premises.contains(0L)
                || warnings.stream()
                        .anyMatch(it ->
                                it.kind() == CheckWarnings.Kind.NEVER_ASKED
                                        && it.subjectName().equals(coverage.claim()));
    }
}
