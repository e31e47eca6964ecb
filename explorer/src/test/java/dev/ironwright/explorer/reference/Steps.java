package dev.ironwright.explorer.reference;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Capacity;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.Ghost.HostStep;
import dev.ironwright.protocols.Ghosts;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostGhost;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.HostSharedAction;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.ReadHosts;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Instance.BoundAction;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// Computes initial states and successors for the reference model checker. Action results are
/// memoized by their inputs.
public final class Steps {

    private final Instance instance;
    private final Map<Invocation, List<Alternative>> alternatives = new HashMap<>();
    private final Map<Class<?>, List<RecordComponent>> clocks = new HashMap<>();
    private Optional<Steps> withLongerClocks = Optional.empty();

    public Steps(Instance instance) {
        this.instance = instance;
    }

    /// The arguments of one call of an action.
    ///
    /// @param input a packet, an inbox, another host or the shared variables; else the host's state again
    private record Invocation(Action<?> action, int host, Object self, Object input) {

        Optional<Packet<?>> received() {
            return input instanceof Packet<?> packet ? Optional.of(packet) : Optional.empty();
        }

        Optional<At<?>> other() {
            return input instanceof At<?> other ? Optional.of(other) : Optional.empty();
        }
    }

    /// One outcome of an action, with the step that it produces.
    private record Alternative(Outcome.Move<?> move, Step.Taken step) {}

    /// A step and the state it leads to, which may be the one it came from.
    public record Next(Step step, State state) {

        /// True for an action, a recovery or a tick.
        public boolean isProgress() {
            return !(step instanceof Step.Environmental)
                    || step instanceof Step.Restart
                    || step instanceof Step.Heal
                    || step instanceof Step.Close close && !close.isFirst()
                    || step instanceof Step.Tick;
        }

        boolean exceedsCapacity(int capacity) {
            List<Packet<?>> added =
                    switch (step) {
                        case Step.Taken taken -> taken.sent();
                        case Step.Duplicate copy -> List.of(copy.packet());
                        default -> List.of();
                    };
            var routes =
                    state.wire().packets().stream()
                            .filter(it -> !ConnectionRules.isMarker(it))
                            .map(Wire.Queues.Route::of)
                            .toList();
            return added.stream()
                    .map(Wire.Queues.Route::of)
                    .anyMatch(route -> routes.stream().filter(route::equals).count() > capacity);
        }
    }

    /// Returns every combination of initial host states and shared variables, with
    /// duplicates.
    public List<State> initial() {
        var setup = instance.setup();
        var empty =
                new State(
                        ImmutableList.of(),
                        Wire.empty(setup.network()),
                        Optional.empty(),
                        setup.ghost(),
                        setup.faults().happen()
                                ? Environment.initial(setup.faults(), instance.hosts())
                                : State.NO_FAULTS);
        var states = new ArrayList<State>();
        setup.shared().forEach(value -> states.add(empty.withShared(value)));
        if (states.isEmpty()) {
            states.add(empty);
        }
        for (int host = 0; host < instance.hosts().size(); host++) {
            var longer = new ArrayList<State>();
            for (var move : starts(host)) {
                for (var state : states) {
                    var id = instance.hosts().get(host);
                    longer.add(
                            state.plusHost(new At<>(id, move.next()))
                                    .with(state.wire().with(sent(host, move))));
                }
            }
            states.clear();
            states.addAll(longer);
        }
        states.removeIf(state -> !setup.allows(starts(state)));
        return states;
    }

    private List<?> starts(State state) {
        var starts = new ArrayList<Object>(state.hosts().stream().map(At::state).toList());
        state.shared().ifPresent(starts::add);
        return starts;
    }

    private List<? extends Outcome.Move<?>> starts(int host) {
        return switch (instance.role(host).start().apply(instance.local(host))) {
            case Outcome.Move<?> move -> List.of(move);
            case Outcome.OneOf<?>(var moves) -> moves;
            case Outcome.Skip<?> _, Outcome.Stay<?> _ ->
                    throw new IllegalStateException("a host must start in a state");
        };
    }

