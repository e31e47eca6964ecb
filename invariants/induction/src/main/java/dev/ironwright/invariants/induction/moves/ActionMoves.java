package dev.ironwright.invariants.induction.moves;

import com.google.common.base.Throwables;
import com.google.common.collect.Lists;
import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.steps.ModelInvoker;
import dev.ironwright.invariants.induction.domain.InductionException;
import dev.ironwright.invariants.induction.domain.PacketGroup;
import dev.ironwright.invariants.induction.domain.StateSpace;
import dev.ironwright.invariants.induction.formula.Formula;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Evaluates one action of one host on every combination of the values that it reads.
final class ActionMoves {
    private final StateSpace space;
    private final ModelInvoker invoker;
    private final Instance.BoundAction action;
    private final ImmutableIntArray accessedSlots;
    private final int receivedFact;
    private final int host;

    /// @param accessedSlots the acting host or the shared variables, then the other variables
    ///   read
    /// @param receivedFact the fact of the received packet, or -1
    ActionMoves(
            StateSpace space,
            ModelInvoker invoker,
            Instance.BoundAction action,
            ImmutableIntArray accessedSlots,
            int receivedFact) {
        this.space = space;
        this.action = action;
        this.accessedSlots = accessedSlots;
        this.receivedFact = receivedFact;
        this.invoker = invoker;
        host = action.type().isOfNoHost() ? -1 : accessedSlots.get(0);
    }

