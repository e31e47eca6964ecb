package dev.ironwright.invariants.induction.lemma;

import com.google.common.collect.Lists;

import dev.ironwright.protocols.HostId;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Builds the comparisons between the terms over a tuple of components.
final class Atoms {
    private static final int MAX_ATOMS = 768;
    private static final int MAX_CONSTANTS = 12;

    private final Terms terms;
    private final Traits traits;
    private final boolean allowsArithmetic;
    private final List<Atom> generatedAtoms = new ArrayList<>();

    private Atoms(Terms terms, Traits traits, boolean allowsArithmetic) {
        this.terms = terms;
        this.traits = traits;
        this.allowsArithmetic = allowsArithmetic;
    }

    /// Returns the cheapest comparisons.
    static List<Atom> of(Terms terms, Traits traits, Language language) {
        var atoms = new Atoms(terms, traits, language.arithmetic());
        var comparableTerms =
                terms.all().stream().filter(it -> it.use() != Term.Use.WHOLE).toList();
        for (int i = 0; i < comparableTerms.size(); i++) {
            var one = comparableTerms.get(i);
            atoms.addUnaryTests(one);
            for (var other : comparableTerms.subList(i + 1, comparableTerms.size())) {
                if ((one.components() | other.components()) != 0) {
                    atoms.addSymmetricComparisons(one, other);
                    atoms.addAsymmetricComparisons(one, other);
                    atoms.addAsymmetricComparisons(other, one);
                }
            }
        }
        atoms.addRingOrders(comparableTerms);
        return atoms.generatedAtoms.stream()
                .sorted(Comparator.comparingInt(atom -> atom.cost(true) + atom.cost(false)))
                .limit(MAX_ATOMS)
                .toList();
    }

    /// The forms of a comparison and of its negation, and the cost of using each.
    private record ComparisonForm(Term.Text yes, Term.Text no, int yesCost, int noCost) {

        /// A comparison whose Java code is readable enough for a comment.
        static ComparisonForm infix(
                String left, String yes, String no, String right, int yesCost, int noCost) {
            var holds = left + " " + yes + " " + right;
            var fails = left + " " + no + " " + right;
            return new ComparisonForm(
                    new Term.Text(holds, holds), new Term.Text(fails, fails), yesCost, noCost);
        }

        static ComparisonForm call(String java, String yes, String no, int yesCost, int noCost) {
            return new ComparisonForm(
                    new Term.Text(java, yes), new Term.Text("!" + java, no), yesCost, noCost);
        }

        ComparisonForm java(String holds, String fails) {
            return new ComparisonForm(
                    new Term.Text(holds, yes.words()),
                    new Term.Text(fails, no.words()),
                    yesCost,
                    noCost);
        }
    }

    private void add(ComparisonForm form, Term.Operation test, Term... arguments) {
        var operands = List.of(arguments);
        var term = new Term(boolean.class, form.yes, operands, test);
        var atom = new Atom(term, form.no.with(operands), true, form.yesCost, form.noCost);
        generatedAtoms.add(atom);
        if (!term.guards().isEmpty()) {
            generatedAtoms.add(atom.complement());
        }
    }

    private static long number(Object value) {
        return ((Number) value).longValue();
    }

