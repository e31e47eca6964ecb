package dev.ironwright.invariants.induction.encoding;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.environment.Environments;
import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.induction.domain.PacketGroup;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.formula.Axis;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Maps the components of a claim's record to quantified variables, and instantiates the record
/// from their values.
final class ClaimHeader {
    private static final int MAX_SLOT_CHOICES = 1_000_000;

    private final StateSpace space;
    private final ClaimType type;
    private final Constructor<? extends Claim> constructor;
    private final List<Axis> axes = new ArrayList<>();
    private final List<Function<Object[], Object>> componentReaders = new ArrayList<>();
    private final List<Integer> packetGroupAxes = new ArrayList<>();

    ClaimHeader(StateSpace space, ClaimType type) {
        this.space = space;
        this.type = type;
        constructor = Records.constructor(type.record());
        type.components().forEach(component -> componentReaders.add(componentReader(component)));
    }

    private Function<Object[], Object> componentReader(Component component) {
        var instance = space.instance();
        return switch (component) {
            case Component.Hosts _, Component.Packets _ ->
                    addQuantifiedVariable(axis(space, component));
            case Component.SharedVariables _ -> stateVariableReader(space.sharedSlot());
            case Component.GhostVariables _ -> stateVariableReader(space.ghostSlot());
            case Component.AllHosts(var state) -> allHosts(state);
            case Component.Abstraction(var _, var refinement) -> abstraction(refinement);
            case Component.TheEnvironment _ ->
                    space.environmentSlot() < 0
                            ? _ -> Environments.calm(instance)
                            : stateVariableReader(space.environmentSlot());
            case Component.TheBounds _ -> _ -> instance.bounds();
            case Component.Values(var parameter) ->
                    addQuantifiedVariable(
                            Axis.constants(instance.domains().of(type.record(), parameter)));
            case Component.AllPackets(var message) ->
                    packetGroupReader(List.of(PacketGroup.of(space, message)));
            case Component.Inboxes(var message) -> packetGroupReader(inboxes(message));
            case Component.AllCopies _ ->
                    throw unsupported(
                            "counts copies of packets",
                            "Use Packets<…>, or verify the claim with check");
            case Component.Changes _ ->
                    throw unsupported(
                            "compares the states before and after a step",
                            "Omit the claim, and verify it with check");
        };
    }

    InductionException unsupported(String problem, String remedy) {
        return new InductionException(
                "claim %s %s, which induction does not support. %s."
                        .formatted(type.name(), problem, remedy));
    }

    /// Returns the range of an `At` or `Packet` component.
    static Axis axis(StateSpace space, Component component) {
        return space.axis(fact ->
                switch (component) {
                    case Component.Hosts(var state) ->
                            fact instanceof At<?> host && state.isInstance(host.state());
                    case Component.Packets(var message) ->
                            fact instanceof Packet<?> packet
                                    && message.isInstance(packet.message());
                    default -> throw new IllegalArgumentException("not a host or a packet");
                });
    }

    private Function<Object[], Object> addQuantifiedVariable(Axis axis) {
        int index = axes.size();
        axes.add(axis);
        return values -> values[index];
    }

    private Function<Object[], Object> stateVariableReader(int slot) {
        return addQuantifiedVariable(
                new Axis(
                        space.factsOf(slot).mapToObj(space::fact).toList(),
                        ImmutableIntArray.copyOf(space.factsOf(slot))));
    }

    /// Returns, for each host, the packets that can be in its inbox. Throws for a
    /// non-duplicating network, whose inboxes count copies, because the encoding treats an
    /// inbox as a set.
    private List<PacketGroup> inboxes(Class<?> message) {
        var network = space.instance().setup().network();
        if (network.consumes()) {
            throw unsupported(
                    "reads an inbox on the %s network".formatted(network.label()),
                    "Use a duplicating network, or quantify over Packets<…> or individual"
                            + " Packet<…> components");
        }
        return space.instance().hosts().stream()
                .map(host -> PacketGroup.to(space, host, message::isInstance))
                .toList();
    }

    private Function<Object[], Object> packetGroupReader(List<PacketGroup> packetGroups) {
        if (type.witness().isPresent()) {
            throw unsupported(
                    "has a witness and also reads a set of packets", "Split it into two claims");
        }
        packetGroupAxes.add(axes.size());
        return addQuantifiedVariable(Axis.constants(packetGroups));
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private Function<Object[], Object> allHosts(Class<?> state) {
        var hosts =
                IntStream.range(0, space.hosts())
                        .filter(host -> state.isAssignableFrom(space.instance().role(host).state()))
                        .mapToObj(this::stateVariableReader)
                        .toList();
        return values -> new Hosts((List) hosts.stream().map(it -> it.apply(values)).toList());
    }

    private Function<Object[], Object> abstraction(ClaimType refinement) {
        var innerReaders = refinement.components().stream().map(this::componentReader).toList();
        return values -> {
            var components = innerReaders.stream().map(reader -> reader.apply(values)).toArray();
            return ((Refinement<?>) Records.construct(refinement.record(), components))
                    .abstraction();
        };
    }

    List<Axis> axes() {
        return axes;
    }

    /// Returns the indices of the axes whose values are [PacketGroup]s. The caller replaces each
    /// group by a subset before it instantiates the claim.
    List<Integer> groups() {
        return packetGroupAxes;
    }

    /// Returns the number of combinations of the axes' values that can occur in one state.
    double countAssignments() {
        var sizes = new ArrayList<Multiset<Integer>>();
        for (var axis : axes) {
            var bySlot = HashMultiset.<Integer>create();
            IntStream.range(0, axis.size())
                    .map(axis::fact)
                    .forEach(fact -> bySlot.add(fact < 0 ? -1 : space.slotOf(fact)));
            sizes.add(bySlot);
        }
        double slotChoiceCount =
                sizes.stream().mapToDouble(it -> it.elementSet().size()).reduce(1, (a, b) -> a * b);
        return slotChoiceCount > MAX_SLOT_CHOICES
                ? axes.stream().mapToDouble(Axis::size).reduce(1, (a, b) -> a * b)
                : countAssignments(sizes, new BitSet());
    }

    /// Counts the assignments to a claim's remaining quantified variables. A state variable
    /// that is already in `boundSlots` has a fixed value, so it does not multiply the count.
    private static double countAssignments(List<Multiset<Integer>> sizes, BitSet boundSlots) {
        if (sizes.isEmpty()) {
            return 1;
        }
        double total = 0;
        for (var each : sizes.getFirst().entrySet()) {
            int slot = each.getElement();
            var next = (BitSet) boundSlots.clone();
            if (slot >= 0) {
                next.set(slot);
            }
            total +=
                    (slot >= 0 && boundSlots.get(slot) ? 1 : each.getCount())
                            * countAssignments(sizes.subList(1, sizes.size()), next);
        }
        return total;
    }

    Claim claim(Object[] values) {
        var components = new Object[componentReaders.size()];
        for (int i = 0; i < components.length; i++) {
            components[i] = componentReaders.get(i).apply(values);
        }
        return Records.construct(constructor, components);
    }

    /// Runs model code, and returns `fallback` if it throws.
    <T> T evaluate(Supplier<T> code, T fallback) {
        try {
            return HangGuard.invoke(() -> Mistake.Site.of(type.record(), "holds"), code);
        } catch (RuntimeException | StackOverflowError | AssertionError _) {
            return fallback;
        }
    }
}
