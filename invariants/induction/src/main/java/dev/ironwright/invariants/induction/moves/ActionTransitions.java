package dev.ironwright.invariants.induction.moves;

import com.google.common.base.Throwables;
import com.google.common.collect.Lists;
import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.steps.ModelInvoker;
import dev.ironwright.explorer.tables.InboxActions;
import dev.ironwright.invariants.induction.domain.ElementReads;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.formula.Formula;
import dev.ironwright.invariants.induction.formula.SharedPart;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostSharedAction;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.ReadHosts;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.protocols.model.StepRunner;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Evaluates one action of one host on every combination of the values that it reads.
final class ActionTransitions {
    private final StateSpace space;
    private final ModelInvoker invoker;
    private final Instance.BoundAction action;
    private final ImmutableIntArray accessedSlots;
    private final int receivedFactId;
    private final int hostIndex;

    /// Present if the action accesses shared variables that are split. The facts of a transition
    /// then continue, after those of [#accessedSlots], with the elements that it accesses.
    private final Optional<ElementReads> elementReads;

    /// @param accessedSlots the acting host or the shared variables, then the other variables
    ///   read
    /// @param receivedFactId the fact of the received packet, or -1
    ActionTransitions(
            StateSpace space,
            ModelInvoker invoker,
            Instance.BoundAction action,
            ImmutableIntArray accessedSlots,
            int receivedFactId) {
        this.space = space;
        this.action = action;
        this.accessedSlots = accessedSlots;
        this.receivedFactId = receivedFactId;
        this.invoker = invoker;
        hostIndex = action.type().isOfNoHost() ? -1 : accessedSlots.get(0);
        elementReads = space.elementReads().filter(_ -> accessedSlots.contains(space.sharedSlot()));
    }

    /// Returns the number of evaluations that [#generateTransitions] needs. Further
    /// evaluations for the contents of an inbox are charged as they occur.
    double evaluationCount() {
        return accessedSlots.stream().mapToDouble(space::domainSize).reduce(1, (a, b) -> a * b);
    }

    /// Estimates the evaluations that elements of the shared variables add.
    double estimateElementEvaluations() {
        if (elementReads.isEmpty()) {
            return 0;
        }
        return evaluationCount()
                * ElementReads.mean(random -> {
                    var facts =
                            ImmutableIntArray.copyOf(
                                    accessedSlots.stream()
                                            .map(slot ->
                                                    space.firstFactId(slot)
                                                            + random.nextInt(
                                                                    space.domainSize(slot))));
                    return elementReads.get().estimateLeaves(facts, stepCall(facts), random);
                });
    }

    private ElementReads.Call stepCall(ImmutableIntArray facts) {
        return (shared, convert) ->
                StepRunner.evaluate(
                        (Action<?>) convert.apply(action.action()),
                        hostIndex < 0 ? shared : convert.apply(valueAt(facts, 0)),
                        action.action() instanceof ReadHosts
                                ? convert.apply(actionInput(facts))
                                : shared,
                        space.instance().local(hostIndex));
    }

    /// Extends the facts by each combination of the elements that the action accesses.
    private void forEachExtension(
            ImmutableIntArray facts, WorkLimit workLimit, Consumer<ImmutableIntArray> sink) {
        int slot =
                elementReads.isEmpty() ? -1 : elementReads.get().nextSlot(facts, stepCall(facts));
        if (slot < 0) {
            sink.accept(facts);
            return;
        }
        workLimit.chargeEvaluations(space.domainSize(slot));
        space.factIdsOf(slot)
                .forEach(factId ->
                        forEachExtension(ElementReads.extend(facts, factId), workLimit, sink));
    }

    private boolean isSplit(int position) {
        return elementReads.isPresent() && accessedSlots.get(position) == space.sharedSlot();
    }

    private Object valueAt(ImmutableIntArray facts, int position) {
        return isSplit(position)
                ? elementReads.orElseThrow().sharedValue(facts)
                : space.valueOfFact(facts.get(position));
    }

    private ImmutableIntArray slotsOf(ImmutableIntArray facts) {
        return elementReads.isEmpty()
                ? accessedSlots
                : ImmutableIntArray.copyOf(facts.stream().map(space::slotOf));
    }

