package dev.ironwright.prover.liveness;

import static dev.ironwright.prover.logic.Terms.and;
import static dev.ironwright.prover.logic.Terms.equal;
import static dev.ironwright.prover.logic.Terms.implies;
import static dev.ironwright.prover.logic.Terms.less;
import static dev.ironwright.prover.logic.Terms.not;
import static dev.ironwright.prover.logic.Terms.or;

import com.google.common.primitives.Primitives;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.library.ModellingMethods;
import dev.ironwright.prover.liveness.Measure.Direction;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.system.SymbolicState;
import dev.ironwright.prover.system.TransitionSystem;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.OpaqueTypes;
import dev.ironwright.prover.value.Role;
import dev.ironwright.prover.value.SealedTypes;
import dev.ironwright.prover.value.StatePaths;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.SymbolicMap;
import dev.ironwright.prover.value.Value;

import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Lists the candidates for ranks: the claim's own, and those that the types of the state suggest.
final class Measures {
    private static final SymbolicCollection ONE_KEY = SymbolicCollection.of(Value.constant(0));

    /// A value for each of finitely many keys, which do not depend on the state.
    ///
    /// @param ring the role, if the keys are its hosts
    private record Place(
            String name,
            SymbolicCollection keys,
            Optional<Role> ring,
            BiFunction<SymbolicState, Value, Value> read) {
        Place(String name, Function<SymbolicState, Value> read) {
            this(name, ONE_KEY, Optional.empty(), (state, _) -> read.apply(state));
        }

        Place part(String suffix, UnaryOperator<Value> selection) {
            return new Place(name + suffix, keys, ring, read.andThen(selection));
        }

        BiFunction<SymbolicState, SymbolicState, Term> anyChange(
                BiFunction<Value, Value, Term> test) {
            return (before, after) ->
                    keys.anyMatch(
                            key -> test.apply(read.apply(before, key), read.apply(after, key)));
        }
    }

    private final TransitionSystem system;
    private final TemporalClaim claim;
    private final Finiteness finiteness;
    private final List<Measure> measures = new ArrayList<>();

    private Measures(TransitionSystem system, TemporalClaim claim, Finiteness finiteness) {
        this.system = system;
        this.claim = claim;
        this.finiteness = finiteness;
    }

    static List<Measure> of(TransitionSystem system, TemporalClaim claim, Finiteness finiteness) {
        var all = new Measures(system, claim, finiteness);
        for (var method : Values.filter(claim.rankMethods(), it -> it.getParameterCount() == 0)) {
            all.addNumber(
                    new Place(
                            method.getName() + "()", state -> Value.of(claim.rank(state, method))),
                    Optional.of(method));
        }
        system.layout().roles().forEach(all::addRole);
        system.sharedClass()
                .ifPresent(type -> all.add(type, new Place("shared", SymbolicState::shared)));
        system.messageClasses().forEach(all::addPackets);
        for (var type : system.ghostClasses()) {
            var name = system.ghostClasses().size() == 1 ? "ghost" : type.getSimpleName();
            all.add(type, new Place(name, state -> state.ghost(type)));
        }
        return all.measures;
    }

    static String nameOfPackets(Class<?> message) {
        return "the set of " + message.getSimpleName() + " packets";
    }

    private void addRole(Role role) {
        BiFunction<SymbolicState, Value, Value> read =
                (state, host) -> state.hostStates().apply(role, Role.indexOf(host));
        claim.hosts()
                .forEach((name, host) -> {
                    if (Equality.of(host.field(0), role.host(Terms.ZERO).field(0)).isTrue()) {
                        add(role.stateClass(), new Place(name, state -> read.apply(state, host)));
                    }
                });
        if (!role.size().equals(Terms.ONE)) {
            add(
                    role.stateClass(),
                    new Place(
                            Role.nameOf(role.stateClass()) + "[each]",
                            role.hosts(),
                            Optional.of(role),
                            read));
        }
    }

