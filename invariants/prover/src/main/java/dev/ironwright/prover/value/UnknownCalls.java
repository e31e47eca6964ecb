package dev.ironwright.prover.value;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Term;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Calls whose results the solver does not know, such as those of opaque methods.
///
/// An uninterpreted function gives the number of a call, and the result is an arbitrary value for
/// each number. The real results are one interpretation of these functions. A proof covers all
/// interpretations, and validation computes the real one.
public final class UnknownCalls {
    private static final String PREFIX = "call!";
    private static final ScopedValue<List<Call>> RECORDED = ScopedValue.newInstance();
    private static final ScopedValue<String> REUSED = ScopedValue.newInstance();

    /// Computes a real result from Java values.
    @FunctionalInterface
    public interface Implementation {
        @Nullable Object apply(List<Object> arguments) throws ReflectiveOperationException;
    }

    /// The code that is called.
    ///
    /// @param key is equal only for the same code
    /// @param parameterTypes starts with the type of the receiver, if there is one
    /// @param recordCheck throws for a record whose equality is not that of its components
    public record Callee(
            Object key,
            String name,
            List<Type> parameterTypes,
            Type resultType,
            Consumer<Class<?>> recordCheck,
            Implementation implementation) {}

    /// The meaning of one function: a call whose arguments depend on the function's parameters.
    public record Call(Callee callee, List<Term> parameters, List<Value> arguments) {}

    private record CallOnSets(Object key, SetArguments arguments, Term number) {}

    private final Map<String, Call> callsByFunction = new HashMap<>();
    private final Map<List<Object>, String> functionsBySignature = new HashMap<>();
    private final List<Chosen> chosenValues = new ArrayList<>();
    private final List<CallOnSets> callsOnSets = new ArrayList<>();

    UnknownCalls() {}

    /// Returns the result of a call. The solver knows that equal arguments give equal results only
    /// if they consist of scalars, or if they are the same [SetArguments].
    public static Value resultOf(Callee callee, List<Value> arguments) {
        return resultAt(callee, Translation.unknownCalls().numberOf(callee, arguments));
    }

    /// Returns the result of a function that the prover itself defines.
    public static Value valueOf(
            String name, Type type, List<Value> arguments, Implementation code) {
        return resultOf(new Callee(name, name, List.of(), type, _ -> {}, code), arguments);
    }

    /// Returns the number of a call that is unrelated to all others.
    public static Term freshNumber(Callee callee, List<Value> arguments) {
        var variables = Translation.boundVariables();
        var function = Translation.unknownCalls().declare(new Call(callee, variables, arguments));
        return Term.function(function, false, variables);
    }

    List<Chosen> chosenValues() {
        return chosenValues;
    }

    /// Returns the result of the call with this number.
    public static Value resultAt(Callee callee, Term number) {
        return new UnknownValues(PREFIX, Map.of(), callee.recordCheck)
                .read(
                        callee.resultType,
                        resultPathOf(number.name().substring(PREFIX.length())),
                        List.of(number));
    }

    /// Returns the result of a function that the prover itself defines.
    public static Term termOf(
            String name, Class<?> resultClass, Value argument, UnaryOperator<Object> function) {
        var callee =
                new Callee(
                        name,
                        name,
                        List.of(Object.class),
                        resultClass,
                        _ -> {},
                        it -> function.apply(it.getFirst()));
        return resultOf(callee, List.of(argument)).term();
    }

    /// Returns the calls that an evaluation makes.
    public static List<Call> madeBy(Runnable evaluation) {
        var calls = new ArrayList<Call>();
        ScopedValue.where(RECORDED, calls).run(evaluation);
        return calls;
    }

    /// Runs an evaluation in which a repetition of this function's call has the same result.
    public static <T> T reusing(String function, Supplier<T> evaluation) {
        return ScopedValue.where(REUSED, function).call(evaluation::get);
    }

