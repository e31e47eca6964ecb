package dev.ironwright.prover.lemmas;

import static dev.ironwright.prover.lemmas.StateTable.destinationOf;
import static dev.ironwright.prover.lemmas.StateTable.idOf;
import static dev.ironwright.prover.lemmas.StateTable.messageOf;
import static dev.ironwright.prover.lemmas.StateTable.sourceOf;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.steps.SingleSteps;
import dev.ironwright.invariants.induction.budget.Work;
import dev.ironwright.invariants.induction.learner.Datum;
import dev.ironwright.invariants.induction.learner.Sort;
import dev.ironwright.invariants.induction.learner.State;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.Ghosts;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.ReadHosts;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.StepRunner;
import dev.ironwright.prover.validation.ModelSizes.SizedInstance;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/// Chooses the host and the packet for single steps of a walk, which [SingleSteps] evaluates, and
/// caches the results in the learner's form. The model is relaxed as the prover relaxes it.
@SuppressWarnings({"unchecked", "rawtypes"})
final class StepSampler {
    /// Half of the deliveries take one of so many latest packets, so that a protocol advances.
    private static final int RECENT_PACKETS = 4;

    private static final int STEPS_PER_LOSS = 5;
    private static final int MAX_CACHED_INPUTS = 1 << 19;

    /// A call of the model takes about as long as this many attempts that the cache answers.
    private static final int WORK_PER_EVALUATION = 4;

    /// An action with its arguments, and its effects by the values that it has read.
    record CachedAction(
            Instance.BoundAction bound,
            Sort role,
            List<Sort> inputs,
            Map<List<Datum>, List<Effect>> effects) {}

    record Effect(Step step, Datum host, List<Datum> sent, Optional<Datum> shared) {}

    private final StateTable table;
    private final SplittableRandom random;
    private final RandomResets resets;
    private final Set<Sort> countedMessages = new HashSet<>();
    private final Set<Sort> broadcastMessages = new HashSet<>();
    private int evaluationCount;

    StepSampler(StateTable table, SplittableRandom random) {
        this.table = table;
        this.random = random;
        resets = new RandomResets(table, random);
    }

    /// Returns the packets whose senders some host has collected.
    Set<Sort> countedMessages() {
        return countedMessages;
    }

    Set<Sort> broadcastMessages() {
        return broadcastMessages;
    }

    <T> T any(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }

    CachedAction prepare(Instance.BoundAction bound) {
        var inputs =
                Values.filter(
                        table.sorts(),
                        sort ->
                                sort.isPacket()
                                        && bound.type()
                                                .message()
                                                .filter(it -> it.isAssignableFrom(sort.type()))
                                                .isPresent());
        if (bound.action() instanceof ReadInbox) {
            countedMessages.addAll(inputs);
        }
        return new CachedAction(bound, table.sortOf(bound.type().state()), inputs, new HashMap<>());
    }

    State initialState(SizedInstance size) {
        var instance = size.instance();
        var hosts = new ArrayList<At<?>>();
        var packets = new ArrayList<Packet<?>>();
        for (var id : instance.hosts()) {
            var start = instance.role(hosts.size()).start().apply(instance.local(hosts.size()));
            var move = any(StepRunner.movesOf(start, id));
            hosts.add(new At<>(id, move.next()));
            packets.addAll(SingleSteps.packetsOf(id, move));
        }
        Optional<Object> shared = table.shared().map(_ -> any(instance.setup().shared()));
        return table.encode(
                size,
                new GlobalState(
                        hosts, packets, shared, instance.setup().ghost().map(Object.class::cast)));
    }

    State fault(State state) {
        var setup = table.sizeOf(state).instance().setup();
        var faults = setup.faults();
        var members = state.copyMembers();
        var sort = any(table.sorts());
        if (!faults.crashes().isEmpty() && random.nextBoolean()) {
            Faults.Crashes<Object> crashes = (Faults.Crashes) any(faults.crashes());
            var role = table.sortOf(crashes.state());
            if (crashes.most() > 0 && state.membersOf(role).length > 0) {
                var crashing = any(Arrays.asList(state.membersOf(role)));
                var host = (At) crashing.object();
                var outcomes = crashes.outcomes(host.state());
                var next = crashes.choices().isPresent() ? any(outcomes) : outcomes.getFirst();
                StateTable.replace(
                        members, role, host.id().index(), table.withState(crashing, next));
                if (resets.areEnabled()) {
                    resets.crash(state, members, idOf(crashing));
                }
            }
        } else if (setup.network() == Network.CONNECTIONS) {
            return resets.areEnabled() ? resets.reset(state) : state;
        } else if (sort.isPacket() && table.keepsCopies() && state.membersOf(sort).length > 0) {
            var packet = any(Arrays.asList(state.membersOf(sort)));
            if (faults.duplicates() > 0 && random.nextBoolean()) {
                if (table.keepsOrder() && mayBeRequest(packet, setup) && random.nextBoolean()) {
                    table.remove(members, packet);
                    table.send(members, packet);
                } else {
                    table.duplicate(members, packet);
                }
            } else if (setup.network().loses() || faults.drops() + faults.partitions() > 0) {
                table.remove(members, packet);
            }
        }
        return state.then(members);
    }

