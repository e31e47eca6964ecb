package dev.ironwright.prover.contract;

import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.library.Library;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.source.Evaluator;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.OpaqueTypes;
import dev.ironwright.prover.value.Overflows;
import dev.ironwright.prover.value.SealedTypes;
import dev.ironwright.prover.value.StatePaths;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.SymbolicMap;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnknownValues;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Evaluates one [Contract] for symbolic components.
public record ContractFormula(Evaluator evaluator, Class<?> type) {
    /// The prefix of the functions that describe the [#unknownComponents].
    public static final String PATH = "contract!";

    public List<Value> unknownComponents() {
        var unknowns = new UnknownValues("", Map.of(), evaluator.sources()::requirePlainRecord);
        return ((Value.Composite) unknowns.read(type, PATH, List.of())).fields();
    }

    /// Returns the formula that may be assumed. It says nothing where the code might throw.
    public Term fact(List<Value> components) {
        return Overflows.admitted(
                () -> Terms.not(Failures.holdsWithoutFailure(() -> isFalse(components))));
    }

    /// Returns the condition that the contract is false or throws.
    public Term violation(List<Value> components) {
        var attempt = Failures.attempt(() -> isFalse(components));
        return Terms.or(attempt.result(), attempt.failure());
    }

    private Term isFalse(List<Value> components) {
        int approximations = Translation.approximationCount();
        var result =
                Failures.and(
                        precondition(components),
                        () -> Terms.not(call(components, "holds").condition()));
        if (Translation.approximationCount() != approximations) {
            throw new UnsupportedConstructException(
                    "a condition that depends on the order of a collection",
                    "Use anyMatch or allMatch.");
        }
        return result;
    }

    Term precondition(List<Value> components) {
        return overrides("requires") ? call(components, "requires").condition() : Terms.TRUE;
    }

    boolean overrides(String method) {
        return evaluator.overrides(type, Contract.class, method);
    }

    Value call(List<Value> components, String method) {
        return evaluator.call(new Value.Composite(type, components), Contract.class, method);
    }

    /// Rejects a contract whose axioms would cover other values than its tests.
    void requireWellFormed() {
        if (!type.isRecord()
                || OpaqueTypes.isOpaque(type)
                || evaluator.sources().mayChangeWhenCopied(type)) {
            throw new UnsupportedConstructException(
                    "a contract that is not a plain record",
                    "Declare it without @Opaque, a constructor or accessors, and use requires().");
        }
        requireWholeOpaqueTypes(type, new HashSet<>());
    }

    /// The solver does not distinguish the variants or the type arguments of an opaque type.
    private static void requireWholeOpaqueTypes(Type type, Set<Type> visited) {
        var raw = StatePaths.rawClassOf(type);
        if (OpaqueTypes.isOpaque(raw)) {
            if (OpaqueTypes.rootOf(raw) != raw || raw.getTypeParameters().length > 0) {
                throw new UnsupportedConstructException(
                        "a contract about "
                                + raw.getSimpleName()
                                + ", which is generic or implements an opaque interface",
                        "Use the interface and test the class in requires(), or remove the type"
                                + " parameters.");
            }
        } else if (visited.add(type)) {
            var parts = new ArrayList<Type>();
            if (type instanceof ParameterizedType generic) {
                parts.addAll(List.of(generic.getActualTypeArguments()));
            }
            if (raw.isRecord()) {
                Records.components(raw).forEach(it -> parts.add(it.getGenericType()));
            } else if (SealedTypes.isSealedInterface(raw)) {
                parts.addAll(SealedTypes.variantsOf(raw));
            }
            parts.forEach(it -> requireWholeOpaqueTypes(it, visited));
        }
    }

    /// Excludes the values that Java cannot create, which no test covers. They occur at any depth
    /// in the arguments of a call on a path that is not taken.
    public Term isConstructible(Value value) {
        return switch (value) {
            case Value.Scalar(var term, var scalarClass) when scalarClass.isEnum() ->
                    Terms.within(
                            term, Terms.ZERO, Term.number(scalarClass.getEnumConstants().length));
            case Value.Scalar _ -> Terms.TRUE;
            case Value.OptionalValue(var isPresent, var content) ->
                    Terms.implies(isPresent, isConstructible(content));
            case Value.Choice(var selector, var ifTrue, var ifFalse) ->
                    Terms.conditional(selector, isConstructible(ifTrue), isConstructible(ifFalse));
            case SymbolicMap map ->
                    Terms.and(isConstructible(map.keys()), isConstructible(map.values()));
            case Value.Composite composite ->
                    Terms.and(
                            Terms.and(Values.map(composite.fields(), this::isConstructible)),
                            Overflows.admitted(() -> passesConstructor(composite)));
            case SymbolicCollection elements ->
                    Failures.attempt(() ->
                                    Terms.and(
                                            elements.allMatch(this::isConstructible),
                                            elements.isIndexed()
                                                    ? Terms.atMost(Terms.ZERO, elements.size())
                                                    : Terms.TRUE))
                            .result();
            default -> Terms.FALSE;
        };
    }

    private Term passesConstructor(Value.Composite value) {
        return Library.isPlainRecord(value.type())
                        || !evaluator.sources().mayChangeWhenCopied(value.type())
                ? Terms.TRUE
                : Failures.holdsWithoutFailure(() ->
                        Equality.of(evaluator.construct(value.type(), value.fields()), value));
    }
}