    /// @param onSend is called for each packet before its fact is looked up
    void generateTransitions(
            WorkLimit workLimit,
            Consumer<Packet<?>> onSend,
            Consumer<LocalTransition> transitionSink) {
        var inbox = InboxEvaluator.of(space, action, hostIndex);
        var enablingCondition = environmentGuard();
        var factIdsBySlot =
                accessedSlots.stream()
                        .mapToObj(slot -> space.factIdsOf(slot).boxed().toList())
                        .toList();
        for (var factIds : Lists.cartesianProduct(factIdsBySlot)) {
            var factsBefore = ImmutableIntArray.copyOf(factIds);
            if (inbox.isEmpty()) {
                forEachExtension(
                        factsBefore,
                        workLimit,
                        facts ->
                                toTransitions(
                                                facts,
                                                enablingCondition,
                                                evaluateAction(facts, actionInput(facts)),
                                                onSend)
                                        .forEach(transitionSink));
                continue;
            }
            var guards =
                    inbox.get()
                            .guardsByResult(workLimit, input -> evaluateAction(factsBefore, input));
            guards.forEach((evaluation, inboxGuard) ->
                    toTransitions(
                                    factsBefore,
                                    Formula.and(enablingCondition, inboxGuard),
                                    evaluation,
                                    onSend)
                            .forEach(transitionSink));
        }
    }

