package dev.ironwright.prover.system;

import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Conjunction;
import dev.ironwright.protocols.Constraint;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.InParts;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Instantiates;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.StepConjunction;
import dev.ironwright.protocols.StepInvariant;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.Witnessed;
import dev.ironwright.protocols.history.Linearizable;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;
import dev.ironwright.prover.logic.Aggregates;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.source.ChosenUnknown;
import dev.ironwright.prover.source.Evaluator;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Role;
import dev.ironwright.prover.value.SymbolicClocks;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// A safety claim of the model: an invariant, a witnessed claim, a step invariant or a refinement.
public final class SymbolicClaim implements Property {
    private static final List<Class<? extends Claim>> SAFETY_KINDS =
            List.of(Invariant.class, Witnessed.class, StepInvariant.class, Refinement.class);

    private final TransitionSystem system;
    private final Evaluator evaluator;
    private final ClaimType type;
    private final Optional<MappedSteps> mapping;
    private final Optional<SequencedSteps> sequence;
    private boolean countsElements;

    private SymbolicClaim(TransitionSystem system, ClaimType type) {
        this.system = system;
        this.type = type;
        evaluator = system.evaluator();
        mapping =
                type.is(Refinement.class)
                        ? MappedSteps.of(evaluator, type.record())
                        : Optional.empty();
        sequence =
                type.is(Refinement.class)
                        ? SequencedSteps.of(evaluator, type.record())
                        : Optional.empty();
    }

    public static boolean isSafetyClaim(ClaimType type) {
        return SAFETY_KINDS.stream().anyMatch(type::is);
    }

    /// Translates a safety claim.
    ///
    /// @throws UnsupportedConstructException if it is outside the supported subset
    public static SymbolicClaim of(TransitionSystem system, ClaimType type) {
        return of(system, type, true);
    }

    /// A required claim need not be tried on every step first, because it cannot be dropped.
    public static SymbolicClaim of(TransitionSystem system, ClaimType type, boolean triesSteps) {
        var claim = new SymbolicClaim(system, type);
        var formula =
                system.evaluator()
                        .sources()
                        .locatedAt(
                                type.record(),
                                () -> {
                                    claim.requireOneKind();
                                    claim.requireSingleSteps();
                                    var state = system.arbitraryState("", Map.of());
                                    // The values in initial states and successors have other forms
                                    // than arbitrary ones.
                                    Failures.ignored(() -> {
                                        if (triesSteps) {
                                            system.forEachStep(claim::holdsForStep);
                                        }
                                        return system.anyInitialState(claim::holdsInitially);
                                    });
                                    return claim.holdsIn(state);
                                });
        claim.countsElements = Aggregates.occurIn(formula);
        return claim;
    }

    private void requireOneKind() {
        if (type.is(Linearizable.class)) {
            throw new UnsupportedConstructException(
                    "a Linearizable claim",
                    "To prove another claim, "
                            + Advice.SELECT_CLAIM.text()
                            + ". To prove that the service acts as one"
                            + " object, state a Refinement.");
        }
        if (SAFETY_KINDS.stream().filter(type::is).count() != 1
                || type.is(Constraint.class)
                || type.is(Reachable.class)
                || type.is(Temporal.class)) {
            throw new UnsupportedConstructException(
                    "a claim of several kinds", "Declare one record for each kind.");
        }
        if (type.is(Instantiates.class) && isInParts()) {
            throw new UnsupportedConstructException(
                    "a claim in parts that instantiates an unknown",
                    "State the condition in holds().");
        }
        if (isInParts()
                && evaluator.overrides(
                        type.record(),
                        type.is(Invariant.class) ? Invariant.class : StepInvariant.class,
                        "holds")) {
            throw new UnsupportedConstructException(
                    "a conjunction that overrides holds", "State the condition in parts().");
        }
    }

    /// A step of the checker can be several [ConnectionSteps], of which only the first changes
    /// anything but the network.
    private void requireSingleSteps() {
        if (!isStateInvariant() && type.readsPackets() && new ConnectionSteps(system).canBreak()) {
            throw new UnsupportedConstructException(
                    "a step invariant or a refinement that reads packets, on connections that can"
                            + " break",
                    "Record the packets that it needs in a ghost.");
        }
    }

