package dev.ironwright.prover.lemmas;

import static dev.ironwright.prover.lemmas.StateTable.destinationOf;
import static dev.ironwright.prover.lemmas.StateTable.sourceOf;

import dev.ironwright.invariants.induction.learner.Datum;
import dev.ironwright.invariants.induction.learner.Sort;
import dev.ironwright.invariants.induction.learner.State;
import dev.ironwright.protocols.ConnectionReset;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Setup;

import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/// Takes the [dev.ironwright.prover.system.ConnectionSteps] in a walk.
record RandomResets(StateTable table, SplittableRandom random) {

    /// Returns true if the model has connections that can break.
    boolean areEnabled() {
        return table.sorts().stream().anyMatch(it -> it.type() == ConnectionReset.class);
    }

    /// Marks one direction of a random connection, or both.
    State reset(State state) {
        var hosts = hostsIn(state);
        var one = hosts.get(random.nextInt(hosts.size()));
        var other = hosts.get(random.nextInt(hosts.size()));
        var setup = table.sizeOf(state).instance().setup();
        var members = state.copyMembers();
        if (!one.equals(other) && (allowsResetsAt(one, setup) || allowsResetsAt(other, setup))) {
            table.send(members, marker(one, other));
            if (random.nextBoolean()) {
                table.send(members, marker(other, one));
            }
        }
        return state.then(members);
    }

    private static boolean allowsResetsAt(Datum host, Setup setup) {
        var role = ((HostId) host.object()).role();
        return setup.faults().resets() > 0
                || setup.faults().crashes().stream()
                        .anyMatch(it ->
                                it.most() > 0 && HostId.of(it.state(), 0).role().equals(role));
    }

    /// Loses the packet before a random marker, or discards the marker if it is first and its
    /// destination cannot receive it.
    State lose(State state) {
        var markers = state.membersOf(table.sortOf(ConnectionReset.class));
        if (markers.length == 0) {
            return state;
        }
        var marker = markers[random.nextInt(markers.length)];
        int position = table.positionOf(marker);
        var instance = table.sizeOf(state).instance();
        var members = state.copyMembers();
        if (position > 0 || !instance.receivesResets((HostId) destinationOf(marker).object())) {
            table.changeChannel(
                    members,
                    sourceOf(marker),
                    destinationOf(marker),
                    it -> it.remove(Math.max(0, position - 1)));
        }
        return state.then(members);
    }

    /// Resets the connections of a host that crashes.
    void crash(State state, Datum[][] members, Datum host) {
        for (var peer : hostsIn(state)) {
            if (!peer.equals(host)) {
                table.changeChannel(members, peer, host, List::clear);
                table.send(members, marker(peer, host));
                table.send(members, marker(host, peer));
            }
        }
    }

    private List<Datum> hostsIn(State state) {
        return table.sorts().stream()
                .filter(Sort::isHost)
                .flatMap(it -> Arrays.stream(state.membersOf(it)))
                .map(StateTable::idOf)
                .toList();
    }

    private Datum marker(Datum source, Datum destination) {
        return table.datumOf(
                new Packet<>(
                        (HostId) source.object(),
                        (HostId) destination.object(),
                        new ConnectionReset()));
    }
}