    /// Returns every step that is enabled in the state.
    public List<Next> after(State state) {
        var all = new ArrayList<Next>();
        for (var action : instance.actions()) {
            if (action.action() instanceof SharedAction<?>
                    || action.action() instanceof ReadHosts<?, ?>) {
                all.addAll(sharedSteps(action, state));
            } else {
                for (int host = 0; host < state.hosts().size(); host++) {
                    if (action.type().state().isInstance(state.host(host))
                            && mayAct(action, state, instance.hosts().get(host))) {
                        all.addAll(
                                hostSteps(
                                        ReferenceSharedComponents.bind(action, state),
                                        state,
                                        host));
                    }
                }
            }
        }
        if (instance.setup().network().loses()) {
            state.wire()
                    .losses()
                    .forEach(loss -> all.add(new Next(loss.drop(), state.with(loss.rest()))));
        }
        all.addAll(new FaultSteps(instance).after(state));
        if (instance.setup().network() == Network.CONNECTIONS) {
            var connections = new ConnectionRules(instance);
            all.addAll(connections.losses(state));
            all.replaceAll(connections::complete);
        }
        Capacity.of(instance.setup())
                .ifPresent(capacity -> all.removeIf(next -> next.exceedsCapacity(capacity)));
        return all;
    }

    /// Returns whether every clock is at its last tick, and a host would be enabled if the
    /// clocks ran for at most as many ticks again.
    public boolean waitForClocks(State state) {
        var environment = state.environment();
        var clocks = instance.setup().faults().clocks();
        if (clocks.isEmpty()) {
            return false;
        }
        int last = clocks.get().last();
        var extended =
                withLongerClocks.orElseGet(() -> new Steps(instance.withClocksTo(2 * last + 1)));
        withLongerClocks = Optional.of(extended);
        return environment.clocks().values().stream().allMatch(new Clock(last)::equals)
                && IntStream.rangeClosed(last + 1, 2 * last + 1)
                        .mapToObj(tick ->
                                Maps.transformValues(environment.clocks(), _ -> new Clock(tick)))
                        .map(advanced ->
                                new Environment(
                                        environment.left(),
                                        environment.down(),
                                        environment.groups(),
                                        advanced))
                        .flatMap(advancedEnvironment ->
                                extended.after(state.with(advancedEnvironment)).stream())
                        .anyMatch(next -> next.step() instanceof Step.Taken);
    }

    /// Returns whether the host is up and every `Clock` parameter of the action equals the
    /// host's clock.
    private boolean mayAct(BoundAction action, State state, HostId host) {
        return state.environment().isUp(host)
                && clocks.computeIfAbsent(action.type().record(), Steps::clocksOf).stream()
                        .map(component -> Records.get(component, action.action()))
                        .allMatch(state.environment().clock(host)::equals);
    }

    private static List<RecordComponent> clocksOf(Class<?> action) {
        return Arrays.stream(action.getRecordComponents())
                .filter(component -> component.getType() == Clock.class)
                .toList();
    }

    /// True when this is a real execution: from an initial state, one enabled step after the other.
    public boolean allow(Trace trace) {
        var state = State.of(trace.initial(), instance.setup().network());
        if (!initial().contains(state)) {
            return false;
        }
        for (var transition : trace.transitions()) {
            var next = reported(transition);
            if (!after(state).contains(next)) {
                return false;
            }
            state = next.state();
        }
        return true;
    }

    /// Converts a transition that the checker reported, for comparison with [#after].
    public Next reported(Trace.Transition transition) {
        var network = instance.setup().network();
        var step = transition.step();
        var sameStep =
                step instanceof Step.Drop drop && !network.ordered()
                        ? new Step.Drop(drop.packet(), 0)
                        : step;
        return new Next(sameStep, State.of(transition.after(), network));
    }

