package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Lasso;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.LivenessChecker;
import dev.ironwright.invariants.liveness.LivenessReport;
import dev.ironwright.invariants.liveness.LivenessVerdict;
import dev.ironwright.invariants.liveness.ProofChainReport;
import dev.ironwright.invariants.liveness.ProofLinkReport;
import dev.ironwright.protocols.loader.Loader;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Checks the expected liveness verdicts of the samples.
class LivenessTest {

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    philosophers | philosophers=4;rightHanded=true;fair=WEAK | liveness | 29
                    philosophers | philosophers=4;rightHanded=true;fair=STRONG | holds | 29
                    philosophers | philosophers=4;rightHanded=true;fair=NONE | holds | 29
                    peterson | fair=true | holds | 42
                    ring-election | fair=true | holds | 27
                    ring-election | ids=3,1,4,2,5;fair=true | holds | 293
                    token-termination | fair=true | holds | 302
                    token-termination | nodes=4;fair=true | holds |
                    alternating-bit | fair=true | holds-within | 240
                    lock | fair=true | holds | 11
                    two-phase-commit | fair=true | holds | 288
                    iron-kv:lossy | keys=1 | holds-within | 2689
                    iron-kv:lossy | keys=1,2 | holds-within | 20897
                    """,
            delimiter = '|')
    void sampleHasExpectedLivenessVerdictAndStateCount(
            String model, String settings, String verdict, @Nullable Long states) {
        var report = check(model, settings);
        assertEquals(verdict, report.report().verdict().label());
        if (states != null) {
            assertEquals(states, report.report().census().distinct());
        }
    }

    @Test
    void livenessUnderAStateConstraintIsReportedAsHoldingOnlyWithinIt() {
        var verdict = check("alternating-bit", "fair=true").report().verdict();
        assertTrue(
                verdict instanceof Verdict.HoldsWithin(var limit, var _, var _)
                        && limit == Verdict.Limit.CONSTRAINT);
    }

    @Test
    void lassoIsShortAndReportsHowFairnessIsSatisfied() {
        var lasso = lasso("philosophers", "philosophers=4;rightHanded=true;fair=WEAK");
        assertEquals(7, lasso.trace().length());
        assertEquals(lasso.trace().last(), lasso.trace().states().get(lasso.loop()));
        assertTrue(
                lasso.duties().stream()
                        .anyMatch(duty ->
                                duty.condition().equals("weakly fair Take1 of philosopher0")
                                        && duty.how() == Lasso.Met.DISABLED));
    }

    @Test
    void counterexampleStuttersWhenNoFairActionIsEnabled() {
        assertTrue(lasso("peterson:dawdles", "").stutters());
    }

    @Tag("integration")
    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    lock:goes-nowhere,                   GAP
                    two-phase-commit:waits-for-somebody, DISABLED
                    ring-election:reads-no-mail,         UNFAIR
                    token-termination:stays-black,       BACK
                    iron-kv:gives-up,                    STARVED
                    iron-kv:acks-once,                   STARVED
                    iron-kv:hears-no-ack,                NO_HELP
                    iron-rsl:hides-its-suspicion,        DISABLED
                    iron-rsl:needs-everybody,            DISABLED
                    leader-lease:lends-for-longer,       LATE
                    """)
    void invalidStepOfALivenessProofIsReportedWithItsKindOfFlaw(
            String model, ProofLinkReport.FlawKind kind) {
        var flaws =
                check(model, "").claimResults().stream()
                        .flatMap(claim -> claim.chainReports().stream())
                        .flatMap(chain -> chain.linkReports().stream())
                        .flatMap(link -> link.flaws().stream())
                        .map(ProofLinkReport.Flaw::kind)
                        .toList();
        assertTrue(flaws.contains(kind), flaws::toString);
    }

    /// Never resending breaks both links. Acknowledging only once breaks the last link only.
    @Tag("integration")
    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    iron-kv:gives-up,     false, false
                    iron-kv:acks-once,    true,  false
                    iron-kv:hears-no-ack, true,  false
                    iron-kv:lossy,        true,  true
                    """)
    void seededBugInvalidatesExactlyTheExpectedStepsOfTheLivenessProof(
            String model, boolean taken, boolean acked) {
        var links =
                check(model, "keys=1").claimResults().stream()
                        .flatMap(claim -> claim.chainReports().stream())
                        .map(ProofChainReport::linkReports)
                        .filter(all -> all.getFirst().stateCount() > 0)
                        .findFirst()
                        .orElseThrow();
        assertEquals(List.of(taken, acked), links.stream().map(ProofLinkReport::isValid).toList());
    }

    @Tag("integration")
    @ParameterizedTest
    @ValueSource(strings = {"two-phase-commit:waits-for-somebody", "iron-rsl:forgets-the-requests"})
    void invalidLivenessProofIsReportedAsABrokenProofRatherThanAViolation(String model) {
        var claim = check(model, "").claimResults().getFirst();
        assertTrue(claim.verdict() instanceof LivenessVerdict.BrokenProofChain);
    }

    @Tag("integration")
    @Test
    void livenessProofStepThatDependsOnClocksIsReportedAsTimeDependent() {
        var timings =
                check("leader-lease:in-time", "").claimResults().getFirst().chainReports().stream()
                        .map(ProofChainReport::linkReports)
                        .filter(links -> links.getFirst().stateCount() > 0)
                        .findFirst()
                        .orElseThrow()
                        .stream()
                        .map(link -> link.timeDependence().orElseThrow())
                        .toList();
        assertEquals(
                List.of("it waits for clock ticks (at most 2 ticks)", "its step reads a clock"),
                timings);
        var untimed =
                check("lock", "fair=true")
                        .claimResults()
                        .getFirst()
                        .chainReports()
                        .get(1)
                        .linkReports();
        assertTrue(untimed.stream().allMatch(link -> link.timeDependence().isEmpty()));
    }

    @Tag("long")
    @Test
    void ironRslViewChangeIsLiveAndEveryStepOfItsProofIsValid() {
        var report = check("iron-rsl:next-leader", "");
        assertEquals("holds", report.report().verdict().label());
        var chain = report.claimResults().getFirst().chainReports().getFirst();
        assertTrue(chain.areAllLinksValid());
        assertEquals(
                26, chain.linkReports().stream().filter(link -> link.stateCount() > 0).count());
    }

    @Test
    void validLivenessProofReportsTheFairnessAssumptionOfEachStep() {
        var chains = check("lock", "fair=true").claimResults().getFirst().chainReports();
        assertTrue(chains.stream().allMatch(ProofChainReport::areAllLinksValid));
        assertEquals(
                List.of("weak fairness of Grant", "fair delivery"),
                chains.get(1).linkReports().stream()
                        .flatMap(link -> link.coveringFairness().stream())
                        .toList());
    }

    private static Lasso lasso(String model, String settings) {
        var verdict = check(model, settings).report().verdict();
        return ((Verdict.NotLive) verdict).lasso();
    }

    private static LivenessReport check(String model, String settings) {
        var loaded = Loader.load(model);
        Map<String, String> all = new TreeMap<>();
        loaded.variant().ifPresent(variant -> all.putAll(variant.settings()));
        for (var setting : settings.isEmpty() ? new String[0] : settings.split(";")) {
            var nameAndValue = setting.split("=", 2);
            all.put(nameAndValue[0], nameAndValue[1]);
        }
        var goals = loaded.variant().map(variant -> variant.goals()).orElse(List.of());
        var instance = loaded.model().aiming(goals).within(all, Optional.empty());
        var plan = Plan.DEFAULT.withWorkers(1).withDeadlock(false);
        return LivenessChecker.check(instance, plan, new Control(), Progress.Listener.SILENT);
    }
}
