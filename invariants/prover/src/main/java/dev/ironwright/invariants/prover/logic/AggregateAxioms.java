package dev.ironwright.invariants.prover.logic;

import dev.ironwright.invariants.prover.logic.Aggregates.Family;
import dev.ironwright.invariants.prover.logic.Aggregates.Member;

import java.util.ArrayList;
import java.util.List;

/// Generates facts that are true of all finite sets, for the sets that a query counts.
///
/// They are incomplete. For example, the size of a union is not related to those of its parts.
public final class AggregateAxioms {

    /// A set of known size that other sets may be subsets of: the hosts of a role.
    ///
    /// @param body a formula that yields its elements
    public record Universe(Term body, Term size) {}

    /// The axioms to state. Those about intersections and about inclusions feed each other's
    /// triggers, so some queries succeed only with one kind.
    public enum Selection {
        ALL,
        INTERSECTIONS,
        INCLUSIONS
    }

    private final Aggregates aggregates;
    private final List<Family> families;
    private final List<Universe> universes;
    private final Selection selection;
    private final List<Term> axioms = new ArrayList<>();

    private AggregateAxioms(
            Aggregates aggregates,
            List<Family> families,
            List<Universe> universes,
            Selection selection) {
        this.aggregates = aggregates;
        this.families = families;
        this.universes = universes;
        this.selection = selection;
    }

    /// Returns the axioms for formulas that `aggregates` has rewritten.
    public static List<Term> of(
            Aggregates aggregates,
            List<Term> formulas,
            List<Universe> universes,
            Selection selection) {
        var rewrittenUniverses =
                universes.stream()
                        .map(universe ->
                                Aggregates.occurIn(universe.size)
                                        ? new Universe(
                                                aggregates.eliminate(universe.body, false),
                                                aggregates.eliminate(universe.size, false))
                                        : universe)
                        .toList();
        var generator =
                new AggregateAxioms(
                        aggregates, aggregates.familiesIn(formulas), rewrittenUniverses, selection);
        generator.families.forEach(generator::addAxiomsOf);
        return generator.axioms;
    }

    private void addAxiomsOf(Family family) {
        var set = aggregates.arbitraryMember(family);
        var aggregate = set.aggregate();
        aggregates
                .premiseTwinOf(family)
                .filter(families::contains)
                .ifPresent(twin ->
                        add(
                                List.of(set),
                                Terms.equal(
                                        aggregate,
                                        Term.function(twin.name(), false, set.arguments()))));
        var isNonEmpty = set.anyMatch(_ -> Terms.TRUE);
        if (family.operator() == Operator.LEAST) {
            var isLeast =
                    Terms.and(
                            set.contains(List.of(aggregate)),
                            Terms.not(
                                    set.anyMatch(
                                            tuple -> Terms.less(tuple.getFirst(), aggregate))));
            add(
                    List.of(set),
                    Terms.conditional(
                            isNonEmpty, isLeast, Terms.equal(aggregate, Term.number(-1))));
            return;
        }
        if (selection == Selection.ALL) {
            add(
                    List.of(set),
                    Terms.conditional(
                            isNonEmpty,
                            Terms.less(Terms.ZERO, aggregate),
                            Terms.equal(aggregate, Terms.ZERO)));
        }
        if (aggregates.isComparedWithConstants(family)) {
            add(
                    List.of(set),
                    Terms.conditional(
                            set.hasTwoElements(),
                            Terms.less(Terms.ONE, aggregate),
                            Terms.atMost(aggregate, Terms.ONE)));
        }
        var matchingUniverses =
                universes.stream()
                        .filter(universe ->
                                Aggregates.elementKindOf(universe.body)
                                        .equals(family.elementKind()))
                        .map(universe -> new Member(List.of(), universe.body, universe.size))
                        .toList();
        if (selection == Selection.ALL) {
            matchingUniverses.forEach(universe ->
                    add(
                            List.of(set),
                            Terms.and(
                                    strictInclusion(set, universe),
                                    strictInclusion(universe, set))));
        }
        addPairAxioms(family, set, matchingUniverses);
    }

    private void addPairAxioms(Family family, Member set, List<Member> matchingUniverses) {
        boolean hasGoalFamily = families.stream().anyMatch(Family::isInGoal);
        for (var secondFamily : families) {
            if (secondFamily.operator() != Operator.SIZE
                    || !secondFamily.elementKind().equals(family.elementKind())
                    || hasGoalFamily && !family.isInGoal() && !secondFamily.isInGoal()) {
                continue;
            }
            var secondSet = aggregates.arbitraryMember(secondFamily);
            var pair = List.of(set, secondSet);
            if (selection != Selection.INTERSECTIONS) {
                add(
                        pair,
                        Terms.implies(
                                set.isSubsetOf(secondSet),
                                Terms.atMost(set.aggregate(), secondSet.aggregate())));
            }
            if (selection != Selection.INCLUSIONS
                    && families.indexOf(family) <= families.indexOf(secondFamily)) {
                matchingUniverses.forEach(
                        universe -> add(pair, quorumIntersection(set, secondSet, universe)));
            }
        }
    }

    /// A subset is not larger than its superset, and equals it if it is as large.
    private static Term strictInclusion(Member smallerSet, Member largerSet) {
        return Terms.implies(
                smallerSet.isSubsetOf(largerSet),
                Terms.and(
                        Terms.atMost(smallerSet.aggregate(), largerSet.aggregate()),
                        Terms.implies(
                                Terms.equal(smallerSet.aggregate(), largerSet.aggregate()),
                                largerSet.isSubsetOf(smallerSet))));
    }

    /// Two subsets whose sizes together exceed the size of their universe intersect.
    private static Term quorumIntersection(Member firstSet, Member secondSet, Member universe) {
        return Terms.implies(
                Terms.and(
                        firstSet.isSubsetOf(universe),
                        secondSet.isSubsetOf(universe),
                        Terms.less(
                                universe.aggregate(),
                                Terms.plus(firstSet.aggregate(), secondSet.aggregate()))),
                firstSet.anyMatch(secondSet::contains));
    }

    /// Adds a fact for all arguments of the sets, triggered by their aggregates.
    private void add(List<Member> sets, Term fact) {
        var parameterizedSets = sets.stream().filter(set -> !set.arguments().isEmpty()).toList();
        var variables =
                parameterizedSets.stream().flatMap(set -> set.arguments().stream()).toList();
        var triggers = parameterizedSets.stream().map(Member::aggregate).toList();
        axioms.add(
                variables.isEmpty()
                        ? fact
                        : Term.apply(
                                Operator.FORALL,
                                true,
                                List.of(
                                        Term.apply(Operator.VARIABLES, false, variables),
                                        Term.apply(Operator.PATTERN, false, triggers),
                                        fact)));
    }
}
