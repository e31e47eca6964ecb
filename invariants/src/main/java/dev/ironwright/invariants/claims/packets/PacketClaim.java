package dev.ironwright.invariants.claims.packets;

import dev.ironwright.invariants.claims.ClaimEvaluator;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Final;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.StepInvariant;
import dev.ironwright.protocols.model.Component;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// A claim over packets that a [PacketClaimCheck] can check, with the role of each state-dependent
/// component. Positions count only those components.
///
/// @param packetPositions the positions of the `Packet` components
/// @param packetSetPosition the position of the `Packets` component, or -1
/// @param pairedPartPosition the position of the one other component, or -1
public record PacketClaim(
        ClaimEvaluator evaluator,
        List<Component> components,
        List<Integer> packetPositions,
        int packetSetPosition,
        int pairedPartPosition) {

    /// Returns the roles of a claim's components, or empty if it has another form.
    public static Optional<PacketClaim> createIfSupported(ClaimEvaluator evaluator) {
        var claimType = evaluator.claimType();
        var components =
                evaluator.stateComponentIndices().stream()
                        .map(claimType.components()::get)
                        .toList();
        var packetPositions = positionsMatching(components, Component.Packets.class::isInstance);
        var packetSetPositions =
                positionsMatching(components, Component.AllPackets.class::isInstance);
        var pairedPartPositions = positionsMatching(components, PacketClaim::isPairableComponent);
        boolean hasSupportedForm =
                packetPositions.size() == 2
                        ? components.size() == 2
                        : packetPositions.size() <= 1
                                && packetSetPositions.size() <= 1
                                && pairedPartPositions.size() <= 1
                                && packetPositions.size() + packetSetPositions.size() > 0
                                && packetPositions.size()
                                                + packetSetPositions.size()
                                                + pairedPartPositions.size()
                                        == components.size();
        boolean isStateClaim =
                claimType.is(Invariant.class)
                        || claimType.is(Constraint.class)
                        || claimType.is(Reachable.class)
                        || claimType.is(Final.class);
        return hasSupportedForm
                        && isStateClaim
                        && claimType.witness().isEmpty()
                        && !claimType.is(StepInvariant.class)
                ? Optional.of(
                        new PacketClaim(
                                evaluator,
                                components,
                                packetPositions,
                                firstPositionOrNone(packetSetPositions),
                                firstPositionOrNone(pairedPartPositions)))
                : Optional.empty();
    }

    private static boolean isPairableComponent(Component component) {
        return component instanceof Component.Hosts
                || component instanceof Component.SharedVariables
                || component instanceof Component.GhostVariables
                || component instanceof Component.TheEnvironment
                || component instanceof Component.Abstraction;
    }

    private static List<Integer> positionsMatching(
            List<Component> components, Predicate<Component> filter) {
        return IntStream.range(0, components.size())
                .filter(i -> filter.test(components.get(i)))
                .boxed()
                .toList();
    }

    private static int firstPositionOrNone(List<Integer> positions) {
        return positions.isEmpty() ? -1 : positions.getFirst();
    }

    /// Returns true if the `packetComponentIndex`-th `Packet` component ranges over this packet.
    boolean componentAccepts(int packetComponentIndex, Packet<?> packet) {
        return ((Component.Packets) components.get(packetPositions.get(packetComponentIndex)))
                .message()
                .isInstance(packet.message());
    }

    /// Returns true if the claim may need the id of a channel's content.
    public boolean readsChannelContentIds() {
        return packetSetPosition >= 0
                || pairedPartPosition >= 0
                        && components.get(pairedPartPosition) instanceof Component.Abstraction;
    }

    /// Returns the message type of the `Packets` component.
    Class<?> packetSetMessageType() {
        return ((Component.AllPackets) components.get(packetSetPosition)).message();
    }

    /// Evaluates the tuples with these values. A value is null if the claim has no such
    /// component.
    public boolean holdsForValues(
            @Nullable Object pairedValue,
            @Nullable Packet<?> packet,
            @Nullable Packets<?> allPackets) {
        if (packet != null && !componentAccepts(0, packet)) {
            return true;
        }
        var valuesByComponent = new ArrayList<List<?>>(components.size());
        for (int i = 0; i < components.size(); i++) {
            valuesByComponent.add(
                    List.of(
                            Objects.requireNonNull(
                                    i == pairedPartPosition
                                            ? pairedValue
                                            : i == packetSetPosition ? allPackets : packet)));
        }
        return evaluator.firstFailure(valuesByComponent, List.of()).isEmpty();
    }

    /// Evaluates a claim over two packets in both orders.
    @SuppressWarnings("ReferenceEquality")
    boolean holdsForPair(Packet<?> firstPacket, Packet<?> secondPacket) {
        return holdsForOrderedPair(firstPacket, secondPacket)
                && (firstPacket == secondPacket || holdsForOrderedPair(secondPacket, firstPacket));
    }

    private boolean holdsForOrderedPair(Packet<?> firstPacket, Packet<?> secondPacket) {
        return !componentAccepts(0, firstPacket)
                || !componentAccepts(1, secondPacket)
                || evaluator
                        .firstFailure(
                                List.of(List.of(firstPacket), List.of(secondPacket)), List.of())
                        .isEmpty();
    }
}
