package dev.ironwright.invariants.induction.encoding;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.invariants.induction.budget.HangGuard;
import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.invariants.induction.domain.Cube;
import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.induction.domain.PacketGroup;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Witnessed;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Mistake;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;

/// An invariant encoded as a truth table over all type-correct values of its variables. An
/// evaluation that throws counts as false.
public final class Conjunct {

    private final StateSpace space;
    private final ClaimHeader header;
    private final ImmutableList<ClaimAxis> axes;
    private final BitSet wrong = new BitSet();
    private final List<RequiredWitness> demands = new ArrayList<>();
    private final boolean demanding;

    public Conjunct(StateSpace space, ClaimHeader header, InductionLimits limits) {
        this.space = space;
        this.header = header;
        axes = ImmutableList.copyOf(header.axes());
        demanding = header.type().witness().isPresent() || header.isAboutCrowds();
        checkSize(limits);
        eachTuple(new int[axes.size()], 0, new PartialStateBuilder(space.slots()), this::judge);
    }

    private void checkSize(InductionLimits limits) {
        double sets = header.crowds().stream().mapToDouble(this::setsOf).sum();
        double tuples = axes.stream().mapToDouble(ClaimAxis::size).reduce(sets, (a, b) -> a * b);
        if (tuples > limits.tuples()) {
            throw new InductionException(
                    ("claim %s has %.0f combinations of values, but induction supports"
                                    + " at most %d. Choose smaller bounds, or quantify over fewer"
                                    + " components.")
                            .formatted(name(), tuples, limits.tuples()));
        }
    }

    private double setsOf(List<PacketGroup> crowds) {
        int packets = union(crowds).length();
        if (packets > Cube.MOST) {
            throw new InductionException(
                    ("claim %s reads a set of %d possible packets, but induction can enumerate the"
                         + " subsets of at most %d. Choose smaller bounds, reject impossible"
                         + " messages in their constructors, or use one Packet<…> component for"
                         + " each member of a quorum.")
                            .formatted(name(), packets, Cube.MOST));
        }
        return Math.scalb(1.0, packets);
    }

    private static ImmutableIntArray union(List<PacketGroup> crowds) {
        return ImmutableIntArray.copyOf(
                crowds.stream().flatMapToInt(group -> group.packets().stream()).distinct());
    }

    /// Receives each binding of a claim's variables and the partial state that it implies.
    private interface TupleVisitor {
        void visit(int[] elements, PartialState facts);
    }

    /// Every tuple in which no host has two states.
    private void eachTuple(
            int[] elements, int axis, PartialStateBuilder sofar, TupleVisitor visitor) {
        if (axis == elements.length) {
            visitor.visit(elements, sofar.build());
            return;
        }
        var before = sofar.build();
        for (int e = 0; e < axes.get(axis).size(); e++) {
            elements[axis] = e;
            var facts = new PartialStateBuilder(space.slots(), before);
            if (axes.get(axis).require(e, facts)) {
                eachTuple(elements, axis + 1, facts, visitor);
            }
        }
    }

    private void judge(int[] elements, PartialState facts) {
        if (header.isAboutCrowds()) {
            header.crowds().forEach(crowds -> judge(elements, facts, crowds));
        } else if (demanding) {
            demands.addAll(demandsOf(elements, facts));
        } else if (failing(elements).isPresent()) {
            wrong.set(index(elements));
        }
    }

    /// Where it is false of some sets of packets, it demands one of those that are not there.
    private void judge(int[] elements, PartialState facts, List<PacketGroup> crowds) {
        var packets = union(crowds);
        var parts = parts(elements);
        var sets = new BitSet();
        for (int set = 0; set < 1 << packets.length(); set++) {
            var present = Cube.those(packets, set);
            var there = crowds.stream().map(group -> group.among(present)).toList();
            var claims = header.claims(parts, there);

            if (!claims.stream().allMatch(Conjunct::isTrue)) {
                sets.set(set);
            }
        }
        for (var cube : Cube.cover(packets, sets)) {
            var when = new PartialStateBuilder(space.slots(), facts);
            cube.present().forEach(when::packet);
            var demand = new RequiredWitness(when.build(), cube.absent(), Map.of());
            if (facts.packets().stream().noneMatch(cube.absent()::contains)) {
                demands.add(demand);
            }
        }
    }

    private List<Object> parts(int[] elements) {
        var parts = new ArrayList<>();
        for (int axis = 0; axis < elements.length; axis++) {
            parts.add(axes.get(axis).part(elements[axis]));
        }
        return parts;
    }