    private void add(Type type, Place place) {
        var raw = Primitives.wrap(StatePaths.rawClassOf(type));
        if (raw == Boolean.class) {
            addFlag(place);
        } else if (raw == Integer.class || raw == Long.class) {
            addNumber(place);
            if (place.name.startsWith("shared")) {
                claim.hosts()
                        .forEach((name, host) ->
                                addTest(
                                        place,
                                        " == index of " + name,
                                        it -> equal(it.term(), Role.indexOf(host))));
            }
        } else if (raw.isEnum()) {
            for (var constant : raw.getEnumConstants()) {
                addTest(place, " == " + constant, it -> Equality.of(it, Value.constant(constant)));
            }
        } else if (SealedTypes.isSealedInterface(raw)) {
            SealedTypes.variantsOf(raw)
                    .forEach(variant ->
                            addTest(
                                    place,
                                    " instanceof " + variant.getSimpleName(),
                                    it -> ModellingMethods.isInstance(it, variant)));
        } else if (raw == HostId.class) {
            claim.hosts()
                    .forEach((name, host) ->
                            addTest(place, " == " + name, it -> Equality.of(it, host)));
        } else if (raw == Optional.class) {
            addTest(
                    place,
                    ".isPresent()",
                    it ->
                            it instanceof Value.OptionalValue optional
                                    ? optional.isPresent()
                                    : it.condition());
        } else if (raw == List.class) {
            addNumber(place.part(".size()", it -> Value.of(it.elements().size())));
        } else if (raw == Set.class) {
            addSet(place);
        } else if (raw == Map.class) {
            addMap(type, place);
        } else if (raw.isRecord() && !OpaqueTypes.isOpaque(raw)) {
            var fields = Records.components(raw);
            fields.forEach(field ->
                    add(
                            field.getGenericType(),
                            place.part(
                                    "." + field.getName(), it -> it.field(fields.indexOf(field)))));
        }
    }

    private void addMap(Type type, Place place) {
        addSet(place.part(".keySet()", it -> SymbolicMap.of(it).keys()));
        var valueType = StatePaths.valueTypeOf(type);
        if (place.ring.isEmpty()
                && StatePaths.elementTypeOf(type) == HostId.class
                && (valueType == Integer.class || valueType == Long.class)) {
            var zero = new Value.Scalar(Terms.ZERO, (Class<?>) valueType);
            claim.hosts()
                    .forEach((name, host) ->
                            addNumber(
                                    place.part(
                                            "[" + name + "]",
                                            it -> SymbolicMap.of(it).getOrDefault(host, zero))));
        }
    }

    private void addTest(Place place, String suffix, Function<Value, Term> test) {
        addFlag(place.part(suffix, it -> Value.of(test.apply(it))));
    }

    private void addFlag(Place place) {
        var directions =
                List.of(
                        new Direction(
                                "never becomes true",
                                place.anyChange((before, after) ->
                                        and(not(before.condition()), after.condition()))),
                        new Direction(
                                "never becomes false",
                                place.anyChange((before, after) ->
                                        and(before.condition(), not(after.condition())))));
        Function<SymbolicState, Term> frontier =
                state ->
                        place.ring
                                .map(role ->
                                        frontierOf(
                                                role,
                                                host -> place.read.apply(state, host).condition()))
                                .orElse(Terms.TRUE);
        measures.add(
                new Measure(
                        "`" + place.name + "`",
                        directions,
                        place.anyChange((before, after) ->
                                not(equal(before.condition(), after.condition()))),
                        _ -> Terms.TRUE,
                        valueOf(place, Value::condition),
                        frontier));
    }

    /// If some hosts of a ring have a property and others do not, it changes both ways between neighbours.
    private static Term frontierOf(Role role, SymbolicCollection.Condition property) {
        var hosts = role.hosts();
        return implies(
                and(hosts.anyMatch(property), not(hosts.allMatch(property))),
                and(
                        hosts.anyMatch(it ->
                                and(property.test(it), not(property.test(role.hostAfter(it))))),
                        hosts.anyMatch(it ->
                                and(not(property.test(it)), property.test(role.hostAfter(it))))));
    }

    private void addNumber(Place place) {
        addNumber(place, Optional.empty());
    }

    private void addNumber(Place place, Optional<Method> rankMethod) {
        BiFunction<Value, Value, Term> differ =
                (before, after) -> not(equal(before.term(), after.term()));
        var directions =
                List.of(
                        new Direction(
                                "never rises and has a lower limit",
                                place.anyChange((before, after) ->
                                        and(
                                                differ.apply(before, after),
                                                or(
                                                        less(before.term(), after.term()),
                                                        not(Finiteness.isAbove(before.term()))))),
                                rankMethod),
                        new Direction(
                                "never falls and has an upper limit",
                                place.anyChange((before, after) ->
                                        and(
                                                differ.apply(before, after),
                                                or(
                                                        less(after.term(), before.term()),
                                                        not(Finiteness.isBelow(before.term()))))),
                                rankMethod));
        Function<SymbolicState, Term> limit =
                state ->
                        place.keys.allMatch(
                                key -> Finiteness.exceeds(place.read.apply(state, key).term()));
        Function<SymbolicState, Term> frontier =
                state ->
                        place.ring
                                .map(role ->
                                        extremesOf(
                                                role, host -> place.read.apply(state, host).term()))
                                .orElse(Terms.TRUE);
        measures.add(
                new Measure(
                        "`" + place.name + "`",
                        directions,
                        place.anyChange(differ),
                        limit,
                        valueOf(place, Value::term),
                        frontier));
    }