    private void addUnaryTests(Term term) {
        if (term.components() == 0 && !(allowsArithmetic && term.is(Boolean.class))) {
            return;
        }
        if (term.is(Boolean.class)) {
            add(ComparisonForm.call("{0}", "{0}", "not {0}", 1, 1), args -> args[0], term);
        } else if (term.is(Optional.class)) {
            var form = ComparisonForm.infix("{0}", "is", "is not", "present", 1, 1);
            add(
                    form.java("{0}.isPresent()", "{0}.isEmpty()"),
                    args -> ((Optional<?>) args[0]).isPresent(),
                    term);
        } else if (term.is(Collection.class)) {
            var form =
                    ComparisonForm.call("{0}.isEmpty()", "{0} is empty", "{0} is not empty", 2, 1);
            add(form, args -> ((Collection<?>) args[0]).isEmpty(), term);
        } else if (term.boxedType().isEnum()) {
            if (allowsArithmetic || !traits.isDataEnum(term.boxedType())) {
                List.of(term.boxedType().getEnumConstants())
                        .forEach(it -> addEqualsConstant(term, it));
            }
        } else if (term.is(String.class)) {
            terms.range(term).stream()
                    .limit(MAX_CONSTANTS)
                    .forEach(it -> addEqualsConstant(term, it));
        } else if (term.isNumber()) {
            addNumberConstants(term);
        } else if (term.boxedType().isSealed()) {
            for (var subclass : term.boxedType().getPermittedSubclasses()) {
                var test = "{0} instanceof " + traits.java().type(subclass);
                var form =
                        ComparisonForm.infix("{0}", "is", "is not", subclass.getSimpleName(), 1, 1);
                add(form.java(test, "!(" + test + ")"), args -> subclass.isInstance(args[0]), term);
            }
        }
    }

    private void addEqualsConstant(Term term, Object value) {
        var java = traits.java().constant(value);
        var form =
                value instanceof Enum<?> constant
                        ? ComparisonForm.infix("{0}", "==", "!=", constant.name(), 2, 1)
                                .java("{0} == " + java, "{0} != " + java)
                        : ComparisonForm.call(
                                "{0}.equals(" + java + ")",
                                "{0} == " + java,
                                "{0} != " + java,
                                2,
                                1);
        add(form, args -> args[0].equals(value), term);
    }

    private void addNumberConstants(Term term) {
        var values = terms.range(term).stream().map(Atoms::number).sorted().toList();
        if (term.use() == Term.Use.COUNT) {
            // "At most one" is preferred to "no majority", but "a majority" to "at least two".
            add(
                    ComparisonForm.infix("{0}", ">", "<=", "1", 1, 8),
                    args -> number(args[0]) > 1,
                    term);
        }
        if (term.use() == Term.Use.PLAIN || allowsArithmetic && term.use() == Term.Use.INDEX) {
            add(
                    ComparisonForm.infix("{0}", "==", "!=", "0", 4, 2),
                    args -> number(args[0]) == 0,
                    term);
            if (!values.isEmpty() && values.getFirst() < 0) {
                add(
                        ComparisonForm.infix("{0}", "<", ">=", "0", 3, 2),
                        args -> number(args[0]) < 0,
                        term);
            }
        }
        if (allowsArithmetic && values.size() <= MAX_CONSTANTS) {
            for (long value : values) {
                var text = traits.java().constant(value);
                if (value != 0) {
                    add(
                            ComparisonForm.infix("{0}", "==", "!=", text, 8, 6),
                            args -> number(args[0]) == value,
                            term);
                }
                if (value > values.getFirst() + 1) {
                    add(
                            ComparisonForm.infix("{0}", "<", ">=", text, 6, 6),
                            args -> number(args[0]) < value,
                            term);
                }
            }
        }
    }

    /// Returns the extra cost of comparing two numeric terms, or -1 if lemmas may not contain
    /// this comparison.
    private int comparisonCost(Term one, Term other) {
        if (!one.isNumber() || !other.isNumber()) {
            return -1;
        }
        boolean hasConstantOperand = one.components() == 0 || other.components() == 0;
        if (hasConstantOperand
                ? isQuorum(one, other) || isQuorum(other, one)
                : one.use() == other.use() && one.use() != Term.Use.INDEX) {
            return one.use() == Term.Use.PLAIN && other.use() == Term.Use.PLAIN ? 0 : 2;
        }
        return allowsArithmetic && (one.use() != Term.Use.INDEX || other.use() != Term.Use.INDEX)
                ? 4
                : -1;
    }

