package dev.ironwright.prover.liveness;

import static dev.ironwright.prover.logic.Terms.and;
import static dev.ironwright.prover.logic.Terms.equal;

import dev.ironwright.protocols.Chain;
import dev.ironwright.protocols.Chooses;
import dev.ironwright.protocols.Deadline;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.LeadsTo;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Rank;
import dev.ironwright.protocols.Settles;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.Timed;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.system.SymbolicClaim;
import dev.ironwright.prover.system.SymbolicNetwork;
import dev.ironwright.prover.system.SymbolicState;
import dev.ironwright.prover.system.TransitionSystem;
import dev.ironwright.prover.value.Chosen;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Role;
import dev.ironwright.prover.value.StatePaths;
import dev.ironwright.prover.value.SymbolicClocks;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.UnknownValues;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// A liveness claim for one arbitrary tuple, whose hosts, packets and parameters are unknown constants.
public final class TemporalClaim {
    private final TransitionSystem system;
    private final ClaimType type;
    private final Map<String, Role> rolesByPath;
    private final Map<String, Value> constants = new LinkedHashMap<>();
    private final List<Term> assumptions = new ArrayList<>();
    private final List<Value> packets = new ArrayList<>();
    private final List<Function<SymbolicState, Value>> components = new ArrayList<>();

    /// Binds the components of a claim.
    ///
    /// @param rolesByPath the roles of the host ids in all packets that are ever sent
    public TemporalClaim(TransitionSystem system, ClaimType type, Map<String, Role> rolesByPath) {
        this.system = system;
        this.type = type;
        this.rolesByPath = rolesByPath;
        if (kinds().size() != 1 || SymbolicClaim.isSafetyClaim(type)) {
            throw new UnsupportedConstructException(
                    "a claim of several kinds", "Declare one record for each kind.");
        }
        if (type.is(Settles.class)
                && system.evaluator().overrides(type.record(), Settles.class, "holds")) {
            throw new UnsupportedConstructException(
                    "a Settles claim that overrides holds", "State its meaning in from and to.");
        }
        if (type.is(Timed.class)) {
            requireTimedMeaning();
        }
        assumptions.add(system.domains().enables(type.record()));
        var declarations = Records.components(type.record());
        for (int i = 0; i < declarations.size(); i++) {
            components.add(bind(type.components().get(i), declarations.get(i).getName()));
        }
    }

    private void requireTimedMeaning() {
        if (system.layout().clocks().isEmpty()) {
            throw new UnsupportedConstructException(
                    "a timed claim in a model without clocks", "Call clocks in the setup.");
        }
        boolean overridesHolds =
                type.is(Deadline.class)
                        && system.evaluator().overrides(type.record(), Deadline.class, "holds");
        if (overridesHolds || type.is(Settles.class)) {
            throw new UnsupportedConstructException(
                    "a timed claim with two meanings",
                    "Implement only Timed, or only Deadline without overriding holds.");
        }
    }

    private List<Class<?>> kinds() {
        return Values.filter(
                List.of(Temporal.class.getPermittedSubclasses()),
                it -> it.isAssignableFrom(type.record()));
    }

    private Function<SymbolicState, Value> bind(Component component, String name) {
        var unknowns =
                new UnknownValues(
                        "tuple!" + name + "!",
                        rolesByPath,
                        system.evaluator().sources()::requirePlainRecord);
        return switch (component) {
            case Component.Hosts(var stateClass) -> {
                var role = system.layout().role(stateClass);
                var index =
                        role.size().equals(Terms.ONE)
                                ? Terms.ZERO
                                : unknowns.read(int.class, "index", List.of()).term();
                assumptions.add(Terms.below(index, role.size()));
                constants.put(name, role.host(index));
                yield state -> state.hostsOf(role).elementAt(index);
            }
            case Component.Values(var parameter) -> {
                var value = constant(name, unknowns.read(parameter.type(), "value", List.of()));
                assumptions.add(
                        system.domains()
                                .of(parameter)
                                .anyMatch(it ->
                                        it instanceof Value.Scalar
                                                ? equal(it.term(), value.term())
                                                : Equality.of(it, value)));
                yield _ -> value;
            }
            case Component.Packets(var message) when message.isRecord() -> {
                var packet = constant(name, unknowns.packet(message));
                assumptions.add(
                        and(
                                system.layout().hosts().contains(packet.field(0)),
                                system.layout().hosts().contains(packet.field(1))));
                packets.add(packet);
                yield _ -> packet;
            }
            case Component.Packets _, Component.Inboxes _, Component.Abstraction _ ->
                    throw unsupported(name);
            default ->
                    state ->
                            SymbolicClaim.rangeOf(system, type, component, state)
                                    .elementAt(Terms.ZERO);
        };
    }

