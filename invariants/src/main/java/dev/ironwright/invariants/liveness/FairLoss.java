package dev.ironwright.invariants.liveness;

import com.google.common.collect.Sets;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Fairness;
import dev.ironwright.protocols.Packet;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The condition of [Fairness#LOSS]: a cycle that loses the last copy of a packet also receives
/// that packet. It restricts the edges of a cycle rather than its states, and never forces a
/// step, so every execution still has a fair continuation. Thread-safe.
final class FairLoss {
    private final Tables tables;
    private final FairnessLimit limit;
    private final boolean applies;

    FairLoss(Tables tables, List<Fairness> declarations, FairnessLimit limit) {
        this.tables = tables;
        this.limit = limit;
        applies =
                declarations.contains(Fairness.LOSS) && tables.instance().setup().network().loses();
    }

    /// Returns false if the condition restricts no cycle.
    boolean applies() {
        return applies;
    }

    static String label(Packet<?> packet) {
        return "receipt after the loss of " + packet;
    }

    static Optional<Packet<?>> receivedBy(Step step) {
        return step instanceof Step.Taken taken ? taken.received() : Optional.empty();
    }

    /// Returns false if the packet's destination is down or a partition cuts its link.
    static boolean canArrive(Tables tables, Packet<?> packet, int[] state) {
        if (!tables.hasEnvironment()) {
            return true;
        }
        var conditions = tables.environments().at(state[tables.environmentSlot()]);
        int receiver = tables.instance().indexOf(packet.destination());
        return conditions.isUp(receiver)
                && conditions.connects(tables.instance().indexOf(packet.source()), receiver);
    }

    /// Returns true if a cycle may take a loss from this state only if it receives the packet.
    boolean restricts(Step.Drop drop, int[] state) {
        return applies
                && copiesOf(drop.packet(), state) == 1
                && canArrive(tables, drop.packet(), state)
                && !limit.exempts(drop);
    }

    /// Returns true if a step is a [restricted][#restricts] loss of one of the packets.
    boolean losesAnyOf(Set<Packet<?>> packets, Step step, int[] state) {
        return step instanceof Step.Drop drop
                && packets.contains(drop.packet())
                && restricts(drop, state);
    }

    private int copiesOf(Packet<?> packet, int[] state) {
        int sender = tables.instance().indexOf(packet.source());
        int receiver = tables.instance().indexOf(packet.destination());
        for (var channel : tables.channels()) {
            if (channel.from() == sender && channel.to() == receiver) {
                return Collections.frequency(channel.packets(state[channel.slot()]), packet);
            }
        }
        return 0;
    }

    Tally newTally() {
        return new Tally();
    }

    Tally tallyOf(List<StateGraphEdge> cycle, StateGraph graph) {
        var tally = new Tally();
        cycle.forEach(edge -> tally.add(edge.event().step(), graph.state(edge.sourceIndex())));
        return tally;
    }

    /// The restricted losses and the receipts among some steps. Not thread-safe.
    final class Tally {
        private final Set<Packet<?>> lost = new LinkedHashSet<>();
        private final Set<Packet<?>> received = new LinkedHashSet<>();

        /// Adds a step that changes the given state.
        void add(Step step, int[] state) {
            receivedBy(step).ifPresent(received::add);
            if (step instanceof Step.Drop drop
                    && !lost.contains(drop.packet())
                    && restricts(drop, state)) {
                lost.add(drop.packet());
            }
        }

        Set<Packet<?>> lost() {
            return Collections.unmodifiableSet(lost);
        }

        /// Returns the packets for which repeating the steps forever is unfair.
        Set<Packet<?>> neverReceived() {
            return Sets.difference(lost, received).immutableCopy();
        }
    }
}
