package dev.ironwright.prover.system;

import com.google.common.collect.Maps;

import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.protocols.model.NowClocks;
import dev.ironwright.prover.library.Outcomes.Certainty;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.source.Evaluator;
import dev.ironwright.prover.system.SymbolicDomains.Readings;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Layout;
import dev.ironwright.prover.value.QueuedPacket;
import dev.ironwright.prover.value.Rejections;
import dev.ironwright.prover.value.Role;
import dev.ironwright.prover.value.Settings;
import dev.ironwright.prover.value.StatePaths;
import dev.ironwright.prover.value.SymbolicClocks;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnknownValues;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Marker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/// The initial states and the steps of a protocol or a specification, for symbolic bounds.
/// Constraints, step constraints and capacities are ignored, which only adds executions.
public final class TransitionSystem {
    private final Evaluator evaluator;
    private final Model model;
    private final Layout layout;
    private final SymbolicDomains domains;
    private final MessageClasses messageClasses;
    private final InitialStates initialStates;
    private final IdentityHashMap<SymbolicState, SymbolicStep> stepsBySuccessor =
            new IdentityHashMap<>();
    private final Map<String, Cases<SymbolicState>> arbitrarySteps = new HashMap<>();
    private final boolean keepsOrder;
    private int unknownCount;

    TransitionSystem(
            Evaluator evaluator, Model model, Value bounds, Layout layout, boolean allowsAnyClock) {
        this.evaluator = evaluator;
        this.model = model;
        this.layout = layout;
        var readings = allowsAnyClock ? Readings.ANY : Readings.DECLARED;
        domains = new SymbolicDomains(evaluator, bounds, layout, readings);
        messageClasses = new MessageClasses(evaluator.sources());
        initialStates = new InitialStates(layout, messageClasses);
        keepsOrder = layout.network().ordered();
    }

    private TransitionSystem(TransitionSystem base, SymbolicDomains domains, boolean keepsOrder) {
        this.keepsOrder = keepsOrder;
        this.domains = domains;
        evaluator = base.evaluator;
        model = base.model;
        layout = base.layout;
        messageClasses = base.messageClasses;
        initialStates = base.initialStates;
    }

    /// Returns this system with other readings of its clocks.
    public TransitionSystem withReadings(Readings readings) {
        return new TransitionSystem(
                this,
                new SymbolicDomains(evaluator, domains.bounds(), layout, readings),
                keepsOrder);
    }

    /// Returns this system with arbitrary states that forget the order of packets, so that any
    /// packet can be delivered. The rules for liveness count copies, and reason about the head of a
    /// channel themselves.
    public TransitionSystem withoutOrder() {
        return keepsOrder ? new TransitionSystem(this, domains, false) : this;
    }

    /// Returns an unknown number that may differ for all values of the variables in scope.
    Term newUnknown(String name) {
        return Term.function(name + "!" + unknownCount++, false, Translation.boundVariables());
    }

    /// Evaluates the `setup` method of a model.
    static Layout layoutOf(Evaluator evaluator, Model model, Value bounds) {
        if (evaluator.call(Value.composite(model.type()), Protocol.class, "setup", bounds)
                instanceof Value.Internal(Layout layout)) {
            return NowClocks.lastTickOf(model)
                    .map(it -> new SymbolicClocks.Limits(Term.number(it), Optional.empty()))
                    .map(layout::withClocks)
                    .orElse(layout);
        }
        throw new UnsupportedConstructException(
                "a setup whose structure depends on the bounds",
                "Fix the bounds that select it " + Advice.WITH_FIXED_BOUNDS.text() + ".");
    }

