package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.rows.PacketSet;
import dev.ironwright.explorer.tables.SlotValues;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.Component;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Evaluates all tuples of one claim in a state, without caching. Thread-safe.
public final class UncachedClaimCheck {

    private final Tables transitionTables;
    private final ObservedParts observedParts;
    private final PreparedClaim claim;
    private final @Nullable ObservedPart witnessSource;
    private volatile ComponentRanges cachedRanges = new ComponentRanges(-1, new ObservedPart[0][]);

    /// The parts that each component ranges over; null if it does not depend on the state.
    ///
    /// @param channelKindCount the value of [Tables#kinds] for which they are complete
    @SuppressWarnings("ArrayRecordComponent")
    private record ComponentRanges(int channelKindCount, ObservedPart[][] partsByComponent) {}

    public UncachedClaimCheck(
            Tables transitionTables, ObservedParts observedParts, PreparedClaim claim) {
        this.transitionTables = transitionTables;
        this.observedParts = observedParts;
        this.claim = claim;
        witnessSource = claim.witnessSource().orElse(null);
    }

    /// Returns true if all tuples hold.
    public boolean holdsForAllBindings(int[] stateBefore, int[] stateVector, SlotValues decoder) {
        return claim.evaluator()
                        .firstFailure(
                                quantifiedValues(stateBefore, stateVector, decoder),
                                witnessCandidates(stateBefore, stateVector, decoder))
                == null;
    }

    /// Reports every failing tuple.
    public void forEachFailure(
            int[] stateBefore, int[] stateVector, Consumer<FailingBinding> failureConsumer) {
        claim.evaluator()
                .forEachFailure(
                        quantifiedValues(stateBefore, stateVector, transitionTables),
                        witnessCandidates(stateBefore, stateVector, transitionTables),
                        failureConsumer);
    }

    private List<?> witnessCandidates(int[] stateBefore, int[] stateVector, SlotValues decoder) {
        return witnessSource == null
                ? List.of()
                : (List<?>) witnessSource.valueInState(stateBefore, stateVector, decoder);
    }

    /// Returns true if the claim may depend on a channel, including those that do not exist
    /// yet.
    public boolean readsChannels() {
        return claim.claimType().readsPackets();
    }

    /// Returns true if the claim may depend on this slot, which must not be a channel.
    public boolean readsSlot(int slot) {
        return witnessSource != null && witnessSource.readsSlot(slot)
                || Stream.of(partsByComponent())
                        .filter(Objects::nonNull)
                        .flatMap(Stream::of)
                        .anyMatch(observedPart -> observedPart.readsSlot(slot));
    }

    private Object[][] quantifiedValues(int[] stateBefore, int[] stateVector, SlotValues decoder) {
        var partsByComponent = partsByComponent();
        var valuesByComponent = claim.evaluator().newValuesByComponent();
        for (int i = 0; i < partsByComponent.length; i++) {
            if (partsByComponent[i] != null) {
                valuesByComponent[i] =
                        quantifiedValues(i, partsByComponent[i], stateBefore, stateVector, decoder);
            }
        }
        return valuesByComponent;
    }

    private Object[] quantifiedValues(
            int componentIndex,
            ObservedPart[] rangeParts,
            int[] stateBefore,
            int[] stateVector,
            SlotValues decoder) {
        if (rangeParts.length > 0 && rangeParts[0] instanceof ObservedPart.ChannelPackets) {
            if (transitionTables.packetBits().isBits(stateVector)) {
                return packetsInBitForm(componentIndex, stateVector);
            }
            var packets = new ArrayList<Object>();
            for (var observedPart : rangeParts) {
                packets.addAll(
                        observedPart.elementValues(observedPart.valueId(stateBefore, stateVector)));
            }
            return packets.toArray();
        }
        var componentValues = new Object[rangeParts.length];
        for (int i = 0; i < componentValues.length; i++) {
            componentValues[i] = rangeParts[i].valueInState(stateBefore, stateVector, decoder);
        }
        return componentValues;
    }

    /// Returns the in-flight packets that the claim's quantified variable at `componentIndex`
    /// ranges over. The network in `stateVector` must be encoded as a bit set, with one bit
    /// per packet.
    private Object[] packetsInBitForm(int componentIndex, int[] stateVector) {
        var messageType =
                ((Component.Packets) claim.claimType().components().get(componentIndex)).message();
        var packetsInFlight = new PacketSet();
        transitionTables.packetBits().load(stateVector, packetsInFlight);
        return IntStream.range(0, Long.SIZE * packetsInFlight.words())
                .filter(packetNumber ->
                        (packetsInFlight.word(packetNumber / Long.SIZE) >>> packetNumber & 1) != 0)
                .mapToObj(transitionTables.packetNumbers()::packet)
                .filter(packet -> messageType.isInstance(packet.message()))
                .toArray();
    }

    private ObservedPart[][] partsByComponent() {
        var currentRanges = cachedRanges;
        return currentRanges.channelKindCount == transitionTables.kinds()
                ? currentRanges.partsByComponent
                : recomputeRanges();
    }

    private ObservedPart[][] recomputeRanges() {
        synchronized (transitionTables) {
            var components = claim.claimType().components();
            var partsByComponent = new ObservedPart[components.size()][];
            for (int i : claim.evaluator().stateComponentIndices()) {
                partsByComponent[i] =
                        observedParts.partsOf(components.get(i)).toArray(ObservedPart[]::new);
            }
            cachedRanges = new ComponentRanges(transitionTables.kinds(), partsByComponent);
            return partsByComponent;
        }
    }
}
