package dev.ironwright.prover.value;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;

import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Lists of the elements of a collection, in an unknown or a sorted order.
public final class Permutations {
    /// The readable counterpart of a map's entry.
    public record Pair<K, V>(K key, V value) {}

    private Permutations() {}

    /// Returns a list of the same elements. It is sorted if there is a comparison, which must
    /// be consistent.
    public static SymbolicCollection listOf(
            SymbolicCollection elements, Optional<BiFunction<Value, Value, Term>> comparison) {
        var plain = elements.map(it -> retyped(it, Map.Entry.class, Pair.class));
        var kinds = new HashSet<Type>();
        plain.forEachSymbolicElement(it -> kinds.add(typeOf(it)));
        if (kinds.isEmpty()) {
            return SymbolicCollection.EMPTY;
        }
        if (kinds.size() > 1) {
            throw new UnsupportedConstructException(
                    "the order of values of different classes", "Wrap them in one record.");
        }
        var chosen = new Chosen("order", List.of(Chosen.generic(List.class, List.copyOf(kinds))));
        UnaryOperator<Value> restore = it -> retyped(it, Pair.class, Map.Entry.class);
        var list = chosen.values().getFirst().elements().map(restore);
        var compare = comparison.orElse((_, _) -> Terms.ZERO);
        Supplier<Term> fact =
                () ->
                        Terms.and(
                                elements.allMatch(list::contains),
                                list.allMatch(elements::contains),
                                inversionsOf(list, compare).isEmpty(),
                                comparison.isPresent() && !Translation.unfolds()
                                        ? countsOf(list, elements)
                                        : Terms.TRUE);
        var fits = canBeListed(elements, compare);
        chosen.defineSizes(() ->
                Terms.implies(
                        fits,
                        Terms.and(
                                Terms.equal(list.size(), elements.size()),
                                comparison.isPresent() && elements.isIndexed()
                                        ? ranksOf(list, elements, compare)
                                        : Terms.TRUE)));
        chosen.define(
                Failures.ignored(() -> Terms.implies(fits, fact.get())),
                recipeOf(
                        chosen,
                        plain,
                        (a, b) -> compare.apply(restore.apply(a), restore.apply(b))));
        return list;
    }

    /// A sorted list is as long as its source, and repeats no element of a set.
    private static Term countsOf(SymbolicCollection list, SymbolicCollection elements) {
        SymbolicCollection.Condition isRepeated =
                later ->
                        SymbolicCollection.indices(later.term())
                                .anyMatch(it ->
                                        Equality.of(
                                                list.elementAt(it.term()),
                                                list.elementAt(later.term())));
        return Terms.and(
                Terms.equal(list.size(), elements.size()),
                elements.isSet()
                        ? Terms.not(SymbolicCollection.indices(list.size()).anyMatch(isRepeated))
                        : Terms.TRUE);
    }

    /// The facts also cover code that does not run. A key that throws has no consistent value
    /// there, so no list would satisfy them.
    private static Term canBeListed(
            SymbolicCollection elements, BiFunction<Value, Value, Term> compare) {
        var keys = elements.map(it -> Value.of(compare.apply(it, it)));
        return Terms.and(
                Equality.isRepresentable(elements),
                Terms.not(Failures.attemptInAnyMode(keys::evaluated).failure()));
    }

    /// Validation sorts by exchanging neighbours, which is stable like Java's sort.
    private static Chosen.Recipe recipeOf(
            Chosen chosen, SymbolicCollection elements, BiFunction<Value, Value, Term> compare) {
        var variable = Term.freshVariable(false);
        var now = chosen.valuesAt(variable).getFirst().elements();
        var descents =
                SymbolicCollection.range(Terms.ONE, now.size())
                        .filter(it ->
                                isAfter(
                                        now,
                                        Terms.minus(it.term(), Terms.ONE),
                                        it.term(),
                                        compare));
        Supplier<List<Value>> exchanged =
                () -> {
                    var later = Terms.least(descents.tuples());
                    var earlier = Terms.minus(later, Terms.ONE);
                    return List.of(
                            now.replace(earlier, now.elementAt(later))
                                    .replace(later, now.elementAt(earlier)));
                };
        return new Chosen.Recipe(
                List.of(elements), variable, () -> Terms.not(descents.isEmpty()), exchanged);
    }

    private static Term isAfter(
            SymbolicCollection list, Term one, Term other, BiFunction<Value, Value, Term> compare) {
        return Terms.less(Terms.ZERO, compare.apply(list.elementAt(one), list.elementAt(other)));
    }

    private static SymbolicCollection inversionsOf(
            SymbolicCollection list, BiFunction<Value, Value, Term> compare) {
        var positions = SymbolicCollection.indices(list.size());
        return positions.flatMap(i ->
                positions.filter(j ->
                        Terms.and(
                                Terms.less(i.term(), j.term()),
                                isAfter(list, i.term(), j.term(), compare))));
    }

    /// At most i elements precede the one at position i, and more than i do not follow it.
    private static Term ranksOf(
            SymbolicCollection list,
            SymbolicCollection all,
            BiFunction<Value, Value, Term> compare) {
        return SymbolicCollection.indices(list.size())
                .allMatch(i -> {
                    var element = list.elementAt(i.term());
                    return Terms.within(
                            i.term(),
                            all.count(it -> Terms.less(compare.apply(it, element), Terms.ZERO)),
                            all.count(it -> Terms.atMost(compare.apply(it, element), Terms.ZERO)));
                });
    }

    private static Value retyped(Value value, Class<?> from, Class<?> to) {
        return value instanceof Value.Composite it && it.type() == from
                ? new Value.Composite(to, it.fields())
                : value;
    }

    private static Type typeOf(Value value) {
        if (value instanceof Value.Scalar scalar) {
            return scalar.type();
        }
        if (value instanceof Value.Composite(var type, var fields) && type.isRecord()) {
            var declared = Values.map(Records.components(type), RecordComponent::getGenericType);
            var variables = List.<Type>of(type.getTypeParameters());
            if (declared.containsAll(variables)) {
                return Chosen.generic(
                        type,
                        Values.map(variables, it -> typeOf(fields.get(declared.indexOf(it)))));
            }
        }
        throw new UnsupportedConstructException(
                "the order of these elements", "Keep them in a List, or wrap each in a record.");
    }
}
