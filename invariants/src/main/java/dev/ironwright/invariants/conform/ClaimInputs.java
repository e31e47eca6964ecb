package dev.ironwright.invariants.conform;

import dev.ironwright.invariants.claims.ReadFields;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.Ghosts;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.PacketCopies;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.internal.collect.ObservedList;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.Set;
import java.util.function.Function;

/// The values of the components of claims after a replayed step, and those that have changed since
/// the previous check. States are immutable, so an identical one is unchanged.
@SuppressWarnings({"ReferenceEquality", "unchecked", "rawtypes"})
final class ClaimInputs {

    private static final HostId GHOST = new HostId("ghost", 0);

    /// The states of the hosts and, under [#GHOST], the ghost variables.
    record Variables(KnownHosts knownHosts, Map<HostId, Object> values) {

        static Variables of(ReplayedSystemState state, KnownHosts knownHosts) {
            var values = new LinkedHashMap<HostId, Object>();
            knownHosts
                    .allHostStates(state.hostStates())
                    .forEach(it -> values.put(it.id(), it.state()));
            state.ghostState().ifPresent(it -> values.put(GHOST, it));
            return new Variables(knownHosts, values);
        }

        Object valueOf(HostId id) {
            return Objects.requireNonNull(values.get(id));
        }
    }

    /// The variables around a step. The initial state has none before it.
    record Transition(Optional<Variables> before, Variables after) {}

    private final Transition current;
    private final Optional<Transition> previous;
    private final ReplayedNetwork network;
    private final PacketIndex packetIndex;
    private final Set<Packet<?>> changedPackets;
    private final Function<ClaimType, Object> abstraction;
    private final Map<Component, List<?>> valuesByComponent = new HashMap<>();
    private long packetReadCount;

    /// @param previous the transition of the previous check
    /// @param abstraction evaluates the mapping of a refinement
    ClaimInputs(
            Transition current,
            Optional<Transition> previous,
            ReplayedNetwork network,
            Function<ClaimType, Object> abstraction) {
        this.current = current;
        this.previous = previous;
        this.network = network;
        this.abstraction = abstraction;
        packetIndex = network.index();
        changedPackets = packetIndex.takeChanges();
    }

    KnownHosts knownHosts() {
        return current.after.knownHosts;
    }

    /// Returns how often claims have read an element of a collection of packets.
    long packetReadCount() {
        return packetReadCount;
    }

    /// Returns whether the claim has no earlier result, or an input of all its tuples has changed.
    boolean affectsAllTuples(ClaimType claim) {
        if (previous.isEmpty()
                || (UncheckableClaims.isStepClaim(claim) && previous.get().before.isEmpty())) {
            return true;
        }
        return claim.witness().map(ClaimInputs::collectionOf).filter(this::hasChanged).isPresent()
                || claim.components().stream().anyMatch(this::hasChanged);
    }

    private boolean hasChanged(Component component) {
        var old = previous.orElseThrow().after;
        return switch (component) {
            case Component.AllHosts(var type) -> hasChanged(type, old);
            case Component.GhostVariables(var type) -> hasChanged(type, old);
            case Component.AllPackets(var type) -> !changedPackets(type).isEmpty();
            case Component.AllCopies(var type) -> !changedPackets(type).isEmpty();
            case Component.Abstraction(var _, var refinement) ->
                    refinement.components().stream()
                            .anyMatch(it ->
                                    hasChanged(it) || !changedValues(refinement, it).isEmpty());
            // A new client extends the domain of host ids.
            case Component.Values _ -> old.knownHosts != knownHosts();
            default -> false;
        };
    }

    private boolean hasChanged(Class<?> type, Variables old) {
        return idsOf(type).stream().anyMatch(it -> old.values.get(it) != valueOf(it));
    }

    /// Returns the new values of a component that ranges over hosts or packets.
    List<?> changedValues(ClaimType claim, Component component) {
        var old = previous.orElseThrow();
        return switch (component) {
            case Component.Hosts _ ->
                    values(component).stream()
                            .filter(it -> !isUnchangedFor(claim, (At<?>) it, old.after))
                            .toList();
            case Component.Changes _ ->
                    values(component).stream()
                            .filter(it -> !isRepeated((Change<?>) it, old))
                            .toList();
            case Component.Packets(var type) ->
                    changedPackets(type).stream().filter(network::contains).toList();
            case Component.Inboxes(var type) ->
                    changedPackets(type).isEmpty() && old.after.knownHosts == knownHosts()
                            ? List.of()
                            : values(component);
            default -> List.of();
        };
    }

    private boolean isUnchangedFor(ClaimType claim, At<?> host, Variables old) {
        var oldState = old.values.get(host.id());
        if (oldState == host.state()) {
            return true;
        }
        var instance = knownHosts().instanceWithClients();
        var stateClass = instance.role(instance.indexOf(host.id())).state();
        return oldState != null
                && stateClass.isRecord()
                && !claim.is(Refinement.class)
                && ReadFields.ofHosts(claim, stateClass)
                        .filter(it -> it.areSameIn(oldState, host.state()))
                        .isPresent();
    }