    private Value constant(String name, Value value) {
        if (!Equality.hasTuple(value)) {
            throw unsupported(name);
        }
        constants.put(name, value);
        return value;
    }

    private static UnsupportedConstructException unsupported(String name) {
        return new UnsupportedConstructException(
                "the component " + name + " of a liveness claim",
                "Use hosts, parameters, Packets, or a Packet of one record without collections.");
    }

    public ClaimType type() {
        return type;
    }

    /// Returns the host ids, packets and parameters of the tuple, by component name.
    public Map<String, Value> constants() {
        return Collections.unmodifiableMap(constants);
    }

    /// Returns the condition that the bounds enable the claim, and that the tuple exists.
    public Term applies() {
        return and(assumptions);
    }

    /// Returns the hosts that the tuple names, and those that are alone in their role.
    Map<String, Value> hosts() {
        var hosts = new LinkedHashMap<String, Value>();
        constants.forEach((name, value) -> {
            if (packets.contains(value)) {
                hosts.put("the source of " + name, value.field(0));
                hosts.put("the destination of " + name, value.field(1));
            } else if (value instanceof Value.Composite it && it.type() == HostId.class) {
                hosts.put(name, value);
            }
        });
        for (var role : system.layout().roles()) {
            if (role.size().equals(Terms.ONE) && !hosts.containsValue(role.host(Terms.ZERO))) {
                hosts.putIfAbsent(Role.nameOf(role.stateClass()) + "0", role.host(Terms.ZERO));
            }
        }
        return hosts;
    }

    /// Returns the first host of a role that the tuple names, or the only one of that role.
    Optional<Value> firstHostOf(Class<?> stateClass) {
        int index = type.components().indexOf(new Component.Hosts(stateClass));
        if (index >= 0) {
            return Optional.ofNullable(
                    constants.get(Records.components(type.record()).get(index).getName()));
        }
        var role = system.layout().role(stateClass);
        return role.size().equals(Terms.ONE)
                ? Optional.of(role.host(Terms.ZERO))
                : Optional.empty();
    }

    /// Returns the value of the component with this name and meaning, if the claim has one.
    Optional<Value> valueOf(String name, Component component, SymbolicState state) {
        int index =
                Values.map(Records.components(type.record()), RecordComponent::getName)
                        .indexOf(name);
        return index >= 0 && type.components().get(index).equals(component)
                ? Optional.of(components.get(index).apply(state))
                : Optional.empty();
    }

    private Value instanceIn(SymbolicState state) {
        return system.evaluator()
                .construct(type.record(), Values.map(components, it -> it.apply(state)));
    }

    Value call(SymbolicState state, Class<?> owner, String method, Value... arguments) {
        return system.evaluator().call(instanceIn(state), owner, method, arguments);
    }

    private boolean hasFromAndTo() {
        return type.is(LeadsTo.class) || type.is(Settles.class);
    }

    /// Returns true if a single state obliges the system to reach the goal.
    boolean hasTrigger() {
        return type.is(LeadsTo.class) || type.is(Chain.class);
    }

    String goalName() {
        return hasFromAndTo() ? "to" : type.is(Chain.class) ? "reached" : "holds";
    }

    /// Returns a clause that describes a state with work left to do.
    String describePending() {
        if (type.is(Deadline.class)) {
            return "`pending()` is true";
        }
        return hasFromAndTo()
                ? "`from()` is true and `to()` is false"
                : "`" + goalName() + "()` is false";
    }

    private Class<?> declaringType() {
        return type.is(Settles.class) ? Settles.class : kinds().getFirst();
    }

    private Term fromOf(Value instance) {
        if (type.is(Chain.class)) {
            var links = system.evaluator().call(instance, Chain.class, "links").elements();
            return links.anyMatch(link -> link.field(1).condition());
        }
        return hasFromAndTo()
                ? system.evaluator().call(instance, declaringType(), "from").condition()
                : Terms.TRUE;
    }

    private Term toOf(Value instance) {
        return type.is(Deadline.class)
                ? Terms.not(isLate(instance))
                : system.evaluator().call(instance, declaringType(), goalName()).condition();
    }

    private Term isLate(Value deadline) {
        Function<String, Value> part = it -> system.evaluator().call(deadline, Deadline.class, it);
        return Failures.and(
                part.apply("pending").condition(),
                () -> {
                    var time = part.apply("time").payloadAs(SymbolicClocks.View.class);
                    return Terms.less(part.apply("due").term(), time.tickOf(part.apply("clock")));
                });
    }

