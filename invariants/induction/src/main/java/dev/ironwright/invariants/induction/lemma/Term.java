package dev.ironwright.invariants.induction.lemma;

import com.google.common.primitives.Primitives;
import com.google.common.reflect.TypeToken;
import com.google.errorprone.annotations.CanIgnoreReturnValue;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/// An expression over the components of a lemma that can be both evaluated and printed.
///
/// A term is undefined where one of its guards fails, such as `get()` of an empty optional. A
/// comparison of an undefined term is false.
final class Term {
    private final Type type;
    private final Class<?> boxedType;
    private final Text text;
    private final List<Term> arguments;
    private final Operation operation;
    private final List<Guard> guards = new ArrayList<>();
    private int variableMask;
    private int cost;
    private Use use = Use.PLAIN;
    private boolean failed;
    private long cachedVersion = -1;
    private @Nullable Object cachedValue;

    /// An expression as Java code, and in the shorter notation of comments.
    record Text(String java, String words) {

        /// Replaces `{0}`, `{1}` and `{2}` by terms.
        Text with(List<Term> terms) {
            var result = this;
            for (int i = 0; i < terms.size(); i++) {
                var argumentText = terms.get(i).text;
                var placeholder = "{" + i + "}";
                result =
                        new Text(
                                result.java.replace(placeholder, argumentText.java),
                                result.words.replace(placeholder, argumentText.words));
            }
            return result;
        }
    }

    /// A Java condition under which a term is defined, and its negation.
    record Guard(String holds, String fails) {}

    /// Computes a term from the values of its arguments; null means undefined.
    @FunctionalInterface
    interface Operation {
        @Nullable Object apply(Object[] arguments) throws ReflectiveOperationException;
    }

    /// Determines which other terms a term is compared with.
    enum Use {
        PLAIN,
        /// The size of a set.
        COUNT,
        /// The index of a host.
        INDEX,
        /// A host or its state as a whole, which is only passed to helper methods.
        WHOLE
    }

    Term(Type type, Text pattern, List<Term> arguments, Operation operation) {
        this.type = type;
        this.arguments = arguments;
        this.operation = operation;
        boxedType = Primitives.wrap(TypeToken.of(type).getRawType());
        text = pattern.with(arguments);
        for (var argument : arguments) {
            variableMask |= argument.variableMask;
            cost += argument.cost;
            argument.guards.stream().filter(it -> !guards.contains(it)).forEach(guards::add);
        }
    }

    static Term variable(Binding binding, int index, Type type, String name) {
        return variable(binding, index, type, name, Contents.Element::owner);
    }

    /// Returns the variable for a component that is an element of a collection.
    static Term element(Binding binding, int index, Type type, String name) {
        return variable(binding, index, type, name, Contents.Element::value);
    }

    private static Term variable(
            Binding binding,
            int index,
            Type type,
            String name,
            Function<Contents.Element, Object> projection) {
        Operation read =
                _ ->
                        binding.get(index) instanceof Contents.Element element
                                ? projection.apply(element)
                                : binding.get(index);
        var term = new Term(type, new Text(name, name), List.of(), read);
        term.variableMask = 1 << index;
        return term;
    }

    /// Returns a term with this one as its only argument.
    Term then(Type result, String java, String words, Operation function) {
        return new Term(result, new Text(java, words), List.of(this), function);
    }

    @CanIgnoreReturnValue
    Term guardedBy(String holds, String fails) {
        var guardText = new Text(holds, "").with(arguments);
        guards.add(new Guard(guardText.java, new Text(fails, "").with(arguments).java));
        return this;
    }

    @CanIgnoreReturnValue
    Term addCost(int extraCost) {
        cost += extraCost;
        return this;
    }

    @CanIgnoreReturnValue
    Term usedAs(Use kind) {
        use = kind;
        return this;
    }

    @Nullable Object value(Binding binding) {
        if (cachedVersion != binding.version(variableMask)) {
            cachedValue = compute(binding);
            cachedVersion = binding.version(variableMask);
        }
        return cachedValue;
    }

    private @Nullable Object compute(Binding binding) {
        var values = new Object[arguments.size()];
        for (int i = 0; i < values.length; i++) {
            var value = arguments.get(i).value(binding);
            if (value == null) {
                return null;
            }
            values[i] = value;
        }
        try {
            var result = operation.apply(values);
            failed |= result == null && guards.isEmpty();
            return result;
        } catch (ReflectiveOperationException | RuntimeException _) {
            failed = true;
            return null;
        }
    }

    /// Returns whether model code in this term has thrown, so that a lemma must not contain it.
    boolean failed() {
        return failed || arguments.stream().anyMatch(Term::failed);
    }

    /// Adds the largest subterms that read one component and no other.
    void collectSubtermsReading(int component, Set<Term> subterms) {
        if (components() == 1 << component) {
            subterms.add(this);
        } else {
            arguments.forEach(argument -> argument.collectSubtermsReading(component, subterms));
        }
    }

    Type type() {
        return type;
    }

    /// Returns the raw type, with primitives boxed.
    Class<?> boxedType() {
        return boxedType;
    }

    boolean is(Class<?> kind) {
        return kind.isAssignableFrom(boxedType);
    }

    boolean isNumber() {
        return is(Integer.class) || is(Long.class) || is(Short.class) || is(Byte.class);
    }

    /// Returns the actual type argument of a generic supertype, such as the element type of a set.
    Type typeArgument(Class<?> generic, int index) {
        return TypeToken.of(type).resolveType(generic.getTypeParameters()[index]).getType();
    }

    Text text() {
        return text;
    }

    List<Term> arguments() {
        return arguments;
    }

    List<Guard> guards() {
        return guards;
    }

    /// Returns the set of components that this term reads, as a bit mask.
    int components() {
        return variableMask & ~(1 << Binding.BOUNDS);
    }

    boolean readsBounds() {
        return variableMask != components();
    }

    int cost() {
        return cost;
    }

    Use use() {
        return use;
    }
}
