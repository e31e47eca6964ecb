package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Lasso;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.protocols.Fairness;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// An explicit state graph with a naive fair-cycle search, used as a reference for liveness
/// tests.
final class ReferenceLivenessGraph {

    private final List<Fairness> fairness;
    private final boolean hasFairLoss;
    private final Predicate<Step> isExempt;
    private final int initialStateCount;
    private final List<GlobalState> states = new ArrayList<>();
    private final Map<GlobalState, Integer> indexes = new HashMap<>();
    private final List<List<NumberedStep>> edges = new ArrayList<>();

    /// A non-stuttering step. Its target is -1 if the constraint prunes the next state.
    record NumberedStep(Step step, int to, GlobalState from) {}

    /// A fairness condition: the index of its declaration, and the host, action or packet
    /// that it covers.
    private record FairnessCondition(int declarationIndex, boolean strong, List<Object> subject) {}

    ReferenceLivenessGraph(Instance instance, Predicate<GlobalState> admitted) {
        this(instance, admitted, _ -> false);
    }

    /// @param isExempt selects the steps that enable no fairness condition, and the losses
    ///     that fair loss ignores
    ReferenceLivenessGraph(
            Instance instance, Predicate<GlobalState> admitted, Predicate<Step> isExempt) {
        this.isExempt = isExempt;
        fairness = instance.setup().fairness();
        hasFairLoss = fairness.contains(Fairness.LOSS) && instance.setup().network().loses();
        var stepper = new SuccessorGenerator(instance);
        stepper.initialStates().forEach(state -> indexOrAdd(state, admitted));
        initialStateCount = states.size();
        for (int at = 0; at < states.size(); at++) {
            var state = states.get(at);
            var steps = new ArrayList<NumberedStep>();
            for (var next : stepper.successors(state)) {
                if (!next.after().equals(state)) {
                    steps.add(
                            new NumberedStep(
                                    next.step(), indexOrAdd(next.after(), admitted), state));
                }
            }
            edges.add(steps);
        }
    }

    private int indexOrAdd(GlobalState state, Predicate<GlobalState> admitted) {
        if (!admitted.test(state)) {
            return -1;
        }
        if (indexes.putIfAbsent(state, states.size()) == null) {
            states.add(state);
        }
        return indexes.get(state);
    }

    boolean isInitial(int state) {
        return state < initialStateCount;
    }

    List<GlobalState> states() {
        return states;
    }

    List<NumberedStep> edges(int state) {
        return edges.get(state);
    }

    /// Returns whether a fair behaviour reaches a state that satisfies `startCondition`, then
    /// stays `within`, and satisfies `recurring` infinitely often.
    boolean hasFairBehaviour(
            IntPredicate startCondition, IntPredicate within, IntPredicate recurring) {
        return hasFairBehaviour(startCondition, within, recurring, _ -> true);
    }

    /// Also requires the behaviour to satisfy `assumed` from some point on.
    boolean hasFairBehaviour(
            IntPredicate startCondition,
            IntPredicate within,
            IntPredicate recurring,
            IntPredicate assumed) {
        var from = new BitSet();
        var allowed = new BitSet();
        for (int state = 0; state < states.size(); state++) {
            from.set(state, startCondition.test(state));
            allowed.set(state, within.test(state));
        }
        var reached = new BitSet();
        from.stream().forEach(state -> reached.or(reachableFrom(state, allowed::get)));
        IntStream.range(0, states.size()).filter(assumed.negate()).forEach(reached::clear);
        return hasFairCycleWithin(reached, recurring);
    }

    /// Returns whether a lasso is a path of this graph whose loop is fair.
    boolean isFairLasso(Lasso lasso) {
        var path = lasso.trace().states().stream().map(states::indexOf).toList();
        var taken = new HashSet<FairnessCondition>();
        for (int i = 0; i + 1 < path.size(); i++) {
            var step = lasso.trace().transitions().get(i).step();
            var edge = new NumberedStep(step, path.get(i + 1), states.get(path.get(i)));
            if (!edges(path.get(i)).contains(edge)) {
                return false;
            }
            taken.addAll(i < lasso.loop() ? Set.of() : conditions(edge));
        }
        var loop = path.subList(lasso.loop(), path.size());
        var loopSteps =
                lasso.trace().transitions().stream().skip(lasso.loop()).map(it -> it.step());
        return isInitial(path.getFirst())
                && unfairlyLostPacket(loop, loopSteps.toList()).isEmpty()
                && loop.getFirst().equals(loop.getLast())
                && loop.stream()
                        .flatMap(state -> enabled(state).stream())
                        .filter(it ->
                                it.strong || loop.stream().allMatch(s -> enabled(s).contains(it)))
                        .allMatch(taken::contains);
    }

    private BitSet reachableFrom(int from, IntPredicate within) {
        var reached = new BitSet();
        var stack = new ArrayList<>(List.of(from));
        reached.set(from);
        while (!stack.isEmpty()) {
            for (var edge : edges(stack.removeLast())) {
                if (edge.to >= 0 && within.test(edge.to) && !reached.get(edge.to)) {
                    reached.set(edge.to);
                    stack.add(edge.to);
                }
            }
        }
        return reached;
    }

    private boolean hasFairCycleWithin(BitSet within, IntPredicate recurring) {
        var remaining = (BitSet) within.clone();
        while (!remaining.isEmpty()) {
            int one = remaining.nextSetBit(0);
            var component = new BitSet();
            reachableFrom(one, remaining::get).stream()
                    .filter(other -> reachableFrom(other, remaining::get).get(one))
                    .forEach(component::set);
            if (component.stream().anyMatch(recurring) && isFair(component, recurring)) {
                return true;
            }
            remaining.andNot(component);
        }
        return false;
    }