    private static boolean mayBeRequest(Datum packet, Setup setup) {
        var role = ((HostId) sourceOf(packet).object()).role();
        return setup.programs().isPresent()
                || setup.clients()
                        .filter(it -> HostId.of(it.role(), 0).role().equals(role))
                        .isPresent();
    }

    /// Now and then loses or discards a packet after a reset. Such steps need no fault, and a
    /// channel can be blocked without them.
    Optional<State> afterReset(State state) {
        return resets.areEnabled() && random.nextInt(STEPS_PER_LOSS) == 0
                ? Optional.of(resets.lose(state)).filter(it -> !it.equals(state))
                : Optional.empty();
    }

    /// Attempts an action on a random host. Returns empty if there is no such host or packet, if
    /// the delays hold the step back, or if the action is disabled.
    Optional<State> step(State state, CachedAction action, Delays delays) {
        var hosts = state.membersOf(action.role);
        if (hosts.length == 0) {
            return Optional.empty();
        }
        int index = random.nextInt(hosts.length);
        var read = new ArrayList<Datum>(3);
        Datum packet = null;
        if (action.bound.action() instanceof Receive) {
            packet = choosePacket(state, action, delays).orElse(null);
            if (packet == null) {
                return Optional.empty();
            }
            index = (int) destinationOf(packet).number();
            read.add(table.withoutPosition(packet));
        } else {
            addVisibleMembers(state, action, hosts[index], read);
        }
        if (action.role.isHost() && delays.pauses(action.role, index)) {
            return Optional.empty();
        }
        table.shared().ifPresent(it -> read.add(state.membersOf(it)[0]));
        read.add(hosts[index]);
        var effects = effectsOf(state, action, read);
        if (effects.isEmpty()) {
            return Optional.empty();
        }
        var effect = any(effects);
        if (effect.sent.size() > 1 && hosts.length > 1) {
            delays.noteBroadcast(index);
        }
        return Optional.of(apply(state, action, index, Optional.ofNullable(packet), effect));
    }

    /// Returns a packet for a host of the action's role, unless the delays hold it back.
    private Optional<Datum> choosePacket(State state, CachedAction action, Delays delays) {
        if (action.inputs.isEmpty()) {
            return Optional.empty();
        }
        var sort = any(action.inputs);
        var packets =
                table.keepsOrder()
                        ? Arrays.stream(state.membersOf(sort))
                                .filter(it -> table.positionOf(it) == 0)
                                .toArray(Datum[]::new)
                        : state.membersOf(sort);
        if (packets.length == 0) {
            return Optional.empty();
        }
        int candidates =
                random.nextBoolean() ? packets.length : Math.min(RECENT_PACKETS, packets.length);
        var packet = packets[packets.length - 1 - random.nextInt(candidates)];
        var hosts = state.membersOf(action.role);
        int index = Math.clamp(destinationOf(packet).number(), 0, hosts.length - 1);
        boolean isForRole = idOf(hosts[index]).equals(destinationOf(packet));
        return Optional.of(packet).filter(it -> isForRole && !delays.holdsBack(sort, it));
    }

    /// Adds the hosts that an action reads, or the packets of its inbox.
    private void addVisibleMembers(State state, CachedAction action, Datum host, List<Datum> read) {
        if (action.bound.action() instanceof ReadHosts) {
            Values.filter(table.sorts(), Sort::isHost)
                    .forEach(it -> read.addAll(Arrays.asList(state.membersOf(it))));
            return;
        }
        for (var sort : action.inputs) {
            for (var packet : state.membersOf(sort)) {
                if (destinationOf(packet).equals(idOf(host))) {
                    read.add(packet);
                }
            }
        }
    }

