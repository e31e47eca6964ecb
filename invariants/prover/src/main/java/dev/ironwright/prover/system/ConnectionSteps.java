package dev.ironwright.prover.system;

import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.QueuedPacket;
import dev.ironwright.prover.value.Role;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Marker;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// The faults of [Network#CONNECTIONS]. A *marker* is a packet with a [ConnectionReset].
///
/// No host is ever down here, and a role that cannot receive markers discards them in steps of its
/// own. A step of the checker is therefore one step here, followed by some that change only the
/// network. For example, a send to a crashed host is a send, a reset and two losses.
public record ConnectionSteps(TransitionSystem system) {
    public static final String RESET = "(connection reset)";
    public static final String DISCARD = "(discarded reset)";

    /// Returns true if the network has connections, and some bounds let a fault break one.
    public boolean canBreak() {
        var layout = system.layout();
        return layout.network() == Network.CONNECTIONS
                && layout.roles().stream().anyMatch(it -> !allowsResetsAt(it).isFalse());
    }

    /// A restart resets the connections of a host again, and needs no budget.
    private Term allowsResetsAt(Role role) {
        var faults = system.layout().faults();
        return Terms.or(faults.allowsResets(), faults.allowsCrashesOf(role.stateClass()));
    }

    /// Returns the roles that discard the markers which reach them.
    public List<Role> discardingRoles() {
        return Values.filter(system.layout().roles(), it -> canBreak() && !receivesMarkers(it));
    }

    private boolean receivesMarkers(Role role) {
        return system.model().actions().stream()
                .filter(it -> Receive.class.isAssignableFrom(it.record()))
                .filter(it -> it.state().isAssignableFrom(role.stateClass()))
                .anyMatch(it -> it.message().orElseThrow().isAssignableFrom(ConnectionReset.class));
    }

    /// Returns the successor function of each step but a crash, by name.
    Map<String, Function<SymbolicState, SymbolicCollection>> steps() {
        var steps = new LinkedHashMap<String, Function<SymbolicState, SymbolicCollection>>();
        if (canBreak()) {
            steps.put(RESET, this::resets);
            steps.put(EnvironmentSteps.PACKET_LOSS, this::losses);
        }
        if (!discardingRoles().isEmpty()) {
            steps.put(DISCARD, this::discards);
        }
        return steps;
    }

    /// Both ends close at once, or one does. The checker also makes the other end follow, which
    /// only removes executions.
    private SymbolicCollection resets(SymbolicState state) {
        Translation.noteApproximation();
        var successors = SymbolicCollection.EMPTY;
        for (var one : system.layout().roles()) {
            for (var other : system.layout().roles()) {
                var isAllowed = Terms.or(allowsResetsAt(one), allowsResetsAt(other));
                successors =
                        successors.concat(
                                one.hosts()
                                        .filter(_ -> isAllowed)
                                        .flatMap(source ->
                                                without(other.hosts(), source)
                                                        .flatMap(it -> resets(state, source, it))));
            }
        }
        return successors;
    }

    private static SymbolicCollection resets(SymbolicState state, Value source, Value destination) {
        return SymbolicCollection.indices(Term.number(2))
                .map(returnCount -> {
                    var back =
                            SymbolicCollection.of(marker(destination, source))
                                    .filter(_ -> Terms.less(Terms.ZERO, returnCount.term()));
                    var markers = SymbolicCollection.of(marker(source, destination)).concat(back);
                    return state.withNetwork(state.network().after(Marker.UNDEFINED, markers))
                            .asValue();
                });
    }

    private SymbolicCollection losses(SymbolicState state) {
        var packets = system.queued(state, Message.class);
        var markers = system.queued(state, ConnectionReset.class);
        return packets.filter(packet ->
                        markers.anyMatch(it ->
                                areAdjacent(QueuedPacket.of(packet), QueuedPacket.of(it), packets)))
                .map(it -> EnvironmentSteps.without(state, it));
    }

    private static Term areAdjacent(
            QueuedPacket first, QueuedPacket second, SymbolicCollection packets) {
        var hasGap =
                packets.anyMatch(it ->
                        Terms.and(
                                first.precedes(QueuedPacket.of(it)),
                                QueuedPacket.of(it).precedes(second)));
        return Terms.and(first.precedes(second), Terms.not(hasGap));
    }

    private SymbolicCollection discards(SymbolicState state) {
        return discardingHosts()
                .flatMap(host -> system.deliverable(state, ConnectionReset.class, host))
                .map(it -> EnvironmentSteps.without(state, it));
    }

    private SymbolicCollection discardingHosts() {
        return discardingRoles().stream()
                .map(Role::hosts)
                .reduce(SymbolicCollection.EMPTY, SymbolicCollection::concat);
    }

    /// Returns a state without the markers for the [#discardingRoles].
    public SymbolicState withoutDiscardedMarkers(SymbolicState state) {
        if (discardingRoles().isEmpty()) {
            return state;
        }
        return state.withNetwork(
                state.network()
                        .without(it ->
                                SymbolicNetwork.messageClassOf(it.packet()) == ConnectionReset.class
                                        ? discardingHosts().contains(it.destination())
                                        : Terms.FALSE));
    }

    /// Replaces the packets to a crashed host by a marker, and appends one to those from it.
    SymbolicState afterCrash(SymbolicState state, Value host) {
        if (!canBreak()) {
            return state;
        }
        var peers = without(system.layout().hosts(), host);
        var markers = peers.map(it -> marker(it, host)).concat(peers.map(it -> marker(host, it)));
        return state.withNetwork(
                state.network()
                        .without(it ->
                                Terms.and(
                                        Equality.of(it.destination(), host),
                                        Terms.not(Equality.of(it.source(), host))))
                        .after(Marker.UNDEFINED, markers));
    }

    private static SymbolicCollection without(SymbolicCollection hosts, Value host) {
        return hosts.filter(it -> Terms.not(Equality.of(it, host)));
    }

    private static Value marker(Value source, Value destination) {
        return Value.composite(
                Packet.class, source, destination, Value.composite(ConnectionReset.class));
    }
}
