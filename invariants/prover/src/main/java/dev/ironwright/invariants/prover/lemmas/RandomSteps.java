package dev.ironwright.invariants.prover.lemmas;

import com.google.common.reflect.TypeToken;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.invariants.induction.budget.Work;
import dev.ironwright.invariants.induction.learner.Datum;
import dev.ironwright.invariants.induction.learner.Sort;
import dev.ironwright.invariants.induction.learner.State;
import dev.ironwright.invariants.prover.validation.ModelSizes.SizedInstance;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostSharedAction;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.ReadHosts;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/// Takes single random steps of the compiled model, which is relaxed as the prover relaxes it.
/// Unlike the explorer, it never lists the other steps of a state, and is thus much faster. An
/// attempt that fails returns the same state.
@SuppressWarnings({"unchecked", "rawtypes"})
final class RandomSteps {
    private static final int RECENT_PACKETS = 4;
    private static final int MAX_CACHED_INPUTS = 1 << 19;

    /// An action with its arguments, and its effects by the values that it has read.
    record CachedAction(
            Instance.BoundAction bound,
            Sort role,
            List<Sort> inputs,
            Map<List<Datum>, List<Effect>> effects) {}

    record Effect(Datum host, List<Datum> sent, Optional<Datum> shared) {}

    private final StateTable table;
    private final SplittableRandom random;
    private final Set<Sort> countedMessages = new HashSet<>();
    private final Set<Sort> broadcastMessages = new HashSet<>();
    private int evaluationCount;