    /// The first record with these elements that is not true.
    private Optional<Claim> failing(int[] elements) {
        var claims = header.claims(parts(elements), List.of());

        return claims.stream().filter(claim -> !isTrue(claim)).findFirst();
    }

    private static boolean isTrue(Claim claim) {
        try {
            return HangGuard.ask(
                    () -> Mistake.Site.of(claim.getClass(), "holds"),
                    () ->
                            switch (claim) {
                                case Invariant c -> c.holds();
                                case Constraint c -> c.holds();
                                default ->
                                        throw new IllegalStateException(
                                                "expected an invariant or a constraint, but"
                                                        + " found "
                                                        + claim);
                            });
        } catch (RuntimeException | StackOverflowError | AssertionError _) {
            return false;
        }
    }

    private List<RequiredWitness> demandsOf(int[] elements, PartialState facts) {
        var all = new ArrayList<RequiredWitness>();
        for (var claim : header.claims(parts(elements), List.of())) {
            all.add(demand((Witnessed<?>) claim, facts));
        }
        return all;
    }

    private RequiredWitness demand(Witnessed<?> claim, PartialState facts) {
        var packets = ImmutableIntArray.builder();
        var hosts = new LinkedHashMap<Integer, BitSet>();
        switch (header.type().witness().orElseThrow()) {
            case Component.Packets(var message) ->
                    space.packetsWith(message)
                            .filter(p -> accepts(claim, space.packet(p)))
                            .forEach(packets::add);
            case Component.Hosts(var state) -> {
                for (int slot = 0; slot < space.hosts(); slot++) {
                    if (state.isAssignableFrom(space.instance().role(slot).state())) {
                        int host = slot;
                        hosts.put(slot, those(slot, v -> accepts(claim, space.part(host, v))));
                    }
                }
            }
            default -> throw new IllegalStateException("a witness must be a packet or a host");
        }
        return new RequiredWitness(facts, packets.build(), hosts);
    }

    private BitSet those(int slot, IntPredicate accepted) {
        var all = new BitSet();
        for (int value = 0; value < space.size(slot); value++) {
            if (accepted.test(value)) {
                all.set(value);
            }
        }
        return all;
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private boolean accepts(Witnessed<?> claim, Object candidate) {

        try {
            return ((Witnessed) claim).witness(List.of(candidate)).isPresent();
        } catch (RuntimeException | AssertionError _) {
            return false;
        }
    }

    String name() {
        return header.type().name();
    }

    /// True when it says what must be there; else it says what must not.
    public boolean isDemanding() {
        return demanding;
    }

    public List<ClaimAxis> axes() {
        return axes;
    }

    public List<RequiredWitness> demands() {
        return demands;
    }

    /// The place of a tuple among all.
    int index(int[] elements) {
        int index = 0;
        for (int axis = 0; axis < elements.length; axis++) {
            index = index * axes.get(axis).size() + elements[axis];
        }
        return index;
    }

    public boolean isWrong(int[] elements) {
        return wrong.get(index(elements));
    }

    public boolean mentions(int slot) {
        return axes.stream().anyMatch(axis -> axis.first(slot) >= 0);
    }

    /// True when these facts alone make it false.
    boolean contradicts(PartialState facts) {
        return !wrong.isEmpty() && contradicts(facts, new int[axes.size()], 0);
    }

    private boolean contradicts(PartialState facts, int[] elements, int at) {
        if (at == elements.length) {
            return isWrong(elements);
        }
        var axis = axes.get(at);
        var known = axis.isOfPackets() ? facts.packets() : facts.slots();
        for (int i = 0; i < known.length(); i++) {
            int element =
                    axis.isOfPackets()
                            ? axis.ofPacket(known.get(i))
                            : axis.of(known.get(i), facts.values().get(i));
            if (element >= 0) {
                elements[at] = element;
                if (contradicts(facts, elements, at + 1)) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Everything that must not be, by the packets that are part of it.
    public Map<ImmutableIntArray, ForbiddenValues> forbidden() {
        var all = new LinkedHashMap<ImmutableIntArray, ForbiddenValues>();
        var elements = new int[axes.size()];
        wrong.stream()
                .forEach(index -> {
                    int rest = index;
                    var facts = new PartialStateBuilder(space.slots());
                    for (int axis = elements.length - 1; axis >= 0; axis--) {
                        elements[axis] = rest % axes.get(axis).size();
                        rest /= axes.get(axis).size();
                        axes.get(axis).require(elements[axis], facts);
                    }
                    var built = facts.build();
                    all.computeIfAbsent(built.packets(), _ -> new ForbiddenValues()).add(built);
                });
        return all;
    }

    @Override
    public String toString() {
        return name() + axes.stream().map(ClaimAxis::size).toList();
    }
}