    /// Translates all steps, to find the classes of the messages that can be sent.
    void findMessageClasses() {
        var state = arbitraryState("", Map.of());
        if (new ConnectionSteps(this).canBreak()) {
            messageClasses.registerMarkers();
        }
        anyInitialState(_ -> Terms.TRUE);
        messageClasses.findAll(() ->
                stepNames().forEach(stepName -> anySuccessor(state, stepName, _ -> Terms.TRUE)));
        requireDistinctNames(messageClasses());
        var stateClasses = new ArrayList<Class<?>>(Values.map(layout.roles(), Role::stateClass));
        sharedClass().ifPresent(stateClasses::add);
        stateClasses.addAll(ghostClasses());
        requireDistinctNames(stateClasses);
    }

    /// Functions are named after classes, so two uses of one name would be confused.
    private static void requireDistinctNames(List<Class<?>> classes) {
        var names = new HashSet<String>();
        for (var type : classes) {
            if (!names.add(type.getSimpleName())) {
                throw new UnsupportedConstructException(
                        "two kinds of state or message with the name " + type.getSimpleName(),
                        "Give each its own record and name.");
            }
        }
    }

    /// Returns the opaque types and methods on which the translation so far depends.
    public List<String> opaqueNames() {
        return evaluator.opaqueCode().names();
    }

    public Model model() {
        return model;
    }

    /// Returns the calls in the setup.
    public Cases<Settings.Call> settings() {
        var calls =
                Failures.ignored(() ->
                        Settings.recordedIn(() ->
                                evaluator.call(
                                        Value.composite(model.type()),
                                        Protocol.class,
                                        "setup",
                                        domains.bounds())));
        return new Cases<>(condition ->
                calls.anyMatch(it -> condition.apply(it.payloadAs(Settings.Call.class))));
    }

    public Evaluator evaluator() {
        return evaluator;
    }

    public SymbolicDomains domains() {
        return domains;
    }

    public Layout layout() {
        return layout;
    }

    public List<Class<?>> messageClasses() {
        return messageClasses.list();
    }

    /// Returns the class of the shared variables, if any action uses them.
    public Optional<Class<?>> sharedClass() {
        var sharedClasses =
                model.actions().stream()
                        .flatMap(action -> action.shared().stream())
                        .distinct()
                        .toList();
        if (sharedClasses.size() > 1) {
            throw new UnsupportedConstructException(
                    "actions with different types for the shared variables",
                    "Use one record for all of them.");
        }
        return sharedClasses.stream().findFirst();
    }

    /// Returns the classes of the ghosts that the translation includes.
    public List<Class<?>> ghostClasses() {
        return List.copyOf(layout.initialGhosts().keySet());
    }

    /// Returns a state about which nothing is known.
    ///
    /// @param prefix distinguishes its functions from those of other states
    /// @param rolesByPath the role of the host ids at each path, where that is an invariant
    public SymbolicState arbitraryState(String prefix, Map<String, Role> rolesByPath) {
        var unknowns =
                new UnknownValues(prefix, rolesByPath, evaluator.sources()::requirePlainRecord);
        BiFunction<Class<?>, List<Term>, Value> reader =
                (stateClass, indices) ->
                        evaluator
                                .sources()
                                .locatedAt(
                                        stateClass,
                                        () ->
                                                unknowns.read(
                                                        stateClass,
                                                        StatePaths.ofState(stateClass),
                                                        indices));
        return new SymbolicState(
                (role, index) -> reader.apply(role.stateClass(), List.of(index)),
                sharedClass().map(type -> reader.apply(type, List.of())).orElse(Marker.UNDEFINED),
                Maps.toMap(ghostClasses(), type -> reader.apply(type, List.of())),
                keepsOrder
                        ? SymbolicNetwork.of(new SymbolicQueues(unknowns::queuedPackets, 0))
                        : SymbolicNetwork.arbitrary(layout.network().consumes(), unknowns),
                layout.clocks().isPresent()
                        ? SymbolicClocks.arbitrary(prefix)
                        : SymbolicClocks.ZERO,
                LateCopies.arbitrary(prefix));
    }

    /// Returns the reading of a host's clock.
    public Term tickOf(SymbolicState state, Value host) {
        return new SymbolicClocks.View(layout, state.clocks()).tickOf(host);
    }

