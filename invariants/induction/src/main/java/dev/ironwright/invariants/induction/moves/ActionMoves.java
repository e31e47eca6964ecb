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
    private final ImmutableIntArray slots;
    private final int received;
    private final int host;

    /// @param slots the acting host or the shared variables, then the other variables read
    /// @param received the fact of the received packet, or -1
    ActionMoves(
            StateSpace space,
            ModelInvoker invoker,
            Instance.BoundAction action,
            ImmutableIntArray slots,
            int received) {
        this.space = space;
        this.action = action;
        this.slots = slots;
        this.received = received;
        this.invoker = invoker;
        host = action.type().isOfNoHost() ? -1 : slots.get(0);
    }

    /// Returns the number of evaluations that [#generate] needs.
    double cost() {
        return slots.stream()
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

    /// @param sending is called for each packet before its fact is looked up
    void generate(Consumer<Packet<?>> sending, Consumer<LocalTransition> out) {
        var inbox = inbox();
        var enabled = environmentGuard();
        var ranges = slots.stream().mapToObj(slot -> space.factsOf(slot).boxed().toList()).toList();
        for (var facts : Lists.cartesianProduct(ranges)) {
            var before = ImmutableIntArray.copyOf(facts);
            if (inbox.isEmpty()) {
                moves(before, enabled, evaluate(before, input(before)), sending).forEach(out);
                continue;
            }
            var packets = inbox.get().packets();
            var subsets = new LinkedHashMap<StepReply, BitSet>();
            for (int bits = 0; bits < 1 << packets.length(); bits++) {
                var reply =
                        evaluate(
                                before,
                                inbox.get().among(PacketGroup.subset(packets, bits), false));
                if (!reply.isSkip()) {
                    subsets.computeIfAbsent(reply, _ -> new BitSet()).set(bits);
                }
            }
            subsets.forEach((reply, rows) ->
                    moves(
                                    before,
                                    Formula.and(enabled, Formula.table(packets, rows)),
                                    reply,
                                    sending)
                            .forEach(out));
        }
    }

    /// Returns the condition on the environment under which the action is enabled: the host
    /// is up, its clock equals the action's clock parameter, and it is connected to the other
    /// hosts involved.
    private Formula environmentGuard() {
        if (host < 0 || space.environmentSlot() < 0) {
            return Formula.TRUE;
        }
        var hosts = space.instance().hosts();
        var self = hosts.get(host);
        var sender = received < 0 ? self : space.packet(received).source();
        var partner = action.action() instanceof PairAction<?, ?> ? hosts.get(slots.get(1)) : self;
        var clock =
                Records.components(action.type().record()).stream()
                        .filter(component -> component.getType() == Clock.class)
                        .findFirst()
                        .map(component -> Records.get(component, action.action()));
        var allowed = new BitSet();
        space.factsOf(space.environmentSlot())
                .forEach(fact -> {
                    var environment = (Environment) space.value(fact);
                    allowed.set(
                            fact,
                            environment.isUp(self)
                                    && environment.isUp(partner)
                                    && environment.connects(sender, self)
                                    && environment.connects(self, partner)
                                    && clock.stream().allMatch(environment.clock(self)::equals));
                });
        return Formula.any(allowed);
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private Object input(ImmutableIntArray before) {
        return switch (action.action()) {
            case Receive<?, ?> _ -> space.packet(received);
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

    /// Evaluates the action and its step constraints. An exception from the action is rethrown
    /// unwrapped, because in an unreachable state it is a counterexample, not a model error.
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

    private List<LocalTransition> moves(
            ImmutableIntArray before, Formula guard, StepReply reply, Consumer<Packet<?>> sending) {
        if (reply.outcome().isEmpty()) {
            return List.of(
                    escaping(before, guard, List.of(), new Escape(reply.failure(), List.of())));
        }
        List<? extends Outcome.Move<?>> results =
                switch (reply.outcome().get()) {
                    case Outcome.Skip<?> _ -> List.of();
                    // A ghost may observe the step, and a packet may be consumed.
                    case Outcome.Stay<?> _ -> List.of(Outcome.to(space.value(before.get(0))));
                    case Outcome.Move<?> move -> List.of(move);
                    case Outcome.OneOf<?>(var all) -> all;
                };
        return results.isEmpty()
                ? List.of()
                : results.stream().map(result -> move(before, guard, result, sending)).toList();
    }

    private LocalTransition move(
            ImmutableIntArray before,
            Formula guard,
            Outcome.Move<?> result,
            Consumer<Packet<?>> sending) {
        var outside = new ArrayList<>();
        int[] after = before.toArray();
        var written = new ArrayList<Object>(List.of(result.next()));
        if (host >= 0 && slots.length() > 1) {
            result.shared().ifPresent(written::add);
        }
        for (int i = 0; i < written.size(); i++) {
            after[i] = space.id(slots.get(i), written.get(i));
            if (after[i] < 0) {
                outside.add(written.get(i));
            }
        }
        var sent = new ArrayList<Packet<?>>();
        for (var send : result.sent()) {
            if (host < 0 || space.instance().indexOf(send.to()) < 0) {
                var why = new Escape("the step cannot send to " + send.to(), List.of());
                return escaping(before, guard, List.of(), why);
            }
            sent.add(new Packet<>(space.instance().hosts().get(host), send.to(), send.message()));
        }
        sent.forEach(sending);
        sent.stream().filter(packet -> space.id(packet) < 0).forEach(outside::add);
        if (!outside.isEmpty()) {
            var verb =
                    outside.getFirst() instanceof Packet ? "the step sends " : "the next state is ";
            return escaping(before, guard, sent, new Escape(verb + outside.getFirst(), outside));
        }
        var label =
                new TransitionSignature(
                        action.type().name(),
                        step(sent),
                        slots,
                        received,
                        received >= 0 && space.instance().setup().network().consumes(),
                        ImmutableIntArray.copyOf(sent.stream().mapToInt(space::id)),
                        false);
        return new LocalTransition(
                label, before, ImmutableIntArray.copyOf(after), guard, Optional.empty());
    }

    private LocalTransition escaping(
            ImmutableIntArray before, Formula guard, List<Packet<?>> sent, Escape escape) {
        var noPackets = ImmutableIntArray.of();
        var label =
                new TransitionSignature(
                        action.type().name(), step(sent), slots, received, false, noPackets, true);
        return new LocalTransition(label, before, before, guard, Optional.of(escape));
    }

    private Step step(List<Packet<?>> sent) {
        return host < 0
                ? new Step.Shared(action.action())
                : new Step.Taken(
                        space.instance().hosts().get(host),
                        action.action(),
                        received < 0 ? Optional.empty() : Optional.of(space.packet(received)),
                        sent);
    }
}