    /// Returns the condition on faults and clocks under which the action is enabled. The
    /// acting host must be up and connected to the sender or partner host. If the action has a
    /// clock parameter, it must equal the host's clock.
    private Formula environmentGuard() {
        if (hostIndex < 0 || space.environmentSlot() < 0) {
            return Formula.TRUE;
        }
        var hosts = space.instance().hosts();
        var actingHost = hosts.get(hostIndex);
        var sender = receivedFactId < 0 ? actingHost : space.packetOfFact(receivedFactId).source();
        var partner =
                action.action() instanceof PairAction<?, ?>
                        ? hosts.get(accessedSlots.get(1))
                        : actingHost;
        var clock =
                Records.components(action.type().record()).stream()
                        .filter(component -> component.getType() == Clock.class)
                        .findFirst()
                        .map(component -> Records.get(component, action.action()));
        var allowedEnvironments = new BitSet();
        space.factIdsOf(space.environmentSlot())
                .forEach(factId -> {
                    var environment = (Environment) space.valueOfFact(factId);
                    allowedEnvironments.set(
                            factId,
                            environment.isUp(actingHost)
                                    && environment.isUp(partner)
                                    && environment.connects(sender, actingHost)
                                    && environment.connects(actingHost, partner)
                                    && clock.stream()
                                            .allMatch(environment.clock(actingHost)::equals));
                });
        return Formula.anyFactOf(allowedEnvironments);
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private Object actionInput(ImmutableIntArray factsBefore) {
        return switch (action.action()) {
            case Receive<?, ?> _ -> space.packetOfFact(receivedFactId);
            case PairAction<?, ?> _ -> space.factAt(factsBefore.get(1));
            case HostSharedAction<?, ?> _ -> valueAt(factsBefore, 1);
            case ReadHosts<?, ?> _ ->
                    new Hosts(
                            (List)
                                    factsBefore.subArray(1, accessedSlots.length()).stream()
                                            .mapToObj(space::factAt)
                                            .toList());
            case HostAction<?> _, SharedAction<?> _, ReadInbox<?, ?> _ ->
                    space.valueOfFact(factsBefore.get(0));
        };
    }

    private StepEvaluation evaluateAction(ImmutableIntArray factsBefore, Object input) {
        var ownState = valueAt(factsBefore, 0);
        return StepEvaluation.evaluate(
                () -> errorSite(ownState),
                () -> invokeAction(actionAt(factsBefore), ownState, input));
    }

    /// Returns the action with the shared variables among these facts, if it has them as a
    /// component.
    private Action<?> actionAt(ImmutableIntArray factsBefore) {
        return action.type().hasSharedComponent()
                ? action.type().withShared(action.action(), space.valueOfFact(factsBefore.get(1)))
                : action.action();
    }

    /// Runs the action and applies its step constraints. If the action throws, the original
    /// exception is rethrown rather than reported as a model error, because the state may be
    /// unreachable.
    private Outcome<?> invokeAction(
            Action<?> completeAction, Object ownState, Object unfilteredInput) {
        var hostContext = space.instance().local(hostIndex);
        try {
            var input =
                    action.type().hasSharedComponent()
                            ? InboxActions.selectReadPackets(
                                    invoker, completeAction, unfilteredInput)
                            : unfilteredInput;
            var outcome = invoker.invoke(completeAction, ownState, input, hostContext);
            return invoker.applyStepConstraints(
                    completeAction, ownState, input, hostContext, outcome);
        } catch (MistakeException e) {
            if (e.mistake().kind() == Mistake.Kind.STEP_THREW && e.getCause() != null) {
                Throwables.throwIfUnchecked(e.getCause());
            }
            throw e;
        }
    }

    private Mistake.Site errorSite(Object ownState) {
        return new Mistake.Site(
                action.action().getClass().getName(),
                "step",
                0,
                Optional.of(action.type().name()),
                hostIndex < 0
                        ? Optional.empty()
                        : Optional.of(space.slotName(hostIndex) + " = " + ownState));
    }

    private List<LocalTransition> toTransitions(
            ImmutableIntArray factsBefore,
            Formula guard,
            StepEvaluation evaluation,
            Consumer<Packet<?>> onSend) {
        if (evaluation.outcome().isEmpty()) {
            return List.of(
                    outOfDomainTransition(
                            factsBefore,
                            guard,
                            List.of(),
                            new DomainViolation(evaluation.failureDescription(), List.of())));
        }
        var outcomeMoves = StepRunner.movesOf(evaluation.outcome().get(), valueAt(factsBefore, 0));
        return outcomeMoves.isEmpty()
                ? List.of()
                : outcomeMoves.stream()
                        .map(outcomeMove -> toTransition(factsBefore, guard, outcomeMove, onSend))
                        .toList();
    }

    private LocalTransition toTransition(
            ImmutableIntArray factsBefore,
            Formula guard,
            Outcome.Move<?> outcomeMove,
            Consumer<Packet<?>> onSend) {
        var outOfDomainValues = new ArrayList<>();
        int[] factsAfter = factsBefore.toArray();
        var writtenValues = new ArrayList<Object>(List.of(outcomeMove.next()));
        if (hostIndex >= 0 && accessedSlots.length() > 1) {
            outcomeMove.shared().ifPresent(writtenValues::add);
        }
        for (int i = 0; i < writtenValues.size(); i++) {
            if (!write(i, writtenValues.get(i), factsAfter, outOfDomainValues)) {
                return outOfDomainTransition(
                        factsBefore,
                        guard,
                        List.of(),
                        DomainViolation.ofChangedKeys(writtenValues.get(i)));
            }
        }
        var sentPackets = new ArrayList<Packet<?>>();
        for (var send : outcomeMove.sent()) {
            if (hostIndex < 0 || space.instance().indexOf(send.to()) < 0) {
                var domainViolation =
                        new DomainViolation("the step cannot send to " + send.to(), List.of());
                return outOfDomainTransition(factsBefore, guard, List.of(), domainViolation);
            }
            sentPackets.add(
                    new Packet<>(
                            space.instance().hosts().get(hostIndex), send.to(), send.message()));
        }
        sentPackets.forEach(onSend);
        sentPackets.stream()
                .filter(packet -> space.factIdOf(packet) < 0)
                .forEach(outOfDomainValues::add);
        if (!outOfDomainValues.isEmpty()) {

            return outOfDomainTransition(
                    factsBefore, guard, sentPackets, DomainViolation.of(outOfDomainValues));
        }
        var signature =
                new TransitionSignature(
                        action.type().name(),
                        toStep(factsBefore, sentPackets),
                        slotsOf(factsBefore),
                        receivedFactId,
                        receivedFactId >= 0 && space.instance().setup().network().consumes(),
                        ImmutableIntArray.copyOf(sentPackets.stream().mapToInt(space::factIdOf)),
                        false);
        return new LocalTransition(
                signature,
                factsBefore,
                ImmutableIntArray.copyOf(factsAfter),
                guard,
                Optional.empty());
    }

    /// Replaces the facts of a variable. Returns false if its slots cannot represent the value.
    private boolean write(int position, Object value, int[] facts, List<Object> outOfDomainValues) {
        if (!isSplit(position)) {
            replaceFact(position, value, facts, outOfDomainValues);
            return true;
        }
        var parts = elementReads.orElseThrow().layout().split(value);
        for (int i = position; parts.isPresent() && i < facts.length; i++) {
            if (space.factAt(facts[i]) instanceof SharedPart) {
                replaceFact(
                        i,
                        parts.get().get(space.slotOf(facts[i]) - space.sharedSlot()),
                        facts,
                        outOfDomainValues);
            }
        }
        return parts.isPresent();
    }

    private void replaceFact(
            int position, Object value, int[] facts, List<Object> outOfDomainValues) {
        facts[position] = space.factIdOf(space.slotOf(facts[position]), value);
        if (facts[position] < 0) {
            outOfDomainValues.add(value);
        }
    }

    private LocalTransition outOfDomainTransition(
            ImmutableIntArray factsBefore,
            Formula guard,
            List<Packet<?>> sentPackets,
            DomainViolation domainViolation) {
        var noPackets = ImmutableIntArray.of();
        var signature =
                new TransitionSignature(
                        action.type().name(),
                        toStep(factsBefore, sentPackets),
                        slotsOf(factsBefore),
                        receivedFactId,
                        false,
                        noPackets,
                        true);
        return new LocalTransition(
                signature, factsBefore, factsBefore, guard, Optional.of(domainViolation));
    }

    private Step toStep(ImmutableIntArray factsBefore, List<Packet<?>> sentPackets) {
        return hostIndex < 0
                ? new Step.Shared(action.action())
                : new Step.Taken(
                        space.instance().hosts().get(hostIndex),
                        actionAt(factsBefore),
                        receivedFactId < 0
                                ? Optional.empty()
                                : Optional.of(space.packetOfFact(receivedFactId)),
                        sentPackets);
    }
}
