package dev.ironwright.prover;

import static dev.ironwright.prover.ComposedProofsTest.SOLVER_ONLY;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.TreeMultiset;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.Checker;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Compares the rules for recurring lemmas, choices, timed cycles and skew with the checker,
/// on random models.
@Tag("long")
class RandomRuleProofsTest {
    private static final int MODELS_PER_RULE = 60;

    static Stream<RandomRuleSource> rules() {
        var rules = RandomRuleSource.values();
        return Seeds.share(0, rules.length).mapToObj(i -> rules[i]);
    }

    @ParameterizedTest
    @MethodSource("rules")
    void noFalseClaimIsProved(RandomRuleSource rule) {
        var counts = TreeMultiset.<String>create();
        for (int i = 0; i < MODELS_PER_RULE; i++) {
            var source = rule.generate(Seeds.of(i));
            var context = "seed " + Seeds.of(i) + "\n" + source;
            var model = TestModels.load(source);
            var report = Prover.prove(model, SOLVER_ONLY, new Control(), _ -> {});
            assertTrue(
                    report.isProved() || report.findings().livenessFailure().isPresent(),
                    report.outcome() + context);
            boolean isFalse = rule.isTimed() ? breaksTwin(model) : LivenessTrap.isRefuted(model);
            assertFalse(isFalse && report.isProved(), context);
            counts.add(isFalse ? "false" : report.isProved() ? "proved" : "open");
        }
        System.out.println(rule + ": " + counts);
        assertTrue(counts.containsAll(List.of("false", "proved")), counts::toString);
    }

    private static boolean breaksTwin(Loaded model) {
        var instance = model.model().within(Map.of(), Optional.empty()).claiming(List.of("Twin"));
        var plan = Plan.DEFAULT.withWorkers(1).withDeadlock(false);
        return Checker.check(instance, plan, new Control(), _ -> {}).verdict()
                instanceof Verdict.Violated;
    }
}
