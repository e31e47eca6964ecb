package dev.ironwright.explorer.partialorder;

import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Instance;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/// The hosts, message types and ghost variables that a set of claims reads.
final class ClaimReads {

    private final Instance instance;
    private final BitSet hosts = new BitSet();
    private final Set<Class<?>> readIndividually = new HashSet<>();
    private final Set<Class<?>> readTogether = new HashSet<>();
    private boolean ghost;

    ClaimReads(Instance instance, List<ClaimType> claims) {
        this.instance = instance;
        claims.forEach(this::add);
    }

    private void add(ClaimType claim) {
        claim.components().forEach(this::add);
        claim.witness()
                .ifPresent(witness -> {
                    if (witness instanceof Component.Packets(var message)) {
                        readTogether.add(message);
                    } else {
                        add(witness);
                    }
                });
    }

    private void add(Component component) {
        switch (component) {
            case Component.Hosts(var state) -> addRole(state);
            case Component.AllHosts(var state) -> addRole(state);
            case Component.Packets(var message) -> readIndividually.add(message);
            case Component.AllPackets(var message) -> readTogether.add(message);
            case Component.AllCopies(var message) -> readTogether.add(message);
            case Component.Inboxes(var message) -> readTogether.add(message);
            case Component.Abstraction(var _, var refinement) -> addAbstraction(refinement);
            case Component.Changes(var state) -> addChanges(state);
            case Component.GhostVariables _ -> ghost = true;
            case Component.SharedVariables _,
                    Component.TheEnvironment _,
                    Component.TheBounds _,
                    Component.Values _ -> {}
        }
    }

    /// Records which parts of the state a refinement's abstraction function reads. Packets are
    /// recorded as read all at once rather than one by one, because the abstract state depends
    /// on the whole set.
    private void addAbstraction(ClaimType refinement) {
        var abstractionReads = new ClaimReads(instance, List.of(refinement));
        hosts.or(abstractionReads.hosts);
        readTogether.addAll(abstractionReads.readIndividually);
        readTogether.addAll(abstractionReads.readTogether);
        ghost |= abstractionReads.ghost;
    }

    private void addChanges(Class<?> state) {
        addRole(state);
        ghost |= instance.setup().ghost().filter(state::isInstance).isPresent();
    }

    private void addRole(Class<?> state) {
        IntStream.range(0, instance.hosts().size())
                .filter(host -> state.isAssignableFrom(instance.role(host).state()))
                .forEach(hosts::set);
    }

    boolean readsHost(int host) {
        return hosts.get(host);
    }

    boolean readsGhost() {
        return ghost;
    }

    /// Returns true if some claim reads messages of this type.
    boolean reads(Message message) {
        return readsTogether(message)
                || readIndividually.stream().anyMatch(type -> type.isInstance(message));
    }

    /// Returns true if some claim reads all packets of this type as one collection, so that an
    /// additional packet could end a violation.
    boolean readsTogether(Message message) {
        return readTogether.stream().anyMatch(type -> type.isInstance(message));
    }
}
