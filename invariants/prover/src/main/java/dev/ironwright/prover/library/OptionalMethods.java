package dev.ironwright.prover.library;

import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Nulls;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Marker;
import dev.ironwright.prover.value.Value.OptionalValue;

import java.util.function.Supplier;

/// The methods of `Optional`.
final class OptionalMethods {
    private OptionalMethods() {}

    static Value callStatic(LibraryCall call) {
        return switch (call.signature()) {
            case "of/1" -> new OptionalValue(Terms.TRUE, call.argument(0));
            case "ofNullable/1" ->
                    new OptionalValue(
                            Terms.not(Nulls.test(call.argument(0))),
                            Nulls.withoutNull(call.argument(0)));
            case "empty/0" -> OptionalValue.EMPTY;
            default -> throw call.unsupported();
        };
    }

    static Value call(OptionalValue optional, LibraryCall call) {
        var isPresent = optional.isPresent();
        var content = optional.content();
        Supplier<Value> functionResult =
                () ->
                        Failures.guarded(
                                isPresent, Marker.UNDEFINED, () -> call.argument(0).call(content));
        return switch (call.signature()) {
            case "isPresent/0" -> Value.of(isPresent);
            case "isEmpty/0" -> Value.of(Terms.not(isPresent));
            case "get/0", "getAsInt/0", "getAsLong/0", "orElseThrow/0", "orElseThrow/1" -> {
                Failures.failIf(Terms.not(isPresent));
                yield content;
            }
            case "orElse/1" -> Choices.merge(isPresent, content, call.argument(0));
            case "orElseGet/1" -> Choices.branch(isPresent, () -> content, call.argument(0)::call);
            case "or/1" ->
                    Choices.branch(
                            isPresent,
                            () -> new OptionalValue(Terms.TRUE, content),
                            call.argument(0)::call);
            case "map/1" -> new OptionalValue(isPresent, functionResult.get());
            case "flatMap/1" ->
                    Choices.branch(
                            isPresent,
                            () -> call.argument(0).call(content),
                            () -> OptionalValue.EMPTY);
            case "filter/1" ->
                    new OptionalValue(
                            Terms.and(isPresent, functionResult.get().condition()), content);
            case "stream/0" -> SymbolicCollection.of(content).filter(_ -> isPresent);
            default -> throw call.unsupported();
        };
    }
}
