package dev.ironwright.invariants.induction.domain;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.invariants.induction.formula.SecondCopy;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Packet;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Converts between sets of facts and the explorer's states.
public record GlobalStateConverter(StateSpace stateSpace) {

    /// Returns the state with these facts.
    ///
    /// @param headPacketFactId the fact of a packet to put at the head of its queue, or -1
    public GlobalState toGlobalState(BitSet facts, int headPacketFactId) {
        var hostStates = new ArrayList<At<?>>();
        var packetsInFlight = new ArrayList<Packet<?>>();
        facts.stream()
                .mapToObj(stateSpace::factAt)
                .forEach(fact -> {
                    switch (fact) {
                        case At<?> host -> hostStates.add(host);
                        case Packet<?> packet -> packetsInFlight.add(packet);
                        case SecondCopy(var packet) -> packetsInFlight.add(packet);
                        default -> {}
                    }
                });
        packetsInFlight.sort(Comparator.comparing(Packet::toString));
        if (headPacketFactId >= 0
                && packetsInFlight.remove(stateSpace.packetOfFact(headPacketFactId))) {
            packetsInFlight.addFirst(stateSpace.packetOfFact(headPacketFactId));
        }
        return new GlobalState(
                hostStates,
                packetsInFlight,
                stateSpace
                        .elementReads()
                        .map(it -> it.sharedValue(ImmutableIntArray.copyOf(facts.stream())))
                        .or(() -> slotValue(facts, stateSpace.sharedSlot())),
                slotValue(facts, stateSpace.ghostSlot()),
                slotValue(facts, stateSpace.environmentSlot()).map(Environment.class::cast));
    }

    private Optional<Object> slotValue(BitSet facts, int slot) {
        return slot < 0
                ? Optional.empty()
                : Optional.of(
                        stateSpace.valueOfFact(facts.nextSetBit(stateSpace.firstFactId(slot))));
    }

    private List<Integer> sharedFacts(Object shared) {
        int firstSlot = stateSpace.sharedSlot();
        if (stateSpace.elementReads().isEmpty()) {
            return List.of(stateSpace.factIdOf(firstSlot, shared));
        }
        return stateSpace
                .elementReads()
                .get()
                .layout()
                .split(shared)
                .map(parts ->
                        IntStream.range(0, parts.size())
                                .mapToObj(i -> stateSpace.factIdOf(firstSlot + i, parts.get(i)))
                                .toList())
                .orElse(List.of(-1));
    }

    /// Returns the facts of a state, or nothing if it is outside the domains.
    public Optional<BitSet> toFacts(GlobalState state) {
        var factIds = new ArrayList<Integer>();
        for (int hostIndex = 0; hostIndex < stateSpace.hostCount(); hostIndex++) {
            factIds.add(stateSpace.factIdOf(hostIndex, state.hosts().get(hostIndex).state()));
        }
        state.shared().ifPresent(value -> factIds.addAll(sharedFacts(value)));
        state.ghost()
                .ifPresent(
                        value -> factIds.add(stateSpace.factIdOf(stateSpace.ghostSlot(), value)));
        if (stateSpace.environmentSlot() >= 0) {
            factIds.add(
                    stateSpace.factIdOf(
                            stateSpace.environmentSlot(), state.environment().orElseThrow()));
        }
        for (var packet : state.network()) {
            int packetFactId = stateSpace.factIdOf(packet);
            factIds.add(
                    packetFactId >= 0 && factIds.contains(packetFactId)
                            ? packetFactId + 1
                            : packetFactId);
        }
        return factIds.contains(-1)
                ? Optional.empty()
                : Optional.of(factIds.stream().collect(BitSet::new, BitSet::set, BitSet::or));
    }
}