    private List<Next> sharedSteps(BoundAction action, State state) {
        var shared = state.shared().orElseThrow();
        var input = action.action() instanceof ReadHosts ? visibleHosts(action, state) : shared;
        return moves(invoke(new Invocation(action.action(), -1, shared, input)), shared).stream()
                .filter(move ->
                        new ReferenceStepConstraints(instance)
                                .allow(
                                        new ReferenceStepConstraints.Taken(
                                                action.action(),
                                                List.of(
                                                        ReferenceStepConstraints.ofShared(
                                                                shared, move.next())),
                                                Optional.empty())))
                .map(move ->
                        new Next(new Step.Shared(action.action()), state.withShared(move.next())))
                .toList();
    }

    @SuppressWarnings("unchecked")
    private static Hosts<?> visibleHosts(BoundAction action, State state) {
        var kind = action.type().other().orElseThrow();
        return new Hosts<>(
                state.hosts().stream()
                        .filter(host -> kind.isInstance(host.state()))
                        .map(host -> (At<Object>) host)
                        .toList());
    }

    private List<Next> hostSteps(BoundAction action, State state, int host) {
        return switch (action.action()) {
            case PairAction<?, ?> _ -> pairSteps(action, state, host);
            case Receive<?, ?> _ -> receiveSteps(action, state, host);
            case ReadInbox<?, ?> read ->
                    successors(action, state, host, inbox(action, read, state, host));
            case HostSharedAction<?, ?> _ ->
                    successors(action, state, host, state.shared().orElseThrow());
            default -> successors(action, state, host, state.host(host));
        };
    }

    private List<Next> pairSteps(BoundAction action, State state, int host) {
        var kind = action.type().other().orElseThrow();
        var self = instance.hosts().get(host);
        return state.hosts().stream()
                .filter(other -> kind.isInstance(other.state()) && !other.id().equals(self))
                .filter(other -> state.environment().isUp(other.id()))
                .filter(other -> state.environment().connects(other.id(), self))
                .filter(other -> state.environment().connects(self, other.id()))
                .flatMap(other -> successors(action, state, host, other).stream())
                .toList();
    }

