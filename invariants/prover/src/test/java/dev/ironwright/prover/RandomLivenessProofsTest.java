package dev.ironwright.prover;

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
import dev.ironwright.protocols.Assumed;
import dev.ironwright.protocols.Proof;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Compares liveness proofs with the bounded search for lassos, on random models. Also tests that
/// no [Weakening] proves a violated claim.
class RandomLivenessProofsTest {
    private static final int MAX_HOSTS = 3;
    private static final int MAX_STATES = 3000;
    private static final int BATCH_SIZE = 50;
    private static final int WEAKENED_BATCH_SIZE = 12;
    private static final int MODELS_PER_CLOCK_RULE = 40;

    @Tag("integration")
    @Test
    void noFalseClaimOfAFewModelsIsProved() {
        assertEquals(5, compare(RandomLiveSource::of, 0, 5).size());
    }

    /// A share consists of whole batches, because each batch must reach several outcomes.
    static IntStream batches() {
        return Seeds.share(0, 10);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("batches")
    void noFalseClaimOfManyModelsIsProved(int batch) {
        var counts = compare(RandomLiveSource::of, batch * BATCH_SIZE, BATCH_SIZE);
        System.out.println("batch " + batch + ": " + counts);
        assertTrue(counts.containsAll(List.of("false", "proved")), counts::toString);
    }

    @Tag("integration")
    @Test
    void noFalseClaimOfAFewComposedProofsIsProved() {
        assertEquals(5 * 3, compareComposed(0, 5).size());
    }

    static IntStream composedBatches() {
        return Seeds.share(0, 6);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("composedBatches")
    void noFalseClaimOfManyComposedProofsIsProved(int batch) {
        var counts = compareComposed(batch * BATCH_SIZE, BATCH_SIZE);
        System.out.println("composed batch " + batch + ": " + counts);
        assertTrue(
                counts.containsAll(
                        List.of(
                                "false",
                                "proved",
                                "proved from lemmas",
                                "proved under assumptions")),
                counts::toString);
    }

    @Tag("integration")
    @ParameterizedTest
    @EnumSource
    void noFalseClaimOfAModelWithClocksIsProved(RandomClockSource.Rule rule) {
        assertEquals(1, compare(seed -> RandomClockSource.livenessOf(rule, seed), 0, 1).size());
    }

    static Stream<RandomClockSource.Rule> clockRules() {
        var rules = RandomClockSource.Rule.values();
        return Seeds.share(0, rules.length).mapToObj(i -> rules[i]);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("clockRules")
    void noFalseClaimOfManyModelsWithClocksIsProved(RandomClockSource.Rule rule) {
        var counts =
                compare(seed -> RandomClockSource.livenessOf(rule, seed), 0, MODELS_PER_CLOCK_RULE);
        System.out.println(rule + ": " + counts);
        assertTrue(counts.containsAll(List.of("false", "proved")), counts::toString);
    }

    @Tag("extended")
    @Test
    void noWeakeningProvesTheViolatedClaimOfOneModel() {
        var violated =
                IntStream.range(0, BATCH_SIZE).filter(it -> weaken(it, 1).contains("violated"));
        assertTrue(violated.findFirst().isPresent());
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("composedBatches")
    void noWeakeningProvesTheViolatedClaimsOfManyModels(int batch) {
        var counts = weaken(batch * WEAKENED_BATCH_SIZE, WEAKENED_BATCH_SIZE);
        System.out.println("weakened batch " + batch + ": " + counts);
        assertTrue(counts.contains("violated"), counts::toString);
    }

    /// Every other model has a stated proof, with lemmas and assumptions.
    private static Multiset<String> weaken(int first, int count) {
        var counts = TreeMultiset.<String>create();
        var request = ComposedProofsTest.SOLVER_ONLY.withKeptMaximums(List.of("hosts"));
        for (int i = first; i < first + count; i++) {
            long seed = Seeds.of(i);
            var source = i % 2 == 0 ? RandomLiveSource.of(seed) : RandomLiveSource.composedOf(seed);
            if (!isViolated(TestModels.load(source), "Goal")) {
                continue;
            }
            counts.add("violated");
            for (var it : Weakening.allOf(source)) {
                assertFalse(
                        TestModels.prove(it.source(), request).isProved(),
                        "seed " + seed + "\n" + it);
                counts.add(it.weakening().name());
            }
        }
        return counts;
    }

    /// Compares each claim whose proof, and those of its lemmas, left nothing open.
    private static Multiset<String> compareComposed(int first, int count) {
        var counts = TreeMultiset.<String>create();
        for (int i = first; i < first + count; i++) {
            var source = RandomLiveSource.composedOf(Seeds.of(i));
            var context = "seed " + Seeds.of(i) + "\n" + source;
            var model = TestModels.load(source);
            var open =
                    Values.map(
                            prove(model, context).findings().livenessFailures(),
                            ProofFindings.LivenessFailure::claim);
            for (var name : List.of("Starts", "Ends", "Goal")) {
                var claim = model.model().claim(name).orElseThrow();
                var lemmas =
                        Stream.of(claim.record().getAnnotationsByType(Proof.class)[0].uses())
                                .filter(it -> !it.isAnnotationPresent(Assumed.class))
                                .map(Class::getSimpleName)
                                .toList();
                boolean isProved = Collections.disjoint(open, Values.append(lemmas, name));
                boolean isFalse = isViolated(model, name);
                assertFalse(isFalse && isProved, name + ", " + context);
                var kind =
                        !lemmas.isEmpty()
                                ? " from lemmas"
                                : claim.assumptions().isEmpty() ? "" : " under assumptions";
                counts.add(isFalse ? "false" : isProved ? "proved" + kind : "open");
            }
        }
        return counts;
    }

    private static ProofReport prove(Loaded model, String context) {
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
        return report;
    }

    private static Multiset<String> compare(LongFunction<String> generator, int first, int count) {
        var counts = TreeMultiset.<String>create();
        for (int i = first; i < first + count; i++) {
            var source = generator.apply(Seeds.of(i));
            var context = "seed " + Seeds.of(i) + "\n" + source;
            var model = TestModels.load(source);
            var report = prove(model, context);
            boolean isFalse = isViolated(model, "Goal");
            assertFalse(isFalse && report.isProved(), context);
            counts.add(isFalse ? "false" : report.isProved() ? "proved" : "open");
        }
        return counts;
    }

    private static boolean isViolated(Loaded model, String claim) {
        return IntStream.rangeClosed(1, MAX_HOSTS)
                .anyMatch(hosts -> isViolated(model, claim, hosts));
    }

    private static boolean isViolated(Loaded model, String claim, int hosts) {
        var instance =
                model.model()
                        .within(Map.of("hosts", Integer.toString(hosts)), Optional.empty())
                        .claiming(List.of(claim));
        var plan = Plan.DEFAULT.withWorkers(1).withDeadlock(false).withMaxStates(MAX_STATES);
        var verdict =
                LivenessChecker.check(instance, plan, new Control(), _ -> {}).report().verdict();
        return verdict instanceof Verdict.NotLive || verdict instanceof Verdict.BrokenLink;
    }
}
