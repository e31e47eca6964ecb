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
final class AtomGenerator {
    private static final int MAX_ATOMS = 768;
    private static final int MAX_CONSTANTS = 12;

    private final TermGenerator terms;
    private final ModelTraits traits;
    private final boolean allowsArithmetic;
    private final List<Atom> generatedAtoms = new ArrayList<>();

    private AtomGenerator(TermGenerator terms, ModelTraits traits, boolean allowsArithmetic) {
        this.terms = terms;
        this.traits = traits;
        this.allowsArithmetic = allowsArithmetic;
    }

    /// Returns the cheapest comparisons.
    static List<Atom> cheapestAtoms(
            TermGenerator terms, ModelTraits traits, LemmaLanguage language) {
        var generator = new AtomGenerator(terms, traits, language.allowsArithmetic());
        var comparableTerms =
                terms.cheapestTerms().stream()
                        .filter(it -> it.usage() != Term.Usage.WHOLE)
                        .toList();
        for (int i = 0; i < comparableTerms.size(); i++) {
            var leftTerm = comparableTerms.get(i);
            generator.addUnaryTests(leftTerm);
            for (var rightTerm : comparableTerms.subList(i + 1, comparableTerms.size())) {
                if ((leftTerm.quantifiedVariableMask() | rightTerm.quantifiedVariableMask()) != 0) {
                    generator.addSymmetricComparisons(leftTerm, rightTerm);
                    generator.addAsymmetricComparisons(leftTerm, rightTerm);
                    generator.addAsymmetricComparisons(rightTerm, leftTerm);
                }
            }
        }
        generator.addRingOrders(comparableTerms);
        return generator.generatedAtoms.stream()
                .sorted(Comparator.comparingInt(atom -> atom.cost(true) + atom.cost(false)))
                .limit(MAX_ATOMS)
                .toList();
    }

    private void addAtom(ComparisonForm form, Term.Operation predicate, Term... arguments) {
        var operands = List.of(arguments);
        var term = new Term(boolean.class, form.positiveText(), operands, predicate);
        var atom =
                new Atom(
                        term,
                        form.negativeText().substitute(operands),
                        true,
                        form.positiveCost(),
                        form.negativeCost());
        generatedAtoms.add(atom);
        if (!term.guards().isEmpty()) {
            generatedAtoms.add(atom.complement());
        }
    }

    private static long asLong(Object value) {
        return ((Number) value).longValue();
    }

    private void addUnaryTests(Term term) {
        if (term.quantifiedVariableMask() == 0
                && !(allowsArithmetic && term.hasType(Boolean.class))) {
            return;
        }
        if (term.hasType(Boolean.class)) {
            addAtom(
                    ComparisonForm.methodCall("{0}", "{0}", "not {0}", 1, 1),
                    args -> args[0],
                    term);
        } else if (term.hasType(Optional.class)) {
            var form = ComparisonForm.infix("{0}", "is", "is not", "present", 1, 1);
            addAtom(
                    form.withJavaCode("{0}.isPresent()", "{0}.isEmpty()"),
                    args -> ((Optional<?>) args[0]).isPresent(),
                    term);
        } else if (term.hasType(Collection.class)) {
            var form =
                    ComparisonForm.methodCall(
                            "{0}.isEmpty()", "{0} is empty", "{0} is not empty", 2, 1);
            addAtom(form, args -> ((Collection<?>) args[0]).isEmpty(), term);
        } else if (term.boxedType().isEnum()) {
            if (allowsArithmetic || !traits.isDataEnum(term.boxedType())) {
                List.of(term.boxedType().getEnumConstants())
                        .forEach(it -> addEqualsConstant(term, it));
            }
        } else if (term.hasType(String.class)) {
            terms.possibleValues(term).stream()
                    .limit(MAX_CONSTANTS)
                    .forEach(it -> addEqualsConstant(term, it));
        } else if (term.isNumber()) {
            addConstantComparisons(term);
        } else if (term.boxedType().isSealed()) {
            for (var subclass : term.boxedType().getPermittedSubclasses()) {
                var instanceofCode = "{0} instanceof " + traits.formatter().typeName(subclass);
                var form =
                        ComparisonForm.infix("{0}", "is", "is not", subclass.getSimpleName(), 1, 1);
                addAtom(
                        form.withJavaCode(instanceofCode, "!(" + instanceofCode + ")"),
                        args -> subclass.isInstance(args[0]),
                        term);
            }
        }
    }

