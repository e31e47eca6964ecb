package dev.ironwright.reports.explain;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.tables.StateVectorCodec;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.FailingBinding;
import dev.ironwright.invariants.claims.monitor.ClaimMonitor;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Final;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.Ghosts;
import dev.ironwright.protocols.HostGhost;
import dev.ironwright.protocols.InParts;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Part;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.StepConstraint;
import dev.ironwright.protocols.StepInvariant;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.Witnessed;
import dev.ironwright.protocols.history.Linearizable;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.flow.FlowInputs;
import dev.ironwright.reports.flow.ValuePath;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// A step, a claim or a ghost update of a trace, prepared to run in a [ModelCopy].
///
/// @param declaration the model's action, claim or ghost record
/// @param expected the result of the real model
record CopiedCall(
        ModelCopy model,
        Class<?> declaration,
        FlowInputs inputs,
        Supplier<Object> code,
        Object expected) {

    /// Prepares the step that leads to a state. Steps of the environment run no code.
    static Optional<CopiedCall> ofStep(
            ModelCopy model, Instance instance, Trace trace, int stateIndex)
            throws ReflectiveOperationException {
        var transition = trace.transitions().get(stateIndex - 1);
        var found = StepInputs.of(instance, trace.stateAt(stateIndex - 1), transition);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        var real = found.get();
        var copy =
                new StepInputs(
                        (Action<?>) model.copyIn(real.action()),
                        model.copyIn(real.state()),
                        model.copyIn(real.input()),
                        model.adapt(real.local()));
        var inputs = inputsIn(model, trace, stateIndex - 1);
        if (transition.step() instanceof Step.Taken step) {
            inputs.addHostState(step.host(), copy.state());
        } else {
            inputs.addArgument(copy.state());
        }
        inputs.addArgument(copy.action());
        inputs.addArgument(copy.input());
        return Optional.of(
                new CopiedCall(
                        model, real.action().getClass(), inputs, copy::evaluate, real.evaluate()));
    }

    /// Prepares the update of one ghost by the step that leads to a state.
    static CopiedCall ofGhost(ModelCopy model, Trace trace, int stateIndex, int ghostIndex)
            throws ReflectiveOperationException {
        var step = (Step.Taken) trace.transitions().get(stateIndex - 1).step();
        var real = new Ghost.HostStep(step.host(), step.action(), step.received(), step.sent());
        var copy = (Ghost.HostStep) model.copyIn(real);
        var before = Ghosts.in(trace.stateAt(stateIndex - 1).ghost().orElseThrow()).get(ghostIndex);
        var ghost = (Ghost<?>) model.copyIn(before);
        var inputs = inputsIn(model, trace, stateIndex - 1);
        inputs.declareSent(copy.sent());
        inputs.addArgument(ghost);
        inputs.addArgument(copy);
        var host =
                new Change<>(
                        step.host(),
                        model.copyIn(stateOf(step, trace, stateIndex - 1)),
                        model.copyIn(stateOf(step, trace, stateIndex)));
        if (ghost instanceof HostGhost) {
            inputs.declareSent(List.of(host));
            inputs.addArgument(host);
        }
        var after = Ghosts.in(trace.stateAt(stateIndex).ghost().orElseThrow()).get(ghostIndex);
        return new CopiedCall(
                model, before.getClass(), inputs, () -> Ghosts.observe(ghost, copy, host), after);
    }

    private static Object stateOf(Step.Taken step, Trace trace, int stateIndex) {
        return trace.stateAt(stateIndex).hosts().stream()
                .filter(it -> it.id().equals(step.host()))
                .findFirst()
                .orElseThrow()
                .state();
    }

    /// Prepares the safety claim that the end of a trace violates, or the goal that it reaches.
    static Optional<CopiedCall> ofClaim(
            ModelCopy model, Instance instance, Trace trace, String name)
            throws ReflectiveOperationException {
        var found = failingBinding(instance, trace, name);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        var real = found.get();
        var claim = (Claim) model.copyIn(real.claim());
        var candidates = (List<?>) model.copyIn(real.witnessCandidates());
        var inputs = inputsIn(model, trace, trace.length() - 1);
        inputs.addArgument(claim);
        inputs.addArgument(candidates);
        var expected = evaluate(real.claim(), real.witnessCandidates());
        return Optional.of(
                new CopiedCall(
                        model,
                        real.claim().getClass(),
                        inputs,
                        () -> evaluate(claim, candidates),
                        expected));
    }

    private static FlowInputs inputsIn(ModelCopy model, Trace trace, int stateIndex)
            throws ReflectiveOperationException {
        var inputs = new FlowInputs(stateIndex);
        var state = trace.stateAt(stateIndex);
        if (state.shared().isPresent()) {
            inputs.declareVariables(
                    ValuePath.of(ValuePath.SHARED), model.copyIn(state.shared().get()));
        }
        if (state.ghost().isPresent()) {
            var paths = ValuePath.ofGhosts(state.ghost().get());
            for (int i = 0; i < paths.size(); i++) {
                inputs.declareVariables(
                        paths.get(i), model.copyIn(Ghosts.in(state.ghost().get()).get(i)));
            }
        }
        return inputs;
    }

    private static Optional<FailingBinding> failingBinding(
            Instance instance, Trace trace, String claimName) {
        var type = instance.model().claim(claimName);
        if (type.isEmpty() || type.get().is(Temporal.class)) {
            return Optional.empty();
        }
        var tables = new Tables(instance);
        var monitor = new ClaimMonitor(tables);
        var codec = new StateVectorCodec(tables);
        var after = codec.encode(trace.last());
        var before = codec.encode(trace.stateAt(Math.max(0, trace.length() - 2)));
        int claimIndex = instance.model().claims().indexOf(type.get());
        return monitor.failingBindings(claimIndex, before, after).stream().findFirst();
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Object evaluate(Claim claim, List<?> candidates) {
        return switch (claim) {
            case InParts it ->
                    it.parts().stream().filter(part -> !part.holds()).findFirst().orElseThrow();
            case Linearizable it -> it.history();
            case Refinement<?> it -> it.abstraction();
            case Invariant it -> it.holds();
            case StepInvariant it -> it.holds();
            case Reachable it -> it.holds();
            case Witnessed it -> {
                Optional<?> witness = it.witness(candidates);
                yield List.of(witness, witness.isPresent() && it.accepts(witness.get()));
            }
            case Constraint _, StepConstraint _, Final _, Temporal _ ->
                    throw new IllegalArgumentException("not a safety claim or goal: " + claim);
        };
    }

    /// Throws unless the copy has behaved like the model.
    void verify(Object result) throws ReflectiveOperationException {
        var actual = model.copyOut(comparable(result));
        if (!comparable(expected).equals(actual)) {
            throw new IllegalStateException(
                    "the copy returns %s, but the model %s"
                            .formatted(actual, comparable(expected)));
        }
    }

    private static Object comparable(Object result) {
        return result instanceof Part part ? part.name() : result;
    }
}
