package dev.ironwright.prover.library;

import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Inbox;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Queued;
import dev.ironwright.protocols.Specified;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.OpaqueTypes;
import dev.ironwright.prover.value.QueuedPacket;
import dev.ironwright.prover.value.Role;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.SymbolicMap;
import dev.ironwright.prover.value.UnknownCalls;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Composite;
import dev.ironwright.prover.value.Value.Lambda;
import dev.ironwright.prover.value.Value.Marker;
import dev.ironwright.prover.value.Value.OptionalValue;

/// The methods of the modelling API's actions, outcomes, claims and collections.
public final class ModellingMethods {
    private static final int MESSAGE_FIELD = 2;

    private ModellingMethods() {}

    /// Evaluates `value instanceof type`.
    public static Term isInstance(Value value, Class<?> type) {
        return Choices.mapAlternatives(
                        value,
                        alternative ->
                                switch (alternative) {
                                    case Composite(var valueClass, var _) ->
                                            Value.constant(type.isAssignableFrom(valueClass));
                                    case Marker.SKIP ->
                                            Value.constant(
                                                    type.isAssignableFrom(Outcome.Skip.class));
                                    case Marker.STAY ->
                                            Value.constant(
                                                    type.isAssignableFrom(Outcome.Stay.class));
                                    case Value.Scalar scalar
                                            when scalar.type().isInterface()
                                                    && !type.isAssignableFrom(scalar.type()) ->
                                            Value.of(isOpaqueInstance(scalar, type));
                                    case SymbolicMap _ when MapMethods.isPersistentMap(type) ->
                                            Value.of(
                                                    UnknownCalls.termOf(
                                                            "isPersistent",
                                                            boolean.class,
                                                            alternative,
                                                            type::isInstance));
                                    case Value.Scalar scalar ->
                                            Value.constant(type.isAssignableFrom(scalar.type()));
                                    default ->
                                            throw new UnsupportedConstructException(
                                                    "a type test of an optional or a collection",
                                                    "Wrap the value in a record, and test for"
                                                            + " that.");
                                })
                .condition();
    }

    /// Evaluates a cast to a class.
    public static Value cast(Value value, Class<?> type) {
        return Choices.mapAlternatives(
                value,
                alternative -> {
                    var isInstance = isInstance(alternative, type);
                    Failures.failIf(Terms.not(isInstance));
                    return isInstance.isFalse() ? Marker.UNDEFINED : alternative;
                });
    }

    private static Term isOpaqueInstance(Value value, Class<?> type) {
        return type.isInterface() || OpaqueTypes.isOpaque(type)
                ? UnknownCalls.termOf(
                        "is." + type.getName(), boolean.class, value, type::isInstance)
                : Terms.FALSE;
    }

    static Value callStatic(LibraryCall call) {
        return switch (call.qualifiedSignature()) {
            case "Outcome.to/1" -> Outcomes.moveTo(call.argument(0));
            case "Outcome.oneOf/1" -> Outcomes.oneOf(call.collection(0));
            case "HostId.of/2" ->
                    Role.hostId(call.argument(0).payloadAs(Class.class), call.integer(1));
            case "HostId.all/2" ->
                    Role.hostIds(
                            call.argument(0).payloadAs(Class.class),
                            SymbolicCollection.range(Terms.ZERO, call.integer(1)));
            default -> throw call.unsupported();
        };
    }

