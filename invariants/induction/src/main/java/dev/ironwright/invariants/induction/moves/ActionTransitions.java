package dev.ironwright.invariants.induction.moves;

import com.google.common.base.Throwables;
import com.google.common.collect.Lists;
import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.steps.ModelInvoker;
import dev.ironwright.explorer.tables.InboxActions;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.formula.Formula;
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
    }

    /// Returns the number of evaluations that [#generateTransitions] needs. Further
    /// evaluations for the contents of an inbox are charged as they occur.
    double evaluationCount() {
        return accessedSlots.stream().mapToDouble(space::domainSize).reduce(1, (a, b) -> a * b);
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
                toTransitions(
                                factsBefore,
                                enablingCondition,
                                evaluateAction(factsBefore, actionInput(factsBefore)),
                                onSend)
                        .forEach(transitionSink);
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
            case PairAction<?, ?> _, HostSharedAction<?, ?> _ -> space.factAt(factsBefore.get(1));
            case ReadHosts<?, ?> _ ->
                    new Hosts((List) factsBefore.stream().skip(1).mapToObj(space::factAt).toList());
            case HostAction<?> _, SharedAction<?> _, ReadInbox<?, ?> _ ->
                    space.valueOfFact(factsBefore.get(0));
        };
    }

    private StepEvaluation evaluateAction(ImmutableIntArray factsBefore, Object input) {
        var ownState = space.valueOfFact(factsBefore.get(0));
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
        List<? extends Outcome.Move<?>> outcomeMoves =
                switch (evaluation.outcome().get()) {
                    case Outcome.Skip<?> _ -> List.of();
                    // A ghost may observe the step, and a packet may be consumed.
                    case Outcome.Stay<?> _ ->
                            List.of(Outcome.to(space.valueOfFact(factsBefore.get(0))));
                    case Outcome.Move<?> move -> List.of(move);
                    case Outcome.OneOf<?>(var alternatives) -> alternatives;
                };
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
            factsAfter[i] = space.factIdOf(accessedSlots.get(i), writtenValues.get(i));
            if (factsAfter[i] < 0) {
                outOfDomainValues.add(writtenValues.get(i));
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
            var messagePrefix =
                    outOfDomainValues.getFirst() instanceof Packet
                            ? "the step sends "
                            : "the next state is ";
            return outOfDomainTransition(
                    factsBefore,
                    guard,
                    sentPackets,
                    new DomainViolation(
                            messagePrefix + outOfDomainValues.getFirst(), outOfDomainValues));
        }
        var signature =
                new TransitionSignature(
                        action.type().name(),
                        toStep(factsBefore, sentPackets),
                        accessedSlots,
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
                        accessedSlots,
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
