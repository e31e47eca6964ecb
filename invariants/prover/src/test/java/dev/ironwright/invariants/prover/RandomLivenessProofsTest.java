package dev.ironwright.invariants.prover;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.LivenessChecker;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// Compares liveness proofs with the bounded search for lassos, on random models.
class RandomLivenessProofsTest {
    private static final int MAX_HOSTS = 3;
    private static final int MAX_STATES = 3000;
    private static final int BATCH_SIZE = 50;

    @Tag("integration")
    @Test
    void noFalseClaimOfAFewModelsIsProved() {
        assertEquals(5, compare(0, 5).size());
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9})
    void noFalseClaimOfManyModelsIsProved(int batch) {
        var counts = compare(batch * BATCH_SIZE, BATCH_SIZE);
        System.out.println("batch " + batch + ": " + counts);
        assertTrue(counts.containsAll(List.of("false", "proved")), counts::toString);
    }

    private static Multiset<String> compare(int first, int count) {
        var counts = TreeMultiset.<String>create();
        for (int i = first; i < first + count; i++) {
            var source = RandomLiveSource.of(Seeds.of(i));
            var context = "seed " + Seeds.of(i) + "\n" + source;
            var model = TestModels.load(source);
            var request =
                    ProofRequest.DEFAULT
                            .withLiveness(true)
                            .withKeptMaximums(List.of("hosts"))
                            .withCounterexampleSearch(false);
            var report =
                    assertDoesNotThrow(
                            () -> Prover.prove(model, request, new Control(), _ -> {}), context);
            assertTrue(
                    report.isProved() || report.findings().livenessFailure().isPresent(),
                    report.outcome() + context);
            boolean isFalse =
                    IntStream.rangeClosed(1, MAX_HOSTS).anyMatch(hosts -> isViolated(model, hosts));
            assertFalse(isFalse && report.isProved(), context);
            counts.add(isFalse ? "false" : report.isProved() ? "proved" : "open");
        }
        return counts;
    }

    private static boolean isViolated(Loaded model, int hosts) {
        var instance =
                model.model().within(Map.of("hosts", Integer.toString(hosts)), Optional.empty());
        var plan = Plan.DEFAULT.withWorkers(1).withDeadlock(false).withMaxStates(MAX_STATES);
        var verdict =
                LivenessChecker.check(instance, plan, new Control(), _ -> {}).report().verdict();
        return verdict instanceof Verdict.NotLive || verdict instanceof Verdict.BrokenLink;
    }
}
