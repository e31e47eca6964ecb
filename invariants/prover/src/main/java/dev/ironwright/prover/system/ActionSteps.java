package dev.ironwright.prover.system;

import com.google.common.collect.Maps;

import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Clock;
import dev.ironwright.protocols.Ghost;
import dev.ironwright.protocols.Ghosts;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostGhost;
import dev.ironwright.protocols.HostSharedAction;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Now;
import dev.ironwright.protocols.ReadHosts;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.library.ModellingMethods;
import dev.ironwright.prover.library.Outcomes;
import dev.ironwright.prover.library.Outcomes.Certainty;
import dev.ironwright.prover.logic.Rewriter;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Layout;
import dev.ironwright.prover.value.Role;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Marker;
import dev.ironwright.prover.value.Value.OptionalValue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The steps of one action from one state.
///
/// This is the one place that decides whether a step's code is translated exactly. A certain step is
/// one that the compiled action has, whatever the order of its collections and the reading of a real
/// clock. Opaque code and subsets need no care, because a proof covers their real values.
record ActionSteps(
        TransitionSystem system,
        MessageClasses messageClasses,
        ActionType type,
        SymbolicState state,
        Certainty certainty) {

    Term anyMatch(Function<SymbolicStep, Term> condition) {
        if (needsEveryReading()
                && (type.isOfNoHost()
                        || ReadInbox.class.isAssignableFrom(type.record())
                        || system.evaluator().sources().mayChangeWhenCopied(type.record()))) {
            return Terms.FALSE;
        }
        if (type.parameters().stream().anyMatch(it -> it.type() == Clock.class)) {
            var role = system.layout().role(type.state());
            return state.hostsOf(role)
                    .anyMatch(host -> {
                        var id = host.field(0);
                        return system.domains()
                                .actionsOf(type, state.shared(), state.clocks().of(role, id))
                                .anyMatch(it -> anyHostStep(it, id, host.field(1), condition));
                    });
        }
        return system.domains()
                .actionsOf(type, state.shared(), Terms.ZERO)
                .anyMatch(action ->
                        type.isOfNoHost()
                                ? anyGlobalStep(action, condition)
                                : state.hostsOf(system.layout().role(type.state()))
                                        .anyMatch(host ->
                                                anyHostStep(
                                                        action,
                                                        host.field(0),
                                                        host.field(1),
                                                        condition)));
    }

    private boolean needsEveryReading() {
        return certainty == Certainty.CERTAIN
                && type.readsClock()
                && system.domains().allowsAnyClock();
    }

    /// Gives the clocks of an action unknown readings. A proof covers all of their values, and thus
    /// the reading that disables the step, if there is one.
    private Value withWorstReadings(Value action) {
        var fields = new ArrayList<Value>();
        for (var component : Records.components(type.record())) {
            var field = action.field(fields.size());
            fields.add(
                    component.isAnnotationPresent(Now.class)
                            ? Value.of(Terms.plus(field.term(), system.newUnknown("reading")))
                            : field);
        }
        return new Value.Composite(type.record(), fields);
    }

    Term anyGlobalStep(Value action, Function<SymbolicStep, Term> condition) {
        var outcome =
                type.other()
                        .map(stateClass ->
                                system.evaluator()
                                        .call(
                                                action,
                                                ReadHosts.class,
                                                "step",
                                                state.shared(),
                                                Value.composite(
                                                        Hosts.class,
                                                        state.hostsOf(
                                                                system.layout().role(stateClass)))))
                        .orElseGet(() ->
                                system.evaluator()
                                        .call(action, SharedAction.class, "step", state.shared()));
        return Outcomes.movesOf(outcome, state.shared(), certainty)
                .anyMatch(move -> {
                    if (!system.ghostClasses().isEmpty()
                            || !move.field(1).elements().isEmpty().isTrue()
                            || writes(move)) {
                        throw new UnsupportedConstructException(
                                "an action without a host that sends, writes, or is observed by"
                                        + " ghost variables",
                                "Make it an action of a host, such as a HostSharedAction.");
                    }
                    return condition.apply(
                            new SymbolicStep(
                                    action,
                                    Marker.UNDEFINED,
                                    state.shared(),
                                    Marker.UNDEFINED,
                                    move,
                                    state.withShared(move.field(0))));
                });
    }

    private Term anyHostStep(
            Value declared, Value hostId, Value hostState, Function<SymbolicStep, Term> condition) {
        var role = system.layout().role(type.state());
        var kind = hostActionInterface();
        var context = new Value.Internal(new Layout.HostContext(system.layout(), role, hostId));
        return inputsOf(declared, hostId)
                .anyMatch(delivery -> {
                    var input = SymbolicNetwork.packetOf(delivery);
                    var action = needsEveryReading() ? withWorstReadings(declared) : declared;
                    var outcome =
                            kind == HostAction.class
                                    ? system.evaluator()
                                            .call(action, kind, "step", hostState, context)
                                    : system.evaluator()
                                            .call(action, kind, "step", hostState, input, context);
                    var received = kind == Receive.class ? input : Marker.UNDEFINED;
                    return distinct(Outcomes.movesOf(outcome, hostState, certainty))
                            .anyMatch(move -> {
                                var moved =
                                        state.withHostState(
                                                        role,
                                                        Role.indexOf(hostId),
                                                        hostState,
                                                        move.field(0))
                                                .withShared(sharedAfter(move));
                                var after =
                                        communicate(
                                                moved,
                                                role,
                                                Value.composite(
                                                        Change.class,
                                                        hostId,
                                                        hostState,
                                                        move.field(0)),
                                                action,
                                                kind == Receive.class ? delivery : received,
                                                move.field(1).elements());
                                return condition.apply(
                                        new SymbolicStep(
                                                action, hostId, hostState, received, move, after));
                            });
                });
    }

    /// Joins the paths that end in equal moves, such as all that ignore a message.
    private SymbolicCollection distinct(SymbolicCollection moves) {
        if (certainty == Certainty.CERTAIN) {
            return moves;
        }
        var scope = Translation.boundVariables();
        var scopes = new ArrayList<List<Term>>();
        var marks = new LinkedHashMap<Value, Term>();
        var paths =
                moves.anyMatch(move -> {
                    scopes.add(Translation.boundVariables());
                    return marks.computeIfAbsent(move, _ -> Term.freshVariable(true));
                });
        if (marks.size() == scopes.size() || !scopes.stream().allMatch(scope::equals)) {
            return moves;
        }
        var result = SymbolicCollection.EMPTY;
        for (var move : marks.keySet()) {
            var selection = new HashMap<Term, Term>();
            marks.forEach((it, mark) -> selection.put(mark, Terms.truth(it.equals(move))));
            var isTaken = Rewriter.substitute(paths, selection);
            result = result.concat(SymbolicCollection.of(move).filter(_ -> isTaken));
        }
        return result;
    }

    private Class<?> hostActionInterface() {
        var interfaces =
                Stream.<Class<?>>of(
                                HostAction.class,
                                Receive.class,
                                ReadInbox.class,
                                HostSharedAction.class)
                        .filter(actionInterface -> actionInterface.isAssignableFrom(type.record()))
                        .toList();
        if (interfaces.size() != 1 || type.other().isPresent()) {
            throw new UnsupportedConstructException(
                    "the kind of the action " + type.name(), "Only check can explore it.");
        }
        return interfaces.getFirst();
    }

    /// Returns the possible values of the argument that follows the host's state.
    private SymbolicCollection inputsOf(Value action, Value hostId) {
        if (type.message().isEmpty()) {
            return SymbolicCollection.of(state.shared());
        }
        var packets = system.deliverable(state, type.message().get(), hostId);
        if (Receive.class.isAssignableFrom(type.record())) {
            return packets;
        }
        var readPackets =
                packets.filter(packet ->
                        system.evaluator()
                                .call(
                                        action,
                                        ReadInbox.class,
                                        "reads",
                                        packet.field(SymbolicNetwork.MESSAGE_FIELD))
                                .condition());
        return SymbolicCollection.of(Value.composite(Inbox.class, hostId, readPackets.evaluated()));
    }

    private static boolean writes(Value move) {
        return !((OptionalValue) move.field(2)).isPresent().isFalse();
    }

    private Value sharedAfter(Value move) {
        if (!writes(move)) {
            return state.shared();
        }
        var write = (OptionalValue) move.field(2);
        if (type.shared().isEmpty()
                || !ModellingMethods.isInstance(write.content(), type.shared().get()).isTrue()) {
            throw new UnsupportedConstructException(
                    "a write of anything but the action's shared variables",
                    "Write a value of the action's type of shared variables.");
        }
        return Choices.merge(write.isPresent(), write.content(), state.shared());
    }

    /// Applies a host's step to the network and to the ghost variables.
    private SymbolicState communicate(
            SymbolicState moved,
            Role role,
            Value change,
            Value action,
            Value delivery,
            SymbolicCollection sends) {
        var receivedPacket = SymbolicNetwork.packetOf(delivery);
        var hostId = change.field(0);
        var sentPackets = SymbolicNetwork.sentBy(hostId, sends);
        messageClasses.register(sentPackets);
        SymbolicNetwork.requireDestinations(sentPackets, system.layout());
        var received =
                new OptionalValue(Terms.truth(receivedPacket != Marker.UNDEFINED), receivedPacket);
        var step = Value.composite(Ghost.HostStep.class, hostId, action, received, sentPackets);
        var nextGhosts =
                Maps.toMap(system.ghostClasses(), it -> ghostAfter(it, role, step, change));
        var remaining = state.lateCopies().without(receivedPacket, state.network());
        return moved.withGhosts(nextGhosts)
                .withLateCopies(remaining.withSent(sentPackets, hostId, state))
                .withNetwork(state.network().after(delivery, sentPackets));
    }

    private Value ghostAfter(Class<?> type, Role role, Value step, Value change) {
        var evaluator = system.evaluator();
        var initial = Objects.requireNonNull(system.layout().initialGhosts().get(type));
        var ghost = state.ghost(type);
        var observedState = Ghosts.observedState(type);
        Supplier<Value> update;
        if (observedState.filter(it -> it.isAssignableFrom(role.stateClass())).isPresent()) {
            update = () -> evaluator.call(ghost, HostGhost.class, "after", step, change);
        } else if (observedState.isPresent() && !overridesPlainUpdate(type)) {
            return ghost;
        } else {
            update = () -> evaluator.call(ghost, Ghost.class, "after", step);
        }
        var next =
                Choices.branch(
                        evaluator.call(initial, Ghost.class, "sees", step).condition(),
                        update,
                        () -> ghost);
        requireClass(next, type);
        return next;
    }

    private static boolean overridesPlainUpdate(Class<?> ghostClass) {
        return Stream.of(ghostClass.getMethods())
                .anyMatch(it ->
                        it.getName().equals("after")
                                && Arrays.equals(
                                        it.getParameterTypes(),
                                        new Class<?>[] {Ghost.HostStep.class})
                                && !it.isBridge()
                                && it.getDeclaringClass() != HostGhost.class);
    }

    /// An arbitrary state has ghost variables of the initial class, so every step must keep it.
    private static void requireClass(Value ghost, Class<?> initialClass) {
        if (ghost != Marker.UNDEFINED
                && !ModellingMethods.isInstance(ghost, initialClass).isTrue()) {
            throw new UnsupportedConstructException(
                    "ghost variables that change their class",
                    "Make the ghost one record, with a component of the sealed type.");
        }
    }
}
