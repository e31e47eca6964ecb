package dev.ironwright.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.invariants.liveness.LivenessChecker;
import dev.ironwright.operations.induct.InductionCheck;
import dev.ironwright.operations.prove.ExpectedProofVerdict;
import dev.ironwright.operations.prove.ProofAttempt;
import dev.ironwright.operations.prove.ProofDocument;
import dev.ironwright.prover.OpenObligation;
import dev.ironwright.prover.ProofFindings;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.prover.ProofOutcome.Undecided.Cause;
import dev.ironwright.prover.ProofReport;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.prover.solver.Answer;
import dev.ironwright.reports.options.OptionException;
import dev.ironwright.reports.text.DocumentTextRenderer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Tests the report of each outcome of a proof of [Turnstile], without running the prover.
class ProofDocumentTest {
    private static final Plan PLAN = Plan.DEFAULT.withWorkers(1).withDeadlock(false);
    private static final OpenObligation OBLIGATION =
            new OpenObligation(Optional.of("WithinCapacity"), Optional.of("Enter"));

    @Test
    void proofListsItsClaimsParametersAssumptionsAndWhatItDoesNotCover() {
        assertReportContains(
                new ProofOutcome.Proved(),
                "Proved: NeverJammed holds in all executions with limit >= 0, under the listed"
                        + " assumptions. The proof does not cover 2 other claims.",
                "Not covered by this proof: NeverEmpty: false in a sampled state WithinCapacity:"
                        + " not requested",
                "Assumptions: Integers do not overflow.",
                "the Z3 solver",
                "120 comparisons, at limit=3; limit=40");
    }

    @Test
    void violationShowsTheObligationTheTraceAndItsBounds() {
        var search =
                LivenessChecker.check(
                                Turnstile.withLimit(4),
                                PLAN,
                                new Control(),
                                Progress.Listener.SILENT)
                        .report();
        var outcome = new ProofOutcome.Violated(OBLIGATION, search);

        assertReportContains(
                outcome,
                "Could not prove that Enter preserves WithinCapacity.",
                "Shortest counterexample (5 states)",
                "Violated: WithinCapacity[gate=gate0] is false after 4 steps at limit=4.");
        assertTrue(ExpectedProofVerdict.parse("violated:WithinCapacity").isMetBy(outcome));
        var otherClaim = ExpectedProofVerdict.parse("violated:NeverJammed");
        assertFalse(otherClaim.isMetBy(outcome));
        assertEquals(
                "Expected the verdict violated:NeverJammed, but found violated:WithinCapacity.",
                otherClaim.describeMismatch(outcome));
        assertFalse(ExpectedProofVerdict.parse("proved-assuming-contracts").isMetBy(outcome));
    }

    @Test
    void plainProofMeetsTheExpectationThatAllowsTestedContracts() {
        assertTrue(
                ExpectedProofVerdict.parse("proved-assuming-contracts")
                        .isMetBy(new ProofOutcome.Proved()));
    }

    @Test
    void weakInvariantShowsACounterexampleToInductionAndItsBounds() {
        var induction =
                new InductionCheck(
                                Turnstile.withLimit(3), List.of("WithinCapacity"), List.of(), PLAN)
                        .run(new Control(), _ -> {});

        assertReportContains(
                new ProofOutcome.NotInductive(
                        OBLIGATION,
                        induction.instance(),
                        induction.brokenClaimNames(),
                        Optional.of(induction)),
                "Enter breaks WithinCapacity, from an unreachable state",
                "Not inductive: there is a counterexample to induction at limit=3.");
    }

    @Test
    void undecidedObligationListsTheBoundsThatHaveNoCounterexample() {
        assertReportContains(
                new ProofOutcome.Undecided(
                        Cause.SOLVER,
                        Optional.of(OBLIGATION),
                        List.of(Turnstile.withLimit(2), Turnstile.withLimit(3))),
                "Enter preserves WithinCapacity: the solver reached its resource limit",
                "Short searches found no counterexample at these bounds: limit=2 limit=3",
                "Unknown: the solver could not prove that Enter preserves WithinCapacity.",
                "--set NAME=VALUE");
    }

    @Test
    void failedProofNamesTheLemmasThatItDropped() {
        var outcome = new ProofOutcome.Undecided(Cause.SOLVER, Optional.of(OBLIGATION), List.of());

        assertReportContains(outcome, "could not use: NeverEmpty: false in a sampled state To see");
    }

