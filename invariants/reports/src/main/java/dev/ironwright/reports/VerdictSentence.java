package dev.ironwright.reports;

import static dev.ironwright.reports.TextFormat.formatCount;

import dev.ironwright.explorer.Edge;
import dev.ironwright.explorer.Lasso;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.store.FingerprintSet;
import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.invariants.liveness.BoundReliance;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.internal.Shell;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.options.ProgramName;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/// Describes the verdict of a check, for the terminal, the window, JUnit and CI reports.
///
/// @param startsFromTrace whether the search started at the end of a given trace
public record VerdictSentence(Report report, boolean startsFromTrace) {

    /// The sentence that ends the qualifications of a deadlock.
    public static final String MAY_STOP_ADVICE =
            " If every state is a valid end, add .mayStop() to the setup.";

    public VerdictSentence(Report report) {
        this(report, false);
    }

    /// Returns the headline followed by its qualifications.
    public Sentence fullSentence() {
        var headline = headline();
        return new Sentence(
                headline.severity(), headline.openingWords(), headline.text() + qualifications());
    }

    /// Returns the verdict in one sentence, and a second if it relies on a sampled symmetry.
    public Sentence headline() {
        return switch (report.verdict()) {
            case Verdict.Holds() ->
                    Sentence.good(
                            "Holds: ",
                            "all "
                                    + describeStateCount()
                                    + " "
                                    + describeSatisfiedClaims()
                                    + "."
                                    + sampledSymmetryNote());
            case Verdict.HoldsWithin holdsWithin ->
                    Sentence.caution(
                            "No violation ",
                            describeCoverage(holdsWithin)
                                    + "; "
                                    + describeStopReason(holdsWithin.limit())
                                    + "."
                                    + sampledSymmetryNote());
            case Verdict.Violated violation ->
                    Sentence.bad(
                            "Violated: ",
                            describeViolation(violation)
                                    + Edge.beyond(report.remarks().edge().beyond())
                                    + ".");
            case Verdict.NotLive violation -> notLive(report.instance(), violation);
            case Verdict.BrokenLink(var _, var claimInstance, var linkName, var reason, var _) ->
                    Sentence.bad(
                            "Broken chain: ",
                            "%s fails at link “%s”: %s."
                                    .formatted(claimText(claimInstance), linkName, reason));
            case Verdict.Deadlock(var trace) ->
                    Sentence.bad(
                            "Deadlock: ",
                            describeTracePosition(trace)
                                    + " no action is enabled, and the state is not declared"
                                    + " Final.");
            case Verdict.Unreached(var unreachedGoals) ->
                    new Sentence(
                            startsFromTrace ? Severity.CAUTION : Severity.BAD,
                            "Not reached: ",
                            describeUnreachedGoals(unreachedGoals) + sampledSymmetryNote());
            case Verdict.Failed(var error, var _) -> Sentence.bad("Error: ", error.what() + ".");
        };
    }

    /// Returns a liveness violation with the assumptions that its behaviour satisfies.
    public static Sentence describeLasso(Instance instance, Verdict.NotLive verdict) {
        var headline = notLive(instance, verdict);
        return Sentence.bad(
                headline.openingWords(),
                headline.text()
                        + loopNote(instance, verdict.property())
                        + new SearchBounds(instance).describeAssumptions());
    }

    private static Sentence notLive(Instance instance, Verdict.NotLive verdict) {
        var boundsNote =
                BoundReliance.of(instance, verdict.property(), verdict.lasso())
                        .map(it ->
                                " It is fair only because of %s, which %s a fair step."
                                        .formatted(
                                                TextFormat.joinWithAnd(it.bounds()),
                                                it.bounds().size() == 1 ? "disables" : "disable"));
        return Sentence.bad(
                "Not live: ",
                ModelDescriptions.formatClaimInstance(verdict.tuple(), instance)
                        + " is violated by a behaviour that "
                        + describeCycle(verdict.lasso())
                        + "."
                        + boundsNote.orElse(""));
    }

    private String undecidedSafetyNote() {
        return !report.remarks().foundAtRandom()
                        || ModelDescriptions.safetyNames(report.instance().model()).isEmpty()
                ? ""
                : " The search ended early, so the safety claims are not decided.";
    }