    /// Numbers that are not all equal both rise and fall along a ring.
    private static Term extremesOf(Role role, Function<Value, Term> number) {
        var hosts = role.hosts();
        return implies(
                hosts.anyMatch(a -> hosts.anyMatch(b -> less(number.apply(a), number.apply(b)))),
                and(
                        hosts.anyMatch(
                                it -> less(number.apply(it), number.apply(role.hostAfter(it)))),
                        hosts.anyMatch(
                                it -> less(number.apply(role.hostAfter(it)), number.apply(it)))));
    }

    private static Optional<Function<SymbolicState, Term>> valueOf(
            Place place, Function<Value, Term> term) {
        return place.ring.isPresent()
                ? Optional.empty()
                : Optional.of(state -> term.apply(place.read.apply(state, Value.constant(0))));
    }

    private void addSet(Place place) {
        var gains = place.anyChange((before, after) -> not(added(before, after).isEmpty()));
        var loses = place.anyChange((before, after) -> not(added(after, before).isEmpty()));
        var gainsLarge =
                place.anyChange(
                        (before, after) -> not(added(before, after).allMatch(finiteness::isSmall)));
        var directions =
                List.of(
                        new Direction("only shrinks", gains),
                        new Direction(
                                "only grows, within a finite range",
                                (before, after) ->
                                        or(
                                                loses.apply(before, after),
                                                gainsLarge.apply(before, after))));
        measures.add(
                new Measure(
                        "`" + place.name + "`",
                        directions,
                        (before, after) ->
                                or(gains.apply(before, after), loses.apply(before, after))));
    }

    private static SymbolicCollection added(Value before, Value after) {
        return after.elements().filter(it -> not(before.elements().contains(it)));
    }

    private void addPackets(Class<?> message) {
        boolean consumes = system.layout().network().consumes();
        BiFunction<SymbolicState, SymbolicState, Term> gains =
                (before, after) -> not(addedPackets(message, before, after).isEmpty());
        var directions = new ArrayList<>(List.of(new Direction("gains no packet", gains)));
        if (!consumes) {
            SymbolicCollection.Condition isSmall = packet -> finiteness.isSmall(packet.field(2));
            directions.add(
                    new Direction(
                            "only grows, within a finite range",
                            (before, after) ->
                                    not(addedPackets(message, before, after).allMatch(isSmall))));
        }
        for (var method : claim.rankMethods()) {
            if (consumes && TemporalClaim.rankedMessageOf(method).equals(Optional.of(message))) {
                var text =
                        "gains a packet only in place of one with a higher `%s()`"
                                .formatted(method.getName());
                directions.add(
                        new Direction(
                                text,
                                (before, after) -> breaksRank(method, before, after),
                                Optional.of(method)));
            }
        }
        BiFunction<SymbolicState, SymbolicState, Term> changes =
                (before, after) ->
                        or(
                                gains.apply(before, after),
                                consumes ? gains.apply(after, before) : Terms.FALSE);
        measures.add(new Measure(nameOfPackets(message), directions, changes));
    }

    private SymbolicCollection addedPackets(
            Class<?> message, SymbolicState first, SymbolicState second) {
        var packets = second.packetsOf(message);
        return system.layout().network().consumes()
                ? packets.filter(it -> less(first.copiesOf(it), second.copiesOf(it)))
                : packets.filter(it -> not(first.packetsOf(message).contains(it)));
    }

    /// Returns the condition that a step may raise the multiset of the packets' ranks.
    private Term breaksRank(Method method, SymbolicState before, SymbolicState after) {
        var message = TemporalClaim.rankedMessageOf(method).orElseThrow();
        Function<Value, Term> oldRank = it -> claim.rank(before, method, it);
        Function<Value, Term> newRank = it -> claim.rank(after, method, it);
        var kept = before.packetsOf(message).filter(it -> less(Terms.ZERO, after.copiesOf(it)));
        var removed = addedPackets(message, after, before);
        SymbolicCollection.Condition replacesHigher =
                sent ->
                        removed.anyMatch(it ->
                                Terms.within(newRank.apply(sent), Terms.ZERO, oldRank.apply(it)));
        return or(
                kept.anyMatch(it -> not(equal(oldRank.apply(it), newRank.apply(it)))),
                not(addedPackets(message, before, after).allMatch(replacesHigher)));
    }
}