    /// Returns the condition that some initial state satisfies a condition.
    public Term anyInitialState(Function<SymbolicState, Term> condition) {
        return initialStates.anyMatch(condition);
    }

    /// Returns the condition that a state is initial, without unknown choices.
    public Term isInitial(SymbolicState state) {
        return isInitial(state, _ -> Terms.TRUE);
    }

    /// Like the other overload, with a further condition on the initial state that equals it.
    public Term isInitial(SymbolicState state, Function<SymbolicState, Term> condition) {
        return initialStates.anyMatchLike(
                state, it -> Terms.and(areEqual(it, state), condition.apply(it)));
    }

    Value initialHostState(Role role, Term index) {
        return initialStates.hostState(role, index);
    }

    /// Returns the distinct packets whose messages have a type.
    public SymbolicCollection packets(SymbolicState state, Class<?> messageType) {
        return state.network()
                .distinctPackets(Values.filter(messageClasses(), messageType::isAssignableFrom));
    }

    public SymbolicCollection packetsTo(SymbolicState state, Class<?> messageType, Value hostId) {
        return packets(state, messageType)
                .filter(packet ->
                        Equality.of(packet.field(SymbolicNetwork.DESTINATION_FIELD), hostId));
    }

    /// Returns the [QueuedPacket]s whose messages have a type. The state must keep their order.
    public SymbolicCollection queued(SymbolicState state, Class<?> messageType) {
        return state.network()
                .queues()
                .orElseThrow()
                .queued(Values.filter(messageClasses(), messageType::isAssignableFrom));
    }

    /// Returns the values of a claim's `Queued` component.
    public SymbolicCollection queuedValues(SymbolicState state, Class<?> messageType) {
        var network = queued(state, Message.class);
        return queued(state, messageType).map(it -> QueuedPacket.of(it).asQueued(network));
    }

    /// Returns the packets that can be delivered to a host next, as [QueuedPacket]s if the state
    /// keeps their order.
    SymbolicCollection deliverable(SymbolicState state, Class<?> messageType, Value hostId) {
        if (!state.network().isOrdered()) {
            return packetsTo(state, messageType, hostId);
        }
        var network = queued(state, Message.class);
        return queued(state, messageType)
                .filter(it -> Equality.of(QueuedPacket.of(it).destination(), hostId))
                .filter(head ->
                        Terms.not(
                                network.anyMatch(it ->
                                        QueuedPacket.of(it).precedes(QueuedPacket.of(head)))));
    }

    /// Returns the names of the actions, and of the steps of the environment.
    public List<String> stepNames() {
        var actionNames = Values.map(model.actions(), ActionType::name);
        if (Set.copyOf(actionNames).size() < actionNames.size()) {
            throw new UnsupportedConstructException(
                    "two actions with the same name", "Rename one of them.");
        }
        return Values.concat(actionNames, List.copyOf(EnvironmentSteps.of(this).keySet()));
    }

    /// Returns the condition that the named step leads to a state that satisfies a condition.
    public Term anySuccessor(
            SymbolicState state, String stepName, Function<SymbolicState, Term> condition) {
        return Rejections.recover(
                () ->
                        anyStep(
                                state,
                                stepName,
                                Certainty.POSSIBLE,
                                it -> condition.apply(it.after())),
                () -> Terms.FALSE);
    }

    /// Evaluates a step once, for many conditions on its successors.
    public Cases<SymbolicState> successorsOf(SymbolicState state, String stepName) {
        return new Cases<>(condition -> {
            Function<SymbolicStep, Term> remembering =
                    step -> {
                        stepsBySuccessor.put(step.after(), step);
                        return condition.apply(step.after());
                    };
            return Rejections.recover(
                    () -> anyStep(state, stepName, Certainty.POSSIBLE, remembering),
                    () -> Terms.FALSE);
        });
    }

    /// Evaluates a step once, for many conditions on the ways in which it can go.
    public Cases<SymbolicStep> stepsFrom(SymbolicState state, String stepName) {
        return new Cases<>(condition -> anyStep(state, stepName, Certainty.POSSIBLE, condition));
    }