    /// Returns the number of evaluations that [#generate] needs.
    double cost() {
        return accessedSlots.stream()
                .mapToDouble(space::size)
                .reduce(
                        Math.scalb(1.0, inbox().map(it -> it.packets().length()).orElse(0)),
                        (a, b) -> a * b);
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private Optional<PacketGroup> inbox() {
        if (!(action.action() instanceof ReadInbox reader)) {
            return Optional.empty();
        }
        var type = action.type().message().orElseThrow();
        var id = space.instance().hosts().get(host);
        var group = PacketGroup.to(space, id, it -> type.isInstance(it) && reader.reads(it));
        if (group.packets().length() > PacketGroup.MAX_PACKETS) {
            throw new InductionException(
                    ("action %s reads the inbox of %s, which has %d possible packets, but"
                                    + " induction can enumerate the subsets of at most %d. Choose"
                                    + " smaller bounds, reject impossible messages in their"
                                    + " constructors, or receive packets one at a time.")
                            .formatted(
                                    action.type().name(),
                                    id,
                                    group.packets().length(),
                                    PacketGroup.MAX_PACKETS));
        }
        return Optional.of(group);
    }

    /// @param onSend is called for each packet before its fact is looked up
    void generate(Consumer<Packet<?>> onSend, Consumer<LocalTransition> out) {
        var inbox = inbox();
        var enablingCondition = environmentGuard();
        var ranges =
                accessedSlots.stream()
                        .mapToObj(slot -> space.factsOf(slot).boxed().toList())
                        .toList();
        for (var facts : Lists.cartesianProduct(ranges)) {
            var before = ImmutableIntArray.copyOf(facts);
            if (inbox.isEmpty()) {
                transitions(before, enablingCondition, evaluate(before, input(before)), onSend)
                        .forEach(out);
                continue;
            }
            var packets = inbox.get().packets();
            var subsetsByOutcome = new LinkedHashMap<StepReply, BitSet>();
            for (int subsetMask = 0; subsetMask < 1 << packets.length(); subsetMask++) {
                var evaluation =
                        evaluate(
                                before,
                                inbox.get().among(PacketGroup.subset(packets, subsetMask), false));
                if (!evaluation.isSkip()) {
                    subsetsByOutcome.computeIfAbsent(evaluation, _ -> new BitSet()).set(subsetMask);
                }
            }
            subsetsByOutcome.forEach((evaluation, subsetMasks) ->
                    transitions(
                                    before,
                                    Formula.and(
                                            enablingCondition, Formula.table(packets, subsetMasks)),
                                    evaluation,
                                    onSend)
                            .forEach(out));
        }
    }

    /// Returns the condition on faults and clocks under which the action is enabled. The
    /// acting host must be up and connected to the sender or partner host. If the action has a
    /// clock parameter, it must equal the host's clock.
    private Formula environmentGuard() {
        if (host < 0 || space.environmentSlot() < 0) {
            return Formula.TRUE;
        }
        var hosts = space.instance().hosts();
        var self = hosts.get(host);
        var sender = receivedFact < 0 ? self : space.packet(receivedFact).source();
        var partner =
                action.action() instanceof PairAction<?, ?>
                        ? hosts.get(accessedSlots.get(1))
                        : self;
        var clock =
                Records.components(action.type().record()).stream()
                        .filter(component -> component.getType() == Clock.class)
                        .findFirst()
                        .map(component -> Records.get(component, action.action()));
        var allowedEnvironments = new BitSet();
        space.factsOf(space.environmentSlot())
                .forEach(fact -> {
                    var environment = (Environment) space.value(fact);
                    allowedEnvironments.set(
                            fact,
                            environment.isUp(self)
                                    && environment.isUp(partner)
                                    && environment.connects(sender, self)
                                    && environment.connects(self, partner)
                                    && clock.stream().allMatch(environment.clock(self)::equals));
                });
        return Formula.any(allowedEnvironments);
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private Object input(ImmutableIntArray before) {
        return switch (action.action()) {
            case Receive<?, ?> _ -> space.packet(receivedFact);
            case PairAction<?, ?> _, HostSharedAction<?, ?> _ -> space.fact(before.get(1));
            case ReadHosts<?, ?> _ ->
                    new Hosts((List) before.stream().skip(1).mapToObj(space::fact).toList());
            case HostAction<?> _, SharedAction<?> _, ReadInbox<?, ?> _ ->
                    space.value(before.get(0));
        };
    }

    private StepReply evaluate(ImmutableIntArray before, Object input) {
        var self = space.value(before.get(0));
        return StepReply.of(() -> site(self), () -> invoke(self, input));
    }

    /// Runs the action and applies its step constraints. If the action throws, the original
    /// exception is rethrown rather than reported as a model error, because the state may be
    /// unreachable.
    private Outcome<?> invoke(Object self, Object input) {
        var local = space.instance().local(host);
        try {
            var outcome = invoker.invoke(action.action(), self, input, local);
            return invoker.applyStepConstraints(action.action(), self, input, local, outcome);
        } catch (MistakeException e) {
            if (e.mistake().kind() == Mistake.Kind.STEP_THREW && e.getCause() != null) {
                Throwables.throwIfUnchecked(e.getCause());
            }
            throw e;
        }
    }

    private Mistake.Site site(Object self) {
        return new Mistake.Site(
                action.action().getClass().getName(),
                "step",
                0,
                Optional.of(action.type().name()),
                host < 0 ? Optional.empty() : Optional.of(space.name(host) + " = " + self));
    }

    private List<LocalTransition> transitions(
            ImmutableIntArray before,
            Formula guard,
            StepReply evaluation,
            Consumer<Packet<?>> onSend) {
        if (evaluation.outcome().isEmpty()) {
            return List.of(
                    outOfDomainTransition(
                            before, guard, List.of(), new Escape(evaluation.failure(), List.of())));
        }
        List<? extends Outcome.Move<?>> results =
                switch (evaluation.outcome().get()) {
                    case Outcome.Skip<?> _ -> List.of();
                    // A ghost may observe the step, and a packet may be consumed.
                    case Outcome.Stay<?> _ -> List.of(Outcome.to(space.value(before.get(0))));
                    case Outcome.Move<?> move -> List.of(move);
                    case Outcome.OneOf<?>(var alternatives) -> alternatives;
                };
        return results.isEmpty()
                ? List.of()
                : results.stream()
                        .map(result -> transition(before, guard, result, onSend))
                        .toList();
    }

    private LocalTransition transition(
            ImmutableIntArray before,
            Formula guard,
            Outcome.Move<?> result,
            Consumer<Packet<?>> onSend) {
        var outOfDomainValues = new ArrayList<>();
        int[] after = before.toArray();
        var writtenValues = new ArrayList<Object>(List.of(result.next()));
        if (host >= 0 && accessedSlots.length() > 1) {
            result.shared().ifPresent(writtenValues::add);
        }
        for (int i = 0; i < writtenValues.size(); i++) {
            after[i] = space.id(accessedSlots.get(i), writtenValues.get(i));
            if (after[i] < 0) {
                outOfDomainValues.add(writtenValues.get(i));
            }
        }
        var sent = new ArrayList<Packet<?>>();
        for (var send : result.sent()) {
            if (host < 0 || space.instance().indexOf(send.to()) < 0) {
                var escapeReason = new Escape("the step cannot send to " + send.to(), List.of());
                return outOfDomainTransition(before, guard, List.of(), escapeReason);
            }
            sent.add(new Packet<>(space.instance().hosts().get(host), send.to(), send.message()));
        }
        sent.forEach(onSend);
        sent.stream().filter(packet -> space.id(packet) < 0).forEach(outOfDomainValues::add);
        if (!outOfDomainValues.isEmpty()) {
            var messagePrefix =
                    outOfDomainValues.getFirst() instanceof Packet
                            ? "the step sends "
                            : "the next state is ";
            return outOfDomainTransition(
                    before,
                    guard,
                    sent,
                    new Escape(messagePrefix + outOfDomainValues.getFirst(), outOfDomainValues));
        }
        var label =
                new TransitionSignature(
                        action.type().name(),
                        step(sent),
                        accessedSlots,
                        receivedFact,
                        receivedFact >= 0 && space.instance().setup().network().consumes(),
                        ImmutableIntArray.copyOf(sent.stream().mapToInt(space::id)),
                        false);
        return new LocalTransition(
                label, before, ImmutableIntArray.copyOf(after), guard, Optional.empty());
    }

    private LocalTransition outOfDomainTransition(
            ImmutableIntArray before, Formula guard, List<Packet<?>> sent, Escape escape) {
        var noPackets = ImmutableIntArray.of();
        var label =
                new TransitionSignature(
                        action.type().name(),
                        step(sent),
                        accessedSlots,
                        receivedFact,
                        false,
                        noPackets,
                        true);
        return new LocalTransition(label, before, before, guard, Optional.of(escape));
    }

    private Step step(List<Packet<?>> sent) {
        return host < 0
                ? new Step.Shared(action.action())
                : new Step.Taken(
                        space.instance().hosts().get(host),
                        action.action(),
                        receivedFact < 0
                                ? Optional.empty()
                                : Optional.of(space.packet(receivedFact)),
                        sent);
    }
}
