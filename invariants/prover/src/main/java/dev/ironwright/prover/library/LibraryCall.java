package dev.ironwright.prover.library;

import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.value.Remedies;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.util.List;

/// A call of a method whose source is not part of the model.
///
/// @param owner the simple name of the JDK or API type that declares the method
/// @param arguments the arguments, with those of a variable-arity parameter listed individually
public record LibraryCall(String owner, String name, List<Value> arguments, Ordering naturalOrder) {

    /// An array, which can only be read, or passed to a variable-arity parameter.
    public record Array(SymbolicCollection elements) {}

    /// Returns the name and the number of arguments, such as `contains/1`.
    String signature() {
        return name + "/" + arguments.size();
    }

    /// Returns the owner and the signature, such as `Math.max/2`.
    String qualifiedSignature() {
        return owner + "." + signature();
    }

    /// Returns true if an argument has no value, because it throws or is on an infeasible path. The
    /// call then has no result either. One made from placeholders could be of the wrong kind.
    boolean isUnreachable() {
        return arguments.contains(Value.Marker.UNDEFINED);
    }

    Value argument(int index) {
        return arguments.get(index);
    }

    /// Returns an argument that must be an `int` or a `long`.
    Term integer(int index) {
        if (argument(index) instanceof Value.Scalar scalar && !scalar.isInteger()) {
            throw unsupported();
        }
        return argument(index).term();
    }

    SymbolicCollection collection(int index) {
        return argument(index).elements();
    }

    /// Returns an argument that is a predicate.
    SymbolicCollection.Condition predicate(int index) {
        return element -> argument(index).call(element).condition();
    }

    /// Returns all arguments as a list, with the elements of any array in its place.
    SymbolicCollection spreadArguments() {
        if (arguments.stream().noneMatch(LibraryCall::isArray)) {
            return SymbolicCollection.of(arguments);
        }
        return arguments.stream()
                .map(argument ->
                        isArray(argument)
                                ? argument.payloadAs(Array.class).elements
                                : SymbolicCollection.of(argument))
                .reduce(SymbolicCollection::concat)
                .orElseThrow();
    }

    /// Returns true for an [Array].
    public static boolean isArray(Value value) {
        return value instanceof Value.Internal(Array _);
    }

    UnsupportedConstructException unsupported() {
        return new UnsupportedConstructException(
                "the method " + owner + "." + name, Remedies.ofMethod(owner, name));
    }
}
