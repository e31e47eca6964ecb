package dev.ironwright.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.explorer.WalkReport;
import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.operations.check.CheckDocument;
import dev.ironwright.operations.check.ModelCheck;
import dev.ironwright.operations.estimate.EstimateDocument;
import dev.ironwright.operations.estimate.StateSpaceEstimation;
import dev.ironwright.operations.generate.CodeGeneration;
import dev.ironwright.operations.generate.GenerationResult;
import dev.ironwright.operations.induct.InductionCheck;
import dev.ironwright.operations.induct.InductionDocument;
import dev.ironwright.operations.induct.InferenceCheck;
import dev.ironwright.operations.mutate.MutationTesting;
import dev.ironwright.operations.simulate.SimulationDocument;
import dev.ironwright.operations.simulate.SimulationOptions;
import dev.ironwright.operations.simulate.SimulationRequest;
import dev.ironwright.operations.status.ClaimEvidence;
import dev.ironwright.reports.document.ReportDocument;
import dev.ironwright.reports.mutation.MutationReport;
import dev.ironwright.reports.text.DocumentTextRenderer;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Runs each workflow on [Turnstile], and checks its result and the conclusion of its report.
class WorkflowsTest {
    private static final int SAFE = 3;
    private static final int UNSAFE = 4;
    private static final Plan PLAN =
            Plan.DEFAULT.withWorkers(1).withDeadlock(false).withMaxTime(Duration.ofMinutes(2));

    @Test
    void completeCheckOfSafeModelReportsThatClaimsHold() {
        var result = check(SAFE, PLAN);

        assertEquals(4, result.report().census().distinct());
        assertConcludes("Holds: all 4 states", report(result));
    }

    @Test
    void checkOfUnsafeModelReportsShortestCounterexample() {
        var document = report(check(UNSAFE, PLAN));

        assertConcludes("Violated: WithinCapacity[gate=gate0] is false after 4 steps", document);
        assertContains("Shortest counterexample (5 states)", document);
    }

    @Test
    void checkStoppedBeforeViolationDoesNotReportThatClaimsHold() {
        var document = report(check(UNSAFE, PLAN.withMaxDepth(2)));

        assertConcludes("No violation ", document);
        assertContains("This is not a proof.", document);
    }

    @Test
    void simulationOfUnsafeModelReportsTheViolatedClaim() {
        var violated = assertInstanceOf(Verdict.Violated.class, simulate(UNSAFE).verdict());

        assertEquals("WithinCapacity", violated.property());
    }

    @Test
    void reportOfSimulationWithoutViolationWarnsThatItIsNotAProof() {
        var document =
                new SimulationDocument(
                                Turnstile.withLimit(SAFE),
                                Turnstile.LOADED.sources(),
                                simulate(SAFE))
                        .fullReport();

        assertConcludes("No violation in 2 random walks", document);
        assertContains("This is not a proof", document);
    }

    @Test
    void estimateOfSmallModelIsExact() {
        var result =
                new StateSpaceEstimation(Turnstile.withLimit(SAFE), PLAN, false)
                        .run(new Control(), Progress.Listener.SILENT);

        assertConcludes("Fully explored: 4 states", new EstimateDocument(result).fullReport());
    }

    @Test
    void inductionRefutesWeakInvariantFromUnreachableState() {
        var document = new InductionDocument(induct("WithinCapacity")).fullReport();

        assertConcludes("not inductive", document);
        assertContains("Enter breaks WithinCapacity, from an unreachable state", document);
    }

    @Test
    void inductionAcceptsStrengthenedInvariant() {
        assertTrue(induct("WithinCapacity", "NeverJammed").isInductive());
    }

    @Tag("integration")
    @Test
    void inferredLemmaIsCompiledIntoTheModelAndConfirmedInductive() {
        var result =
                new InferenceCheck(
                                Turnstile.LOADED,
                                Turnstile.withLimit(SAFE),
                                List.of("WithinCapacity"),
                                PLAN)
                        .run(new Control(), _ -> {});

        assertEquals(1, result.lemmas().size());
        assertTrue(result.lemmas().getFirst().javaSource().contains("jammed"));
        assertTrue(result.confirmationReport().orElseThrow().isInductive());
    }

    @Test
    void mutationReportNamesTheClaimThatKilledAMutant() {
        var report = mutate(SAFE);

        assertFalse(report.wasInterrupted());
        assertTrue(
                report.mutantsByKiller().containsKey("WithinCapacity"),
                report.mutantsByKiller()::toString);
    }

    @Test
    void mutationTestingChecksNoMutantsOfAFailingModel() {
        var report = mutate(UNSAFE);

        assertFalse(report.originalPasses());
        assertEquals(List.of(), report.trials());
    }

    @Tag("integration")
    @Test
    void generationWritesProjectThatMatchesTheModel(@TempDir Path parent) {
        var folder = parent.resolve("turnstile");

        var result = generate(folder, new Control());

        assertEquals(GenerationResult.Status.WRITTEN, result.status());
        assertConcludes("Code matches: ", result.document());
        assertTrue(Files.exists(folder.resolve("pom.xml")));
    }

    @Test
    void cancelledGenerationWritesNothing(@TempDir Path parent) {
        var folder = parent.resolve("turnstile");
        var control = new Control();
        control.stop();

        assertEquals(GenerationResult.Status.CANCELLED, generate(folder, control).status());
        assertFalse(Files.exists(folder));
    }

    private static LivenessReport check(int limit, Plan plan) {
        return new ModelCheck(Turnstile.withLimit(limit), plan)
                .run(new Control(), Progress.Listener.SILENT);
    }

    private static ReportDocument report(LivenessReport result) {
        return new CheckDocument(result, Turnstile.LOADED, false).fullReport();
    }

    private static WalkReport simulate(int limit) {
        var walks = new WalkPlan(Seeds.of(1), 2, 10, false, WalkPlan.Choice.UNIFORM);
        return new SimulationRequest(
                        Turnstile.withLimit(limit),
                        SimulationOptions.of(walks, PLAN.maxTime()),
                        Optional.empty())
                .run(new Control(), _ -> {});
    }

    private static InductionReport induct(String... invariants) {
        return new InductionCheck(Turnstile.withLimit(SAFE), List.of(invariants), List.of(), PLAN)
                .run(new Control(), _ -> {});
    }

    private static MutationReport mutate(int limit) {
        return new MutationTesting(Turnstile.LOADED, Turnstile.withLimit(limit), false)
                .run(new Control(), Progress.Listener.SILENT, _ -> {}, _ -> {});
    }

    private static GenerationResult generate(Path folder, Control control) {
        var check = new ModelCheck(Turnstile.withLimit(SAFE), PLAN);
        var output = new CodeGeneration.OutputOptions(folder, false, false, "ironwright generate");
        return new CodeGeneration(
                        "Turnstile.java",
                        Turnstile.LOADED,
                        check,
                        Set.of(),
                        Optional.empty(),
                        output,
                        CodeGeneration.ClaimOptions.of(ClaimEvidence.NONE))
                .run(control, Progress.Listener.SILENT);
    }

    private static void assertConcludes(String beginning, ReportDocument document) {
        var conclusion = document.conclusion().getFirst().toString();
        assertTrue(conclusion.startsWith(beginning), conclusion);
    }

    /// Asserts that the rendered report contains a phrase, ignoring where its lines wrap.
    private static void assertContains(String phrase, ReportDocument document) {
        var text =
                String.join(" ", DocumentTextRenderer.UNCOLOURED.renderLines(document))
                        .replaceAll("\\s+", " ");
        assertTrue(text.contains(phrase), text);
    }
}