    private void addEqualsConstant(Term term, Object value) {
        var constantCode = traits.formatter().formatConstant(value);
        var form =
                value instanceof Enum<?> constant
                        ? ComparisonForm.infix("{0}", "==", "!=", constant.name(), 2, 1)
                                .withJavaCode("{0} == " + constantCode, "{0} != " + constantCode)
                        : ComparisonForm.methodCall(
                                "{0}.equals(" + constantCode + ")",
                                "{0} == " + constantCode,
                                "{0} != " + constantCode,
                                2,
                                1);
        addAtom(form, args -> args[0].equals(value), term);
    }

    private void addConstantComparisons(Term term) {
        var sortedValues =
                terms.possibleValues(term).stream().map(AtomGenerator::asLong).sorted().toList();
        if (term.usage() == Term.Usage.COUNT) {
            // "At most one" is preferred to "no majority", but "a majority" to "at least two".
            addAtom(
                    ComparisonForm.infix("{0}", ">", "<=", "1", 1, 8),
                    args -> asLong(args[0]) > 1,
                    term);
        }
        if (term.usage() == Term.Usage.PLAIN
                || allowsArithmetic && term.usage() == Term.Usage.INDEX) {
            addAtom(
                    ComparisonForm.infix("{0}", "==", "!=", "0", 4, 2),
                    args -> asLong(args[0]) == 0,
                    term);
            if (!sortedValues.isEmpty() && sortedValues.getFirst() < 0) {
                addAtom(
                        ComparisonForm.infix("{0}", "<", ">=", "0", 3, 2),
                        args -> asLong(args[0]) < 0,
                        term);
            }
        }
        if (allowsArithmetic && sortedValues.size() <= MAX_CONSTANTS) {
            for (long value : sortedValues) {
                var constantCode = traits.formatter().formatConstant(value);
                if (value != 0) {
                    addAtom(
                            ComparisonForm.infix("{0}", "==", "!=", constantCode, 8, 6),
                            args -> asLong(args[0]) == value,
                            term);
                }
                if (value > sortedValues.getFirst() + 1) {
                    addAtom(
                            ComparisonForm.infix("{0}", "<", ">=", constantCode, 6, 6),
                            args -> asLong(args[0]) < value,
                            term);
                }
            }
        }
    }

    /// Returns the complexity penalty for comparing two numeric terms in a candidate lemma, or
    /// -1 if the comparison is not allowed.
    private int comparisonCost(Term leftTerm, Term rightTerm) {
        if (!leftTerm.isNumber()
                || !rightTerm.isNumber()
                || !traits.areComparable(leftTerm, rightTerm, allowsArithmetic)) {
            return -1;
        }
        boolean hasConstantOperand =
                leftTerm.quantifiedVariableMask() == 0 || rightTerm.quantifiedVariableMask() == 0;
        if (hasConstantOperand
                ? isQuorum(leftTerm, rightTerm) || isQuorum(rightTerm, leftTerm)
                : leftTerm.usage() == rightTerm.usage() && leftTerm.usage() != Term.Usage.INDEX) {
            return leftTerm.usage() == Term.Usage.PLAIN && rightTerm.usage() == Term.Usage.PLAIN
                    ? 0
                    : 2;
        }
        return allowsArithmetic
                        && (leftTerm.usage() != Term.Usage.INDEX
                                || rightTerm.usage() != Term.Usage.INDEX)
                ? 4
                : -1;
    }

    /// Returns whether comparing `countTerm` with `boundTerm` looks like a quorum test:
    /// `countTerm` is the size of a set, and `boundTerm` is the number of hosts in a role or is
    /// computed from the model's parameters.
    private boolean isQuorum(Term countTerm, Term boundTerm) {
        return countTerm.usage() == Term.Usage.COUNT
                && boundTerm.isNumber()
                && boundTerm.quantifiedVariableMask() == 0
                && (boundTerm.cost() > 0
                        || boundTerm.fits(traits.numberKinds().count())
                        || isRoleSize(boundTerm));
    }

    private boolean isRoleSize(Term boundTerm) {
        return terms.possibleValues(boundTerm).stream()
                .anyMatch(it -> traits.isRoleSize(asLong(it)));
    }

