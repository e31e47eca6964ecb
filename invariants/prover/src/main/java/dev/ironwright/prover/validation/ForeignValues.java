package dev.ironwright.prover.validation;

import com.google.common.math.LongMath;

import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.contract.ContractFormula;
import dev.ironwright.prover.logic.Aggregates;
import dev.ironwright.prover.logic.Interpretation;
import dev.ironwright.prover.logic.Rewriter;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.OpaqueTypes;
import dev.ironwright.prover.value.StatePaths;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.SymbolicMap;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnknownCalls;
import dev.ironwright.prover.value.UnknownValues;
import dev.ironwright.prover.value.Value;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongBinaryOperator;

/// Applies a contract to values that the solver has and Java lacks: integers beyond the limits of
/// their type, and further values of an opaque type. A contract such as `key <= Integer.MAX_VALUE`
/// passes every test, but is false for them, so the solver could derive anything from it.
public final class ForeignValues {
    private static final String PREFIX = "foreign!";
    private static final int INSTANCES = 4;

    private final ContractFormula contract;
    private final RealCalls calls = new RealCalls(new Aggregates());
    private final Interpretation real = calls.interpretation();
    private final List<Term> formulas = new ArrayList<>();
    private final Set<String> replacedPaths = new HashSet<>();
    private boolean hasReplaced;
    private boolean isAbove;
    private Term distance = Terms.ONE;

    private ForeignValues(ContractFormula contract) {
        this.contract = contract;
    }

    /// Returns a formula that must be satisfiable. It states the contract for tested instances
    /// with one foreign scalar each, and has the real result of every call without that scalar.
    public static Term probe(ContractFormula contract, List<Contract> instances) {
        var probe = new ForeignValues(contract);
        for (var instance : Samples.thinned(instances, INSTANCES)) {
            probe.add(instance, true);
            probe.add(instance, false);
            probe.distance = Terms.times(probe.distance, Term.number(Long.MAX_VALUE));
        }
        return Terms.and(probe.formulas);
    }

    /// Returns the contract for an instance that overflows in Java, as the solver reads it: with
    /// exact arithmetic, and with the real result of every call that succeeds.
    public static Term withoutOverflow(ContractFormula contract, Contract instance) {
        var probe = new ForeignValues(contract);
        probe.hasReplaced = true;
        var components = ((Value.Composite) probe.valueOf(instance, "")).fields();
        return Rewriter.replace(contract.fact(components), probe::realValueOf);
    }

    private void add(Contract instance, boolean above) {
        isAbove = above;
        replacedPaths.clear();
        while (true) {
            hasReplaced = false;
            var components = ((Value.Composite) valueOf(instance, "")).fields();
            if (!hasReplaced) {
                return;
            }
            var isValue = Terms.and(Values.map(components, contract::isConstructible));
            formulas.add(
                    Rewriter.replace(
                            Terms.implies(isValue, contract.fact(components)), this::realValueOf));
        }
    }

    private @Nullable Term realValueOf(Term term) {
        boolean isKnownResult =
                UnknownCalls.isCallFunction(term.name())
                        && UnknownCalls.callOf(term.name()).isEmpty()
                        && term.isClosed()
                        && !term.anySubterm(this::isForeign)
                        && !term.anySubterm(this::fails);
        if (!isKnownResult) {
            return null;
        }
        return term.isBoolean()
                ? Terms.truth(real.satisfies(term))
                : Term.number(real.evaluate(term));
    }

    /// The term of a call with a collection does not show whether that has a foreign element.
    private boolean isForeign(Term term) {
        return !term.isClosed()
                || term.name().startsWith(PREFIX)
                || (UnknownCalls.isNewEachTime(term.name()) && !replacedPaths.isEmpty());
    }

    /// Returns true for a call that does not return, and for arithmetic that exceeds a `long`.
    private boolean fails(Term term) {
        LongBinaryOperator exact =
                switch (term.operator()) {
                    case PLUS -> LongMath::saturatedAdd;
                    case MINUS -> LongMath::saturatedSubtract;
                    case TIMES -> LongMath::saturatedMultiply;
                    default -> null;
                };
        if (exact != null) {
            return real.evaluate(term)
                    != exact.applyAsLong(
                            real.evaluate(term.argument(0)), real.evaluate(term.argument(1)));
        }
        return UnknownCalls.callOf(term.name()).isPresent() && calls.hasFailed(real.evaluate(term));
    }

    private Value valueOf(@Nullable Object value, String path) {
        return switch (Objects.requireNonNull(value)) {
            case Object it when OpaqueTypes.isOpaque(it.getClass()) -> {
                var id =
                        new Value.Scalar(
                                Term.number(Translation.idOf(it)),
                                OpaqueTypes.rootOf(it.getClass()));
                yield orForeign(id, path, 0, Integer.MAX_VALUE);
            }
            case Integer it ->
                    orForeign(Value.constant(it), path, Integer.MIN_VALUE, Integer.MAX_VALUE);
            case Long it -> orForeign(Value.constant(it), path, Long.MIN_VALUE, Long.MAX_VALUE);
            case Optional<?> optional ->
                    optional.map(it -> new Value.OptionalValue(Terms.TRUE, valueOf(it, path)))
                            .orElse(Value.OptionalValue.EMPTY);
            case Collection<?> elements -> {
                var list =
                        SymbolicCollection.of(
                                elements.stream().map(it -> valueOf(it, path)).toList());
                yield elements instanceof Set ? list.toSet() : list;
            }
            case Map<?, ?> map -> {
                var result = SymbolicMap.EMPTY;
                for (var entry : map.entrySet()) {
                    result =
                            result.put(
                                    valueOf(entry.getKey(), StatePaths.keys(path)),
                                    valueOf(entry.getValue(), path));
                }
                yield result;
            }
            case Record fields ->
                    UnknownValues.completeRecord(
                            fields.getClass(),
                            Values.map(
                                    Records.components(fields.getClass()),
                                    it ->
                                            valueOf(
                                                    Records.get(it, fields),
                                                    StatePaths.field(path, it.getName()))));
            case Object it -> Value.constant(it);
        };
    }

    /// Replaces the first scalar whose path has not been replaced before.
    private Value orForeign(Value scalar, String path, long min, long max) {
        if (hasReplaced || !replacedPaths.add(path)) {
            return scalar;
        }
        hasReplaced = true;
        var foreign = Term.function(PREFIX + formulas.size(), false, List.of());

        formulas.add(
                Terms.equal(
                        foreign,
                        isAbove
                                ? Terms.plus(distance, Term.number(max))
                                : Terms.minus(Term.number(min), distance)));
        return new Value.Scalar(foreign, ((Value.Scalar) scalar).type());
    }
}