    private boolean hasOnlyLivenessClaims() {
        return hasLivenessClaims()
                && ModelDescriptions.safetyNames(report.instance().model()).isEmpty();
    }

    private boolean hasLivenessClaims() {
        return !ModelDescriptions.livenessNames(report.instance().model()).isEmpty();
    }

    /// Returns the bounds, assumptions and remedies, as sentences that each follow a space.
    public String qualifications() {
        return switch (report.verdict()) {
            case Verdict.Holds _ -> assumptionsNote() + uncheckedNote() + pruningNote();
            case Verdict.Unreached _ -> uncheckedNote() + pruningNote();
            case Verdict.HoldsWithin(var limit, var _, var unreachedGoals) ->
                    " This is not a proof."
                            + remedy(limit)
                            + (unreachedGoals.isEmpty()
                                    ? ""
                                    : " Goals not reached so far: "
                                            + TextFormat.joinWithAnd(unreachedGoals)
                                            + ".")
                            + (limit == Verdict.Limit.CONSTRAINT ? assumptionsNote() : "")
                            + pruningNote();
            case Verdict.NotLive(var claimName, var _, var _) ->
                    loopNote(report.instance(), claimName)
                            + searchBounds().describeAssumptions()
                            + undecidedSafetyNote();
            case Verdict.BrokenLink _ -> searchBounds().describeAssumptions();
            case Verdict.Deadlock _ ->
                    faultNote() + searchBounds().describeWithoutConstraints() + MAY_STOP_ADVICE;
            case Verdict.Violated _, Verdict.Failed _ -> "";
        };
    }

    /// Describes a result that `--keep-going` found after the first violation.
    public Sentence describeFurtherResult() {
        return report.verdict() instanceof Verdict.HoldsWithin(var limit, var _, var _)
                ? Sentence.caution(
                        "Incomplete search: ",
                        describeStopReason(limit)
                                + ", so other claims may also be violated."
                                + remedy(limit))
                : fullSentence();
    }

    /// Confirms that a complete `--keep-going` search found no other violation.
    public Optional<Sentence> noOtherViolationNote() {
        if (!report.plan().keepsGoing()
                || report.verdict().counterexample().isEmpty()
                || !report.exploredAll()) {
            return Optional.empty();
        }
        boolean hasUnreachedGoals =
                report.remarks().further().stream().anyMatch(Verdict.Unreached.class::isInstance);
        return Optional.of(
                new Sentence(
                        Severity.NEUTRAL,
                        "",
                        "No other violation in the "
                                + describeStateCount()
                                + "."
                                + (hasUnreachedGoals
                                        ? ""
                                        : sampledSymmetryNote()
                                                + assumptionsNote()
                                                + pruningNote())));
    }

    /// Returns a clause that explains why a limit left a claim undecided.
    public static String describeLimitCause(Verdict.Limit limit) {
        return switch (limit) {
            case DEPTH -> "the search reached its depth limit";
            case STATES -> "the search reached its state limit";
            case TIME -> "the search reached its time limit";
            case MEMORY -> "the search ran out of memory";
            case DISK -> "the disk was full";
            case CANCELLED -> "the search was cancelled";
            case CONSTRAINT -> "a bound truncates some behaviours";
            case UNSUPPORTED -> "symbolic search does not support liveness claims";
        };
    }

    private String describeUnreachedGoals(List<String> goalNames) {
        var subject = TextFormat.joinWithAnd(goalNames) + (goalNames.size() == 1 ? " is" : " are");
        if (!report.census().states().equals(BigInteger.ONE)) {
            return "%s true in none of the %s.".formatted(subject, describeStateCount());
        }
        return "%s false in the %s, and no step within the bounds leads to another state."
                .formatted(
                        subject,
                        startsFromTrace ? "last state of the given trace" : "initial state");
    }

