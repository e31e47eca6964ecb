package dev.ironwright.invariants.induction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.induction.counterexample.RelevantStatePart;
import dev.ironwright.invariants.induction.domain.GlobalStateConverter;
import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.induction.domain.ObservedValues;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.invariants.induction.learner.JavaSourceFormatter;
import dev.ironwright.invariants.induction.lemma.LemmaFinder;
import dev.ironwright.invariants.induction.lemma.LemmaLanguage;
import dev.ironwright.invariants.induction.sample.StateSample;
import dev.ironwright.invariants.induction.solver.InductionProblem;
import dev.ironwright.invariants.induction.solver.SolverResult;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Tests induction and lemmas on shared variables that are too large as a whole.
class SplitVariablesTest {

    private final Instance instance = Model.of(Marks.class).within(Map.of(), Optional.empty());
    private final StateSample sample = new StateSample(instance);
    private final ObservedValues observedValues = new ObservedValues(() -> sample);

    private ObligationOutcome consecution(String claim) {
        var request =
                new InductionRequest(
                        List.of(claim),
                        List.of(),
                        InductionLimits.DEFAULT,
                        Plan.DEFAULT.withWorkers(1));
        return Induction.decide(instance, request, new Control(), Induction.Listener.SILENT)
                .consecutionResults()
                .stream()
                .filter(it -> it.invariantName().equals(claim))
                .findFirst()
                .orElseThrow()
                .outcome();
    }

    @Test
    void largeListsAreSplitInsteadOfRestricted() {
        var problem =
                InductionProblem.withLargestDomains(
                        instance, observedValues, InductionLimits.DEFAULT);
        assertEquals(Math.powExact(12L, 6), problem.space().stateCount().longValueExact());
        assertEquals(6 * 12, problem.transitions().transitionCount("Advance"));
        var violation = problem.violationFormula("NotAhead").orElseThrow();
        assertTrue(
                problem.solver()
                                .solve(
                                        problem.stepQuery(
                                                List.of(violation), Formula.inNextState(violation)))
                        instanceof SolverResult.Unsatisfiable);
    }

    @Test
    void counterexampleNamesOnlyTheElementsThatMatter() {
        var names = new ArrayList<String>();
        if (consecution("NeverSavesTwo") instanceof ObligationOutcome.Broken(var found)) {
            found.relevantParts()
                    .forEach(it -> names.add(((RelevantStatePart.RequiredValue) it).displayName()));
        }
        assertEquals(
                1,
                names.stream().filter(it -> it.startsWith("shared.(term, saved)[")).count(),
                names::toString);
    }

    @Test
    void lemmaQuantifiesOverTheKeysOfParallelCollections() {
        var problem =
                InductionProblem.withLargestDomains(
                        instance, observedValues, InductionLimits.DEFAULT);
        var space = problem.space();
        var bounds = (Marks.Bounds) instance.bounds();
        var ahead =
                new Marks.Cluster(
                        List.of(1, 0, 0, 0, 0, 0),
                        Values.mapOf(bounds.ids(), id -> id == 0 ? 2 : 0),
                        bounds);
        var state =
                new GlobalStateConverter(space)
                        .toFacts(
                                new GlobalState(
                                        List.of(), List.of(), Optional.of(ahead), Optional.empty()))
                        .orElseThrow();
        var formatter = new JavaSourceFormatter(Marks.class, _ -> true);
        var lemma =
                new LemmaFinder(
                                space,
                                List.of(sample),
                                formatter,
                                LemmaLanguage.SIMPLEST_FIRST.getFirst())
                        .findLemmaExcluding(space, state, state)
                        .orElseThrow();
        assertTrue(lemma.violationFormula(space).holds(state));
        var source = lemma.recordSource("Lemma");
        for (var text : List.of("@In(\"ids\") int id", "term().get(id)", "saved().get(id)")) {
            assertTrue(source.contains(text), source);
        }
        assertFalse(source.contains("allMatch"), source);
    }

    @Test
    void recordWhoseConstructorReadsElementsIsNotSplit() {
        var validating =
                Model.of(Marks.class).within(Map.of("validates", "true"), Optional.empty());
        var values = new ObservedValues(() -> new StateSample(validating));
        assertTrue(values.splitSharedVariables(validating));
        assertThrows(InductionException.class, () -> new StateSpace(validating, values, 100));
    }

    @Test
    void addedValuesAreNotReportedAsObserved() {
        var bounds = (Marks.Bounds) instance.bounds();
        observedValues.addToDomains(new Marks.Cluster(bounds.ids(), Map.of(), bounds));
        var description =
                new StateSpace(instance, observedValues, 0)
                        .derivedDomains()
                        .getFirst()
                        .valuesDescription();
        assertTrue(description.contains("16 observed values and 1 added"), description);
    }
}