    private void addSymmetricComparisons(Term leftTerm, Term rightTerm) {
        int extraCost = comparisonCost(leftTerm, rightTerm);
        if (extraCost >= 0) {
            var leftOperandCode =
                    leftTerm.type() instanceof Class<?> type && type.isPrimitive()
                            ? "{0}"
                            : "{0}.longValue()";
            var form = ComparisonForm.infix("{0}", "==", "!=", "{1}", extraCost + 3, extraCost);
            addAtom(
                    form.withJavaCode(leftOperandCode + " == {1}", leftOperandCode + " != {1}"),
                    args -> asLong(args[0]) == asLong(args[1]),
                    leftTerm,
                    rightTerm);
        }
        if (leftTerm.isNumber()
                || leftTerm.hasType(Boolean.class)
                || leftTerm.hasType(Map.Entry.class)
                || !isSameType(leftTerm, rightTerm)
                || !mayShareRole(leftTerm, rightTerm)) {
            return;
        }
        int cost = leftTerm.hasType(HostId.class) ? 0 : 1;
        addAtom(
                leftTerm.boxedType().isEnum()
                        ? ComparisonForm.infix("{0}", "==", "!=", "{1}", 1, 0)
                        : ComparisonForm.methodCall(
                                "{0}.equals({1})", "{0} == {1}", "{0} != {1}", 2 * cost + 1, cost),
                args -> args[0].equals(args[1]),
                leftTerm,
                rightTerm);
        if (leftTerm.hasType(Set.class)) {
            addAtom(
                    ComparisonForm.methodCall(
                            "java.util.Collections.disjoint({0}, {1})",
                            "{0} is disjoint from {1}", "{0} overlaps {1}", 2, 1),
                    args -> Collections.disjoint((Set<?>) args[0], (Set<?>) args[1]),
                    leftTerm,
                    rightTerm);
        }
    }

    private static boolean isSameType(Term leftTerm, Term rightTerm) {
        return TermGenerator.isAssignable(leftTerm.type(), rightTerm)
                && TermGenerator.isAssignable(rightTerm.type(), leftTerm)
                && leftTerm.fits(rightTerm.kind());
    }

    /// Returns true if two terms may refer to hosts of the same role, or if the roles of
    /// either term are unknown.
    private boolean mayShareRole(Term leftTerm, Term rightTerm) {
        var leftRoles = hostRoles(leftTerm);
        var rightRoles = hostRoles(rightTerm);
        return leftRoles.isEmpty()
                || rightRoles.isEmpty()
                || !Collections.disjoint(leftRoles, rightRoles);
    }

    private Set<String> hostRoles(Term term) {
        return terms.possibleValues(term).stream()
                .<Object>flatMap(it ->
                        it instanceof Collection<?> collection
                                ? collection.stream()
                                : Stream.of(it))
                .flatMap(it -> it instanceof HostId id ? Stream.of(id.role()) : Stream.empty())
                .collect(Collectors.toSet());
    }

    private void addAsymmetricComparisons(Term leftTerm, Term rightTerm) {
        int extraCost = comparisonCost(leftTerm, rightTerm);
        if (extraCost >= 0) {
            addNumericOrderings(leftTerm, rightTerm, extraCost);
        }
        if (leftTerm.hasType(Collection.class)
                && leftTerm.quantifiedVariableMask() != 0
                && TermGenerator.isAssignable(leftTerm.typeArgument(Collection.class, 0), rightTerm)
                && rightTerm.fits(leftTerm.kind().element())
                && (rightTerm.usage() == Term.Usage.PLAIN && rightTerm.quantifiedVariableMask() != 0
                        || allowsArithmetic)
                && mayShareRole(leftTerm, rightTerm)) {
            // For an element of a sealed type, `instanceof` expresses this more clearly.
            int cost =
                    leftTerm.quantifiedVariableMask() == rightTerm.quantifiedVariableMask()
                                    && !rightTerm.guards().isEmpty()
                            ? 3
                            : 1;
            addAtom(
                    ComparisonForm.methodCall(
                            "{0}.contains({1})", "{0} contains {1}", "{0} lacks {1}", cost, cost),
                    args -> ((Collection<?>) args[0]).contains(args[1]),
                    leftTerm,
                    rightTerm);
        }
        if (isSameType(leftTerm, rightTerm) && mayShareRole(leftTerm, rightTerm)) {
            addOrderings(leftTerm, rightTerm);
        }
    }

