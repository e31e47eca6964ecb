package dev.ironwright.prover.logic;

import dev.ironwright.protocols.Values;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/// Replaces the aggregates `size`, `least`, `sum` and `nth` by uninterpreted functions, about which
/// [AggregateAxioms] states facts.
public final class Aggregates {
    private static final String NTH_PREFIX = "nth!";

    /// The sets that one expression describes, for all values of its parameters.
    ///
    /// @param name the function that stands for the aggregate
    /// @param elementKind the sorts of the tuples, and the role if they are hosts of one role
    /// @param shape a text that is equal for equal families
    /// @param isInGoal whether the family occurs in the goal; such a family has its own function
    record Family(
            Operator operator,
            String name,
            List<Term> parameters,
            Term body,
            String elementKind,
            String shape,
            boolean isInGoal) {

        /// Returns true if the sets may share elements. A stored host's role may be unknown.
        boolean mayOverlap(Family other) {
            return elementKind.equals(other.elementKind)
                    || elementKind.equals(withoutRole(other.elementKind))
                    || other.elementKind.equals(withoutRole(elementKind));
        }

        private static String withoutRole(String kind) {
            return kind.substring(0, kind.indexOf("]]") + 2) + List.of(Terms.FALSE);
        }
    }

    /// One set of a family.
    ///
    /// @param aggregate its size or its least element
    record Member(List<Term> arguments, Term body, Term aggregate) {
        Term anyMatch(Function<List<Term>, Term> condition) {
            return Rewriter.transform(
                    body,
                    term -> term.is(Operator.YIELD) ? condition.apply(term.arguments()) : term);
        }

        Term contains(List<Term> tuple) {
            return anyMatch(element -> Terms.equal(tuple, element));
        }

        Term hasTwoElements() {
            return anyMatch(first -> anyMatch(second -> Terms.not(Terms.equal(first, second))));
        }

        Term isSubsetOf(Member superset) {
            return Terms.not(anyMatch(element -> Terms.not(superset.contains(element))));
        }
    }

    private record FamilyKey(String shape, boolean isInGoal) {}

    private final Map<FamilyKey, Family> familiesByKey = new HashMap<>();
    private final Map<String, Family> familiesByName = new HashMap<>();
    private final Map<String, Family> familiesByNthFunction = new HashMap<>();
    private final Set<String> kindsComparedWithConstants = new HashSet<>();

    /// Returns true if the formula contains an aggregate.
    public static boolean occurIn(Term formula) {
        return formula.anySubterm(Aggregates::isAggregate);
    }

    private static boolean isAggregate(Term term) {
        return term.is(Operator.SIZE)
                || term.is(Operator.LEAST)
                || term.is(Operator.SUM)
                || term.is(Operator.NTH);
    }

    /// Returns the formula with functions in place of its aggregates.
    ///
    /// @param isGoal whether to mark the sets as those of the goal. If any are marked, only pairs
    ///     with a marked set are compared, which prevents endless instantiation.
    public Term eliminate(Term formula, boolean isGoal) {
        return Rewriter.transform(
                formula,
                term -> isAggregate(term) ? toFunction(term, isGoal) : rewriteComparison(term));
    }

    /// Returns true if any `size` has been replaced.
    public boolean hasSizes() {
        return familiesByName.values().stream()
                .anyMatch(family -> family.operator == Operator.SIZE);
    }

    /// Expresses "at least two" and "fewer than two" without counting.
    private Term rewriteComparison(Term term) {
        if (!term.is(Operator.LESS) && !term.is(Operator.EQUAL)) {
            return term;
        }
        if (term.arguments().stream().anyMatch(Term::isNumber)) {
            term.forEachSubterm(subterm ->
                    sizeFamilyOf(subterm)
                            .ifPresent(
                                    family -> kindsComparedWithConstants.add(family.elementKind)));
        }
        var left = term.argument(0);
        var right = term.argument(1);
        if (term.is(Operator.LESS) && left.equals(Terms.ONE) && sizeFamilyOf(right).isPresent()) {
            return memberOf(right).hasTwoElements();
        }
        if (term.is(Operator.LESS)
                && right.equals(Term.number(2))
                && sizeFamilyOf(left).isPresent()) {
            return Terms.not(memberOf(left).hasTwoElements());
        }
        return term;
    }

