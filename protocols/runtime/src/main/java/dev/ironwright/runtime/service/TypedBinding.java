package dev.ironwright.runtime.service;

import dev.ironwright.runtime.internal.machine.MachineBinding;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Converts the states, commands and replies of a [TypedMachine] to and from JSON.
@SuppressWarnings("unchecked") // Values are read with the machine's type arguments.
final class TypedBinding<M extends TypedMachine<M, C, R>, C, R> implements MachineBinding<M> {

    private final ValueTypes types;
    private final Type stateType;
    private final Type commandType;
    private final Type replyType;
    private final M initial;

    TypedBinding(M given) {
        var declared =
                declarationIn(given.getClass())
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        given.getClass().getName()
                                                + " must be a record that implements TypedMachine"
                                                + " with its three type arguments"));
        stateType = ValueTypes.argument(declared, 0);
        commandType = ValueTypes.argument(declared, 1);
        replyType = ValueTypes.argument(declared, 2);
        types = new ValueTypes(stateType, commandType, replyType);
        initial = given;
        var saved = save(initial);
        if (!save(restore(saved)).equals(saved)) {
            throw new IllegalArgumentException(
                    "the initial state differs after it is saved and restored; migrate() and the"
                            + " records' constructors must leave a current state unchanged");
        }
    }

    private static Optional<Type> declarationIn(Type type) {
        var raw = ValueTypes.rawClass(type);
        return raw == TypedMachine.class
                ? Optional.of(type).filter(ParameterizedType.class::isInstance)
                : Stream.of(raw.getGenericInterfaces())
                        .flatMap(it -> declarationIn(it).stream())
                        .findFirst();
    }

    @Override
    public M initial() {
        return initial;
    }

    @Override
    public Result<M> apply(M machine, String request) {
        var applied = machine.apply((C) ValueReader.commandFromJson(request, commandType));
        if (applied == null || applied.next() == null) {
            throw new IllegalStateException("the state machine returned no state");
        }
        return new Result<>(applied.next(), ValueWriter.toJson(applied.reply(), replyType));
    }

    @Override
    public String save(M machine) {
        return ValueWriter.toJson(machine, stateType);
    }

    @Override
    public M restore(String saved) {
        try {
            var state = ValueReader.fromJson(initial.migrate(saved), stateType);
            return (M) Objects.requireNonNull(state, "the state is null");
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "%s. Undo that change, or convert the stored state in %s.migrate(String). For another service, use an empty data folder"
                            .formatted(e.getMessage(), initial.getClass().getSimpleName()),
                    e);
        }
    }

    @Override
    public List<Class<?>> classes() {
        return types.classes();
    }

    @Override
    public String fingerprint() {
        return types.description() + "\n" + save(initial);
    }

    String encodeCommand(C command) {
        return ValueWriter.toJson(command, commandType);
    }

    @SuppressWarnings("NullAway") // The reply is null only if the machine returned null.
    R decodeReply(String reply) {
        return (R) ValueReader.fromJson(reply, replyType);
    }
}
