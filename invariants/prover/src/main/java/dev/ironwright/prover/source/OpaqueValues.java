package dev.ironwright.prover.source;

import com.google.common.collect.Streams;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.library.Library;
import dev.ironwright.prover.library.ModellingMethods;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.OpaqueTypes;
import dev.ironwright.prover.value.StatePaths;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.SymbolicMap;
import dev.ironwright.prover.value.UnknownCalls;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Marker;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import javax.lang.model.element.Modifier;
import javax.lang.model.util.ElementFilter;

/// States how the scalars of opaque types relate to their classes and fields.
public final class OpaqueValues {
    private static final int MAX_NESTING = 3;

    private final Evaluator evaluator;
    private final Set<Object> assumedConstructors = new LinkedHashSet<>();

    public OpaqueValues(Evaluator evaluator) {
        this.evaluator = evaluator;
    }

    /// Returns the opaque constructors that [#wasConstructed] has translated.
    public Set<Object> assumedConstructors() {
        return assumedConstructors;
    }

    /// Returns the record of an opaque value's fields.
    Value.Composite contentOf(Value value, Class<?> type) {
        var members = evaluator.sources().typeElementOf(type).getEnclosedElements();
        var fields =
                ElementFilter.fieldsIn(members).stream()
                        .filter(it -> !it.getModifiers().contains(Modifier.STATIC))
                        .map(it -> evaluator.opaqueCode().read(it, value))
                        .toList();
        return new Value.Composite(type, fields);
    }

    private Optional<Value.Composite> readableContentOf(Value value, Class<?> type) {
        try {
            return Optional.of(contentOf(value, type));
        } catch (UnsupportedConstructException _) {
            return Optional.empty();
        }
    }

    /// States that records with equal fields are equal. For a finite type, that would contradict
    /// the solver's infinitely many scalars.
    public Term extensionality(Term one, Term other, Class<?> type) {
        if (!OpaqueTypes.isInfiniteRecord(type)) {
            return Terms.TRUE;
        }
        try {
            var first = contentOf(new Value.Scalar(one, type), type);
            var second = contentOf(new Value.Scalar(other, type), type);
            return Terms.implies(Equality.of(first, second), Terms.equal(one, other));
        } catch (UnsupportedConstructException _) {
            return Terms.TRUE;
        }
    }

    /// Replaces the opaque values in a value by their contents, so that a model of the solver
    /// describes a Java value. The result is not for use in a proof.
    public Value opened(Value value) {
        return opened(value, MAX_NESTING);
    }

    private Value opened(Value value, int depth) {
        UnaryOperator<Value> open = it -> opened(it, depth);
        return switch (value) {
            case Value.Scalar(var _, var type) when OpaqueTypes.isOpaque(type) -> {
                Value result = Marker.UNDEFINED;
                for (var variant : type.isRecord() ? List.<Class<?>>of(type) : variantsOf(type)) {
                    var content =
                            readableContentOf(value, variant)
                                    .filter(_ -> depth > 0)
                                    .map(it -> opened(it, depth - 1));
                    result =
                            Choices.merge(
                                    isInstance(value, variant),
                                    content.orElse(Marker.UNDEFINED),
                                    result);
                }
                yield result == Marker.UNDEFINED ? value : result;
            }
            case Value.Composite(var type, var fields) ->
                    new Value.Composite(type, Values.map(fields, open));
            case Value.OptionalValue it ->
                    new Value.OptionalValue(it.isPresent(), open.apply(it.content()));
            case Value.Choice it -> Choices.mapAlternatives(it, open);
            case SymbolicMap it -> new SymbolicMap(it.keys(), key -> open.apply(it.valueAt(key)));
            case SymbolicCollection it ->
                    it.isSet() ? it.map(open::apply).toSet() : it.map(open::apply);
            default -> value;
        };
    }

    /// States that each opaque record in a Java value, and each record in one, is a result of its
    /// canonical constructor.
    public Term wasConstructed(Value value) {
        return wasConstructed(value, 0);
    }