    /// Makes a parameter of each maximal subterm that does not depend on the counted element.
    private Term toFunction(Term aggregate, boolean isGoal) {
        if (aggregate.is(Operator.NTH)) {
            return toNthFunction(aggregate);
        }
        var parametersByArgument = new LinkedHashMap<Term, Term>();
        var body =
                Rewriter.replace(
                        aggregate.argument(0),
                        term ->
                                term.yields()
                                                || term.isLiteral()
                                                || !aggregate
                                                        .freeVariableIds()
                                                        .containsAll(term.freeVariableIds())
                                        ? null
                                        : parametersByArgument.computeIfAbsent(
                                                term, _ -> Term.freshVariable(term.isBoolean())));
        var parameters = List.copyOf(parametersByArgument.values());
        var operator = aggregate.operator();
        var shape =
                operator.symbol()
                        + SmtLib.renumberVariables(
                                Term.apply(Operator.VARIABLES, false, parameters) + " " + body);
        var name = operator.symbol() + "!" + familiesByKey.size();
        var family =
                familiesByKey.computeIfAbsent(
                        new FamilyKey(shape, isGoal),
                        _ ->
                                new Family(
                                        operator,
                                        name,
                                        parameters,
                                        body,
                                        elementKindOf(body),
                                        shape,
                                        isGoal));
        familiesByName.put(family.name, family);
        return Term.function(family.name, false, List.copyOf(parametersByArgument.keySet()));
    }

    /// The function belongs to the family of the set's size, and has the rank as a further
    /// argument. The goal shares it with the premises, because it is compared with no other set.
    private Term toNthFunction(Term nth) {
        var size = toFunction(Term.apply(Operator.SIZE, false, List.of(nth.argument(0))), false);
        var family = familyOf(size).orElseThrow();
        familiesByNthFunction.put(NTH_PREFIX + family.name, family);
        return Term.function(
                NTH_PREFIX + family.name, false, Values.append(size.arguments(), nth.argument(1)));
    }

    /// Returns the function that lists the sets of a family, if a formula has needed one.
    Optional<String> nthFunctionOf(Family family) {
        return Optional.of(NTH_PREFIX + family.name).filter(familiesByNthFunction::containsKey);
    }

    /// Returns the family whose sets an application lists.
    Optional<Family> familyListedBy(Term term) {
        return Optional.ofNullable(familiesByNthFunction.get(term.name()));
    }

    /// Classifies the tuples of a body. Only sets of the same kind are compared.
    static String elementKindOf(Term body) {
        var tupleSorts = new HashSet<List<String>>();
        var roles = new HashSet<Term>();
        collectYields(
                body,
                tuple -> {
                    tupleSorts.add(tuple.stream().map(SmtLib::sortOf).toList());
                    roles.add(
                            tuple.size() == 2 && tuple.getFirst().isNumber()
                                    ? tuple.getFirst()
                                    : Terms.FALSE);
                });
        if (tupleSorts.size() > 1) {
            throw new IllegalStateException("a set has tuples of different sorts: " + tupleSorts);
        }
        return tupleSorts + (roles.size() == 1 ? roles.toString() : "");
    }

    static boolean hasIntegers(Family family) {
        return family.elementKind.equals(elementKindOf(Terms.yieldTuple(List.of(Terms.ZERO))));
    }

    private static void collectYields(Term body, Consumer<List<Term>> tupleConsumer) {
        if (body.is(Operator.YIELD)) {
            tupleConsumer.accept(body.arguments());
        } else if (body.yields()) {
            body.arguments().forEach(argument -> collectYields(argument, tupleConsumer));
        }
    }

    Optional<Family> familyOf(Term term) {
        return term.is(Operator.FUNCTION)
                ? Optional.ofNullable(familiesByName.get(term.name()))
                : Optional.empty();
    }

    Optional<Family> sizeFamilyOf(Term term) {
        return familyOf(term).filter(family -> family.operator == Operator.SIZE);
    }

    /// Returns the family of the premises that describes the same sets as one of the goal.
    Optional<Family> premiseTwinOf(Family family) {
        return family.isInGoal
                ? Optional.ofNullable(familiesByKey.get(new FamilyKey(family.shape, false)))
                : Optional.empty();
    }

    boolean isComparedWithConstants(Family family) {
        return kindsComparedWithConstants.contains(family.elementKind);
    }

    /// Returns the set of a family for fresh variables as its arguments.
    Member arbitraryMember(Family family) {
        var variables =
                family.parameters.stream()
                        .map(parameter -> Term.freshVariable(parameter.isBoolean()))
                        .toList();
        return memberOf(Term.function(family.name, false, variables));
    }

    Member memberOf(Term application) {
        var family = familyOf(application).orElseThrow();
        var substitution = new HashMap<Term, Term>();
        for (int i = 0; i < family.parameters.size(); i++) {
            substitution.put(family.parameters.get(i), application.argument(i));
        }
        return new Member(
                application.arguments(),
                Rewriter.substitute(family.body, substitution),
                application);
    }

    /// Returns the families that the formulas use, directly or through other families.
    List<Family> familiesIn(List<Term> formulas) {
        var usedFamilies = new LinkedHashSet<Family>();
        formulas.forEach(formula -> collectFamilies(formula, usedFamilies));
        return List.copyOf(usedFamilies);
    }

    private void collectFamilies(Term formula, Set<Family> usedFamilies) {
        formula.forEachSubterm(term ->
                familyOf(term)
                        .or(() -> familyListedBy(term))
                        .filter(usedFamilies::add)
                        .ifPresent(family -> collectFamilies(family.body, usedFamilies)));
    }
}
