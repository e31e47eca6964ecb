package dev.ironwright.prover.validation;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.library.Library;
import dev.ironwright.prover.logic.Aggregates;
import dev.ironwright.prover.logic.Interpretation;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.value.Chosen;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnknownCalls;
import dev.ironwright.prover.value.UnsupportedConstructException;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import javax.lang.model.element.Element;

/// An interpretation that gives [UnknownCalls] their real results, by running the compiled code
/// when a formula needs one.
final class RealCalls {
    /// A function of the prover itself, such as that of a loop, with the operands of one use.
    private record Application(String function, List<Term> parameters, List<Long> operands) {}

    private final Interpretation interpretation;
    private final StateEncoder encoder;
    private final Consumer<RealCall> listener;
    private final Set<Long> failedCalls = new HashSet<>();
    private final List<Application> applications = new ArrayList<>();
    private final ElementOrders orders;
    private long callCount;
    private boolean lacksValue;
    private boolean hasThrown;

    RealCalls(Aggregates aggregates) {
        this(aggregates, _ -> {}, new ElementOrders(0));
    }

    RealCalls(Aggregates aggregates, Consumer<RealCall> listener, ElementOrders orders) {
        this.orders = orders;
        this.listener = listener;
        interpretation = new Interpretation(aggregates, Library.computedFunctions(), this::valueOf);
        encoder = new StateEncoder(interpretation, new HashMap<>());
    }

    /// Returns another interpretation of the states that this one encodes, and that neither may
    /// change. This one must not have evaluated a call.
    RealCalls withSameStates() {
        assert callCount == 0;
        var other = new RealCalls(new Aggregates());
        other.interpretation.shareTablesOf(interpretation);
        other.encoder.contentIds().putAll(encoder.contentIds());
        return other;
    }

    Interpretation interpretation() {
        return interpretation;
    }

    /// Evaluates the facts about the loops, orders and library calls that formulas have needed.
    ///
    /// @param factOf gives the fact about a function, in terms of its parameters
    boolean satisfiesFacts(Function<String, Term> factOf) {
        while (!applications.isEmpty()) {
            var use = applications.removeLast();
            var fact = factOf.apply(use.function);
            if (!interpretation.with(
                    use.parameters, use.operands, () -> interpretation.satisfies(fact))) {
                return false;
            }
        }
        return true;
    }

    /// Returns true if a formula has needed a value that could not be built, such as a long list.
    boolean lacksValue() {
        return lacksValue;
    }

    StateEncoder encoder() {
        return encoder;
    }

    /// Returns true if some call has thrown an exception, which the translation cannot show.
    boolean hasThrown() {
        return hasThrown;
    }

    /// Returns true if the call with this number has thrown, or if Java lacks its arguments.
    boolean hasFailed(long number) {
        return failedCalls.contains(number);
    }

    private long valueOf(String function, List<Long> operands) {
        var call = UnknownCalls.callOf(function).orElse(null);
        if (call == null) {
            return 0;
        }
        var key = call.callee().key();
        Supplier<Long> execution =
                () ->
                        Failures.ignored(() ->
                                key instanceof Chosen chosen ? run(chosen) : run(function, call));
        // A recipe keeps its formulas, so they must not depend on the variables of its first user.
        long number =
                Translation.bindingOnly(
                        call.parameters(),
                        () -> interpretation.with(call.parameters(), operands, execution));
        interpretation.tableOf(function).put(operands, number);
        if (!(key instanceof Element) && !hasFailed(number)) {
            applications.add(new Application(function, call.parameters(), operands));
        }
        return number;
    }

    private long run(String function, UnknownCalls.Call call) {
        long number = ++callCount;
        resultOf(call)
                .ifPresentOrElse(
                        result ->
                                encoder.encode(
                                        call.callee().resultType(),
                                        UnknownCalls.resultPathOf(function),
                                        List.of(number),
                                        result),
                        () -> failedCalls.add(number));
        return number;
    }

    /// Repeats the translated body of a loop, and returns the number of the last values.
    private long run(Chosen chosen) {
        var decoder = new ValueDecoder(interpretation);
        var recipe = chosen.recipe();
        Supplier<List<Object>> next =
                () ->
                        interpretation.satisfies(recipe.goesOn().get())
                                ? Values.map(recipe.next().get(), it -> orders.decode(it, decoder))
                                : List.of();
        long number = ++callCount;
        try {
            var values = Values.map(recipe.first(), it -> orders.decode(it, decoder));
            while (!values.isEmpty()) {
                Translation.checkDeadline();
                number = ++callCount;
                for (int i = 0; i < values.size(); i++) {
                    encoder.encode(
                            chosen.types().get(i),
                            chosen.pathOf(i),
                            List.of(number),
                            values.get(i));
                }
                values = decoder.with(List.of(recipe.number()), List.of(number), next);
            }
        } catch (IllegalArgumentException _) {
            lacksValue = true;
            failedCalls.add(number);
        }
        return number;
    }

    /// A formula may also ask for a call that Java's control flow avoids. Such a call may fail.
    private Optional<Object> resultOf(UnknownCalls.Call call) {
        List<Object> values;
        try {
            values = Values.map(call.arguments(), new ValueDecoder(interpretation)::decode);
        } catch (IllegalArgumentException _) {
            lacksValue = true;
            return Optional.empty();
        }
        try {
            var result = call.callee().implementation().apply(values);
            if (result == null) {
                throw new UnsupportedConstructException(
                        "the opaque method " + call.callee().name() + ", which returns null",
                        "Return an Optional.");
            }
            listener.accept(new RealCall(call.callee(), values, result));
            return Optional.of(result);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        } catch (ReflectiveOperationException _) {
            hasThrown = true;
            return Optional.empty();
        }
    }
}
