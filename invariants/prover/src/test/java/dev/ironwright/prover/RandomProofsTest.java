package dev.ironwright.prover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.Checker;
import dev.ironwright.protocols.StepInvariant;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// Checks with the explorer that the lemmas which are proved for random models hold.
class RandomProofsTest {
    private static final int MAX_NODES = 3;
    private static final int MAX_STATES = 2000;
    private static final int GROUP_COUNT = 4;
    private static final int CLOCK_MODELS_PER_GROUP = 6;

    /// The numbers of lemmas that were proved, and that the solver had to reject.
    private record LemmaCounts(long proved, long rejectedBySolver) {}

    @Tag("integration")
    @Test
    void provedLemmasHoldInAFewRandomModels() {
        var counts = checkModels(0, 3);
        assertTrue(counts.proved + counts.rejectedBySolver > 0, counts::toString);
    }

    /// A share consists of whole groups, because each group must reach several outcomes.
    static IntStream groups() {
        return Seeds.share(0, GROUP_COUNT);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("groups")
    void provedLemmasHoldInManyRandomModels(int group) {
        int modelCount = Math.ceilDiv(Integer.getInteger("proofs.models", 64), GROUP_COUNT);
        var counts = checkModels(group * modelCount, modelCount);
        System.out.println("group " + group + ": " + counts);
        int lemmaCount = modelCount * RandomProvableSource.LEMMA_COUNT;
        assertTrue(counts.proved > lemmaCount / 8, counts::toString);
        assertTrue(counts.rejectedBySolver > lemmaCount / 8, counts::toString);
    }

    @Tag("integration")
    @Test
    void provedLemmasHoldInARandomModelWithClocks() {
        assertEquals(RandomProvableSource.LEMMA_COUNT, checkClockModels(0, 1).size());
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("groups")
    void provedLemmasHoldInManyRandomModelsWithClocks(int group) {
        var counts = checkClockModels(group * CLOCK_MODELS_PER_GROUP, CLOCK_MODELS_PER_GROUP);
        System.out.println("clock group " + group + ": " + counts);
        assertTrue(
                counts.containsAll(List.of("proved", "false, but not in a sample")),
                counts::toString);
    }

    private static Multiset<String> checkClockModels(int firstModel, int modelCount) {
        var counts = TreeMultiset.<String>create();
        for (int i = firstModel; i < firstModel + modelCount; i++) {
            var source = RandomClockSource.safetyOf(Seeds.of(i));
            var context = "seed " + Seeds.of(i) + "\n" + source;
            var model = TestModels.load(source);
            var report = proveAndCheck(model, "Trivial", context);
            for (int lemma = 0; lemma < RandomProvableSource.LEMMA_COUNT; lemma++) {
                var name = "Lemma" + lemma;
                boolean isOfSteps = model.model().claim(name).orElseThrow().is(StepInvariant.class);
                if (isOfSteps
                        ? proveAndCheck(model, name, context).isProved()
                        : report.provedClaims().contains(name)) {
                    counts.add("proved");
                } else if (check(model, List.of(name), 2) instanceof Verdict.Violated) {
                    counts.add(
                            isOfSteps || report.isKnownToBeFalse(name)
                                    ? "false"
                                    : "false, but not in a sample");
                } else {
                    counts.add("open");
                }
            }
        }
        return counts;
    }

    /// Attempts a claim with all lemmas, and checks those that are proved.
    private static ProofReport proveAndCheck(Loaded model, String claim, String context) {
        var request =
                ProofRequest.DEFAULT.withProperties(List.of(claim)).withCounterexampleSearch(false);
        var report = Prover.prove(model, request, new Control(), _ -> {});
        assertFalse(
                report.outcome() instanceof ProofOutcome.Unsupported, report.outcome() + context);
        var omissionReasons = report.omittedClaims().values();
        assertFalse(
                omissionReasons.stream().anyMatch(reason -> reason.startsWith("not supported")),
                omissionReasons + context);
        for (int nodeCount = 1; report.isProved() && nodeCount <= MAX_NODES; nodeCount++) {
            assertNoViolation(model, report.provedClaims(), nodeCount, context);
        }
        return report;
    }

    private static LemmaCounts checkModels(int firstModel, int modelCount) {
        long provedCount = 0;
        long rejectedCount = 0;
        for (int i = firstModel; i < firstModel + modelCount; i++) {
            var source = RandomProvableSource.of(Seeds.of(i));
            var context = "seed " + Seeds.of(i) + "\n" + source;
            var model = TestModels.load(source);
            var report = proveAndCheck(model, "Trivial", context);
            assertTrue(report.isProved(), report.outcome() + context);
            assertFalse(report.testedContractsOf("NeedsAContract").isEmpty(), context);
            var omissionReasons = report.omittedClaims().values();
            provedCount += report.provedClaims().size() - 2;
            rejectedCount +=
                    omissionReasons.stream()
                            .filter(reason -> reason.startsWith("not proved"))
                            .count();
        }
        return new LemmaCounts(provedCount, rejectedCount);
    }

    private static Verdict check(Loaded model, List<String> claimNames, int nodeCount) {
        var settings =
                Map.of(
                        "nodes",
                        Integer.toString(nodeCount),
                        "key",
                        Integer.toString(RandomProvableSource.UNSAMPLED_KEY));
        return Checker.check(
                        model.model().within(settings, Optional.empty()).claiming(claimNames),
                        Plan.DEFAULT.withWorkers(1).withDeadlock(false).withMaxStates(MAX_STATES),
                        new Control(),
                        _ -> {})
                .verdict();
    }

    private static void assertNoViolation(
            Loaded model, List<String> claimNames, int nodeCount, String context) {
        var verdict = check(model, claimNames, nodeCount);
        boolean overflows =
                verdict instanceof Verdict.Failed(var error, var _)
                        && error.what().contains("overflow");
        assertTrue(
                verdict instanceof Verdict.Holds
                        || verdict instanceof Verdict.HoldsWithin
                        || overflows,
                () -> verdict + " with " + nodeCount + " nodes, " + context);
    }
}