    private Term numberOf(Callee callee, List<Value> arguments) {
        if (RECORDED.isBound()) {
            RECORDED.get().add(new Call(callee, List.of(), arguments));
        }
        var reused = callsByFunction.get(REUSED.orElse(""));
        if (reused != null
                && reused.callee.key.equals(callee.key)
                && reused.arguments.equals(arguments)) {
            return Term.function(REUSED.get(), false, reused.parameters);
        }
        if (!arguments.stream().allMatch(Equality::hasTuple)) {
            var sets =
                    Translation.unfolds()
                            ? Optional.<SetArguments>empty()
                            : SetArguments.of(arguments);
            // In one state, the variables in scope determine all values.
            return sets.map(it -> sharedNumber(callee, arguments, it))
                    .orElseGet(() -> freshNumber(callee, arguments));
        }
        var function =
                functionsBySignature.computeIfAbsent(
                        List.of(callee.key, Values.map(arguments, Equality::shapeOf)),
                        _ -> {
                            var parameters = new ArrayList<Term>();
                            var templates =
                                    Values.map(
                                            arguments,
                                            it -> Equality.withFreshScalars(it, parameters));
                            return declare(new Call(callee, parameters, templates));
                        });
        return Term.function(
                function,
                false,
                arguments.stream().flatMap(it -> Equality.tupleOf(it).stream()).toList());
    }

    private Term sharedNumber(Callee callee, List<Value> arguments, SetArguments sets) {
        for (var call : callsOnSets) {
            if (call.key.equals(callee.key) && call.arguments.isSameAs(sets)) {
                return call.number;
            }
        }
        var variables = sets.variables();
        var number =
                Term.function(declare(new Call(callee, variables, arguments)), false, variables);
        callsOnSets.add(new CallOnSets(callee.key, sets, number));
        return number;
    }

    private String declare(Call call) {
        var function = PREFIX + call.callee.name + "!" + callsByFunction.size();
        callsByFunction.put(function, call);
        return function;
    }

    public static Optional<Call> callOf(String function) {
        return Optional.ofNullable(Translation.unknownCalls().callsByFunction.get(function));
    }

    /// Returns the call whose whole result a function stands for.
    public static Optional<Call> callWithResult(String function) {
        var suffix = resultPathOf("");
        return function.endsWith(suffix)
                ? callOf(function.substring(0, function.length() - suffix.length()))
                : Optional.empty();
    }

    /// Returns true for the function of a call whose arguments do not consist of scalars.
    public static boolean isNewEachTime(String function) {
        return callOf(function)
                .filter(call -> !call.arguments.stream().allMatch(Equality::hasTuple))
                .isPresent();
    }

    public static String resultPathOf(String function) {
        return StatePaths.field(function, "result");
    }

    /// Returns true for a function that stands for a call or for a part of its result.
    public static boolean isCallFunction(String name) {
        return name.startsWith(PREFIX);
    }

    /// Like [#isCallFunction], but false for [Chosen] values, of which a proof assumes nothing.
    public static boolean isOpaqueResult(String name) {
        return isCallFunction(name) && !Chosen.isPart(name);
    }

    /// Returns true if a value, or a part of it, may be one that a call has returned.
    public static boolean mayHaveReturned(Value value) {
        return switch (value) {
            case Value.Scalar scalar -> mayHaveReturned(scalar.term());
            case Value.Composite composite ->
                    composite.fields().stream().anyMatch(UnknownCalls::mayHaveReturned);
            case Value.OptionalValue optional -> mayHaveReturned(optional.isPresent());
            case Value.Choice choice ->
                    mayHaveReturned(choice.ifTrue()) || mayHaveReturned(choice.ifFalse());
            case SymbolicMap map -> mayHaveReturned(map.keys());
            case SymbolicCollection elements ->
                    mayHaveReturned(Failures.ignored(elements::isEmpty));
            default -> false;
        };
    }

    private static boolean mayHaveReturned(Term term) {
        return term.anySubterm(it -> isOpaqueResult(it.name()));
    }
}