    static Value call(Composite receiver, LibraryCall call) {
        if (receiver.type() == Hosts.class
                || receiver.type() == Packets.class
                || receiver.type() == Inbox.class) {
            return callOnCollection(receiver.elements(), call);
        }
        if (receiver.type() == Queued.class) {
            return callOnQueued(receiver, call);
        }
        return switch (call.qualifiedSignature()) {
            case "Action.to/1" -> Outcomes.moveTo(call.argument(0));
            case "Action.skip/1" -> Marker.SKIP;
            case "Action.stay/0" -> Marker.STAY;
            case "Action.oneOf/1" -> Outcomes.oneOf(call.collection(0));
            case "Action.oneOf/2" -> Outcomes.oneOf(SymbolicCollection.of(call.arguments()));
            case "Chain.link/2" -> Links.start(call.argument(1));
            case "Start.by/1", "Start.by/2", "Start.byDelivery/1", "Start.within/2" ->
                    Links.call(receiver, call);
            case "Move.send/2" ->
                    Outcomes.alsoSending(
                            receiver,
                            SymbolicCollection.of(
                                    new Composite(Outcome.Send.class, call.arguments())));
            case "Move.broadcast/2" ->
                    Outcomes.alsoSending(receiver, sendsOf(call.collection(0), call.argument(1)));
            case "Move.sendAll/1" -> Outcomes.alsoSending(receiver, call.collection(0));
            case "Move.write/1" ->
                    Value.composite(
                            Outcome.Move.class,
                            receiver.field(0),
                            receiver.field(1),
                            new OptionalValue(Terms.TRUE, call.argument(0)));
            case "ReadInbox.reads/1", "Ghost.sees/1", "Witnessed.accepts/1" -> Value.constant(true);
            case "Timely.holds/0", "LimitedSkew.holds/0" -> Value.constant(true);
            case "Refinement.steps/0" -> Value.constant(1);
            case "Specification.within/1" ->
                    Value.composite(Specified.class, receiver, call.argument(0));
            // A part is represented by the lambda that evaluates it.
            case "InParts.part/2" ->
                    Choices.mapAlternatives(
                            call.argument(1),
                            condition ->
                                    condition instanceof Lambda
                                            ? condition
                                            : new Lambda(_ -> condition));
            case "InParts.implies/3" ->
                    new Lambda(_ ->
                            Choices.branch(
                                    call.argument(1).condition(),
                                    call.argument(2)::call,
                                    () -> Value.constant(true)));
            case "HostId.compareTo/1" ->
                    Value.of(NumberMethods.compareHostIds(receiver, call.argument(0)));
            default -> throw call.unsupported();
        };
    }

    private static SymbolicCollection sendsOf(SymbolicCollection destinations, Value message) {
        return destinations.map(it -> Value.composite(Outcome.Send.class, it, message));
    }

    private static Value callOnQueued(Composite receiver, LibraryCall call) {
        return switch (call.signature()) {
            case "precedes/1" -> Value.of(QueuedPacket.precedes(receiver, call.argument(0)));
            case "ahead/1" -> ofType(receiver.field(QueuedPacket.AHEAD_FIELD), call.argument(0));
            case "behind/1" -> ofType(receiver.field(QueuedPacket.BEHIND_FIELD), call.argument(0));
            case "between/2" ->
                    ofType(QueuedPacket.between(receiver, call.argument(0)), call.argument(1));
            default -> throw call.unsupported();
        };
    }

    private static Value ofType(Value messages, Value type) {
        return messages.elements().filter(it -> isInstance(it, type.payloadAs(Class.class)));
    }

    private static Value callOnCollection(SymbolicCollection elements, LibraryCall call) {
        return switch (call.signature()) {
            case "messages/0" -> elements.map(packet -> packet.field(MESSAGE_FIELD));
            case "sources/1" ->
                    elements.filter(packet -> call.predicate(0).test(packet.field(MESSAGE_FIELD)))
                            .map(packet -> packet.field(0))
                            .evaluated()
                            .toSet();
            case "states/0" -> elements.map(host -> host.field(1));
            case "state/1" -> {
                Failures.failIf(
                        Terms.not(elements.map(host -> host.field(0)).contains(call.argument(0))));
                yield elements.elementAt(Role.indexOf(call.argument(0))).field(1);
            }
            default -> CollectionMethods.call(elements, call);
        };
    }
}