    /// Returns whether comparing `count` with `bound` looks like a quorum test: `count` is the
    /// size of a set, and `bound` is the number of hosts in a role or is computed from the
    /// model's parameters.
    private boolean isQuorum(Term count, Term bound) {
        return count.use() == Term.Use.COUNT
                && bound.isNumber()
                && bound.components() == 0
                && (bound.cost() > 0
                        || terms.range(bound).stream()
                                .anyMatch(it -> traits.isRoleSize(number(it))));
    }

    private void addSymmetricComparisons(Term one, Term other) {
        int extraCost = comparisonCost(one, other);
        if (extraCost >= 0) {
            var left =
                    one.type() instanceof Class<?> type && type.isPrimitive()
                            ? "{0}"
                            : "{0}.longValue()";
            var form = ComparisonForm.infix("{0}", "==", "!=", "{1}", extraCost + 3, extraCost);
            add(
                    form.java(left + " == {1}", left + " != {1}"),
                    args -> number(args[0]) == number(args[1]),
                    one,
                    other);
        }
        if (one.isNumber()
                || one.is(Boolean.class)
                || one.is(Map.Entry.class)
                || !isSameType(one, other)
                || !mayShareRole(one, other)) {
            return;
        }
        int cost = one.is(HostId.class) ? 0 : 1;
        add(
                one.boxedType().isEnum()
                        ? ComparisonForm.infix("{0}", "==", "!=", "{1}", 1, 0)
                        : ComparisonForm.call(
                                "{0}.equals({1})", "{0} == {1}", "{0} != {1}", 2 * cost + 1, cost),
                args -> args[0].equals(args[1]),
                one,
                other);
        if (one.is(Set.class)) {
            add(
                    ComparisonForm.call(
                            "java.util.Collections.disjoint({0}, {1})",
                            "{0} is disjoint from {1}", "{0} overlaps {1}", 2, 1),
                    args -> Collections.disjoint((Set<?>) args[0], (Set<?>) args[1]),
                    one,
                    other);
        }
    }

    private static boolean isSameType(Term one, Term other) {
        return Terms.accepts(one.type(), other) && Terms.accepts(other.type(), one);
    }

    /// Returns false if two terms hold hosts of different roles.
    private boolean mayShareRole(Term one, Term other) {
        var firstRoles = roles(one);
        var secondRoles = roles(other);
        return firstRoles.isEmpty()
                || secondRoles.isEmpty()
                || !Collections.disjoint(firstRoles, secondRoles);
    }

    private Set<String> roles(Term term) {
        return terms.range(term).stream()
                .<Object>flatMap(it ->
                        it instanceof Collection<?> collection
                                ? collection.stream()
                                : Stream.of(it))
                .flatMap(it -> it instanceof HostId id ? Stream.of(id.role()) : Stream.empty())
                .collect(Collectors.toSet());
    }

    private void addAsymmetricComparisons(Term one, Term other) {
        int extraCost = comparisonCost(one, other);
        if (extraCost >= 0) {
            addNumeric(one, other, extraCost);
        }
        if (one.is(Collection.class)
                && one.components() != 0
                && Terms.accepts(one.typeArgument(Collection.class, 0), other)
                && (other.use() == Term.Use.PLAIN && other.components() != 0 || allowsArithmetic)
                && mayShareRole(one, other)) {
            // For an element of a sealed type, `instanceof` expresses this more clearly.
            int cost = one.components() == other.components() && !other.guards().isEmpty() ? 3 : 1;
            add(
                    ComparisonForm.call(
                            "{0}.contains({1})", "{0} contains {1}", "{0} lacks {1}", cost, cost),
                    args -> ((Collection<?>) args[0]).contains(args[1]),
                    one,
                    other);
        }
        if (isSameType(one, other) && mayShareRole(one, other)) {
            addOrderings(one, other);
        }
    }