    private String describeViolation(Verdict.Violated verdict) {
        if (verdict.beside().isEmpty()) {
            return claimText(verdict.tuple())
                    + " is false "
                    + describeTracePosition(verdict.trace());
        }
        int lastStateNumber = TraceTree.displayNumber(verdict.trace().length() - 1);
        return "%s is not a refinement: the specification does not allow %s"
                .formatted(
                        verdict.property(),
                        verdict.beside().get().beginsWrong()
                                ? "this initial state"
                                : "the step to state " + lastStateNumber);
    }

    private String claimText(Claim claimInstance) {
        return ModelDescriptions.formatClaimInstance(claimInstance, report.instance());
    }

    private static String describeCycle(Lasso lasso) {
        long loopStepCount = lasso.trace().length() - 1L - lasso.loop();
        return lasso.stutters()
                ? "stops " + describeTracePosition(lasso.trace())
                : "repeats a loop of %s forever".formatted(formatCount(loopStepCount, "step"));
    }

    private String describeStateCount() {
        var constraintNames =
                report.remarks().edge().leftOut().stream().map(Edge.LeftOut::constraint).toList();
        return formatCount(report.census().states(), "state")
                + (startsFromTrace ? " reachable from the given trace" : "")
                + " within the bounds"
                + ModelDescriptions.constraintsPhrase(constraintNames);
    }

    /// Returns a sentence, after a space, if the verdict relies on a sampled symmetry.
    public String sampledSymmetryNote() {
        return report.symmetry().sampled()
                ? " This relies on the declared symmetry, which was only sampled; "
                        + Advice.DISABLE_SYMMETRY.text()
                        + " to verify the result fully."
                : "";
    }

    private String uncheckedNote() {
        if (startsFromTrace) {
            return hasLivenessClaims() && report.uncheckedClaims().isEmpty()
                    ? " Only behaviours that extend the trace were checked."
                    : " Other states and liveness claims were not checked.";
        }
        return report.verdict() instanceof Verdict.Holds && !report.uncheckedClaims().isEmpty()
                ? " " + livenessSubject() + " not checked."
                : "";
    }

    /// Returns the checked claims that rest on eventual assumptions.
    private List<ClaimType> claimsWithAssumptions() {
        return Values.filter(
                report.instance().model().claims(),
                it -> !it.assumptions().isEmpty() && !report.uncheckedClaims().contains(it.name()));
    }

    private String assumptionsNote() {
        var claims = claimsWithAssumptions();
        return AssumptionText.sentencesFor(claims)
                + AssumptionText.sentenceOnExamples(report.instance().model(), claims);
    }

    private static String loopNote(Instance instance, String claimName) {
        return instance.model()
                .claim(claimName)
                .filter(it -> !it.assumptions().isEmpty())
                .map(it ->
                        " The behaviour satisfies %s from some point on."
                                .formatted(AssumptionText.namesOf(it)))
                .orElse("");
    }

    private String pruningNote() {
        var pruningText = report.remarks().edge().words();
        return (pruningText.isEmpty() ? "" : " " + pruningText)
                + searchBounds().describeWithoutConstraints();
    }

    private SearchBounds searchBounds() {
        return new SearchBounds(report.instance());
    }

    private String faultNote() {
        var setup = report.instance().setup();
        var faults = setup.faults();
        boolean allowsFaults =
                setup.network().loses()
                        || faults.drops()
                                        + faults.duplicates()
                                        + faults.partitions()
                                        + faults.resets()
                                > 0
                        || faults.crashes().stream().anyMatch(crashes -> crashes.most() > 0);
        return allowsFaults ? " A possible fault does not count as progress." : "";
    }

    private String describeSatisfiedClaims() {
        var model = report.instance().model();
        int claimCount =
                ModelDescriptions.safetyAndLivenessNames(model).size()
                        - report.uncheckedClaims().size();
        int goalCount = ModelDescriptions.goalNames(model).size();
        if (claimCount + goalCount == 0 && report.uncheckedClaims().isEmpty()) {
            return "were explored"
                    + (report.plan().deadlock() && !report.instance().setup().allowsStopping()
                            ? " without a deadlock"
                            : "")
                    + "; the model has no claims to check";
        }
        int assumingCount = claimsWithAssumptions().size();
        var qualifier =
                assumingCount == claimCount
                        ? " under assumptions"
                        : " (%s under assumptions)".formatted(assumingCount);
        return (claimCount == 0 ? "were explored" : "satisfy " + formatCount(claimCount, "claim"))
                + (assumingCount == 0 ? "" : qualifier)
                + (goalCount == 0
                        ? ""
                        : ", and "
                                + formatCount(goalCount, "goal")
                                + (goalCount == 1 ? " is met" : " are met"));
    }