    RandomSteps(StateTable table, SplittableRandom random) {
        this.table = table;
        this.random = random;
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
            var move =
                    any(
                            movesOf(
                                    instance.role(hosts.size())
                                            .start()
                                            .apply(instance.local(hosts.size())),
                                    id));
            hosts.add(new At<>(id, move.next()));
            move.sent().forEach(it -> packets.add(new Packet<>(id, it.to(), it.message())));
        }
        Optional<Object> shared = table.shared().map(_ -> any(instance.setup().shared()));
        return table.encode(
                size,
                new GlobalState(
                        hosts, packets, shared, instance.setup().ghost().map(Object.class::cast)));
    }

    private static List<? extends Outcome.Move<?>> movesOf(Outcome<?> outcome, Object state) {
        return switch (outcome) {
            case Outcome.Move<?> move -> List.of(move);
            case Outcome.OneOf<?> choice -> choice.moves();
            case Outcome.Stay<?> _ -> List.of(Outcome.to(state));
            case Outcome.Skip<?> _ -> List.of();
        };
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
                var next =
                        crashes.choices()
                                .map(it -> any(it.apply(host.state())))
                                .orElseGet(() -> crashes.survives().apply(host.state()));
                StateTable.replace(
                        members, role, host.id().index(), table.withState(crashing, next));
            }
        } else if (sort.isPacket() && table.keepsCopies() && state.membersOf(sort).length > 0) {
            var packet = any(Arrays.asList(state.membersOf(sort)));
            if (faults.duplicates() > 0 && random.nextBoolean()) {
                table.send(members, packet);
            } else if (setup.network().loses() || faults.drops() + faults.partitions() > 0) {
                table.remove(members, packet);
            }
        }
        return state.then(members);
    }

    State step(State state, CachedAction action, Delays delays) {
        var hosts = state.membersOf(action.role);
        if (hosts.length == 0) {
            return state;
        }
        int index = random.nextInt(hosts.length);
        var read = new ArrayList<Datum>(3);
        if (action.bound.action() instanceof Receive) {
            var sort = action.inputs.isEmpty() ? action.role : any(action.inputs);
            var packets = state.membersOf(sort);
            if (!sort.isPacket() || packets.length == 0) {
                return state;
            }
            int age =
                    random.nextInt(
                            random.nextBoolean()
                                    ? packets.length
                                    : Math.min(RECENT_PACKETS, packets.length));
            var packet = packets[packets.length - 1 - age];
            index = Math.clamp(packet.part(1).number(), 0, hosts.length - 1);
            if (!hosts[index].part(0).equals(packet.part(1)) || delays.holdsBack(sort, packet)) {
                return state;
            }
            read.add(packet);
        } else if (action.bound.action() instanceof ReadHosts) {
            Values.filter(table.sorts(), Sort::isHost)
                    .forEach(it -> read.addAll(Arrays.asList(state.membersOf(it))));
        } else {
            for (var sort : action.inputs) {
                for (var packet : state.membersOf(sort)) {
                    if (packet.part(1).equals(hosts[index].part(0))) {
                        read.add(packet);
                    }
                }
            }
        }
        table.shared().ifPresent(it -> read.add(state.membersOf(it)[0]));
        read.add(hosts[index]);
        if (action.role.isHost() && delays.pauses(action.role, index)) {
            return state;
        }
        var effects = action.effects.get(read);
        if (effects == null) {
            effects = evaluate(state, action, read);
            if (++evaluationCount < MAX_CACHED_INPUTS) {
                action.effects.put(read, effects);
            }
        }
        if (effects.isEmpty()) {
            return state;
        }
        var effect = any(effects);
        if (effect.sent.size() > 1 && hosts.length > 1) {
            delays.noteBroadcast(index);
        }
        return apply(state, action, index, read.getFirst(), effect);
    }

    /// @param read the packets or hosts, then the shared variables, and last the acting host
    private List<Effect> evaluate(State state, CachedAction cached, List<Datum> read) {
        Work.SAMPLED_SUCCESSOR.charge(4);
        var shared = table.shared().map(it -> state.membersOf(it)[0].object());
        var action = actionIn(state, cached, read.getLast());
        if (!(read.getLast().object() instanceof At<?> host)) {
            Outcome<?> outcome =
                    action instanceof ReadHosts reader
                            ? reader.step(shared.orElseThrow(), hostsReadBy(reader, state))
                            : ((SharedAction) action).step(shared.orElseThrow());
            return Values.map(
                    movesOf(outcome, shared.orElseThrow()),
                    it -> new Effect(table.datumOf(it.next()), List.of(), Optional.empty()));
        }
        var instance = table.sizeOf(state).instance();
        var local = instance.local(instance.indexOf(host.id()));
        Outcome<?> outcome =
                switch (action) {
                    case Receive it ->
                            it.step(host.state(), (Packet) read.getFirst().object(), local);
                    case HostAction it -> it.step(host.state(), local);
                    case ReadInbox reader -> {
                        var packets =
                                read.stream()
                                        .map(Datum::object)
                                        .filter(it ->
                                                it instanceof Packet<?> packet
                                                        && reader.reads(packet.message()))
                                        .toList();
                        yield reader.step(host.state(), new Inbox(host.id(), packets), local);
                    }
                    default ->
                            ((HostSharedAction) action)
                                    .step(host.state(), shared.orElseThrow(), local);
                };
        var effects = new ArrayList<Effect>();
        for (var move : movesOf(outcome, host.state())) {
            var sent =
                    Values.map(
                            move.sent(),
                            it -> table.datumOf(new Packet<>(host.id(), it.to(), it.message())));
            effects.add(
                    new Effect(
                            table.withState(read.getLast(), move.next()),
                            sent,
                            move.shared().map(table::datumOf)));
            for (int i = 1; i < sent.size(); i++) {
                if (sent.get(i).part(2).equals(sent.get(i - 1).part(2))) {
                    broadcastMessages.add(table.sortOfPacket(sent.get(i)));
                }
            }
            if (action instanceof Receive
                    && collects(read.getLast(), effects.getLast().host, read.getFirst().part(0))) {
                countedMessages.add(table.sortOfPacket(read.getFirst()));
            }
        }
        return effects;
    }

    private Action<?> actionIn(State state, CachedAction cached, Datum actor) {
        var bound = cached.bound;
        var action =
                cached.role.hasClock()
                        ? RandomTicks.withReading(bound, table.tickOf(actor))
                        : bound.action();
        return table.shared().isEmpty()
                ? action
                : bound.type()
                        .withShared(action, state.membersOf(table.shared().get())[0].object());
    }

    private Hosts hostsReadBy(ReadHosts action, State state) {
        var role =
                TypeToken.of(action.getClass())
                        .resolveType(ReadHosts.class.getTypeParameters()[1])
                        .getRawType();
        return new Hosts(
                Arrays.stream(state.membersOf(table.sortOf(role))).map(Datum::object).toList());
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

    private State apply(State state, CachedAction action, int index, Datum input, Effect effect) {
        var members = state.copyMembers();
        boolean receives = action.bound.action() instanceof Receive;
        StateTable.replace(members, action.role, index, effect.host);
        if (receives && table.keepsCopies()) {
            table.remove(members, input);
        }
        effect.sent.forEach(it -> table.send(members, it));
        effect.shared.ifPresent(
                it -> StateTable.replace(members, table.shared().orElseThrow(), 0, it));
        if (table.ghost().isPresent() && effect.host.object() instanceof At<?> host) {
            Optional<Packet<?>> received =
                    receives ? Optional.of((Packet<?>) input.object()) : Optional.empty();
            var step =
                    new Ghost.HostStep(
                            host.id(),
                            actionIn(state, action, effect.host),
                            received,
                            Values.map(effect.sent, it -> (Packet<?>) it.object()));
            var ghost = (Ghost) state.membersOf(table.ghost().get())[0].object();
            if (ghost.sees(step)) {
                StateTable.replace(
                        members, table.ghost().get(), 0, table.datumOf(ghost.after(step)));
            }
        }
        return state.then(members);
    }
}