    @Test
    void undecidedInitialStateSuggestsOtherBoundsInsteadOfLemmas() {
        var initiation = new OpenObligation(Optional.of("WithinCapacity"), Optional.empty());

        assertReportContains(
                new ProofOutcome.Undecided(Cause.SOLVER, Optional.of(initiation), List.of()),
                "WithinCapacity holds initially. This may be false at other bounds, and lemmas"
                        + " cannot help.",
                "--set NAME=VALUE");
    }

    @ParameterizedTest
    @CsvSource({"TIME_LIMIT, the time limit expired", "CANCELLED, the proof was cancelled"})
    void stoppedProofReportsThatNothingWasProved(Cause cause, String expectedReason) {
        assertReportContains(
                new ProofOutcome.Undecided(cause, Optional.empty(), List.of()),
                "Unknown: " + expectedReason + ", so nothing was proved.");
    }

    @Test
    void unsupportedConstructIsReportedWithItsLineAndRemedy() {
        assertReportContains(
                new ProofOutcome.Unsupported(
                        "a bound", "Turnstile.java", 4, Optional.of("Fix it.")),
                "record Bounds(",
                "Unsupported: Turnstile.java:4: prove does not support a bound. Fix it.");
    }

    @Test
    void unsupportedConstructWithoutALineHasNoLocation() {
        var outcome =
                new ProofOutcome.Unsupported("a bound", "Turnstile.java", 0, Optional.empty());

        assertReportContains(outcome, "Turnstile.java: prove does not support a bound.");
        assertEquals(Optional.empty(), documentOf(outcome).unsupportedLocation());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "holds", "proved:NeverJammed", "solver-unavailable"})
    void invalidExpectedVerdictIsRejected(String text) {
        assertThrows(OptionException.class, () -> ExpectedProofVerdict.parse(text));
    }

    @Test
    void requestWithAnUnknownClaimOrMaximumIsRejected() {
        assertRejected(
                ProofRequest.DEFAULT.withProperties(List.of("Enter")),
                "Enter is not a safety claim; choose from ");
        assertRejected(
                ProofRequest.DEFAULT.withKeptMaximums(List.of("limit")),
                "limit is not a bound with a @Range maximum; the model has none");
    }

    private static void assertRejected(ProofRequest request, String expectedMessage) {
        var exception =
                assertThrows(
                        IllegalArgumentException.class,
                        () -> new ProofAttempt(Turnstile.LOADED, request));
        assertTrue(exception.getMessage().startsWith(expectedMessage), exception::getMessage);
    }

    private static ProofDocument documentOf(ProofOutcome outcome) {
        var open =
                outcome instanceof ProofOutcome.Undecided it
                        ? it.obligation()
                        : Optional.<OpenObligation>empty();
        var failures =
                open.stream()
                        .map(it ->
                                new ProofFindings.Failure(
                                        it, Answer.RESOURCE_LIMIT, Optional.empty()))
                        .toList();
        var report =
                new ProofReport(
                        outcome,
                        outcome instanceof ProofOutcome.Proved ? List.of("NeverJammed") : List.of(),
                        ImmutableMap.of(
                                "NeverEmpty",
                                "false in a sampled state",
                                "WithinCapacity",
                                "not requested"),
                        List.of("limit >= 0"),
                        List.of("Integers do not overflow."),
                        List.of(),
                        new ProofFindings(
                                Optional.empty(),
                                failures,
                                List.of(),
                                List.of(),
                                List.of(),
                                Optional.empty()),
                        new ProofReport.Statistics(
                                2, 1, 120, List.of("limit=3", "limit=40"), Duration.ZERO));
        return new ProofDocument(report, Turnstile.LOADED);
    }

    private static void assertReportContains(ProofOutcome outcome, String... expectedTexts) {
        var lines = DocumentTextRenderer.UNCOLOURED.renderLines(documentOf(outcome).fullReport());
        var reportText = String.join(" ", lines).replaceAll("\\s+", " ");
        for (var expectedText : expectedTexts) {
            assertTrue(reportText.contains(expectedText), reportText);
        }
        assertEquals(outcome instanceof ProofOutcome.Proved, reportText.contains("Proved"));
    }
}