    private Term wasConstructed(Value value, int depth) {
        Function<Value, Term> part = it -> wasConstructed(it, depth);
        return switch (value) {
            case Value.Scalar(var _, var type) when type.isRecord() && depth < MAX_NESTING ->
                    readableContentOf(value, type)
                            .map(it -> wasConstructed(it, depth + 1))
                            .orElse(Terms.TRUE);
            case Value.Composite it ->
                    Terms.and(
                            depth > 0 ? hasArguments(it) : Terms.TRUE,
                            Terms.and(Values.map(it.fields(), part)));
            case Value.OptionalValue it -> Terms.implies(it.isPresent(), part.apply(it.content()));
            case Value.Choice it ->
                    Terms.conditional(
                            it.selector(), part.apply(it.ifTrue()), part.apply(it.ifFalse()));
            case SymbolicMap it -> Terms.and(part.apply(it.keys()), part.apply(it.values()));
            case SymbolicCollection it -> it.allMatch(part::apply);
            default -> Terms.TRUE;
        };
    }

    /// A constructor may change its arguments, so they need not equal the fields.
    private Term hasArguments(Value.Composite content) {
        var type = content.type();
        if (Library.isPlainRecord(type) || !evaluator.sources().mayChangeWhenCopied(type)) {
            return Terms.TRUE;
        }
        try {
            var constructor =
                    evaluator.sources().methods().canonicalConstructorOf(type).orElseThrow();
            var arguments =
                    Values.map(Records.components(type), it -> anyValueOf(it.getGenericType()));
            Supplier<Value> construction = () -> evaluator.constructVisibly(constructor, arguments);
            var isRejected = Failures.attemptWithCertainFailures(construction).failure();
            var result = Failures.attemptInAnyMode(construction);
            var isResult = new ResultEquations(this, true).of(content, result.result());
            if (OpaqueTypes.isOpaque(type)) {
                assumedConstructors.add(constructor);
            }
            return Terms.and(Terms.not(isRejected), Terms.or(result.failure(), isResult));
        } catch (UnsupportedConstructException _) {
            return Terms.TRUE;
        }
    }

    private Value anyValueOf(Type type) {
        var callee =
                new UnknownCalls.Callee(
                        "argument",
                        "argument",
                        List.of(),
                        type,
                        evaluator.sources()::requirePlainRecord,
                        _ -> null);
        return UnknownCalls.resultAt(callee, UnknownCalls.freshNumber(callee, List.of()));
    }

    static Term isInstance(Value value, Class<?> type) {
        return ModellingMethods.isInstance(value, type);
    }

    /// Returns the records that implement an interface, or none if anything else can.
    static List<Class<?>> variantsOf(Class<?> type) {
        var variants =
                type.isSealed() ? List.of(type.getPermittedSubclasses()) : List.<Class<?>>of();
        return variants.stream().allMatch(Class::isRecord) ? variants : List.of();
    }

    static Term hasOneClass(Value value) {
        var tests =
                Values.map(variantsOf(((Value.Scalar) value).type()), it -> isInstance(value, it));
        var facts = new ArrayList<Term>();
        for (int i = 0; i < tests.size(); i++) {
            facts.add(Terms.equal(tests.get(i), Terms.not(Terms.or(Values.removeAt(tests, i)))));
        }
        return Terms.and(facts);
    }

    static Term hasDeclaredClass(Value value, Type type) {
        var raw = StatePaths.rawClassOf(type);
        if (value instanceof Value.Composite(var _, var fields) && raw.isRecord()) {
            return Terms.and(
                    Streams.zip(
                                    fields.stream(),
                                    Records.components(raw).stream(),
                                    (field, it) ->
                                            hasDeclaredClass(field, StatePaths.typeOf(it, type)))
                            .toList());
        }
        return raw.isRecord() && OpaqueTypes.isOpaque(raw) ? isInstance(value, raw) : Terms.TRUE;
    }
}
