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

/// A claim over packets that a [PacketCheck] can check, with the role of each state-dependent
/// component. Positions count only those components.
///
/// @param packetPositions the positions of the `Packet` components
/// @param setPosition the position of the `Packets` component, or -1
/// @param subjectPosition the position of the one other component, or -1
public record PacketClaim(
        ClaimEvaluator evaluator,
        List<Component> components,
        List<Integer> packetPositions,
        int setPosition,
        int subjectPosition) {

    /// Returns the roles of a claim's components, or empty if it has another form.
    public static Optional<PacketClaim> of(ClaimEvaluator evaluator) {
        var type = evaluator.type();
        var components = evaluator.stateComponents().stream().map(type.components()::get).toList();
        var packetPositions = positions(components, Component.Packets.class::isInstance);
        var setPositions = positions(components, Component.AllPackets.class::isInstance);
        var subjectPositions = positions(components, PacketClaim::isSubject);
        boolean isSupported =
                packetPositions.size() == 2
                        ? components.size() == 2
                        : packetPositions.size() <= 1
                                && setPositions.size() <= 1
                                && subjectPositions.size() <= 1
                                && packetPositions.size() + setPositions.size() > 0
                                && packetPositions.size()
                                                + setPositions.size()
                                                + subjectPositions.size()
                                        == components.size();
        boolean isStateClaim =
                type.is(Invariant.class)
                        || type.is(Constraint.class)
                        || type.is(Reachable.class)
                        || type.is(Final.class);
        return isSupported
                        && isStateClaim
                        && type.witness().isEmpty()
                        && !type.is(StepInvariant.class)
                ? Optional.of(
                        new PacketClaim(
                                evaluator,
                                components,
                                packetPositions,
                                firstPositionOrNone(setPositions),
                                firstPositionOrNone(subjectPositions)))
                : Optional.empty();
    }

    private static boolean isSubject(Component component) {
        return component instanceof Component.Hosts
                || component instanceof Component.SharedVariables
                || component instanceof Component.GhostVariables
                || component instanceof Component.TheEnvironment
                || component instanceof Component.Abstraction;
    }

    private static List<Integer> positions(
            List<Component> components, Predicate<Component> filter) {
        return IntStream.range(0, components.size())
                .filter(i -> filter.test(components.get(i)))
                .boxed()
                .toList();
    }

    private static int firstPositionOrNone(List<Integer> positions) {
        return positions.isEmpty() ? -1 : positions.getFirst();
    }

    /// Returns true if the `i`-th `Packet` component ranges over this packet.
    boolean accepts(int i, Packet<?> packet) {
        return ((Component.Packets) components.get(packetPositions.get(i)))
                .message()
                .isInstance(packet.message());
    }

    /// Returns true if the claim may need the id of a channel's content.
    public boolean readsContents() {
        return setPosition >= 0
                || subjectPosition >= 0
                        && components.get(subjectPosition) instanceof Component.Abstraction;
    }

    /// Returns the message type of the `Packets` component.
    Class<?> setType() {
        return ((Component.AllPackets) components.get(setPosition)).message();
    }

    /// Evaluates the tuples with these values. A value is null if the claim has no such
    /// component.
    public boolean holds(
            @Nullable Object subjectValue,
            @Nullable Packet<?> packet,
            @Nullable Packets<?> allPackets) {
        if (packet != null && !accepts(0, packet)) {
            return true;
        }
        var values = new ArrayList<List<?>>(components.size());
        for (int i = 0; i < components.size(); i++) {
            values.add(
                    List.of(
                            Objects.requireNonNull(
                                    i == subjectPosition
                                            ? subjectValue
                                            : i == setPosition ? allPackets : packet)));
        }
        return evaluator.firstFailure(values, List.of()).isEmpty();
    }

    /// Evaluates a claim over two packets in both orders.
    @SuppressWarnings("ReferenceEquality")
    boolean holdsForPair(Packet<?> one, Packet<?> other) {
        return holdsInOrder(one, other) && (one == other || holdsInOrder(other, one));
    }

    private boolean holdsInOrder(Packet<?> first, Packet<?> second) {
        return !accepts(0, first)
                || !accepts(1, second)
                || evaluator
                        .firstFailure(List.of(List.of(first), List.of(second)), List.of())
                        .isEmpty();
    }
}