    /// Returns the step between two states, if [#successorsOf] has derived one from the other.
    Optional<SymbolicStep> stepBetween(SymbolicState before, SymbolicState after) {
        return Optional.ofNullable(stepsBySuccessor.get(after))
                .or(() ->
                        Optional.of(SymbolicStep.ofEnvironment(after))
                                .filter(_ -> before.equals(after)));
    }

    /// Returns the condition that a specification has this action, and that it makes this change.
    Term performs(Value action, Value source, Value destination) {
        var state = SymbolicState.ofSpecification(source);
        for (var type : model.actions()) {
            if (type.record() == SymbolicDomains.classOf(action)) {
                return Terms.and(
                        domains.actionsOf(type, source, Terms.ZERO).contains(action),
                        new ActionSteps(this, messageClasses, type, state, Certainty.CERTAIN)
                                .anyGlobalStep(
                                        action,
                                        it -> Equality.of(it.after().shared(), destination)));
            }
        }
        return Terms.FALSE;
    }

    /// Evaluates a condition on every form that a successor can have, to find unsupported constructs.
    public void forEachStep(BiFunction<SymbolicState, SymbolicState, Term> condition) {
        var state = arbitraryState("", Map.of());
        for (var name : stepNames()) {
            arbitrarySteps
                    .computeIfAbsent(name, _ -> successorsOf(state, name))
                    .anyMatch(next -> {
                        var _ = condition.apply(state, next);
                        return Terms.FALSE;
                    });
        }
    }

    /// Like [#anySuccessor], but true only if the real code has such a step, whatever order its collections have.
    Term anyCertainSuccessor(
            SymbolicState state, String stepName, Function<SymbolicState, Term> condition) {
        return anyStep(state, stepName, Certainty.CERTAIN, it -> condition.apply(it.after()));
    }

    /// Returns the condition that the named step can go in a way that satisfies a condition.
    public Term anyStep(
            SymbolicState state,
            String stepName,
            Certainty certainty,
            Function<SymbolicStep, Term> condition) {
        var environmentStep = EnvironmentSteps.of(this).get(stepName);
        if (environmentStep != null) {
            return environmentStep
                    .apply(state)
                    .anyMatch(it ->
                            condition.apply(SymbolicStep.ofEnvironment(SymbolicState.of(it))));
        }
        var type = model.action(stepName).orElseThrow();
        var steps = new ActionSteps(this, messageClasses, type, state, certainty);
        return evaluator.sources().locatedAt(type.record(), () -> steps.anyMatch(condition));
    }

    /// Returns the condition that two states are equal, except for the order and the copies of
    /// packets in queues.
    public Term areEqual(SymbolicState first, SymbolicState second) {
        var conditions = new ArrayList<Term>();
        layout.roles()
                .forEach(role ->
                        conditions.add(Equality.of(first.hostsOf(role), second.hostsOf(role))));
        if (layout.clocks().isPresent()) {
            conditions.add(
                    layout.hosts()
                            .allMatch(it -> Terms.equal(tickOf(first, it), tickOf(second, it))));
        }
        sharedClass().ifPresent(_ -> conditions.add(Equality.of(first.shared(), second.shared())));
        ghostClasses()
                .forEach(it -> conditions.add(Equality.of(first.ghost(it), second.ghost(it))));
        for (var messageClass : messageClasses()) {
            var secondPackets = second.network().packetsOf(messageClass);
            conditions.add(
                    Equality.of(
                            first.network().packetsOf(messageClass).toSet(),
                            secondPackets.toSet()));
            if (layout.network().consumes() && !second.network().isOrdered()) {
                conditions.add(
                        secondPackets.allMatch(packet ->
                                Terms.equal(
                                        first.network().copies().apply(packet),
                                        second.network().copies().apply(packet))));
            }
        }
        return Terms.and(conditions);
    }
}