    private List<Next> receiveSteps(BoundAction action, State state, int host) {
        var message = action.type().message().orElseThrow();
        var all = new ArrayList<Next>();
        for (var packet : state.wire().deliverable()) {
            if (packet.destination().equals(instance.hosts().get(host))
                    && state.environment().connects(packet.source(), packet.destination())
                    && !ConnectionRules.awaitsClose(state, packet)
                    && message.isInstance(packet.message())) {
                all.addAll(successors(action, state, host, packet));
            }
        }
        return all;
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private Inbox<?> inbox(BoundAction action, ReadInbox read, State state, int host) {
        var message = action.type().message().orElseThrow();
        return state.inbox(instance.hosts().get(host), message, read::reads);
    }

    private List<Next> successors(BoundAction action, State state, int host, Object input) {
        var invocation = new Invocation(action.action(), host, state.host(host), input);
        return alternatives.computeIfAbsent(invocation, this::alternatives).stream()
                .map(alternative ->
                        new Next(alternative.step, after(state, invocation, alternative)))
                .toList();
    }

    private State after(State state, Invocation invocation, Alternative alternative) {
        var step = alternative.step;
        var wire = invocation.received().map(state.wire()::without).orElse(state.wire());
        var hostStep = new HostStep(step.host(), step.action(), step.received(), step.sent());
        var change =
                new Change<Object>(
                        step.host(),
                        state.hosts().get(invocation.host).state(),
                        alternative.move.next());
        var next =
                state.with(invocation.host, alternative.move.next())
                        .with(wire.with(step.sent()))
                        .withGhost(
                                state.ghost()
                                        .map(ghost ->
                                                updateGhost(
                                                        instance.setup().ghost().orElseThrow(),
                                                        ghost,
                                                        hostStep,
                                                        change)));
        return alternative
                .move
                .shared()
                .map(value ->
                        invocation
                                .other()
                                .map(it -> next.with(indexOf(it), value))
                                .orElseGet(() -> next.withShared(value)))
                .orElse(next);
    }

    /// Runs the action and returns its outcomes, except those that violate a step constraint.
    private List<Alternative> alternatives(Invocation invocation) {
        var all = new ArrayList<Alternative>();
        var id = instance.hosts().get(invocation.host);
        for (var move : moves(invoke(invocation), invocation.self)) {
            var changes = new ArrayList<Change<?>>();
            changes.add(new Change<>(id, invocation.self, move.next()));
            ReferenceSharedComponents.sharedValueIn(invocation.action, instance)
                    .filter(_ ->
                            invocation.action instanceof Receive
                                    || invocation.action instanceof ReadInbox)
                    .ifPresent(before ->
                            changes.add(
                                    ReferenceStepConstraints.ofShared(
                                            before, move.shared().orElse(before))));
            if (invocation.action instanceof HostSharedAction<?, ?>) {
                changes.add(
                        ReferenceStepConstraints.ofShared(
                                invocation.input, move.shared().orElse(invocation.input)));
            }
            invocation
                    .other()
                    .ifPresent(it ->
                            changes.add(
                                    new Change<>(
                                            it.id(),
                                            it.state(),
                                            move.shared().orElse(it.state()))));
            if (new ReferenceStepConstraints(instance)
                    .allow(
                            new ReferenceStepConstraints.Taken(
                                    invocation.action, changes, invocation.received()))) {
                var sent = sent(invocation.host, move);
                all.add(
                        new Alternative(
                                move,
                                new Step.Taken(
                                        id, invocation.action, invocation.received(), sent)));
            }
        }
        return all;
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Ghost<?> updateGhost(
            Ghost<?> initial, Ghost<?> ghost, HostStep step, Change<Object> host) {
        if (ghost instanceof Ghosts(var all)) {
            var next = new ArrayList<Ghost<?>>();
            for (int i = 0; i < all.size(); i++) {
                next.add(updateGhost(((Ghosts) initial).all().get(i), all.get(i), step, host));
            }
            return new Ghosts(next);
        }
        if (!initial.sees(step)) {
            return ghost;
        }
        return ghost instanceof HostGhost reader
                        && Ghosts.observedState(ghost.getClass())
                                .orElseThrow()
                                .isInstance(host.before())
                ? reader.after(step, host)
                : ghost.after(step);
    }

    private List<Packet<?>> sent(int host, Outcome.Move<?> move) {
        var source = instance.hosts().get(host);
        return move.sent().stream()
                .<Packet<?>>map(send -> new Packet<>(source, send.to(), send.message()))
                .toList();
    }

    /// Returns the transitions in an action's result. A disabled action has none. A stuttering
    /// action has one, which leads back to the current state `self`.
    private static List<? extends Outcome.Move<?>> moves(Outcome<?> outcome, Object self) {
        return switch (outcome) {
            case Outcome.Skip<?> _ -> List.of();
            case Outcome.Stay<?> _ -> List.of(Outcome.to(self));
            case Outcome.Move<?> move -> List.of(move);
            case Outcome.OneOf<?>(var moves) -> moves;
        };
    }

    private int indexOf(At<?> host) {
        return instance.hosts().indexOf(host.id());
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private Outcome<?> invoke(Invocation invocation) {
        var self = invocation.self;
        var input = invocation.input;
        var local = instance.local(invocation.host);
        return switch (invocation.action) {
            case SharedAction shared -> shared.step(self);
            case ReadHosts readHosts -> readHosts.step(self, (Hosts) input);
            case HostAction own -> own.step(self, local);
            case Receive receive -> receive.step(self, (Packet) input, local);
            case ReadInbox read -> read.step(self, (Inbox) input, local);
            case PairAction pair -> pair.step(self, (At) input, local);
            case HostSharedAction both -> both.step(self, input, local);
        };
    }
}
