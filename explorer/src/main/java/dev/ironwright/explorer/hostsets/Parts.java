package dev.ironwright.explorer.hostsets;

import com.google.common.primitives.Ints;

import dev.ironwright.explorer.rows.RowSource;
import dev.ironwright.explorer.search.ClaimQuery;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Tables;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Divides the state vector into the centre and the *parts* that have a set of states.
///
/// Each independent host is a part. The steps that involve no such host, like clock ticks, belong
/// to one further part, which has no slot and only the state 0. Thread-safe.
final class Parts {

    private static final int NO_SLOT = -1;

    private final Tables tables;
    private final int[] slots;
    private final int[] partOfHost;
    private volatile Sources sources = new Sources(-1, List.of());

    /// The sources of each part, which are valid until a channel is added.
    private record Sources(int slotCount, List<List<RowSource>> byPart) {}

    Parts(Tables tables, Monitor monitor) {
        this.tables = tables;
        var coupled = new BitSet();
        boolean hasHostlessSteps = tables.hasEnvironment();
        for (var source : tables.rowSources()) {
            var hosts = hostsOf(source);
            hasHostlessSteps |= hosts.length == 0;
            if (hosts.length > 1) {
                IntStream.of(hosts).forEach(coupled::set);
            }
        }
        monitor.queries(ClaimQuery.Kind.CONSTRAINT).stream()
                .flatMap(List::stream)
                .forEach(query -> addCoupledHosts(query, coupled));
        var independent = IntStream.range(0, tables.hosts()).filter(host -> !coupled.get(host));
        slots =
                hasHostlessSteps || !coupled.isEmpty() || tables.hosts() == 0
                        ? IntStream.concat(independent, IntStream.of(NO_SLOT)).toArray()
                        : independent.toArray();
        partOfHost =
                IntStream.range(0, tables.hosts()).map(it -> Ints.indexOf(slots, it)).toArray();
    }

    private int[] hostsOf(RowSource source) {
        return IntStream.range(0, source.slots())
                .map(source::slot)
                .filter(slot -> slot < tables.hosts())
                .distinct()
                .toArray();
    }

    /// A constraint that reads a host and anything else could admit only some members of a node.
    private void addCoupledHosts(ClaimQuery constraint, BitSet coupled) {
        var inputs = constraint.completeInputs();
        var hosts = inputs.stream().mapToInt(Parts::slotOf).filter(this::isHost).boxed().toList();
        if (hosts.size() < inputs.size() || Set.copyOf(hosts).size() > 1) {
            hosts.forEach(coupled::set);
        }
    }

    private boolean isHost(int slot) {
        return slot >= 0 && slot < tables.hosts();
    }

    /// Returns the one slot that an input reads, or -1.
    static int slotOf(ClaimQuery.Input input) {
        return switch (input) {
            case ClaimQuery.Input.SlotValue value -> value.slot();
            case ClaimQuery.Input.SlotUnchanged(int slot) -> slot;
            case ClaimQuery.Input.AllPackets _, ClaimQuery.Input.EachPacket _ -> NO_SLOT;
        };
    }

    int count() {
        return slots.length;
    }

    /// Returns the part that an input of a claim reads, or -1 for the centre.
    int partOf(ClaimQuery.Input input) {
        return partOfSlot(slotOf(input));
    }

    /// Returns the part of a slot, or -1 for the centre.
    int partOfSlot(int slot) {
        return isHost(slot) ? partOfHost[slot] : -1;
    }

    int stateIn(int[] state, int part) {
        return slots[part] == NO_SLOT ? 0 : state[slots[part]];
    }

    void write(int[] state, int part, int partState) {
        if (slots[part] != NO_SLOT) {
            state[slots[part]] = partState;
        }
    }

    IdVector centreOf(int[] state) {
        var centre = state.clone();
        for (int part = 0; part < slots.length; part++) {
            write(centre, part, 0);
        }
        return new IdVector(centre);
    }

    /// Returns the state that consists of a centre and the first state of each set.
    int[] firstMember(IdVector centre, LocalSet[] sets) {
        var state = centre.toArray(tables.width());
        for (int part = 0; part < slots.length; part++) {
            write(state, part, sets[part].stateAt(0));
        }
        return state;
    }

    /// Returns a centre without the slots that the steps of a part neither read nor write.
    IdVector contextOf(int part, IdVector centre) {
        int host = slots[part];
        if (host == NO_SLOT) {
            return centre;
        }
        var context = centre.toArray(centre.length());
        Arrays.fill(context, 0, Math.min(context.length, tables.hosts()), 0);
        for (int slot = tables.firstChannelSlot(); slot < context.length; slot++) {
            var channel = tables.channelAt(slot);
            if (channel.from() != host && channel.to() != host) {
                context[slot] = 0;
            }
        }
        return new IdVector(context);
    }

    /// Returns the sources of the steps of a part, for the channels so far.
    List<RowSource> sourcesOf(int part) {
        var current = sources;
        int slotCount = tables.slots();
        if (current.slotCount < slotCount) {
            var byPart = Stream.<List<RowSource>>generate(ArrayList::new).limit(count()).toList();
            for (var source : tables.rowSources()) {
                var hosts = hostsOf(source);
                int owner = hosts.length == 0 ? -1 : partOfHost[hosts[0]];
                assert owner >= 0 || slots[count() - 1] == NO_SLOT : "a step belongs to no part";
                assert owner < 0 || hosts.length == 1 : "a step reads two independent hosts";
                byPart.get(owner < 0 ? count() - 1 : owner).add(source);
            }
            current = new Sources(slotCount, byPart);
            sources = current;
        }
        return current.byPart.get(part);
    }
}
