package dev.ironwright.invariants.induction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.util.concurrent.Uninterruptibles;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.induction.budget.TimeBudget;
import dev.ironwright.invariants.induction.inference.InferenceOutcome;
import dev.ironwright.invariants.induction.inference.InferenceRequest;
import dev.ironwright.invariants.induction.inference.InvariantInferrer;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Tests that work limits stop induction and inference, independently of timing.
@Tag("integration")
class WorkBudgetTest {
    private static final Plan PLAN = Plan.DEFAULT.withWorkers(1).withMaxStates(5_000);
    private static final List<String> PROPERTIES = List.of("OneHas");

    private static Instance permit() {
        return Model.of(Permit.class).within(Map.of(), Optional.empty()).claiming(PROPERTIES);
    }

    /// Returns each progress message with the work done until then, followed by the lemmas.
    private static List<String> inferenceLog(InductionLimits limits, Duration pause) {
        var log = new ArrayList<String>();
        var budget = new TimeBudget(limits, new Control());
        var inferrer =
                new InvariantInferrer(
                        permit(),
                        new InferenceRequest(PROPERTIES, limits, PLAN, _ -> true),
                        budget,
                        Set.of(),
                        progress -> {
                            log.add(progress + " " + budget.spentWork());
                            Uninterruptibles.sleepUninterruptibly(pause);
                        });
        HangGuard.runWithWatchdog(PLAN.stepTime(), budget, inferrer::run);
        var outcome =
                assertInstanceOf(InferenceOutcome.Inductive.class, inferrer.bestOutcomeSoFar());
        outcome.lemmas().forEach(lemma -> log.add(lemma.javaSource()));
        log.add("minimal: " + outcome.evidence().isMinimal());
        return log;
    }

    @Test
    void slowRunDoesTheSameWorkAndFindsTheSameLemmas() {
        var log = inferenceLog(InductionLimits.DEFAULT, Duration.ZERO);
        assertEquals("minimal: true", log.getLast());
        assertEquals(log, inferenceLog(InductionLimits.DEFAULT, Duration.ofMillis(10)));
    }

    @Test
    void optionalPhasesStopAtTheSamePointInASlowRun() {
        var limits = InductionLimits.DEFAULT.plannedFor(Duration.ofMillis(5));
        var log = inferenceLog(limits, Duration.ZERO);
        assertEquals("minimal: false", log.getLast());
        assertEquals(log, inferenceLog(limits, Duration.ofMillis(10)));
    }

    @Test
    void workLimitLeavesObligationsUndecidedUntilItSufficesToRefuteThem() {
        assertFalse(decide(1).isRefuted());
        for (long work = 1; ; work *= 4) {
            var report = decide(work);
            assertFalse(report.isInductive());
            if (report.isRefuted()) {
                return;
            }
            assertEquals(
                    Set.of("the work limit was reached. Choose smaller bounds"),
                    report.undecidedByReason().keySet());
        }
    }

    private static InductionReport decide(long maxWork) {
        var request =
                new InductionRequest(
                        PROPERTIES, List.of(), InductionLimits.DEFAULT.withMaxWork(maxWork), PLAN);
        return Induction.decide(permit(), request, new Control(), Induction.Listener.SILENT);
    }

    @Test
    void workLimitEndsAnInference() {
        var request =
                new InferenceRequest(
                        PROPERTIES, InductionLimits.DEFAULT.withMaxWork(10_000), PLAN, _ -> true);
        var outcome =
                assertInstanceOf(
                        InferenceOutcome.Unknown.class,
                        Induction.infer(permit(), request, new Control(), _ -> {}));
        assertTrue(outcome.reason().startsWith("the work limit"), outcome::reason);
    }
}
