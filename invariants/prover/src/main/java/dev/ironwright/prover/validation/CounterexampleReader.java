package dev.ironwright.prover.validation;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.primitives.Ints;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.Ghosts;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.prover.liveness.SymbolicFairness;
import dev.ironwright.prover.logic.Interpretation;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.system.AssumedSkew;
import dev.ironwright.prover.system.Property;
import dev.ironwright.prover.system.SymbolicClaim;
import dev.ironwright.prover.system.SymbolicModel;
import dev.ironwright.prover.system.SymbolicState;
import dev.ironwright.prover.value.Value;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Turns the solver's models into states, and replays them in the compiled model.
///
/// @param state the symbolic state that the models describe
/// @param claims the claims of the proof
/// @param premises the invariants that hold in that state
public record CounterexampleReader(
        SymbolicModel model,
        ModelSizes sizes,
        SymbolicState state,
        List<SymbolicClaim> claims,
        Set<Property> premises) {
    private static final int MAX_HOSTS = 64;

    /// The explorer instantiates an action once for each tick.
    private static final int MAX_TICK = 1000;

    /// Returns the instance with the bounds of a model, unless it is invalid or too large.
    public Optional<ModelSizes.SizedInstance> sizeOf(Interpretation solution) {
        if (model.system().layout().roles().stream()
                .anyMatch(role -> solution.evaluate(role.size()) > MAX_HOSTS)) {
            return Optional.empty();
        }
        var decoder = new ValueDecoder(solution);
        var settings = new HashMap<>(sizes.base().settings());
        try {
            model.bounds()
                    .unknowns()
                    .forEach((name, value) ->
                            settings.put(name, BoundsType.setting(decoder.decode(value))));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
        return sizes.at(settings).filter(ModelSizes::hasFewActions);
    }

    /// Replays a model of the obligation that a step preserves a claim or, if no claim is named, runs
    /// without errors. Returns empty if the model is not a valid state.
    public Optional<SolverCounterexample> replay(
            Interpretation solution,
            ModelSizes.SizedInstance size,
            String stepName,
            Optional<String> claimName) {
        try {
            var sampler =
                    new StateSampler(withOnlyAction(instanceOf(size, solution), stepName), 0, 0);
            var start = new Trace(sampler.normalize(stateOf(solution)), List.of());
            var falseClaims =
                    Values.filter(
                            claims,
                            it -> it.isStateInvariant() && !sampler.satisfies(it.type(), start));
            boolean premisesHold = Collections.disjoint(falseClaims, premises);
            var hiddenLemmas =
                    Values.filter(
                            falseClaims,
                            it -> premisesHold && !claimName.equals(Optional.of(it.name())));
            var unconfirmed =
                    new SolverCounterexample(
                            size,
                            start,
                            Optional.empty(),
                            Optional.empty(),
                            Values.map(hiddenLemmas, SymbolicClaim::name),
                            List.of());
            return Optional.of(
                    premisesHold
                            ? confirm(unconfirmed, sampler, stepName, claimName)
                            : unconfirmed);
        } catch (IllegalArgumentException | MistakeException | StateSampler.OverflowException _) {
            return Optional.empty();
        }
    }

    /// Explains an unconfirmed counterexample by the results of opaque code that it assumes.
    ///
    /// @param query the formulas that the solution satisfies
    public SolverCounterexample withUnrealCalls(
            SolverCounterexample counterexample, Interpretation solution, List<Term> query) {
        if (counterexample.isConfirmed() || model.system().opaqueNames().isEmpty()) {
            return counterexample;
        }
        var results = new OpaqueResults(model.system(), solution);
        return counterexample.assuming(results.unrealCallsIn(Terms.and(query)));
    }

    /// A state, with the actions that can change it in the compiled model.
    public record ShownState(
            ModelSizes.SizedInstance size,
            GlobalState state,
            List<String> enabledActions,
            List<HostId> down,
            Map<String, Object> tuple) {}

    /// Returns the state of a model, unless it is not valid.
    ///
    /// @param constants the values that identify the tuple of a liveness claim
    public Optional<ShownState> show(Interpretation solution, Map<String, Value> constants) {
        return sizeOf(solution)
                .flatMap(size -> {
                    try {
                        var sampler =
                                new StateSampler(
                                        StateSampler.withoutOrder(instanceOf(size, solution)),
                                        0,
                                        0);
                        var start = sampler.normalize(stateOf(solution));
                        var down =
                                Values.filter(
                                        size.instance().hosts(),
                                        it ->
                                                solution.satisfies(
                                                        Term.function(
                                                                SymbolicFairness.downFunction(
                                                                        it.role()),
                                                                true,
                                                                List.of(Term.number(it.index())))));
                        var actions =
                                sampler.changesFrom(start).orElse(List.of()).stream()
                                        .filter(it ->
                                                it.step() instanceof Step.Shared
                                                        || (it.step() instanceof Step.Taken taken
                                                                && !down.contains(taken.host())))
                                        .map(StateSampler.Transition::stepName)
                                        .distinct()
                                        .toList();
                        return Optional.of(
                                new ShownState(
                                        size,
                                        start,
                                        actions,
                                        down,
                                        ImmutableMap.copyOf(
                                                Maps.transformValues(
                                                        constants,
                                                        new ValueDecoder(solution)::decode))));
                    } catch (IllegalArgumentException
                            | MistakeException
                            | StateSampler.OverflowException _) {
                        return Optional.empty();
                    }
                });
    }

    /// Removes the other actions, which might fail in the same state.
    private static Instance withOnlyAction(Instance instance, String name) {
        var actions = Values.filter(instance.actions(), it -> it.type().name().equals(name));
        return new Instance(
                instance.model(),
                instance.bounds(),
                instance.setup(),
                instance.hosts(),
                actions,
                instance.domains());
    }

    private SolverCounterexample confirm(
            SolverCounterexample candidate,
            StateSampler sampler,
            String stepName,
            Optional<String> claimName) {
        var claim = claimName.flatMap(sizes.model()::claim);
        var trace = candidate.trace();
        try {
            if (!model.system().stepNames().contains(stepName)) {
                // An implication fails in the state itself.
                return candidate.confirmedBy(
                        trace,
                        sampler.violationOrThrow(claim.orElseThrow(), trace),
                        Optional.empty());
            }
            for (var transition : sampler.transitionsOrThrow(trace.initial())) {
                if (claim.isPresent() && transition.stepName().equals(stepName)) {
                    trace =
                            candidate
                                    .trace()
                                    .then(
                                            new Trace.Transition(
                                                    transition.step(),
                                                    transition.successor().get()));
                    var violation = sampler.violationOrThrow(claim.get(), trace);
                    if (violation.isPresent()) {
                        return candidate.confirmedBy(trace, violation, Optional.empty());
                    }
                }
            }
            return candidate;
        } catch (MistakeException e) {
            return candidate.confirmedBy(trace, Optional.empty(), Optional.of(e.mistake()));
        }
    }

    /// Returns the state of a model.
    ///
    /// @throws IllegalArgumentException if a constructor rejects one of its values
    public GlobalState stateOf(Interpretation solution) {
        var decoder = new ValueDecoder(solution);
        var hosts = new ArrayList<At<?>>();
        for (var role : model.system().layout().roles()) {
            hosts.addAll(decoder.map(state.hostsOf(role), host -> (At<?>) decoder.decode(host)));
        }
        var packets =
                state.network().isOrdered()
                        ? QueueContents.packetsIn(model.system(), state, decoder)
                        : packetsOf(decoder);
        Function<Value, Optional<Object>> variables =
                value ->
                        value == Value.Marker.UNDEFINED
                                ? Optional.empty()
                                : Optional.of(decoder.decode(value));
        return new GlobalState(
                hosts,
                packets,
                variables.apply(state.shared()),
                Ghosts.of(
                                state.ghosts().values().stream()
                                        .<Ghost<?>>map(it -> (Ghost<?>) decoder.decode(it))
                                        .toList())
                        .map(Object.class::cast),
                model.system().layout().clocks().map(_ -> environmentWith(clocksOf(solution))));
    }

    private List<Packet<?>> packetsOf(ValueDecoder decoder) {
        var packets = new ArrayList<Packet<?>>();
        for (var messageClass : model.system().messageClasses()) {
            Function<Value, List<Packet<?>>> copies =
                    packet ->
                            Collections.nCopies(
                                    Ints.checkedCast(
                                            decoder.interpretation()
                                                    .evaluate(state.copiesOf(packet))),
                                    (Packet<?>) decoder.decode(packet));
            decoder.map(state.packetsOf(messageClass), copies).stream()
                    .distinct()
                    .forEach(packets::addAll);
        }
        return packets;
    }

    /// Returns an environment that has only the part which a proof reads.
    public static Environment environmentWith(Map<HostId, Clock> clocks) {
        var noFaults = new Environment.Budget(Map.of(), 0, 0, 0);
        return new Environment(noFaults, Set.of(), Set.of(), clocks);
    }

    private Map<HostId, Clock> clocksOf(Interpretation solution) {
        var layout = model.system().layout();
        var clocks = new LinkedHashMap<HostId, Clock>();
        for (var role : Values.filter(layout.roles(), _ -> layout.clocks().isPresent())) {
            for (int i = 0; i < solution.evaluate(role.size()); i++) {
                long tick = solution.evaluate(state.clocks().ticks().apply(role, Term.number(i)));
                if (tick < 0 || tick > MAX_TICK) {
                    throw new IllegalArgumentException("the tick is out of range: " + tick);
                }
                clocks.put(HostId.of(role.stateClass(), i), new Clock((int) tick));
            }
        }
        return clocks;
    }

    /// A counterexample may lie beyond the last tick.
    private Instance instanceOf(ModelSizes.SizedInstance size, Interpretation solution) {
        var latestTick = clocksOf(solution).values().stream().mapToInt(Clock::tick).max();
        if (latestTick.isEmpty()) {
            return size.instance();
        }
        int lastTick = latestTick.getAsInt() + 1;
        return AssumedSkew.of(model.system()).isPresent()
                ? size.instance().withClocksTo(lastTick)
                : size.instance().withClocks(lastTick, lastTick);
    }
}