    private void addNumericOrderings(Term leftTerm, Term rightTerm, int extraCost) {
        addAtom(
                ComparisonForm.infix("{0}", "<", ">=", "{1}", extraCost + 2, extraCost + 1),
                args -> asLong(args[0]) < asLong(args[1]),
                leftTerm,
                rightTerm);
        if (isQuorum(leftTerm, rightTerm) && rightTerm.cost() == 0 && isRoleSize(rightTerm)) {
            var form = ComparisonForm.infix("{0}", "is", "is not", "a majority of {1}", 3, 2);
            addAtom(
                    form.withJavaCode("2 * {0} > {1}", "2 * {0} <= {1}"),
                    args -> 2 * asLong(args[0]) > asLong(args[1]),
                    leftTerm,
                    rightTerm);
        }
        if (allowsArithmetic && extraCost == 0) {
            addAtom(
                    ComparisonForm.infix("{0} + 1", "==", "!=", "{1}", 7, 4),
                    args -> asLong(args[0]) + 1 == asLong(args[1]),
                    leftTerm,
                    rightTerm);
            addAtom(
                    ComparisonForm.infix("{0} + 1", "<", ">=", "{1}", 5, 5),
                    args -> asLong(args[0]) + 1 < asLong(args[1]),
                    leftTerm,
                    rightTerm);
        }
    }

    @SuppressWarnings("unchecked")
    private void addOrderings(Term leftTerm, Term rightTerm) {
        if (leftTerm.hasType(Set.class)) {
            addAtom(
                    ComparisonForm.methodCall(
                            "{0}.containsAll({1})",
                            "{0} includes {1}", "{0} does not include {1}", 3, 2),
                    args -> ((Set<?>) args[0]).containsAll((Set<?>) args[1]),
                    leftTerm,
                    rightTerm);
        } else if (leftTerm.hasType(List.class)) {
            var form = ComparisonForm.infix("{0}", "is", "is not", "a prefix of {1}", 3, 2);
            var sublistCall = "java.util.Collections.indexOfSubList({1}, {0})";
            addAtom(
                    form.withJavaCode(sublistCall + " == 0", sublistCall + " != 0"),
                    args -> Collections.indexOfSubList((List<?>) args[1], (List<?>) args[0]) == 0,
                    leftTerm,
                    rightTerm);
        } else if (leftTerm.hasType(Comparable.class)
                && !leftTerm.isNumber()
                && !leftTerm.hasType(Boolean.class)) {
            boolean isModelRecord =
                    leftTerm.boxedType().isRecord() && !leftTerm.hasType(HostId.class);
            if (isModelRecord
                    || allowsArithmetic
                            && !(leftTerm.hasType(HostId.class)
                                    && terms.isSymmetricHost(leftTerm))) {
                var form =
                        ComparisonForm.infix(
                                "{0}",
                                "<", ">=", "{1}", isModelRecord ? 2 : 6, isModelRecord ? 1 : 5);
                addAtom(
                        form.withJavaCode("{0}.compareTo({1}) < 0", "{0}.compareTo({1}) >= 0"),
                        args -> ((Comparable<Object>) args[0]).compareTo(args[1]) < 0,
                        leftTerm,
                        rightTerm);
            }
        }
    }

    /// Adds predicates of the form "host b comes before host c on the ring, starting from host
    /// a". The distance along the ring is the unsigned difference of the hosts' indices.
    private void addRingOrders(List<Term> comparableTerms) {
        var hostTerms =
                comparableTerms.stream()
                        .filter(it -> it.hasType(HostId.class) && hostRoles(it).size() == 1)
                        .filter(it -> hostRoles(it).stream().allMatch(traits::isRingRole))
                        .toList();
        var comparisonCode =
                String.join(
                        "\n\t",
                        "Integer.compareUnsigned(",
                        "{1}.index() - {0}.index(),",
                        "{2}.index() - {0}.index())");
        var form =
                ComparisonForm.infix(
                                "{1}",
                                "precedes", "does not precede", "{2} on the ring from {0}", 4, 4)
                        .withJavaCode(comparisonCode + " < 0", comparisonCode + " >= 0");
        for (var hostTriple : Lists.cartesianProduct(List.of(hostTerms, hostTerms, hostTerms))) {
            if (Set.copyOf(hostTriple).size() == 3
                    && hostTriple.stream()
                            .allMatch(it -> mayShareRole(it, hostTriple.getFirst()))) {
                addAtom(
                        form,
                        args ->
                                Integer.compareUnsigned(
                                                indexDifference(args[0], args[1]),
                                                indexDifference(args[0], args[2]))
                                        < 0,
                        hostTriple.toArray(Term[]::new));
            }
        }
    }

    private static int indexDifference(Object fromHost, Object toHost) {
        return ((HostId) toHost).index() - ((HostId) fromHost).index();
    }
}
