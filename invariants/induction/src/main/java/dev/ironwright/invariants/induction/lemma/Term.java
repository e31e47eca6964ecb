package dev.ironwright.invariants.induction.lemma;

import com.google.common.primitives.Primitives;
import com.google.common.reflect.TypeToken;
import com.google.errorprone.annotations.CanIgnoreReturnValue;

import dev.ironwright.invariants.induction.kind.NumberKind;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// An expression over the components of a lemma that can be both evaluated and printed.
///
/// A term is undefined where one of its guards fails, such as `get()` of an empty optional. A
/// comparison of an undefined term is false.
final class Term {
    private final Type type;
    private final Class<?> boxedType;
    private final ExpressionText text;
    private final List<Term> arguments;
    private final Operation operation;
    private final List<DefinednessGuard> guards = new ArrayList<>();
    private int variableMask;
    private int cost;
    private Usage usage = Usage.PLAIN;
    private NumberKind kind = new NumberKind();
    private boolean readsListEnd;
    private boolean hasEvaluationError;
    private long cachedVersion = -1;
    private @Nullable Object cachedValue;

    /// An expression as Java code, and in the shorter notation of comments.
    record ExpressionText(String javaCode, String commentText) {

        /// Replaces `{0}`, `{1}` and `{2}` by terms.
        ExpressionText substitute(List<Term> terms) {
            var substitutedText = this;
            for (int i = 0; i < terms.size(); i++) {
                var argumentText = terms.get(i).text;
                var placeholder = "{" + i + "}";
                substitutedText =
                        new ExpressionText(
                                substitutedText.javaCode.replace(
                                        placeholder, argumentText.javaCode),
                                substitutedText.commentText.replace(
                                        placeholder, argumentText.commentText));
            }
            return substitutedText;
        }
    }

    /// A Java condition under which a term is defined, and its negation.
    record DefinednessGuard(String definedCondition, String undefinedCondition) {}

    /// Computes a term from the values of its arguments; null means undefined.
    @FunctionalInterface
    interface Operation {
        @Nullable Object apply(Object[] arguments) throws ReflectiveOperationException;
    }

    /// Determines which other terms a term is compared with.
    enum Usage {
        PLAIN,
        /// The size of a set.
        COUNT,
        /// The index of a host.
        INDEX,
        /// A host or its state as a whole, which is only passed to helper methods.
        WHOLE
    }

    Term(Type type, ExpressionText textTemplate, List<Term> arguments, Operation operation) {
        this.type = type;
        this.arguments = arguments;
        this.operation = operation;
        boxedType = Primitives.wrap(TypeToken.of(type).getRawType());
        text = textTemplate.substitute(arguments);
        for (var argument : arguments) {
            variableMask |= argument.variableMask;
            cost += argument.cost;
            readsListEnd |= argument.readsListEnd;
            argument.guards.stream().filter(it -> !guards.contains(it)).forEach(guards::add);
        }
    }

    static Term variable(VariableBinding binding, int variableIndex, Type type, String name) {
        return variable(binding, variableIndex, type, name, NestedCollection.Element::ownerFact);
    }

    /// Returns the variable for a component that is an element of a collection.
    static Term elementVariable(
            VariableBinding binding, int variableIndex, Type type, String name) {
        return variable(binding, variableIndex, type, name, NestedCollection.Element::value);
    }

    private static Term variable(
            VariableBinding binding,
            int variableIndex,
            Type type,
            String name,
            Function<NestedCollection.Element, Object> projection) {
        Operation readVariable =
                _ ->
                        binding.get(variableIndex) instanceof NestedCollection.Element element
                                ? projection.apply(element)
                                : binding.get(variableIndex);
        var term = new Term(type, new ExpressionText(name, name), List.of(), readVariable);
        term.variableMask = 1 << variableIndex;
        return term;
    }

    /// Returns a term with this one as its only argument.
    Term deriveTerm(Type resultType, String javaCode, String commentText, Operation function) {
        return new Term(
                resultType, new ExpressionText(javaCode, commentText), List.of(this), function);
    }

