package dev.ironwright.explorer.hostsets;

import dev.ironwright.explorer.search.ClaimQuery;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Packet;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The node or transition on which a claim is being checked, and the member that it is evaluated
/// on. Not thread-safe.
final class ClaimArguments {

    final int[] before;
    final int[] after;
    final List<Packet<?>> packets = new ArrayList<>();

    private final Tables tables;
    private final Parts parts;
    private final Map<ClaimQuery.Input, Integer> packetKeys = new HashMap<>();
    private LocalSet[] sets = {};
    private IdVector centreBefore = new IdVector(new int[0]);
    private IdVector centreAfter = centreBefore;
    private Visit.@Nullable Transition transition;
    private boolean areCentresLoaded;

    ClaimArguments(Tables tables, Parts parts) {
        this.tables = tables;
        this.parts = parts;
        before = new int[tables.width()];
        after = new int[tables.width()];
    }

    /// Selects the members of a node, or some of their steps.
    void select(Node node, Visit.@Nullable Transition steps) {
        var newBefore = node.centre().vector();
        var newAfter = steps == null ? newBefore : steps.centreAfter();
        if (!newBefore.equals(centreBefore) || !newAfter.equals(centreAfter)) {
            areCentresLoaded = false;
            packetKeys.clear();
        }
        centreBefore = newBefore;
        centreAfter = newAfter;
        sets = node.sets();
        transition = steps;
    }

    IdVector centreAfter() {
        return centreAfter;
    }

    /// Returns the moves of a part.
    LocalSet setOf(int part) {
        return transition != null && transition.part() == part ? transition.moves() : sets[part];
    }

    /// Returns an id for an input that reads the centre.
    int keyOf(ClaimQuery.Input input) {
        if (input instanceof ClaimQuery.Input.AllPackets(var reader, boolean isBefore)) {
            loadCentres();
            return packetKeys.computeIfAbsent(
                    input, _ -> reader.inboxIdIn(isBefore ? before : after));
        }
        int slot = Parts.slotOf(input);
        return PartProjection.keyOf(tables, input, centreBefore.get(slot), centreAfter.get(slot));
    }

    private void loadCentres() {
        if (!areCentresLoaded) {
            centreBefore.copyTo(before);
            centreAfter.copyTo(after);
            areCentresLoaded = true;
        }
    }

    /// Loads the centres and one move of each part.
    void loadFirstMember() {
        loadCentres();
        for (int part = 0; part < sets.length; part++) {
            loadMove(part, setOf(part).moveAt(0));
        }
        packets.clear();
    }

    void loadMove(int part, long move) {
        parts.write(before, part, LocalSet.before(move));
        parts.write(after, part, LocalSet.after(move));
    }

    /// Sets the packet at an index, and drops those after it.
    void loadPacket(int index, Packet<?> packet) {
        packets.subList(index, packets.size()).clear();
        packets.add(packet);
    }
}