    private static boolean isRepeated(Change<?> change, Transition old) {
        return old.before.orElseThrow().values.get(change.id()) == change.before()
                && old.after.values.get(change.id()) == change.after();
    }

    private List<Packet<?>> changedPackets(Class<?> messageType) {
        return changedPackets.stream().filter(it -> messageType.isInstance(it.message())).toList();
    }

    /// Returns all values of a component that depends on the state.
    List<?> values(Component component) {
        // An abstraction calls this method again, which computeIfAbsent forbids.
        var values = valuesByComponent.get(component);
        if (values == null) {
            values = computeValues(component);
            valuesByComponent.put(component, values);
        }
        return values;
    }

    private List<?> computeValues(Component component) {
        return switch (component) {
            case Component.Hosts(var type) ->
                    idsOf(type).stream().map(it -> new At<>(it, valueOf(it))).toList();
            case Component.AllHosts(var type) ->
                    List.of(new Hosts(values(new Component.Hosts(type))));
            case Component.Changes(var type) ->
                    idsOf(type).stream()
                            .map(it ->
                                    new Change<>(
                                            it,
                                            Ghosts.select(
                                                    current.before.orElseThrow().valueOf(it), type),
                                            Ghosts.select(valueOf(it), type)))
                            .toList();
            case Component.GhostVariables(var type) -> List.of(Ghosts.select(valueOf(GHOST), type));
            case Component.Packets(var type) -> packetsOf(type, false);
            case Component.AllPackets(var type) ->
                    List.of(new Packets(new CountingList(values(new Component.Packets(type)))));
            case Component.AllCopies(var type) ->
                    List.of(new PacketCopies(new CountingList(packetsOf(type, true))));
            case Component.Inboxes(var type) -> inboxesOf(type);
            case Component.Abstraction(var _, var refinement) ->
                    List.of(abstraction.apply(refinement));
            default -> throw new IllegalArgumentException("logs do not determine " + component);
        };
    }

    /// Returns the candidates for the witness of a claim.
    List<?> witnessCandidates(ClaimType claim) {
        return claim.witness().<List<?>>map(it -> new CountingList(values(it))).orElse(List.of());
    }

    private static Component collectionOf(Component witness) {
        return witness instanceof Component.Packets(var type)
                ? new Component.AllPackets(type)
                : new Component.AllHosts(((Component.Hosts) witness).state());
    }

    private List<HostId> idsOf(Class<?> type) {
        boolean isGhost = Ghost.class.isAssignableFrom(type);
        return current.after.values.keySet().stream()
                .filter(it -> (it == GHOST) == isGhost && (isGhost || type.isInstance(valueOf(it))))
                .toList();
    }

    private Object valueOf(HostId id) {
        return current.after.valueOf(id);
    }

    private List<Inbox<?>> inboxesOf(Class<?> messageType) {
        var packets = packetsOf(messageType, true);
        packetReadCount += packets.size();
        var inboxes = new ArrayList<Inbox<?>>();
        for (var host : knownHosts().instanceWithClients().hosts()) {
            var received = packets.stream().filter(it -> it.destination().equals(host)).toList();
            inboxes.add(new Inbox(host, received));
        }
        return inboxes;
    }

    /// Lists packets by source, then by destination, and then in the order of an ordered channel.
    private List<Packet<?>> packetsOf(Class<?> messageType, boolean withCopies) {
        var instance = knownHosts().instanceWithClients();
        if (instance.setup().network().ordered()) {
            var packets =
                    network.packets().stream()
                            .filter(it -> messageType.isInstance(it.message()))
                            .sorted(byChannel(Packet::source, Packet::destination));
            return (withCopies ? packets : packets.distinct()).toList();
        }
        var groups = new ArrayList<>(packetIndex.groupsOf(messageType));
        groups.sort(byChannel(PacketIndex.Group::source, PacketIndex.Group::destination));
        var packets = new ArrayList<Packet<?>>();
        for (var group : groups) {
            var counts = packetIndex.copyCountsOf(group);
            if (withCopies) {
                counts.forEach((it, count) -> packets.addAll(Collections.nCopies(count, it)));
            } else {
                packets.addAll(counts.keySet());
            }
        }
        return packets;
    }

    private <T> Comparator<T> byChannel(
            Function<T, HostId> source, Function<T, HostId> destination) {
        var instance = knownHosts().instanceWithClients();
        return Comparator.<T>comparingInt(it -> instance.indexOf(source.apply(it)))
                .thenComparingInt(it -> instance.indexOf(destination.apply(it)));
    }

    /// Counts reads, which measure the work of a claim without a clock.
    private final class CountingList extends AbstractList<Object>
            implements ObservedList, RandomAccess {

        private final List<?> elements;

        CountingList(List<?> elements) {
            this.elements = elements;
        }

        @Override
        public Object get(int index) {
            packetReadCount++;
            return elements.get(index);
        }

        @Override
        public int size() {
            return elements.size();
        }
    }
}