    /// @param read the packets or hosts, then the shared variables, and last the acting host
    private List<Effect> effectsOf(State state, CachedAction action, List<Datum> read) {
        var effects = action.effects.get(read);
        if (effects == null) {
            effects = evaluate(state, action, read);
            if (++evaluationCount < MAX_CACHED_INPUTS) {
                action.effects.put(read, effects);
            }
        }
        return effects;
    }

    private List<Effect> evaluate(State state, CachedAction action, List<Datum> read) {
        Work.SAMPLED_SUCCESSOR.charge(WORK_PER_EVALUATION);
        var instance = table.sizeOf(state).instance();
        var actor = read.getLast();
        var shared = table.shared().map(it -> state.membersOf(it)[0].object());
        var visibleCount = read.size() - (shared.isPresent() ? 2 : 1);
        List visible = Values.map(read.subList(0, visibleCount), Datum::object);
        if (!(actor.object() instanceof At<?> host)) {
            List<SingleSteps.Effect> effects =
                    SingleSteps.ofShared(instance, action.bound, shared.orElseThrow(), visible);
            return Values.map(
                    effects,
                    it ->
                            new Effect(
                                    it.step(),
                                    table.datumOf(it.next()),
                                    List.of(),
                                    Optional.empty()));
        }
        var bound =
                action.role.hasClock()
                        ? RandomTicks.withReading(action.bound, table.tickOf(actor))
                        : action.bound;
        var effects = new ArrayList<Effect>();
        for (var result : SingleSteps.ofHost(instance, bound, host, visible, shared)) {
            var sent = Values.map(((Step.Taken) result.step()).sent(), table::datumOf);
            var next = table.withState(actor, result.next());
            effects.add(
                    new Effect(result.step(), next, sent, result.written().map(table::datumOf)));
            noteBroadcasts(sent);
            if (bound.action() instanceof Receive
                    && collects(actor, next, sourceOf(read.getFirst()))) {
                countedMessages.add(table.sortOfPacket(read.getFirst()));
            }
        }
        return effects;
    }

    private void noteBroadcasts(List<Datum> sent) {
        for (int i = 1; i < sent.size(); i++) {
            if (messageOf(sent.get(i)).equals(messageOf(sent.get(i - 1)))) {
                broadcastMessages.add(table.sortOfPacket(sent.get(i)));
            }
        }
    }

    /// Returns true if a step adds a host to a set, or changes its entry in a map.
    private static boolean collects(Datum before, Datum after, Datum host) {
        if (before.equals(after)) {
            return false;
        }
        var oldKeys = before.keys();
        if (after.keys().stream()
                .anyMatch(it ->
                        (it.equals(host) || it.parts().contains(host)) && !oldKeys.contains(it))) {
            return true;
        }
        var parts = after.parts();
        for (int i = 0; i < parts.size(); i++) {
            boolean isKeyed = !after.keys().isEmpty();
            int position = isKeyed ? oldKeys.indexOf(after.keys().get(i)) : i;
            var old =
                    position >= 0 && position < before.parts().size()
                            ? before.part(position)
                            : host;
            if (isKeyed && after.keys().get(i).equals(host)
                    ? !old.equals(parts.get(i))
                    : collects(old, parts.get(i), host)) {
                return true;
            }
        }
        return false;
    }

    private State apply(
            State state, CachedAction action, int index, Optional<Datum> received, Effect effect) {
        var members = state.copyMembers();

        StateTable.replace(members, action.role, index, effect.host);
        if (received.isPresent() && table.keepsCopies()) {
            table.remove(members, received.get());
        }
        effect.sent.forEach(it -> table.send(members, it));
        effect.shared.ifPresent(
                it -> StateTable.replace(members, table.shared().orElseThrow(), 0, it));
        for (var sort : table.ghosts()) {
            var ghost = state.membersOf(sort)[0].object();
            var next =
                    SingleSteps.ghostAfter(
                            Ghosts.select(
                                    table.sizeOf(state).instance().setup().ghost().orElseThrow(),
                                    sort.type()),
                            ghost,
                            effect.step,
                            hostStateOf(state.membersOf(action.role)[index]),
                            hostStateOf(effect.host));
            if (!next.equals(ghost)) {
                StateTable.replace(members, sort, 0, table.datumOf(next));
            }
        }
        return state.then(members);
    }

    private static Object hostStateOf(Datum actor) {
        return actor.object() instanceof At<?> host ? host.state() : actor.object();
    }
}