    private boolean isInParts() {
        return type.is(Conjunction.class) || type.is(StepConjunction.class);
    }

    public ClaimType type() {
        return type;
    }

    /// Runs an evaluation in which each conjunct of `holds` is a check that a failure can name.
    public <T> T byConjunct(Supplier<T> evaluation) {
        var kind = type.is(Invariant.class) ? Invariant.class : StepInvariant.class;
        return type.is(kind)
                ? evaluator.byConjunct(type.record(), kind, "holds", evaluation)
                : evaluation.get();
    }

    /// Returns true if the claim needs the axioms about sizes, which make queries harder.
    public boolean countsElements() {
        return countsElements;
    }

    @Override
    public String name() {
        return type.name();
    }

    @Override
    public boolean isStateInvariant() {
        return isStateInvariant(type);
    }

    public static boolean isStateInvariant(ClaimType type) {
        return type.is(Invariant.class) || type.is(Witnessed.class);
    }

    @Override
    public Term holdsInitially(SymbolicState initialState) {
        if (type.is(Refinement.class)) {
            return whereEnabled(() ->
                    instancesIn(type, initialState, initialState)
                            .allMatch(refinement ->
                                    new SymbolicRefinement(evaluator, refinement)
                                            .mapsToInitialState()));
        }
        return isStateInvariant() ? holdsIn(initialState) : Terms.TRUE;
    }

    @Override
    public Term holdsForStep(SymbolicState before, SymbolicState after) {
        if (type.is(Refinement.class)) {
            return whereEnabled(() ->
                    instancesIn(type, after, after)
                            .allMatch(target ->
                                    instancesIn(type, before, before)
                                            .allMatch(source ->
                                                    refines(
                                                            source,
                                                            target,
                                                            system.stepBetween(before, after)))));
        }
        return whereEnabled(() -> violations(before, after).isEmpty());
    }

    private Term refines(Value before, Value after, Optional<SymbolicStep> step) {
        var source = new SymbolicRefinement(evaluator, before);
        var target = new SymbolicRefinement(evaluator, after);
        return sequence.isPresent()
                ? source.allowsStepsTo(target, sequence.get())
                : source.allowsStepTo(target, mapping.flatMap(it -> step.map(it::actionsOf)));
    }

    /// Returns the condition that the lemmas of an implied invariant must exclude. They hold for
    /// every value of an unknown, so a violation of [Instantiates] may fix it to the witness.
    public Term contradictsLemmasIn(SymbolicState state) {
        if (!type.is(Instantiates.class)) {
            return Terms.not(holdsIn(state));
        }
        requireIndependentUnknown();
        return Terms.not(
                whereEnabled(() -> violations(state, state).filter(this::mayBeWitness).isEmpty()));
    }

    /// A witness that throws says nothing about the unknown.
    private Term mayBeWitness(Value instance) {
        return Terms.not(
                Failures.holdsWithoutFailure(() -> {
                    var unknown = evaluator.call(instance, Instantiates.class, "unknown");
                    var witness = evaluator.call(instance, Instantiates.class, "witness");
                    if (!Equality.hasTuple(unknown) || !Equality.hasTuple(witness)) {
                        throw new UnsupportedConstructException(
                                "an unknown or a witness that does not consist of scalars",
                                "Wrap it in an @Opaque record.");
                    }
                    return Terms.not(
                            Terms.equal(Equality.tupleOf(unknown), Equality.tupleOf(witness)));
                }));
    }

    private void requireIndependentUnknown() {
        var unknown =
                new ChosenUnknown(
                        evaluator.sources(), type.record(), system.model().bounds().record());
        unknown.requireAbsentFromProtocol();
        unknown.requireAbsentFromInvariant();
        for (var component : type.components()) {
            if (component instanceof Component.Abstraction(var _, var refinement)) {
                unknown.requireAbsentFrom(refinement.record());
            }
        }
    }

