package dev.ironwright.prover.system;

import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.source.Evaluator;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.StatePaths;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.util.Optional;
import java.util.Set;

/// One instance of a refinement claim, which maps one state to its specification.
record SymbolicRefinement(Evaluator evaluator, Value claimInstance) {

    Value abstractState() {
        return evaluator.call(claimInstance, Refinement.class, "abstraction");
    }

    Term mapsToInitialState() {
        var abstractState = abstractState();
        return specification()
                .anyInitialState(initial -> Equality.of(initial.shared(), abstractState));
    }

    /// Returns the condition that the specification stutters or takes one step. That suffices
    /// even if the claim allows more steps.
    Term allowsStepTo(SymbolicRefinement target, Optional<SymbolicCollection> mappedActions) {
        var source = abstractState();
        var destination = target.abstractState();
        var allowsOneStep = Terms.less(Terms.ZERO, maxSteps());
        // Additional steps are harmless in a protocol, but would weaken a specification.
        var specification = specification();
        if (mappedActions.isPresent()) {
            var actions = mappedActions.get();
            return Terms.and(
                    Terms.implies(actions.isEmpty(), Equality.of(source, destination)),
                    actions.allMatch(it ->
                            Terms.and(
                                    allowsOneStep,
                                    specification.performs(it, source, destination))));
        }
        var hasStep = hasStep(specification, source, destination);
        return Terms.or(Equality.of(source, destination), Terms.and(allowsOneStep, hasStep));
    }

    /// Returns the condition that the specification stutters, or follows the model's sequence.
    Term allowsStepsTo(SymbolicRefinement target, SequencedSteps sequence) {
        var source = abstractState();
        var destination = target.abstractState();
        var changes = Terms.not(Equality.of(source, destination));
        return Terms.not(
                Failures.and(
                        changes,
                        () -> {
                            var states =
                                    sequence.statesBetween(claimInstance, target.claimInstance);
                            return Terms.not(isPath(states, source, destination));
                        }));
    }

    private Term isPath(SymbolicCollection states, Value source, Value destination) {
        var specification = specification();
        var last = Terms.minus(states.size(), Terms.ONE);
        SymbolicCollection.Condition leadsToNext =
                index -> {
                    var state = states.elementAt(index.term());
                    var next = states.elementAt(Terms.plus(index.term(), Terms.ONE));
                    return Terms.or(Equality.of(state, next), hasStep(specification, state, next));
                };
        return Failures.and(
                Terms.and(Terms.atMost(Terms.ZERO, last), Terms.atMost(last, maxSteps())),
                () ->
                        Terms.and(
                                Equality.of(states.elementAt(Terms.ZERO), source),
                                Equality.of(states.elementAt(last), destination),
                                SymbolicCollection.indices(last).allMatch(leadsToNext)));
    }

    private Term maxSteps() {
        return evaluator.call(claimInstance, Refinement.class, "steps").term();
    }

    private static Term hasStep(TransitionSystem specification, Value source, Value destination) {
        return Terms.or(
                Values.map(
                        specification.stepNames(),
                        name ->
                                specification.anyCertainSuccessor(
                                        SymbolicState.ofSpecification(source),
                                        name,
                                        next -> Equality.of(next.shared(), destination))));
    }

    private TransitionSystem specification() {
        var specified = evaluator.call(claimInstance, Refinement.class, "specification");
        var model = Model.of(SymbolicDomains.classOf(specified.field(0)));
        var layout = TransitionSystem.layoutOf(evaluator, model, specified.field(1));
        if (!model.limits().isEmpty()
                || model.claims().stream().anyMatch(claim -> claim.is(Constraint.class))
                || layout.restrictsInitialStates()
                || !layout.roles().isEmpty()) {
            throw new UnsupportedConstructException(
                    "a specification with constraints or where conditions",
                    "State them as guards of its actions, or in its list of initial states.");
        }
        // The solver does not know that each subset has a number, so it could not choose one.
        if (model.actions().stream()
                .flatMap(action -> action.parameters().stream())
                .anyMatch(parameter -> StatePaths.rawClassOf(parameter.type()) == Set.class)) {
            throw new UnsupportedConstructException(
                    "a specification with a Set parameter", "Let each action choose one element.");
        }
        return new TransitionSystem(evaluator, model, specified.field(1), layout, false);
    }
}
