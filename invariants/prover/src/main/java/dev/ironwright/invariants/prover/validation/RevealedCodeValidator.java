package dev.ironwright.invariants.prover.validation;

import com.google.common.collect.Multimaps;
import com.google.common.collect.Streams;

import dev.ironwright.invariants.prover.logic.Aggregates;
import dev.ironwright.invariants.prover.source.Evaluator;
import dev.ironwright.invariants.prover.value.Failures;
import dev.ironwright.invariants.prover.value.StatePaths;
import dev.ironwright.invariants.prover.value.SymbolicCollection;
import dev.ironwright.invariants.prover.value.Translation;
import dev.ironwright.invariants.prover.value.UnknownValues;
import dev.ironwright.invariants.prover.value.Value;
import dev.ironwright.protocols.model.Records;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

import javax.lang.model.element.Element;

/// Compares the translation of revealed code with real calls. Comparing only the contract would
/// not suffice, because a translation that is always true would pass.
public record RevealedCodeValidator(Evaluator evaluator) {

    /// Returns true if the translation gives the result of each call.
    public boolean agreesWith(List<RealCall> calls) {
        return Multimaps.index(calls, it -> it.callee().key()).asMap().values().stream()
                .allMatch(it -> agreesWithOneCallee(List.copyOf(it)));
    }

    private boolean agreesWithOneCallee(List<RealCall> calls) {
        var callee = calls.getFirst().callee();
        if (!(callee.key() instanceof Element member)) {
            return true; // The prover itself defines the function.
        }
        var types = callee.parameterTypes();
        var unknowns = new UnknownValues("", Map.of(), evaluator.sources()::requirePlainRecord);
        var arguments =
                IntStream.range(0, types.size())
                        .mapToObj(i -> unknowns.read(types.get(i), pathOf(i), List.of()))
                        .toList();
        var result = Failures.ignored(() -> evaluator.call(member, arguments));
        for (var call : calls) {
            Translation.checkDeadline();
            var real = new RealCalls(new Aggregates());
            for (int i = 0; i < types.size(); i++) {
                real.encoder().encode(types.get(i), pathOf(i), List.of(), call.arguments().get(i));
            }
            var decoder = new ValueDecoder(real.interpretation());
            try {
                if (!Failures.ignored(() -> matches(result, call.result(), decoder))) {
                    return false;
                }
            } catch (IllegalArgumentException _) {
                return false;
            }
        }
        return true;
    }

    private static String pathOf(int index) {
        return StatePaths.field("arguments!", "a" + index);
    }

    /// Ignores the order of a list whose order the translation does not know.
    private static boolean matches(Value value, @Nullable Object real, ValueDecoder decoder) {
        return switch (value) {
            case Value.Composite(var type, var fields)
                    when real != null && real.getClass() == type ->
                    Streams.zip(
                                    fields.stream(),
                                    Records.components(type).stream(),
                                    (field, component) ->
                                            matches(field, Records.get(component, real), decoder))
                            .allMatch(Boolean::booleanValue);
            case SymbolicCollection elements
                    when !elements.isOrdered() && real instanceof Collection<?> actual ->
                    Set.copyOf(decoder.map(elements, decoder::decode)).equals(Set.copyOf(actual));
            default -> decoder.decode(value).equals(real);
        };
    }
}
