package dev.ironwright.invariants.induction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.induction.inference.InferenceOutcome;
import dev.ironwright.invariants.induction.inference.InferenceRequest;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Infers invariants of small models, and checks the results by enumerating states.
class InferenceTest {

    private static InferenceOutcome infer(
            Instance instance, Control control, String... properties) {
        var request =
                new InferenceRequest(
                        List.of(properties),
                        InductionLimits.DEFAULT,
                        Plan.DEFAULT.withWorkers(1).withMaxStates(5_000),
                        _ -> true);
        return Induction.infer(instance, request, control, _ -> {});
    }

    private static Instance instance(Class<?> type) {
        return Model.of(type).within(Map.of(), Optional.empty());
    }

    @Test
    void eachInferredLemmaComesWithCounterexampleThatJustifiesIt() {
        var found =
                assertInstanceOf(
                        InferenceOutcome.Inductive.class,
                        infer(instance(Permit.class), new Control(), "OneHas"));
        assertEquals("PassImpliesHostNotHas", found.lemmas().getFirst().name());
        assertTrue(
                found.lemmas().size() <= 3, "one pass is in flight: one source, one destination");
        assertEquals(List.of("Pass"), found.singleCopyMessages());
        for (var lemma : found.lemmas()) {
            var breach = lemma.excludedCounterexample().orElseThrow();
            assertTrue(
                    found.dependencies().get(breach.claimName()).contains(lemma.name()),
                    found::toString);
            assertEquals(2, breach.trace().length());
        }
        assertTrue(found.evidence().inductiveInstances().size() > 1);
        var learned =
                found.evidence().trainingExplorations().stream()
                        .map(it -> it.instance().bounds())
                        .toList();
        assertFalse(found.evidence().validationExplorations().isEmpty());
        for (var each : found.evidence().validationExplorations()) {
            assertFalse(learned.contains(each.instance().bounds()));
            assertEquals(List.of(), each.violatedClaims());
        }
    }

    @Test
    void lemmaRelatesCountersThatChangeInStep() {
        var found =
                assertInstanceOf(
                        InferenceOutcome.Inductive.class,
                        infer(instance(CountedStack.class), new Control(), "ZeroMeansEmpty"));
        assertTrue(
                found.lemmas().stream()
                        .anyMatch(it -> it.comment().equals("`host.items.size() == host.count`.")),
                () ->
                        Values.map(found.lemmas(), InferenceOutcome.InferredLemma::comment)
                                .toString());
    }

    @Test
    void anInductivePropertyNeedsNoLemma() {
        var instance = instance(Ring.class);
        var found =
                assertInstanceOf(
                        InferenceOutcome.Inductive.class, infer(instance, new Control(), "Idle"));
        assertEquals(List.of(), found.lemmas());
    }

    @Test
    void violatedPropertyIsReportedWithTrace() {
        var instance = instance(Ring.class);
        var found =
                assertInstanceOf(
                        InferenceOutcome.Violated.class,
                        infer(instance, new Control(), "OneHolder"));
        assertEquals(
                new SuccessorGenerator(instance).initialStates().getFirst(),
                found.trace().initial());
        assertTrue(
                new StateClaims(instance.claiming(List.of("OneHolder")))
                        .violation(found.trace().last())
                        .isPresent());
    }

    @Tag("integration")
    @Test
    void noInvariantIsInferredForUnboundedCounter() {
        var found =
                assertInstanceOf(
                        InferenceOutcome.NoInvariant.class,
                        infer(instance(Unlimited.class), new Control(), "Positive"));
        assertEquals(InductionReport.TYPE_INVARIANT_NAME, found.counterexample().claimName());
    }

    @Test
    void aCancelledInferenceIsUnknown() {
        var control = new Control();
        control.stop();
        assertEquals(
                new InferenceOutcome.Unknown("the check was interrupted", Optional.empty()),
                infer(instance(Permit.class), control, "OneHas"));
    }
}