    /// Returns the condition that a state invariant has a violation whose last host has the least
    /// index. It is equivalent to any violation, but lets the solver argue by induction on hosts.
    public Term hasLeastViolation(SymbolicState state) {
        var components = type.components();
        var hostComponent =
                IntStream.range(0, components.size())
                        .filter(i -> components.get(i) instanceof Component.Hosts)
                        .max();
        if (hostComponent.isEmpty()) {
            return Terms.not(holdsIn(state));
        }
        Function<Value, Term> hostIndex =
                instance -> Role.indexOf(instance.field(hostComponent.getAsInt()).field(0));
        return Terms.not(
                whereEnabled(() -> {
                    var violations = violations(state, state);
                    return Terms.not(
                            violations.anyMatch(least ->
                                    violations.allMatch(violation ->
                                            Terms.atMost(
                                                    hostIndex.apply(least),
                                                    hostIndex.apply(violation)))));
                }));
    }

    /// Returns the condition that the components of a state invariant have values.
    public Term hasInstanceIn(SymbolicState state) {
        return Failures.ignored(() ->
                Terms.and(
                        system.domains().enables(type.record()),
                        Terms.not(instancesIn(type, state, state).isEmpty())));
    }

    private Term whereEnabled(Supplier<Term> formula) {
        return evaluator
                .sources()
                .locatedAt(
                        type.record(),
                        () ->
                                Failures.holdsWithoutFailure(() ->
                                        Terms.not(
                                                Failures.and(
                                                        system.domains().enables(type.record()),
                                                        () -> Terms.not(formula.get())))));
    }

    /// Returns the instances of the claim that are false or throw.
    private SymbolicCollection violations(SymbolicState before, SymbolicState after) {
        return instancesIn(type, before, after)
                .filter(instance ->
                        Terms.not(
                                Failures.holdsWithoutFailure(
                                        () -> holds(instance, before, after))));
    }

    private Term holds(Value instance, SymbolicState before, SymbolicState after) {
        if (isInParts()) {
            return evaluator
                    .call(instance, InParts.class, "parts")
                    .elements()
                    .allMatch(part -> Choices.isCertain(part.call()));
        }
        return type.witness()
                .map(witness -> hasAcceptedWitness(instance, rangeOf(witness, before, after)))
                .orElseGet(() ->
                        Choices.isCertain(
                                evaluator.call(
                                        instance,
                                        type.is(Invariant.class)
                                                ? Invariant.class
                                                : StepInvariant.class,
                                        "holds")));
    }

    /// A witness must be present, and every one that could be returned must be accepted.
    private Term hasAcceptedWitness(Value instance, SymbolicCollection candidates) {
        // Which match comes first rarely matters for a witness, and is costly to state.
        var unordered = candidates.withUnorderedParts();
        return Choices.alternativesOf(
                        evaluator.call(instance, Witnessed.class, "witness", unordered))
                .allMatch(result -> {
                    var witness = (Value.OptionalValue) result;
                    return Failures.and(
                            witness.isPresent(),
                            () ->
                                    Choices.alternativesOf(witness.content())
                                            .allMatch(chosen ->
                                                    Terms.and(
                                                            candidates.contains(chosen),
                                                            evaluator
                                                                    .call(
                                                                            instance,
                                                                            Witnessed.class,
                                                                            "accepts",
                                                                            chosen)
                                                                    .condition())));
                });
    }

    private SymbolicCollection instancesIn(
            ClaimType claimType, SymbolicState before, SymbolicState after) {
        return system.domains()
                .instancesOf(
                        claimType.record(),
                        Values.map(
                                claimType.components(),
                                component -> rangeOf(component, before, after)));
    }

    /// Returns the values that a component of any claim has in a state.
    public static SymbolicCollection rangeOf(
            TransitionSystem system, ClaimType type, Component component, SymbolicState state) {
        return new SymbolicClaim(system, type).rangeOf(component, state, state);
    }

