package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.ironwright.explorer.Control;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.prover.ProofFindings;
import dev.ironwright.prover.ProofOutcome;
import dev.ironwright.prover.ProofReport;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.prover.Prover;
import dev.ironwright.prover.liveness.Remark;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Proves the time bound of IronRSL, and shows that its lemmas give no tighter one.
@Tag("long")
class IronRslDeadlinesTest {
    private static final String PHASE_1_BOUND = "timerStart(leader) + 2L * maxDelay()";

    private static ProofReport prove(Loaded model, ProofRequest request) {
        return Prover.prove(model, request, new Control(), _ -> {});
    }

    @Test
    void slotsOfTheUnchangedSampleAreExecutedInTime() {
        var request = ProofRequest.DEFAULT.withProperties(List.of("ViewExecutesInTime"));

        var report = prove(Loader.load("iron-rsl"), request);

        assertEquals(new ProofOutcome.Proved(), report.outcome());
        assertEquals(Map.of("scheduler", "free", "fair", "true"), report.findings().fixedBounds());
        assertFalse(report.coversAnyClock());
        report.findings()
                .livenessProofs()
                .forEach(it -> assertEquals(Optional.empty(), it.remarkOf(Remark.Kind.NO_WITNESS)));
        assertEquals(
                List.of("CloseClocks", "LiveQuorum", "RegularHeartbeats", "Synchrony", "TakePart"),
                report.findings().livenessProofs().stream()
                        .flatMap(it -> it.assumptions().stream())
                        .map(ClaimType::name)
                        .distinct()
                        .sorted()
                        .toList());
    }

    /// Unlike the default bounds, these satisfy the assumptions.
    @Test
    void someExecutionNeedsTheWholeBoundOfPhase1() {
        var settings = Map.of("clientsListen", "true", "heartbeats", "0,1", "maxIntegerVal", "30");
        var request =
                ProofRequest.DEFAULT
                        .withProperties(List.of("Phase1EndsInTime"))
                        .withFixedBounds(settings);
        var report =
                prove(
                        EditedSamples.load(
                                "iron-rsl",
                                PHASE_1_BOUND,
                                "$0 - 1",
                                "view() { return new Ballot(1, 1);",
                                "view() { return new Ballot(1, 0);"),
                        request);

        var violation = assertInstanceOf(ProofOutcome.Violated.class, report.outcome());
        assertEquals(Optional.of("Phase1EndsInTime"), violation.claimName());
    }

    /// Each edit breaks one claim. The last two make a replica's timers one tick late.
    @Test
    void tighterBoundsAndLateTimersAreNotProved() {
        var model =
                EditedSamples.load(
                        "iron-rsl",
                        "heartbeatWait(bounds) + maxPeriod() + maxDelay()",
                        "$0 - 1",
                        "clock < self.nextHeartbeatTime()",
                        "$0 + 1",
                        "clock >= deadline",
                        "$0 + 1");
        var broken = List.of("FollowsInTime", "HeartbeatIsInTime", "NominatesInTime");
        var request =
                ProofRequest.DEFAULT
                        .withProperties(Values.append(broken, "Phase1EndsInTime"))
                        .withAssumedLemmas(true)
                        .withCounterexampleSearch(false);

        var failures = prove(model, request).findings().livenessFailures();

        assertEquals(
                Set.copyOf(broken),
                Set.copyOf(Values.map(failures, ProofFindings.LivenessFailure::claim)));
    }
}
