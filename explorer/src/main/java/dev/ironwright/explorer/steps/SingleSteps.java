package dev.ironwright.explorer.steps;

import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Ghosts;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.ReadHosts;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Instance.BoundAction;
import dev.ironwright.protocols.model.StepRunner;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Evaluates one action on the model's own values, without listing the other steps of a state.
/// It serves walks whose states do not fit the transition tables, such as those with clocks past
/// the last tick. No step constraint applies, and the model's exceptions are not converted.
@SuppressWarnings({"unchecked", "rawtypes"})
public final class SingleSteps {
    /// One outcome of an action.
    ///
    /// @param next the state of the acting host, or the shared variables if no host acts
    /// @param written the shared variables or the partner's state, if a host has written them
    public record Effect(Step step, Object next, Optional<Object> written) {}

    private SingleSteps() {}

    /// Returns the outcomes of a host's action.
    ///
    /// @param visible the received packet, the partner, or the packets addressed to the host
    public static List<Effect> ofHost(
            Instance instance,
            BoundAction bound,
            At<?> host,
            List<?> visible,
            Optional<Object> shared) {
        var action = bound.type().withShared(bound.action(), shared.orElse(null));
        Object input =
                switch (action) {
                    case Receive _, PairAction _ -> visible.getFirst();
                    case ReadInbox reader -> inboxOf(bound, reader, host.id(), visible);
                    default -> shared.orElse(host);
                };
        var local = instance.local(instance.indexOf(host.id()));
        var outcome = StepRunner.evaluate(action, host.state(), input, local);
        Optional<Packet<?>> received =
                action instanceof Receive ? Optional.of((Packet<?>) input) : Optional.empty();
        var effects = new ArrayList<Effect>();
        for (var move : StepRunner.movesOf(outcome, host.state())) {
            var step = new Step.Taken(host.id(), action, received, packetsOf(host.id(), move));
            effects.add(new Effect(step, move.next(), move.shared().map(Object.class::cast)));
        }
        return effects;
    }

    /// Returns the outcomes of an action that belongs to no host.
    ///
    /// @param hosts all hosts, in the order of the instance
    public static List<Effect> ofShared(
            Instance instance, BoundAction bound, Object shared, List<At<?>> hosts) {
        Action<?> action = bound.type().withShared(bound.action(), shared);
        Object input = shared;
        if (action instanceof ReadHosts) {
            var role = bound.type().other().orElseThrow();
            input = new Hosts(Values.filter(hosts, it -> role.isInstance(it.state())));
        }
        var outcome = StepRunner.evaluate(action, shared, input, new HostlessContext(instance));
        return Values.map(
                StepRunner.movesOf(outcome, shared),
                it -> new Effect(new Step.Shared(action), it.next(), Optional.empty()));
    }

    /// Returns the packets that a host sends with a move, in order.
    public static List<Packet<?>> packetsOf(HostId host, Outcome.Move<?> move) {
        var packets = new ArrayList<Packet<?>>(move.sent().size());
        for (var send : move.sent()) {
            packets.add(new Packet<>(host, send.to(), send.message()));
        }
        return packets;
    }

    /// Returns the ghost variables after a step.
    ///
    /// @param before the state of the acting host, which becomes `after`
    public static Object ghostAfter(
            Object initial, Object ghost, Step step, Object before, Object after) {
        if (!(step instanceof Step.Taken taken)) {
            return ghost;
        }
        return Ghosts.updated(
                initial,
                ghost,
                ModelInvoker.toHostStep(taken),
                new Change<>(taken.host(), before, after));
    }

    private static Inbox<?> inboxOf(
            BoundAction bound, ReadInbox reader, HostId host, List<?> packets) {
        var messageType = bound.type().message().orElseThrow();
        var selected =
                packets.stream()
                        .<Packet<?>>map(it -> (Packet<?>) it)
                        .filter(it -> messageType.isInstance(it.message()))
                        .filter(it -> reader.reads(it.message()))
                        .sorted(Comparator.comparing(Packet::source))
                        .toList();
        return new Inbox(host, selected);
    }
}
