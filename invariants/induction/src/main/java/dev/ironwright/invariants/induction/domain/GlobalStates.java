package dev.ironwright.invariants.induction.domain;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.invariants.induction.formula.SecondCopy;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Packet;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Optional;

/// Converts between sets of facts and the explorer's states.
public record GlobalStates(StateSpace space) {

    /// Returns the state with these facts.
    ///
    /// @param headPacketFact the fact of a packet to put at the head of its queue, or -1
    public GlobalState of(BitSet facts, int headPacketFact) {
        var hosts = new ArrayList<At<?>>();
        var network = new ArrayList<Packet<?>>();
        facts.stream()
                .mapToObj(space::fact)
                .forEach(fact -> {
                    switch (fact) {
                        case At<?> host -> hosts.add(host);
                        case Packet<?> packet -> network.add(packet);
                        case SecondCopy(var packet) -> network.add(packet);
                        default -> {}
                    }
                });
        network.sort(Comparator.comparing(Packet::toString));
        if (headPacketFact >= 0 && network.remove(space.packet(headPacketFact))) {
            network.addFirst(space.packet(headPacketFact));
        }
        return new GlobalState(
                hosts,
                network,
                value(facts, space.sharedSlot()),
                value(facts, space.ghostSlot()),
                value(facts, space.environmentSlot()).map(Environment.class::cast));
    }

    private Optional<Object> value(BitSet facts, int slot) {
        return slot < 0
                ? Optional.empty()
                : Optional.of(space.value(facts.nextSetBit(space.first(slot))));
    }

    /// Returns the facts of a state, or nothing if it is outside the domains.
    public Optional<BitSet> facts(GlobalState state) {
        var factIds = new ArrayList<Integer>();
        for (int host = 0; host < space.hosts(); host++) {
            factIds.add(space.id(host, state.hosts().get(host).state()));
        }
        state.shared().ifPresent(value -> factIds.add(space.id(space.sharedSlot(), value)));
        state.ghost().ifPresent(value -> factIds.add(space.id(space.ghostSlot(), value)));
        if (space.environmentSlot() >= 0) {
            factIds.add(space.id(space.environmentSlot(), state.environment().orElseThrow()));
        }
        for (var packet : state.network()) {
            int id = space.id(packet);
            factIds.add(id >= 0 && factIds.contains(id) ? id + 1 : id);
        }
        return factIds.contains(-1)
                ? Optional.empty()
                : Optional.of(factIds.stream().collect(BitSet::new, BitSet::set, BitSet::or));
    }
}