    private void addNumeric(Term one, Term other, int extraCost) {
        add(
                ComparisonForm.infix("{0}", "<", ">=", "{1}", extraCost + 2, extraCost + 1),
                args -> number(args[0]) < number(args[1]),
                one,
                other);
        if (isQuorum(one, other) && other.cost() == 0) {
            var form = ComparisonForm.infix("{0}", "is", "is not", "a majority of {1}", 3, 2);
            add(
                    form.java("2 * {0} > {1}", "2 * {0} <= {1}"),
                    args -> 2 * number(args[0]) > number(args[1]),
                    one,
                    other);
        }
        if (allowsArithmetic && extraCost == 0) {
            add(
                    ComparisonForm.infix("{0} + 1", "==", "!=", "{1}", 7, 4),
                    args -> number(args[0]) + 1 == number(args[1]),
                    one,
                    other);
            add(
                    ComparisonForm.infix("{0} + 1", "<", ">=", "{1}", 5, 5),
                    args -> number(args[0]) + 1 < number(args[1]),
                    one,
                    other);
        }
    }

    @SuppressWarnings("unchecked")
    private void addOrderings(Term one, Term other) {
        if (one.is(Set.class)) {
            add(
                    ComparisonForm.call(
                            "{0}.containsAll({1})",
                            "{0} includes {1}", "{0} does not include {1}", 3, 2),
                    args -> ((Set<?>) args[0]).containsAll((Set<?>) args[1]),
                    one,
                    other);
        } else if (one.is(List.class)) {
            var form = ComparisonForm.infix("{0}", "is", "is not", "a prefix of {1}", 3, 2);
            var sublistCall = "java.util.Collections.indexOfSubList({1}, {0})";
            add(
                    form.java(sublistCall + " == 0", sublistCall + " != 0"),
                    args -> Collections.indexOfSubList((List<?>) args[1], (List<?>) args[0]) == 0,
                    one,
                    other);
        } else if (one.is(Comparable.class) && !one.isNumber() && !one.is(Boolean.class)) {
            boolean isModelRecord = one.boxedType().isRecord() && !one.is(HostId.class);
            if (isModelRecord
                    || allowsArithmetic && !(one.is(HostId.class) && terms.isSymmetric(one))) {
                var form =
                        ComparisonForm.infix(
                                "{0}",
                                "<", ">=", "{1}", isModelRecord ? 2 : 6, isModelRecord ? 1 : 5);
                add(
                        form.java("{0}.compareTo({1}) < 0", "{0}.compareTo({1}) >= 0"),
                        args -> ((Comparable<Object>) args[0]).compareTo(args[1]) < 0,
                        one,
                        other);
            }
        }
    }

    /// Adds predicates of the form "host b comes before host c on the ring, starting from host
    /// a". The distance along the ring is the unsigned difference of the hosts' indices.
    private void addRingOrders(List<Term> comparableTerms) {
        var hosts =
                comparableTerms.stream()
                        .filter(it -> it.is(HostId.class) && roles(it).size() == 1)
                        .filter(it -> roles(it).stream().allMatch(traits::isRing))
                        .toList();
        var test =
                String.join(
                        "\n\t",
                        "Integer.compareUnsigned(",
                        "{1}.index() - {0}.index(),",
                        "{2}.index() - {0}.index())");
        var form =
                ComparisonForm.infix(
                                "{1}",
                                "precedes", "does not precede", "{2} on the ring from {0}", 4, 4)
                        .java(test + " < 0", test + " >= 0");
        for (var triple : Lists.cartesianProduct(List.of(hosts, hosts, hosts))) {
            if (Set.copyOf(triple).size() == 3
                    && triple.stream().allMatch(it -> mayShareRole(it, triple.getFirst()))) {
                add(
                        form,
                        args ->
                                Integer.compareUnsigned(
                                                indexDifference(args[0], args[1]),
                                                indexDifference(args[0], args[2]))
                                        < 0,
                        triple.toArray(Term[]::new));
            }
        }
    }

    private static int indexDifference(Object from, Object to) {
        return ((HostId) to).index() - ((HostId) from).index();
    }
}
