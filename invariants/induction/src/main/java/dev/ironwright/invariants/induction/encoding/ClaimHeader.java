package dev.ironwright.invariants.induction.encoding;

import com.google.common.collect.Lists;

import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.induction.domain.PacketGroup;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Records;

import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/// Maps the components of a claim's record to finite domains ([ClaimAxis]), and instantiates
/// the record from elements of those domains.
public final class ClaimHeader {

    private final StateSpace space;
    private final ClaimType type;
    private final List<ClaimAxis> axes = new ArrayList<>();
    private final List<Part> parts = new ArrayList<>();
    private final Constructor<? extends Claim> constructor;

    private final List<List<PacketGroup>> crowds = new ArrayList<>();

    /// Builds the values of one record component from a range of quantified variables, or from
    /// the packets in flight.
    private record Part(
            int first, int count, BiFunction<List<Object>, List<Object>, List<?>> values) {}

    public ClaimHeader(StateSpace space, ClaimType type) {
        this.space = space;
        this.type = type;
        constructor = Records.constructor(type.record());
        type.components().forEach(component -> parts.add(part(component)));
    }

    private Part part(Component component) {
        return switch (component) {
            case Component.Hosts(var state) -> one(ClaimAxis.ofSlots(space, hosts(state)));
            case Component.Packets(var message) -> one(ClaimAxis.ofPackets(space, message));
            case Component.SharedVariables _ -> one(ClaimAxis.ofSlots(space, space.sharedSlot()));
            case Component.GhostVariables _ -> one(ClaimAxis.ofSlots(space, space.ghostSlot()));
            case Component.AllHosts(var state) -> allHosts(state);
            case Component.Abstraction(var _, var refinement) -> abstraction(refinement);
            case Component.TheEnvironment _ ->
                    constant(
                            List.of(
                                    Environment.initial(
                                            space.instance().setup().faults(),
                                            space.instance().hosts())));
            case Component.TheBounds _ -> constant(List.of(space.instance().bounds()));
            case Component.Values(var parameter) ->
                    constant(space.instance().domains().of(type.record(), parameter));
            case Component.AllCopies _ ->
                    throw new InductionException(
                            ("claim %s counts copies of packets, which induction does not support."
                                            + " Use Packets<…>, or verify the claim with check.")
                                    .formatted(type.name()));
            case Component.AllPackets(var message) ->
                    crowd(List.of(PacketGroup.of(space, message)));
            case Component.Inboxes(var message) -> crowd(inboxes(message));
            case Component.Changes _ ->
                    throw new InductionException(
                            ("claim %s compares the states before and after a step, which induction"
                                 + " does not support. Omit the claim, and verify it with check.")
                                    .formatted(type.name()));
        };
    }

    private int[] hosts(Class<?> state) {
        return IntStream.range(0, space.hosts())
                .filter(host -> state.isAssignableFrom(space.instance().role(host).state()))
                .toArray();
    }

    private Part one(ClaimAxis axis) {
        axes.add(axis);
        return new Part(axes.size() - 1, 1, (elements, _) -> List.copyOf(elements));
    }

    private static Part constant(List<?> values) {
        return new Part(0, 0, (_, _) -> values);
    }

    /// Where delivery consumes, an inbox has copies in it, which sets of packets do not tell.
    private List<PacketGroup> inboxes(Class<?> message) {
        if (space.instance().setup().network().consumes()) {
            throw new InductionException(
                    ("claim %s reads an inbox, which induction does not support on the"
                                    + " %s network. Use a duplicating network, or quantify over"
                                    + " Packets<…> or individual Packet<…> components.")
                            .formatted(type.name(), space.instance().setup().network().label()));
        }
        return space.instance().hosts().stream()
                .map(host -> PacketGroup.to(space, host, message::isInstance))
                .toList();
    }

    private Part crowd(List<PacketGroup> choices) {
        if (type.witness().isPresent()) {
            throw new InductionException(
                    ("claim %s has a witness and also reads a set of packets, which"
                                    + " induction does not support. Split it into two claims.")
                            .formatted(type.name()));
        }
        int place = crowds.size();
        crowds.add(choices);
        return new Part(0, 0, (_, together) -> List.of(together.get(place)));
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private Part allHosts(Class<?> state) {
        int first = axes.size();
        for (int host : hosts(state)) {
            axes.add(ClaimAxis.ofSlots(space, host));
        }
        return new Part(
                first,
                axes.size() - first,
                (all, _) -> List.of(new Hosts((List<At<Object>>) (List) all)));
    }

    private Part abstraction(ClaimType refinement) {
        int first = axes.size();
        var inner = new ClaimHeader(space, refinement);
        if (!inner.crowds.isEmpty()) {
            throw new InductionException(
                    ("refinement %s reads a set of packets, which induction does not"
                                    + " support. Omit claim %s, which uses its abstract state.")
                            .formatted(refinement.name(), type.name()));
        }
        axes.addAll(inner.axes);
        return new Part(
                first,
                inner.axes.size(),
                (elements, _) ->
                        inner.claims(elements, List.of()).stream()
                                .map(claim -> ((Refinement<?>) claim).abstraction())
                                .toList());
    }

    ClaimType type() {
        return type;
    }

    List<ClaimAxis> axes() {
        return axes;
    }

    /// The ways to choose whose packets are said something of all at once: one, without any, when the
    /// claim is about single packets alone.
    List<List<PacketGroup>> crowds() {
        return Lists.cartesianProduct(crowds);
    }

    boolean isAboutCrowds() {
        return !crowds.isEmpty();
    }

    /// The records with these elements, one for each value of its parameters.
    ///
    /// @param together what is there of each crowd
    List<Claim> claims(List<Object> elements, List<Object> together) {
        var ranges = new ArrayList<List<?>>();
        for (var part : parts) {
            var own = elements.subList(part.first, part.first + part.count);
            ranges.add(part.values.apply(own, together));
        }
        return Lists.cartesianProduct(ranges).stream()
                .<Claim>map(tuple -> Records.construct(constructor, tuple.toArray()))
                .toList();
    }
}
