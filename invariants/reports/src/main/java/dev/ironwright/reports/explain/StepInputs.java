package dev.ironwright.reports.explain;

import com.google.common.collect.Iterables;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.steps.HostlessContext;
import dev.ironwright.explorer.tables.InboxReader;
import dev.ironwright.explorer.tables.StateVectorCodec;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.HostSharedAction;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.PairAction;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Cell;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.StepRunner;
import dev.ironwright.reports.Inboxes;
import dev.ironwright.reports.flow.ValuePath;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The arguments with which an action produced a transition. A trace records only some of them.
///
/// @param input a packet, an inbox, other hosts or the shared variables; unused by some actions
public record StepInputs(Action<?> action, Object state, Object input, Local local) {

    Outcome<?> evaluate() {
        return StepRunner.evaluate(action, state, input, local);
    }

    /// Returns the step of a host without shared variables, with only the outcome that it had.
    public static Optional<Cell> cellOf(
            Instance instance, GlobalState before, Trace.Transition transition) {
        return of(instance, before, transition)
                .flatMap(inputs -> inputs.moveOf(before, transition).map(inputs::cellWith));
    }

    private Cell cellWith(Outcome<?> outcome) {
        boolean readsPackets = action instanceof Receive<?, ?> || action instanceof ReadInbox<?, ?>;
        return new Cell(
                Optional.of(local.self()),
                action,
                state,
                readsPackets ? Optional.of(input) : Optional.empty(),
                outcome);
    }

    /// Returns arguments for which the real action produces the transition, if it finds any.
    static Optional<StepInputs> of(
            Instance instance, GlobalState before, Trace.Transition transition) {
        var matching = allOf(instance, before, transition);
        // Any matching partner explains the step, unless a fault may have excluded it.
        boolean isAmbiguous = matching.size() > 1 && before.environment().isPresent();
        return isAmbiguous ? Optional.empty() : matching.stream().findFirst();
    }

    /// Returns all arguments that produce the transition. They differ in the partner host.
    public static List<StepInputs> allOf(
            Instance instance, GlobalState before, Trace.Transition transition) {
        return candidates(instance, before, transition.step())
                .filter(it -> it.moveOf(before, transition).isPresent())
                .toList();
    }

    /// Returns the move by which these arguments produce the transition, if they do.
    public Optional<? extends Outcome.Move<?>> moveOf(
            GlobalState before, Trace.Transition transition) {
        return moves().stream().filter(move -> produces(move, before, transition)).findFirst();
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Stream<StepInputs> candidates(Instance instance, GlobalState before, Step step) {
        if (step instanceof Step.Shared(var action)) {
            var hosts = new Hosts(otherHosts(instance, before, action).toList());
            return Stream.of(
                    new StepInputs(
                            action,
                            before.shared().orElseThrow(),
                            hosts,
                            new HostlessContext(instance)));
        }
        if (!(step instanceof Step.Taken taken)) {
            return Stream.empty();
        }
        int host = instance.indexOf(taken.host());
        var state = before.hosts().get(host).state();
        var action =
                typeOf(instance, taken.action())
                        .withShared(taken.action(), before.shared().orElse(null));
        Stream<?> inputs =
                switch (action) {
                    case Receive<?, ?> _ -> taken.received().stream();
                    case ReadInbox<?, ?> _ ->
                            Stream.of(new Inbox(taken.host(), inbox(instance, before, taken)));
                    case PairAction<?, ?> _ ->
                            otherHosts(instance, before, action)
                                    .filter(it -> !it.id().equals(taken.host()));
                    case HostSharedAction<?, ?> _ -> before.shared().stream();
                    default -> Stream.of(state);
                };
        return inputs.map(input -> new StepInputs(action, state, input, instance.local(host)));
    }

    private static ActionType typeOf(Instance instance, Action<?> action) {
        return instance.model().action(action.getClass().getSimpleName()).orElseThrow();
    }

    private static Stream<At<?>> otherHosts(
            Instance instance, GlobalState state, Action<?> action) {
        var role = typeOf(instance, action).other();
        return state.hosts().stream()
                .filter(host -> role.isPresent() && role.get().isInstance(host.state()));
    }

    /// Returns the packets in the order in which the search passes them to the action.
    private static List<Packet<?>> inbox(Instance instance, GlobalState state, Step.Taken step) {
        var tables = new Tables(instance);
        var vector = new StateVectorCodec(tables).encode(state);
        var reader = new InboxReader(tables, instance.indexOf(step.host()), Message.class);
        return reader.packets(vector).stream()
                .filter(it -> Inboxes.actionReadsMessage(instance, step.action(), it.message()))
                .toList();
    }

    private List<? extends Outcome.Move<?>> moves() {
        return StepRunner.movesOf(evaluate(), state);
    }

    private boolean produces(
            Outcome.Move<?> move, GlobalState before, Trace.Transition transition) {
        var after = transition.after();
        if (!(transition.step() instanceof Step.Taken step)) {
            return after.shared().orElseThrow().equals(move.next());
        }
        var hosts = new HashMap<HostId, Object>();
        before.hosts().forEach(it -> hosts.put(it.id(), it.state()));
        hosts.put(step.host(), move.next());
        if (input instanceof At<?> partner) {
            move.shared().ifPresent(it -> hosts.put(partner.id(), it));
        } else if (!move.shared().or(before::shared).equals(after.shared())) {
            return false;
        }
        var sent =
                step.sent().stream()
                        .map(it -> new Outcome.Send(it.destination(), it.message()))
                        .toList();
        return Set.copyOf(sent).equals(Set.copyOf(move.sent()))
                && after.hosts().stream().allMatch(it -> it.state().equals(hosts.get(it.id())));
    }

    /// Returns the alternative that the transition took, in the equal outcome of a model's copy.
    Optional<Outcome.Move<?>> moveIn(
            Outcome<?> copy, GlobalState before, Trace.Transition transition) {
        int index = Iterables.indexOf(moves(), it -> produces(it, before, transition));
        return switch (copy) {
            case Outcome.Move<?> move -> Optional.of(move);
            case Outcome.OneOf<?> choice -> Optional.of(choice.moves().get(index));
            case Outcome.Skip<?> _, Outcome.Stay<?> _ -> Optional.empty();
        };
    }

    /// Returns the states and messages that a move of this step writes.
    Map<ValuePath, Object> resultsOf(Outcome.Move<?> move, Step step) {
        var results = new HashMap<ValuePath, Object>();
        var otherOwner =
                input instanceof At<?> partner ? partner.id().toString() : ValuePath.SHARED;
        move.shared().ifPresent(it -> results.put(ValuePath.of(otherOwner), it));
        if (step instanceof Step.Taken taken) {
            results.put(ValuePath.of(taken.host().toString()), move.next());
            for (var send : move.sent()) {
                var packet = new Packet<>(taken.host(), send.to(), send.message());
                results.put(ValuePath.of(packet), send.message());
            }
        } else {
            results.put(ValuePath.of(ValuePath.SHARED), move.next());
        }
        return results;
    }
}