    @CanIgnoreReturnValue
    Term guardedBy(String definedCondition, String undefinedCondition) {
        var guardText = new ExpressionText(definedCondition, "").substitute(arguments);
        guards.add(
                new DefinednessGuard(
                        guardText.javaCode,
                        new ExpressionText(undefinedCondition, "").substitute(arguments).javaCode));
        return this;
    }

    @CanIgnoreReturnValue
    Term addCost(int extraCost) {
        cost += extraCost;
        return this;
    }

    @CanIgnoreReturnValue
    Term usedAs(Usage newUsage) {
        usage = newUsage;
        return this;
    }

    @CanIgnoreReturnValue
    Term ofKind(NumberKind newKind) {
        kind = newKind;
        return this;
    }

    /// Marks this term as the first or last element of its argument.
    @CanIgnoreReturnValue
    Term asListEnd() {
        readsListEnd = true;
        return guardedBy("!{0}.isEmpty()", "{0}.isEmpty()")
                .ofKind(arguments.getFirst().kind.element());
    }

    boolean readsListEnd() {
        return readsListEnd;
    }

    NumberKind kind() {
        return kind;
    }

    /// Returns false if this term is a number, or a container of numbers, of another kind.
    boolean fits(NumberKind expectedKind) {
        return fits(TypeToken.of(type), kind, expectedKind);
    }

    private static boolean fits(TypeToken<?> type, NumberKind kind, NumberKind expectedKind) {
        for (var container : List.of(Collection.class, Optional.class)) {
            if (type.isSubtypeOf(container)) {
                return fits(
                        type.resolveType(container.getTypeParameters()[0]),
                        kind.element(),
                        expectedKind.element());
            }
        }
        return !type.wrap().isSubtypeOf(Number.class) || kind.isSameAs(expectedKind);
    }

    @Nullable Object evaluate(VariableBinding binding) {
        if (cachedVersion != binding.version(variableMask)) {
            cachedValue = evaluateUncached(binding);
            cachedVersion = binding.version(variableMask);
        }
        return cachedValue;
    }

    private @Nullable Object evaluateUncached(VariableBinding binding) {
        var argumentValues = new Object[arguments.size()];
        for (int i = 0; i < argumentValues.length; i++) {
            var value = arguments.get(i).evaluate(binding);
            if (value == null) {
                return null;
            }
            argumentValues[i] = value;
        }
        try {
            var result = operation.apply(argumentValues);
            hasEvaluationError |= result == null && guards.isEmpty();
            return result;
        } catch (ReflectiveOperationException | RuntimeException _) {
            hasEvaluationError = true;
            return null;
        }
    }

    /// Returns whether model code in this term has thrown, so that a lemma must not contain it.
    boolean hasEvaluationError() {
        return hasEvaluationError || arguments.stream().anyMatch(Term::hasEvaluationError);
    }

    /// Adds the largest subterms that read one component and no other.
    void collectSubtermsReading(int variableIndex, Set<Term> subterms) {
        if (quantifiedVariableMask() == 1 << variableIndex) {
            subterms.add(this);
        } else {
            arguments.forEach(argument -> argument.collectSubtermsReading(variableIndex, subterms));
        }
    }

    Type type() {
        return type;
    }

    /// Returns the raw type, with primitives boxed.
    Class<?> boxedType() {
        return boxedType;
    }

    boolean hasType(Class<?> supertype) {
        return supertype.isAssignableFrom(boxedType);
    }

    boolean isNumber() {
        return hasType(Integer.class)
                || hasType(Long.class)
                || hasType(Short.class)
                || hasType(Byte.class);
    }

    /// Returns the actual type argument of a generic supertype, such as the element type of a set.
    Type typeArgument(Class<?> genericSupertype, int index) {
        return TypeToken.of(type)
                .resolveType(genericSupertype.getTypeParameters()[index])
                .getType();
    }

    ExpressionText text() {
        return text;
    }

    List<Term> arguments() {
        return arguments;
    }

    List<DefinednessGuard> guards() {
        return guards;
    }

    /// Returns the set of components that this term reads, as a bit mask.
    int quantifiedVariableMask() {
        return variableMask & ~(1 << VariableBinding.BOUNDS_VARIABLE_INDEX);
    }

    boolean readsBounds() {
        return variableMask != quantifiedVariableMask();
    }

    int cost() {
        return cost;
    }

    Usage usage() {
        return usage;
    }
}
