package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.rows.PacketSet;
import dev.ironwright.explorer.tables.SlotValues;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Evaluates all tuples of one claim in a state, without caching. Thread-safe.
public final class ClaimTuples {

    private final Tables tables;
    private final ObservedParts observedParts;
    private final PreparedClaim claim;
    private final @Nullable ObservedPart candidates;
    private volatile Ranges ranges = new Ranges(-1, new ObservedPart[0][]);

    /// The parts that each component ranges over; null if it does not depend on the state.
    ///
    /// @param channelKinds the value of [Tables#kinds] for which they are complete
    @SuppressWarnings("ArrayRecordComponent")
    private record Ranges(int channelKinds, ObservedPart[][] parts) {}

    public ClaimTuples(Tables tables, ObservedParts observedParts, PreparedClaim claim) {
        this.tables = tables;
        this.observedParts = observedParts;
        this.claim = claim;
        candidates = claim.candidates().orElse(null);
    }

    /// Returns true if all tuples hold.
    public boolean holds(int[] before, int[] state, SlotValues decoder) {
        return claim.evaluator()
                        .firstFailure(
                                values(before, state, decoder), candidates(before, state, decoder))
                == null;
    }

    /// Reports every failing tuple.
    public void failures(int[] before, int[] state, Consumer<FalseTuple> failureConsumer) {
        claim.evaluator()
                .failures(
                        values(before, state, tables),
                        candidates(before, state, tables),
                        failureConsumer);
    }

    private List<?> candidates(int[] before, int[] state, SlotValues decoder) {
        return candidates == null
                ? List.of()
                : (List<?>) candidates.valueIn(before, state, decoder);
    }

    /// Returns true if the claim may depend on a channel, including those that do not exist
    /// yet.
    public boolean readsChannels() {
        return readsChannels(claim.type());
    }

    public static boolean readsChannels(ClaimType type) {
        return Stream.concat(type.components().stream(), type.witness().stream())
                .anyMatch(ClaimTuples::readsChannels);
    }

    private static boolean readsChannels(Component component) {
        return switch (component) {
            case Component.Packets _,
                    Component.AllPackets _,
                    Component.AllCopies _,
                    Component.Inboxes _ ->
                    true;
            case Component.Abstraction(var _, var refinement) -> readsChannels(refinement);
            case Component.OfState _, Component.TheBounds _, Component.Values _ -> false;
        };
    }

    /// Returns true if the claim may depend on this slot, which must not be a channel.
    public boolean reads(int slot) {
        return candidates != null && candidates.reads(slot)
                || Stream.of(parts())
                        .filter(Objects::nonNull)
                        .flatMap(Stream::of)
                        .anyMatch(part -> part.reads(slot));
    }

    private Object[][] values(int[] before, int[] state, SlotValues decoder) {
        var parts = parts();
        var values = claim.evaluator().newRanges();
        for (int i = 0; i < parts.length; i++) {
            if (parts[i] != null) {
                values[i] = values(i, parts[i], before, state, decoder);
            }
        }
        return values;
    }

    private Object[] values(
            int component, ObservedPart[] parts, int[] before, int[] state, SlotValues decoder) {
        if (parts.length > 0 && parts[0] instanceof ObservedPart.Packets) {
            if (tables.packetBits().isBits(state)) {
                return packetsInBitForm(component, state);
            }
            var packets = new ArrayList<Object>();
            for (var part : parts) {
                packets.addAll(part.values(part.view(before, state)));
            }
            return packets.toArray();
        }
        var values = new Object[parts.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = parts[i].valueIn(before, state, decoder);
        }
        return values;
    }

    /// Returns the in-flight packets that have the message type of one of the claim's
    /// quantified variables. Requires a state whose network is encoded as a bit set, with one
    /// bit per packet.
    private Object[] packetsInBitForm(int component, int[] state) {
        var messageType = ((Component.Packets) claim.type().components().get(component)).message();
        var packetsInFlight = new PacketSet();
        tables.packetBits().load(state, packetsInFlight);
        return IntStream.range(0, Long.SIZE * packetsInFlight.words())
                .filter(number -> (packetsInFlight.word(number / Long.SIZE) >>> number & 1) != 0)
                .mapToObj(tables.packetNumbers()::packet)
                .filter(packet -> messageType.isInstance(packet.message()))
                .toArray();
    }

    private ObservedPart[][] parts() {
        var current = ranges;
        return current.channelKinds == tables.kinds() ? current.parts : recomputeRanges();
    }

    private ObservedPart[][] recomputeRanges() {
        synchronized (tables) {
            var components = claim.type().components();
            var parts = new ObservedPart[components.size()][];
            for (int i : claim.evaluator().stateComponents()) {
                parts[i] = observedParts.of(components.get(i)).toArray(ObservedPart[]::new);
            }
            ranges = new Ranges(tables.kinds(), parts);
            return parts;
        }
    }
}
