package dev.ironwright.invariants.induction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Lists;

import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.induction.domain.GlobalStateConverter;
import dev.ironwright.invariants.induction.domain.ObservedValues;
import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.invariants.induction.sample.StateSample;
import dev.ironwright.invariants.induction.solver.InductionProblem;
import dev.ironwright.invariants.induction.solver.SolverQuery;
import dev.ironwright.invariants.induction.solver.SolverResult;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// Compares the encoding of split shared variables with that of the whole record, in every state.
class SplitAgreementTest {
    private static final List<String> CLAIMS = List.of("Single", "WithHosts");
    private static final Set<String> ACTIONS = Set.of("Update", "Exchange", "Gather");

    @Test
    void splittingPreservesStepsAndClaims() {
        IntStream.range(0, 1).forEach(SplitAgreementTest::assertAgreement);
    }

    @Tag("integration")
    @Test
    void splittingPreservesEachStyleOfReadingAndWriting() {
        IntStream.range(1, TinyElements.READ_STYLES).forEach(SplitAgreementTest::assertAgreement);
    }

    @Tag("long")
    @Test
    void splittingPreservesEachCombinationOfStyles() {
        IntStream.range(
                        TinyElements.READ_STYLES,
                        TinyElements.READ_STYLES * TinyElements.WRITE_STYLES)
                .forEach(SplitAgreementTest::assertAgreement);
    }

    @Tag("integration")
    @Test
    void stepsThatUseIndexesAndKeysDoNotAccessAllElements() {
        for (int style = 0; style < 4; style++) {
            var problem = problem(style, true);
            var partSlots = problem.space().partSlots().boxed().toList();
            assertEquals(5, partSlots.size());
            for (var signature : problem.transitions().transitionsBySignature().keySet()) {
                assertTrue(
                        signature.actionName().equals("Exchange")
                                || partSlots.stream()
                                                .filter(signature.accessedSlots()::contains)
                                                .count()
                                        <= (style < 2 ? 2 : style + 1),
                        signature::toString);
            }
        }
    }

    private static InductionProblem problem(int index, boolean isSplit) {
        var bounds =
                Map.of(
                        "seed",
                        "" + Seeds.of(index),
                        "readStyle",
                        "" + index % TinyElements.READ_STYLES,
                        "writeStyle",
                        "" + index % TinyElements.WRITE_STYLES);
        var instance = Model.of(TinyElements.class).within(bounds, Optional.empty());
        var observedValues = new ObservedValues(() -> new StateSample(instance));
        assertTrue(!isSplit || observedValues.splitSharedVariables(instance));
        return new InductionProblem(instance, observedValues, InductionLimits.DEFAULT);
    }

    private static void assertAgreement(int index) {
        var whole = problem(index, false);
        var split = problem(index, true);
        var space = whole.space();
        assertEquals(space.stateCount(), split.space().stateCount());
        for (var factIds :
                Lists.cartesianProduct(
                        space.factIdsOf(0).boxed().toList(), space.factIdsOf(1).boxed().toList())) {
            var facts = new BitSet();
            factIds.forEach(facts::set);
            var state = new GlobalStateConverter(space).toGlobalState(facts, -1);
            var splitFacts = new GlobalStateConverter(split.space()).toFacts(state).orElseThrow();
            assertEquals(
                    behavior(whole, facts),
                    behavior(split, splitFacts),
                    () -> space.instance().bounds() + " in " + state);
        }
        assertEquals(brokenObligations(whole), brokenObligations(split));
    }

    /// Returns the violated claims and the steps of a state.
    private static Set<Object> behavior(InductionProblem problem, BitSet state) {
        var converter = new GlobalStateConverter(problem.space());
        var behavior = new HashSet<>();
        CLAIMS.stream()
                .filter(it -> problem.violationFormula(it).orElseThrow().holds(state))
                .forEach(behavior::add);
        problem.transitions()
                .stepsFrom(state, ACTIONS)
                .forEach(step ->
                        behavior.add(
                                List.of(
                                        step.transition().orElseThrow().signature().step(),
                                        step.stateAfter()
                                                .map(it -> converter.toGlobalState(it, -1)))));
        return behavior;
    }

    private static Set<String> brokenObligations(InductionProblem problem) {
        var broken = new TreeSet<String>();
        for (var claim : CLAIMS) {
            var violation = problem.violationFormula(claim).orElseThrow();
            for (var action : ACTIONS) {
                var query =
                        new SolverQuery(
                                List.of(violation),
                                Formula.inNextState(violation),
                                Optional.of(Set.of(action)));
                if (problem.solver().solve(query) instanceof SolverResult.Satisfiable) {
                    broken.add(claim + " after " + action);
                }
            }
        }
        return broken;
    }
}