    private String describeCoverage(Verdict.HoldsWithin holdsWithin) {
        if (holdsWithin.limit() == Verdict.Limit.CONSTRAINT
                || holdsWithin.limit() == Verdict.Limit.UNSUPPORTED) {
            return "in the " + describeStateCount();
        }
        if (hasOnlyLivenessClaims()) {
            return "was found, but liveness is not decided";
        }
        var scope = hasLivenessClaims() ? "of safety " : "";
        // Host sets have no levels, so a depth of 1 would hide all that they have checked.
        if (report.search() == Order.HOST_SETS && holdsWithin.depth() == 1) {
            return scope + "in the " + formatCount(report.census().states(), "state") + " explored";
        }
        if (holdsWithin.depth() > 0) {
            return scope
                    + "in all behaviours of up to "
                    + formatCount(holdsWithin.depth(), "state");
        }
        return report.plan().order() == Order.DEPTH_FIRST
                ? "in the states explored, but no depth was covered completely"
                : "so far, but some initial states were not checked";
    }

    private String describeStopReason(Verdict.Limit limit) {
        var plan = report.plan();
        return switch (limit) {
            case DEPTH -> "stopped at --max-depth " + plan.maxDepth();
            case STATES -> "stopped at --max-states " + plan.maxStates();
            case TIME ->
                    "stopped after " + TextFormat.formatDuration(plan.maxTime()) + " (--max-time)";
            case MEMORY ->
                    isVisitedSetFull()
                            ? "stopped at this system's limit on states"
                            : "stopped when the memory was full";
            case DISK -> "stopped when the disk was full";
            case CANCELLED -> "stopped on request";
            case CONSTRAINT -> "liveness is inconclusive, because " + describeLimitCause(limit);
            case UNSUPPORTED ->
                    "%s not checked, because %s"
                            .formatted(livenessSubject(), describeLimitCause(limit));
        };
    }

    private String livenessSubject() {
        var livenessClaimNames = ModelDescriptions.livenessNames(report.instance().model());
        return TextFormat.joinWithAnd(livenessClaimNames)
                + (livenessClaimNames.size() == 1 ? " was" : " were");
    }

    private boolean isVisitedSetFull() {
        var census = report.census();
        return census.symbolic().isEmpty() && FingerprintSet.isAtCapacity(census.distinct());
    }

    private String remedy(Verdict.Limit limit) {
        if (limit == Verdict.Limit.MEMORY && isVisitedSetFull()) {
            return " More memory would not help. Use smaller bounds.";
        }
        var storage = report.plan().storage();
        var resumeHint =
                storage.checkpoints()
                        .map(it ->
                                ", then continue with %s resume %s."
                                        .formatted(
                                                ProgramName.COMMAND,
                                                Shell.current().quote(it.folder())))
                        .orElse(
                                report.census().symbolic().isPresent()
                                                || hasOnlyLivenessClaims()
                                                || startsFromTrace
                                        ? "."
                                        : ". Use --checkpoint DIR to make a search resumable.");
        return switch (limit) {
            case MEMORY ->
                    (storage.memory().isPresent()
                                    ? " Increase --memory"
                                    : " Allow more memory, such as --memory 8g")
                            + resumeHint;
            case DISK -> " Free some disk space" + resumeHint;
            case CONSTRAINT ->
                    " If the bound is deliberate, declare it with .assume(…)"
                            + " or .assumeLastTick(…).";
            case UNSUPPORTED ->
                    " Set the search order to breadth-first (--search breadth-first), or select"
                            + " other claims (--property).";
            case DEPTH, STATES, TIME, CANCELLED -> "";
        };
    }

    private static String describeTracePosition(Trace trace) {
        return trace.length() == 1
                ? "in an initial state"
                : "after " + TextFormat.formatStepCount(trace);
    }
}
