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
final class ClaimReadSet {

    private final Instance instance;
    private final BitSet readHostIndexes = new BitSet();
    private final Set<Class<?>> messageTypesReadSingly = new HashSet<>();
    private final Set<Class<?>> messageTypesReadAsSet = new HashSet<>();
    private boolean readsGhostVariables;

    ClaimReadSet(Instance instance, List<ClaimType> claims) {
        this.instance = instance;
        claims.forEach(this::addClaim);
    }

    private void addClaim(ClaimType claim) {
        claim.components().forEach(this::addClaimComponent);
        claim.witness()
                .ifPresent(witnessComponent -> {
                    if (witnessComponent instanceof Component.Packets(var messageType)) {
                        messageTypesReadAsSet.add(messageType);
                    } else {
                        addClaimComponent(witnessComponent);
                    }
                });
    }

    private void addClaimComponent(Component component) {
        switch (component) {
            case Component.Hosts(var stateType) -> addHostsOfRole(stateType);
            case Component.AllHosts(var stateType) -> addHostsOfRole(stateType);
            case Component.Packets(var messageType) -> messageTypesReadSingly.add(messageType);
            case Component.AllPackets(var messageType) -> messageTypesReadAsSet.add(messageType);
            case Component.AllCopies(var messageType) -> messageTypesReadAsSet.add(messageType);
            case Component.QueuedPackets _ -> messageTypesReadAsSet.add(Message.class);
            case Component.Inboxes(var messageType) -> messageTypesReadAsSet.add(messageType);
            case Component.Abstraction(var _, var refinement) -> addAbstractionReads(refinement);
            case Component.Changes(var stateType) -> addStateChangeReads(stateType);
            case Component.GhostVariables _ -> readsGhostVariables = true;
            case Component.SharedVariables _,
                    Component.TheEnvironment _,
                    Component.TheBounds _,
                    Component.Values _ -> {}
        }
    }

    /// Records which hosts, message types and ghost variables a refinement's abstraction
    /// function reads. Each message type is recorded as being read as a whole set of packets,
    /// because the abstract state depends on all of them together.
    private void addAbstractionReads(ClaimType refinement) {
        var abstractionReads = new ClaimReadSet(instance, List.of(refinement));
        readHostIndexes.or(abstractionReads.readHostIndexes);
        messageTypesReadAsSet.addAll(abstractionReads.messageTypesReadSingly);
        messageTypesReadAsSet.addAll(abstractionReads.messageTypesReadAsSet);
        readsGhostVariables |= abstractionReads.readsGhostVariables;
    }

    private void addStateChangeReads(Class<?> stateType) {
        addHostsOfRole(stateType);
        readsGhostVariables |= instance.setup().ghosts().stream().anyMatch(stateType::isInstance);
    }

    private void addHostsOfRole(Class<?> stateType) {
        IntStream.range(0, instance.hosts().size())
                .filter(hostIndex -> stateType.isAssignableFrom(instance.role(hostIndex).state()))
                .forEach(readHostIndexes::set);
    }

    boolean readsHost(int hostIndex) {
        return readHostIndexes.get(hostIndex);
    }

    boolean readsGhostVariables() {
        return readsGhostVariables;
    }

    /// Returns true if some claim reads messages of this type.
    boolean readsMessage(Message message) {
        return readsAsCollection(message)
                || messageTypesReadSingly.stream()
                        .anyMatch(messageType -> messageType.isInstance(message));
    }

    /// Returns true if some claim reads all packets of this type as one collection, so that an
    /// additional packet could end a violation.
    boolean readsAsCollection(Message message) {
        return messageTypesReadAsSet.stream()
                .anyMatch(messageType -> messageType.isInstance(message));
    }
}