    /// Returns whether the strongly connected component contains a fair cycle. If a strongly
    /// fair action is enabled in the component but never taken, the search is repeated on the
    /// states in which that action is disabled.
    private boolean isFair(BitSet component, IntPredicate recurring) {
        var taken = new HashSet<FairnessCondition>();
        var alwaysEnabled = new HashSet<>(enabled(component.nextSetBit(0)));
        var sometimesEnabled = new HashSet<FairnessCondition>();
        component.stream()
                .forEach(state -> {
                    alwaysEnabled.retainAll(enabled(state));
                    sometimesEnabled.addAll(enabled(state));
                    edges(state).stream()
                            .filter(edge -> edge.to >= 0 && component.get(edge.to))
                            .forEach(edge -> taken.addAll(conditions(edge)));
                });
        alwaysEnabled.removeAll(taken);
        sometimesEnabled.removeAll(taken);
        sometimesEnabled.removeIf(condition -> !condition.strong);
        if (!alwaysEnabled.isEmpty() || sometimesEnabled.isEmpty()) {
            return alwaysEnabled.isEmpty() && satisfiesFairLoss(component, recurring);
        }
        var rest = (BitSet) component.clone();
        component.stream()
                .filter(state -> enabled(state).stream().anyMatch(sometimesEnabled::contains))
                .forEach(rest::clear);
        return hasFairCycleWithin(rest, recurring);
    }

    /// Unlike the checker, this removes no edges: a packet that the component never receives
    /// must be in flight in all states of a cycle, or in none.
    private boolean satisfiesFairLoss(BitSet component, IntPredicate recurring) {
        var members = component.stream().boxed().toList();
        var steps =
                members.stream()
                        .flatMap(state -> edges(state).stream())
                        .filter(edge -> edge.to >= 0 && component.get(edge.to))
                        .map(NumberedStep::step)
                        .toList();
        var packet = unfairlyLostPacket(members, steps);
        if (packet.isEmpty()) {
            return true;
        }
        var with = new BitSet();
        var without = new BitSet();
        members.forEach(it -> (isInFlight(packet.get(), it) ? with : without).set(it));
        return hasFairCycleWithin(with, recurring) || hasFairCycleWithin(without, recurring);
    }

    /// Returns a packet that is in flight in only some states of a cycle, and is never received.
    /// Faults have budgets, so all those states have the same crashed hosts and partition.
    private Optional<Packet<?>> unfairlyLostPacket(List<Integer> cycle, List<Step> steps) {
        if (!hasFairLoss) {
            return Optional.empty();
        }
        var packets = new HashSet<Packet<?>>();
        cycle.forEach(state -> packets.addAll(states.get(state).network()));
        for (var step : steps) {
            if (step instanceof Step.Taken taken) {
                taken.received().ifPresent(packets::remove);
            }
        }
        packets.removeIf(it -> isExempt.test(new Step.Drop(it, 0)));
        packets.removeIf(it -> cycle.stream().allMatch(state -> isInFlight(it, state)));
        states.get(cycle.getFirst())
                .environment()
                .ifPresent(faults ->
                        packets.removeIf(it ->
                                !faults.isUp(it.destination())
                                        || !faults.connects(it.source(), it.destination())));
        return packets.stream().findAny();
    }

    private boolean isInFlight(Packet<?> packet, int state) {
        return states.get(state).network().contains(packet);
    }

    private Set<FairnessCondition> enabled(int state) {
        var enabled = new HashSet<FairnessCondition>();
        edges(state).stream()
                .filter(edge -> !isExempt.test(edge.step))
                .forEach(edge -> enabled.addAll(conditions(edge)));
        return enabled;
    }

    private Set<FairnessCondition> conditions(NumberedStep edge) {
        var conditions = new HashSet<FairnessCondition>();
        if (edge.step instanceof Step.Close close && !close.isFirst()) {
            conditions.add(new FairnessCondition(-1, false, List.of(close)));
        }
        if (edge.step instanceof Step.Taken(var host, var action, var received, var _)) {
            var type = action.getClass();
            for (int i = 0; i < fairness.size(); i++) {
                if (fairness.get(i) instanceof Fairness.OneOf group
                        && group.includes(action, stateOf(edge.from, host))) {
                    conditions.add(new FairnessCondition(i, group.strong(), List.of(host)));
                }
                condition(i, type, List.of(host, type), received.map(List::<Object>of))
                        .ifPresent(conditions::add);
            }
        }
        return conditions;
    }

    private static Object stateOf(GlobalState state, HostId host) {
        return state.hosts().stream()
                .filter(at -> at.id().equals(host))
                .findFirst()
                .orElseThrow()
                .state();
    }

    private Optional<FairnessCondition> condition(
            int i, Class<?> type, List<Object> actor, Optional<List<Object>> received) {
        return switch (fairness.get(i)) {
            case Fairness.Weak(var fair) ->
                    fair == type
                            ? Optional.of(new FairnessCondition(i, false, actor))
                            : Optional.empty();
            case Fairness.Strong(var fair) ->
                    fair == type
                            ? Optional.of(new FairnessCondition(i, true, actor))
                            : Optional.empty();
            case Fairness.RoundRobin() -> Optional.of(new FairnessCondition(i, false, actor));
            case Fairness.Clocks(), Fairness.Restart(), Fairness.Healing(), Fairness.OneOf _ ->
                    Optional.empty();
            case Fairness.Delivery() ->
                    received.map(packet -> new FairnessCondition(i, true, packet));
        };
    }
}