    private SymbolicCollection rangeOf(
            Component component, SymbolicState before, SymbolicState after) {
        var layout = system.layout();
        return switch (component) {
            case Component.Hosts(var stateClass) -> after.hostsOf(layout.role(stateClass));
            case Component.Packets(var messageType) -> system.packets(after, messageType);
            case Component.QueuedPackets(var messageType) ->
                    system.queuedValues(after, messageType);
            case Component.AllHosts(var stateClass) ->
                    SymbolicCollection.of(
                            Value.composite(Hosts.class, after.hostsOf(layout.role(stateClass))));
            case Component.AllPackets(var messageType) ->
                    SymbolicCollection.of(
                            Value.composite(Packets.class, system.packets(after, messageType)));
            case Component.Inboxes(var messageType) ->
                    layout.hosts()
                            .map(hostId ->
                                    Value.composite(
                                            Inbox.class,
                                            hostId,
                                            inboxOf(after, messageType, hostId)));
            case Component.SharedVariables _ -> SymbolicCollection.of(after.shared());
            case Component.GhostVariables(var ghostType) ->
                    SymbolicCollection.of(ghostIn(after, ghostType));
            case Component.TheBounds _ -> SymbolicCollection.of(system.domains().bounds());
            case Component.Values(var parameter) -> system.domains().of(parameter);
            case Component.Abstraction(var _, var refinement) ->
                    instancesIn(refinement, after, after)
                            .map(instance ->
                                    new SymbolicRefinement(evaluator, instance).abstractState());
            case Component.Changes(var stateClass) -> changesOf(stateClass, before, after);
            case Component.AllCopies _ ->
                    throw new UnsupportedConstructException(
                            "a PacketCopies component", "Use Packets.");
            case Component.TheEnvironment _ when layout.clocks().isPresent() ->
                    SymbolicCollection.of(environmentIn(after));
            case Component.TheEnvironment _ ->
                    throw new UnsupportedConstructException(
                            "an Environment component in a model without clocks",
                            SymbolicClocks.View.REMEDY);
        };
    }

    private Value environmentIn(SymbolicState state) {
        Optional<Function<Value, Term>> timeliness =
                type.timeLimits().stream()
                        .findFirst()
                        .map(it ->
                                packet -> new SynchronyStart(system, it).isTimely(state, packet));
        return new Value.Internal(
                new SymbolicClocks.View(system.layout(), state.clocks(), timeliness));
    }

    private SymbolicCollection inboxOf(SymbolicState state, Class<?> messageType, Value hostId) {
        var packets = system.packetsTo(state, messageType, hostId);
        return !state.network().consumes()
                ? packets
                : SymbolicCollection.unorderedListOf(
                        packets::anyMatch,
                        _ -> {
                            throw new UnsupportedConstructException(
                                    "counting an Inbox on a network that has copies of packets",
                                    "Count its sources, or use Packets.");
                        });
    }

    private Value ghostIn(SymbolicState state, Class<?> ghostType) {
        return system.ghostClasses().stream()
                .filter(ghostType::isAssignableFrom)
                .findFirst()
                .map(state::ghost)
                .orElseThrow(() ->
                        new UnsupportedConstructException("a claim about opaque ghost variables"));
    }

    private SymbolicCollection changesOf(
            Class<?> stateClass, SymbolicState before, SymbolicState after) {
        if (system.sharedClass().equals(Optional.of(stateClass))) {
            return SymbolicCollection.of(globalChange("shared", before.shared(), after.shared()));
        }
        if (Ghost.class.isAssignableFrom(stateClass)) {
            return SymbolicCollection.of(
                    globalChange("ghost", ghostIn(before, stateClass), ghostIn(after, stateClass)));
        }
        var role = system.layout().role(stateClass);
        return after.hostsOf(role)
                .map(host ->
                        Value.composite(
                                Change.class,
                                host.field(0),
                                before.hostStates().apply(role, Role.indexOf(host.field(0))),
                                host.field(1)));
    }

    private static Value globalChange(String placeholderRole, Value before, Value after) {
        return Value.composite(
                Change.class,
                Value.composite(HostId.class, Value.constant(placeholderRole), Value.constant(0)),
                before,
                after);
    }
}
