package dev.ironwright.protocols.generator.internal.equivalence;

import dev.ironwright.protocols.generator.internal.equivalence.Operator.Allocation;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Call;
import dev.ironwright.protocols.generator.internal.equivalence.Operator.Tag;
import dev.ironwright.protocols.generator.internal.equivalence.Path.Then;

import java.lang.classfile.Opcode;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// The loader replaces every hash function by one of `ValueHash`, but an export keeps those whose
/// result cannot depend on identity. The two agree on such values.
record HashCall(LibraryCall call) {

    /// Runs the JDK's method in place of one of `ValueHash`, if they agree on the argument.
    Optional<Term> asPlainCall(Path path, Then then) {
        if (!call.owner().equals("api.ValueHash") || call.arguments().size() != 1) {
            return Optional.empty();
        }
        var value = call.first();
        var type = call.target().type();
        var plain =
                switch (call.target().name()) {
                    case "of" ->
                            recordClass(value)
                                    .map(it ->
                                            new Target(
                                                    it,
                                                    "hashCode",
                                                    MethodTypeDesc.of(ConstantDescs.CD_int),
                                                    Opcode.INVOKEVIRTUAL));
                    case "ofNullable" ->
                            Optional.of(
                                            new Target(
                                                    Objects.class,
                                                    "hashCode",
                                                    type,
                                                    Opcode.INVOKESTATIC))
                                    .filter(_ -> isPlain(value));
                    case "ofAll" ->
                            Optional.of(
                                            new Target(
                                                    Objects.class,
                                                    "hash",
                                                    type,
                                                    Opcode.INVOKESTATIC))
                                    .filter(_ -> hasPlainElements(path, value));
                    default -> Optional.<Target>empty();
                };
        return plain.map(it -> call.interpreter().calls.invoke(path, it, call.arguments(), then));
    }

    private boolean isPlain(Term value) {
        return value.is(Tag.BOX)
                || value.descriptor().equals("Ljava.lang.String;")
                || recordClass(value).isPresent();
    }

    private Optional<Class<?>> recordClass(Term value) {
        return call.interpreter()
                .program
                .declaredClass(value)
                .filter(it -> it.isRecord() && isPlain(it, 0));
    }

    private static boolean isPlain(Class<?> type, int depth) {
        return type.isPrimitive()
                || type == String.class
                || (type.isRecord()
                        && depth < 8
                        && Stream.of(type.getRecordComponents())
                                .allMatch(it -> isPlain(it.getType(), depth + 1)));
    }

    /// Returns true for the array of a call with variable arguments that are all plain.
    private boolean hasPlainElements(Path path, Term array) {
        var setElement = new Call("set element", "");
        // The array has not escaped if the only operations on it have set its elements.
        return array.operator instanceof Allocation it
                && it.call().name().startsWith("array of")
                && !path.heap.contains(write ->
                        write.arguments.lastIndexOf(array) > 0
                                && (!write.is(setElement) || !isPlain(write.get(3))));
    }
}