    /// Returns the condition that the claim has work left to do.
    Term isPending(SymbolicState state) {
        return type.is(Deadline.class)
                ? and(arePacketsInFlight(state), call(state, Deadline.class, "pending").condition())
                : and(from(state), Terms.not(to(state)));
    }

    /// Returns the condition that an instance of the claim's record has no work left to do.
    Term isSettled(Value instance) {
        return Terms.not(Failures.and(fromOf(instance), () -> Terms.not(toOf(instance))));
    }

    /// Returns the trigger, or the `from` of a `Settles` claim.
    Term from(SymbolicState state) {
        return type.is(Settles.class) ? fromOf(instanceIn(state)) : trigger(state);
    }

    /// Returns the goal, or the `to` of a `Settles` claim.
    Term to(SymbolicState state) {
        return toOf(instanceIn(state));
    }

    /// Returns the goal. Like all conditions of the claim it is exact, because one that depends on an
    /// order has no term.
    public Term goal(SymbolicState state) {
        return type.is(Settles.class) ? isSettled(instanceIn(state)) : to(state);
    }

    /// Returns the condition under which a state of a `LeadsTo` or a `Chain` must lead to the goal.
    public Term trigger(SymbolicState state) {
        var areInFlight = arePacketsInFlight(state);
        if (type.is(Chain.class)) {
            return and(areInFlight, fromOf(instanceIn(state)));
        }
        return type.is(LeadsTo.class)
                ? Failures.and(areInFlight, () -> fromOf(instanceIn(state)))
                : Terms.TRUE;
    }

    Term arePacketsInFlight(SymbolicState state) {
        return and(
                Values.map(
                        packets,
                        it ->
                                system.packets(state, SymbolicNetwork.messageClassOf(it))
                                        .contains(it)));
    }

    /// Returns a limit in ticks that an assumption states, or 0 if its method throws.
    Term limit(SymbolicState state, Class<?> owner, String method) {
        var attempt = Failures.attemptInAnyMode(() -> call(state, owner, method).term());
        var ticks = Chosen.requireNoLoop(attempt.result(), "a time limit");
        return Terms.conditional(attempt.failure(), Terms.ZERO, ticks);
    }

    public SymbolicCollection links(SymbolicState state) {
        return call(state, Chain.class, "links").elements();
    }

    /// Returns the methods that are marked [Rank].
    public List<Method> rankMethods() {
        var declared = List.of(type.record().getDeclaredMethods());
        var methods =
                declared.stream()
                        .filter(it -> it.isAnnotationPresent(Rank.class))
                        .sorted(Comparator.comparing(Method::getName))
                        .toList();
        for (var method : methods) {
            boolean hasValidParameters =
                    method.getParameterCount() == 0 || rankedMessageOf(method).isPresent();
            if (!hasValidParameters
                    || isOverloaded(method)
                    || !Set.of(int.class, long.class).contains(method.getReturnType())) {
                throw Mistake.malformed(
                        type.record(),
                        "the @Rank method " + method.getName() + " has an invalid signature",
                        "Give it its own name, return int or long, and take no parameter or one"
                                + " Packet of a message record.");
            }
        }
        return methods;
    }

    static boolean isOverloaded(Method method) {
        var declared = List.of(method.getDeclaringClass().getDeclaredMethods());
        return Values.filter(declared, it -> it.getName().equals(method.getName())).size() > 1;
    }

    static Optional<Class<?>> rankedMessageOf(Method method) {
        return List.of(method.getParameterTypes()).equals(List.of(Packet.class))
                ? Optional.<Class<?>>of(
                                StatePaths.rawClassOf(
                                        StatePaths.elementTypeOf(
                                                method.getGenericParameterTypes()[0])))
                        .filter(Class::isRecord)
                : Optional.empty();
    }

    Term rank(SymbolicState state, Method method, Value... packet) {
        return call(state, type.record(), method.getName(), packet).term();
    }

    /// Returns the condition that a method of the claim throws.
    public Term fails(SymbolicState state) {
        return Failures.attempt(
                        () -> {
                            for (var method : rankMethods()) {
                                rankedMessageOf(method)
                                        .ifPresentOrElse(
                                                message ->
                                                        system.packets(state, message)
                                                                .forEachSymbolicElement(it ->
                                                                        rank(state, method, it)),
                                                () -> rank(state, method));
                            }
                            if (type.is(Chooses.class)) {
                                call(state, Chooses.class, "witness");
                            }
                            return and(goal(state), trigger(state));
                        })
                .failure();
    }
}
