package dev.ironwright.prover.validation;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.logic.Interpretation;
import dev.ironwright.prover.logic.Operator;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.system.TransitionSystem;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.OpaqueTypes;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnknownCalls;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.lang.reflect.Method;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

import javax.lang.model.element.Element;

/// Reads the results that a solver has chosen for opaque code. They may differ from Java's.
public record OpaqueResults(TransitionSystem system, Interpretation solution) {
    /// A call of opaque code, with the result that the solver has chosen.
    ///
    /// @param arguments starts with the receiver, if there is one
    public record AssumedCall(String name, List<Object> arguments, Object result) {}

    /// Returns the result of a method in the solution, if it depends on opaque code.
    ///
    /// @param receiver is ignored for a static method
    public Optional<Object> resultOf(Method method, Object receiver, List<Object> arguments) {
        try {
            var operands = arguments.stream().map(this::valueOf).toArray(Value[]::new);
            var result =
                    Failures.ignored(() ->
                            system.evaluator()
                                    .call(
                                            valueOf(receiver),
                                            method.getDeclaringClass(),
                                            method.getName(),
                                            operands));
            return Optional.of(result)
                    .filter(UnknownCalls::mayHaveReturned)
                    .map(new ValueDecoder(solution)::decode);
        } catch (UnsupportedConstructException | IllegalArgumentException | MistakeException _) {
            return Optional.empty(); // An argument or the result has no counterpart.
        }
    }

    private Value valueOf(Object object) {
        var type = object.getClass();
        if (type == system.model().bounds().record()) {
            return system.domains().bounds();
        }
        if (OpaqueTypes.isOpaque(type)) {
            return new Value.Scalar(
                    Term.number(Translation.idOf(object)), OpaqueTypes.rootOf(type));
        }
        return switch (object) {
            case HostId id ->
                    Value.composite(type, Value.constant(id.role()), Value.constant(id.index()));
            case Optional<?> it when it.isPresent() ->
                    new Value.OptionalValue(Terms.TRUE, valueOf(it.get()));
            case Record it ->
                    new Value.Composite(
                            type,
                            Values.map(
                                    Records.components(type),
                                    field -> valueOf(Records.get(field, it))));
            default -> Value.constant(object);
        };
    }

    /// Returns the calls that the evaluation of a formula needs, and whose results Java contradicts.
    public List<AssumedCall> unrealCallsIn(Term formula) {
        record Application(String function, List<Long> operands) {}
        var applications = new LinkedHashSet<Application>();
        solution.setMonitor((term, _) -> {
            if (term.is(Operator.FUNCTION) && UnknownCalls.callOf(term.name()).isPresent()) {
                applications.add(
                        new Application(
                                term.name(), Values.map(term.arguments(), solution::evaluate)));
            }
        });
        try {
            solution.evaluate(formula);
        } finally {
            solution.setMonitor((_, _) -> {});
        }
        return applications.stream()
                .flatMap(it -> unrealCall(it.function, it.operands).stream())
                .distinct()
                .toList();
    }

    private Optional<AssumedCall> unrealCall(String function, List<Long> operands) {
        var call = UnknownCalls.callOf(function).orElseThrow();
        var callee = call.callee();
        if (!(callee.key() instanceof Element)) {
            return Optional.empty(); // The prover itself defines this function.
        }
        var decoder = new ValueDecoder(solution);
        try {
            var arguments =
                    decoder.with(
                            call.parameters(),
                            operands,
                            () -> Values.map(call.arguments(), decoder::decode));
            var number = Term.function(function, false, Values.map(operands, Term::number));
            var result = decoder.decode(UnknownCalls.resultAt(callee, number));
            return result.equals(callee.implementation().apply(arguments))
                    ? Optional.empty()
                    : Optional.of(new AssumedCall(callee.name(), arguments, result));
        } catch (IllegalArgumentException | MistakeException | ReflectiveOperationException _) {
            return Optional.empty();
        }
    }
}
