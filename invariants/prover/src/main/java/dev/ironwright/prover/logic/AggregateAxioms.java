package dev.ironwright.prover.logic;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Aggregates.Family;
import dev.ironwright.prover.logic.Aggregates.Member;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/// Generates facts that are true of all finite sets, for the sets that a query counts.
///
/// They are incomplete. For example, the size of a union is not related to those of its parts.
public final class AggregateAxioms {

    /// A set of known size that other sets may be subsets of: the hosts of a role.
    ///
    /// @param body a formula that yields its elements
    public record Universe(Term body, Term size) {
        /// Returns true if a formula contains the size of a set of these hosts.
        public boolean isCountedIn(Term formula) {
            var kind = Aggregates.elementKindOf(body);
            return formula.anySubterm(it ->
                    it.is(Operator.SIZE) && Aggregates.elementKindOf(it.argument(0)).equals(kind));
        }
    }

    /// The axioms to state. Those about intersections and about inclusions feed each other's
    /// triggers, so some queries succeed only with one kind.
    public enum Selection {
        ALL,
        INTERSECTIONS,
        INCLUSIONS,
        /// A subset that is as large as its superset equals it.
        STRICT_INCLUSIONS,
        /// The sizes of ranges and of intersections, as Byzantine quorums need them.
        SPANS,
        /// A subset of a role is smaller by one or two if it lacks so many hosts.
        COMPLEMENTS,
        /// Inclusions of sets of hosts, one of which may lack the last vote.
        QUORUM_INCLUSIONS,
        /// Intersections of such sets, and that a large set has two members.
        QUORUM_INTERSECTIONS,
        /// Intersections of such sets, only if different expressions describe them.
        MIXED_INTERSECTIONS,
        /// Inclusions and intersections of such sets.
        QUORUMS,
        /// Like `QUORUMS`, but each set may also lack a host that counts itself.
        PARTIAL_QUORUMS,
        /// Like `PARTIAL_QUORUMS`, and a large set has two members.
        ALL_QUORUMS,
        /// Inclusions and intersections of the particular sets that are quorums of a stored
        /// set.
        STORED_INSTANCES,
        /// Like `STORED_INSTANCES`, for more pairs of sets, which may lack the last vote.
        ALL_STORED_INSTANCES,
        /// Inclusions and intersections of all quorums of stored sets.
        STORED_QUORUMS,
        /// Like `STORED_QUORUMS`, but each set may also lack a host that counts itself.
        PARTIAL_STORED_QUORUMS;

        public boolean isAboutStoredQuorums() {
            return EnumSet.range(STORED_INSTANCES, PARTIAL_STORED_QUORUMS).contains(this);
        }

        /// Returns true if only the sizes without variables get axioms.
        public boolean isAboutInstances() {
            return this == STORED_INSTANCES || this == ALL_STORED_INSTANCES;
        }

        public boolean isAboutQuorums() {
            return EnumSet.range(QUORUM_INCLUSIONS, ALL_QUORUMS).contains(this);
        }

        private boolean hasTwoMembers() {
            return this == QUORUM_INTERSECTIONS || this == ALL_QUORUMS;
        }

        /// The last voter, and perhaps the owners of both sets.
        private int extraHosts() {
            return switch (this) {
                case STORED_INSTANCES -> 0;
                case PARTIAL_QUORUMS, ALL_QUORUMS, PARTIAL_STORED_QUORUMS -> 3;
                default -> 1;
            };
        }
    }

    private final Aggregates aggregates;
    private final List<Term> formulas;
    private final List<Family> families;
    private final List<Universe> universes;
    private final Selection selection;
    private final List<Term> axioms = new ArrayList<>();

    private AggregateAxioms(
            Aggregates aggregates,
            List<Term> formulas,
            List<Universe> universes,
            Selection selection) {
        this.aggregates = aggregates;
        this.formulas = formulas;
        families = aggregates.familiesIn(formulas);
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
        var generator = new AggregateAxioms(aggregates, formulas, rewrittenUniverses, selection);
        generator.families.forEach(generator::addAxiomsOf);
        if (selection.isAboutStoredQuorums()) {
            generator.addStoredQuorumAxioms();
        }
        return generator.axioms;
    }

    private void addStoredQuorumAxioms() {
        var stored =
                new StoredQuorumAxioms(aggregates, formulas, selection.extraHosts(), this::add);
        if (selection.isAboutInstances()) {
            stored.addForInstances(selection == Selection.ALL_STORED_INSTANCES);
        } else {
            stored.addForFamilies();
        }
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
        aggregates
                .nthFunctionOf(family)
                .ifPresent(it -> axioms.addAll(new PositionAxioms(set, it).all()));
        if (family.operator() == Operator.SUM) {
            addSumAxioms(set);
            return;
        }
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
        if (selection == Selection.ALL
                || selection.isAboutStoredQuorums() && selection.extraHosts() > 0) {
            add(
                    List.of(set),
                    Terms.conditional(
                            isNonEmpty,
                            Terms.less(Terms.ZERO, aggregate),
                            Terms.equal(aggregate, Terms.ZERO)));
        }
        if (selection.isAboutStoredQuorums()) {
            return;
        }
        if (aggregates.isComparedWithConstants(family) || selection.hasTwoMembers()) {
            add(
                    List.of(set),
                    Terms.conditional(
                            set.hasTwoElements(),
                            Terms.less(Terms.ONE, aggregate),
                            Terms.atMost(aggregate, Terms.ONE)));
        }
        addComparisons(family, set);
    }

    /// Without negative terms, a sum is at least each term. Without positive ones, it is at most 0.
    private void addSumAxioms(Member terms) {
        var sum = terms.aggregate();
        var hasNegative = terms.anyMatch(it -> Terms.less(it.getLast(), Terms.ZERO));
        var hasPositive = terms.anyMatch(it -> Terms.less(Terms.ZERO, it.getLast()));
        var isTooSmall =
                Terms.or(
                        Terms.less(sum, Terms.ZERO),
                        terms.anyMatch(it -> Terms.less(sum, it.getLast())));
        add(
                List.of(terms),
                Terms.and(
                        Terms.implies(isTooSmall, hasNegative),
                        Terms.implies(Terms.less(Terms.ZERO, sum), hasPositive)));
    }

    private void addComparisons(Family family, Member set) {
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
        if (selection == Selection.SPANS) {
            addSpanAxioms(family, set, matchingUniverses);
        } else if (selection == Selection.COMPLEMENTS) {
            matchingUniverses.forEach(it -> add(List.of(set), complement(set, it)));
        } else if (selection.isAboutQuorums()) {
            matchingUniverses.forEach(it -> addQuorumAxioms(family, set, it));
        } else {
            addPairAxioms(family, set, matchingUniverses);
        }
    }

    /// Returns the families with which one is compared.
    private List<Family> partnersOf(Family family) {
        boolean acceptsAll = family.isInGoal() || families.stream().noneMatch(Family::isInGoal);
        return Values.filter(
                families,
                it ->
                        it.operator() == Operator.SIZE
                                && it.elementKind().equals(family.elementKind())
                                && (acceptsAll || it.isInGoal()));
    }

    private void addQuorumAxioms(Family family, Member set, Member universe) {
        var quorums = new QuorumAxioms(universe, selection.extraHosts());
        for (var secondFamily : partnersOf(family)) {
            var secondSet = aggregates.arbitraryMember(secondFamily);
            var pair = List.of(set, secondSet);
            if (selection == Selection.MIXED_INTERSECTIONS) {
                if (family.equals(secondFamily)
                        || hasGoalTwin(family)
                        || hasGoalTwin(secondFamily)) {
                    continue;
                }
            } else if (selection != Selection.QUORUM_INTERSECTIONS) {
                add(pair, quorums.inclusion(set, secondSet));
            }
            if (selection != Selection.QUORUM_INCLUSIONS
                    && families.indexOf(family) <= families.indexOf(secondFamily)) {
                add(pair, quorums.intersection(set, secondSet));
            }
        }
    }

    private boolean hasGoalTwin(Family family) {
        return families.stream()
                .flatMap(it -> aggregates.premiseTwinOf(it).stream())
                .anyMatch(family::equals);
    }

    private void addPairAxioms(Family family, Member set, List<Member> matchingUniverses) {
        for (var secondFamily : partnersOf(family)) {
            var secondSet = aggregates.arbitraryMember(secondFamily);
            var pair = List.of(set, secondSet);
            if (selection == Selection.STRICT_INCLUSIONS) {
                add(pair, strictInclusion(set, secondSet));
                continue;
            }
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

    private void addSpanAxioms(Family family, Member set, List<Member> matchingUniverses) {
        if (matchingUniverses.isEmpty() && !Aggregates.hasIntegers(family)) {
            return;
        }
        add(
                List.of(set),
                Terms.and(
                        Terms.atMost(Terms.ZERO, set.aggregate()),
                        spans(set, _ -> Terms.TRUE, set.aggregate()),
                        hasRun(set)));
        var peers =
                Values.filter(
                        families,
                        it ->
                                it.operator() == Operator.SIZE
                                        && it.elementKind().equals(family.elementKind()));
        for (var universe : matchingUniverses) {
            var order = new HostOrderAxioms(universe);
            if (order.canHelp(formulas)) {
                add(List.of(set), order.displacement(set));
            }
            for (var secondFamily : peers.subList(peers.indexOf(family), peers.size())) {
                var second = aggregates.arbitraryMember(secondFamily);
                var overlap =
                        Terms.minus(
                                Terms.plus(set.aggregate(), second.aggregate()),
                                universe.aggregate());
                var areSubsets = Terms.and(set.isSubsetOf(universe), second.isSubsetOf(universe));
                add(
                        List.of(set, second),
                        Terms.implies(areSubsets, spans(set, second::contains, overlap)));

                // A smaller set, such as that of the faulty hosts, cannot cover the intersection.
                for (var thirdFamily :
                        Values.filter(
                                peers, it -> !it.equals(family) && !it.equals(secondFamily))) {
                    var third = aggregates.arbitraryMember(thirdFamily);
                    var isUncovered =
                            set.anyMatch(it ->
                                    Terms.and(second.contains(it), Terms.not(third.contains(it))));
                    add(
                            List.of(set, second, third),
                            Terms.implies(
                                    Terms.and(areSubsets, Terms.less(third.aggregate(), overlap)),
                                    isUncovered));
                }
            }
        }
    }

    /// If at least `count` numbers or hosts satisfy a condition, two are at least `count - 1` apart.
    private static Term spans(Member set, Function<List<Term>, Term> condition, Term count) {
        return Terms.implies(
                Terms.less(Terms.ZERO, count),
                set.anyMatch(low ->
                        set.anyMatch(high ->
                                Terms.and(
                                        condition.apply(low),
                                        condition.apply(high),
                                        Terms.atMost(count, lengthOf(low, high))))));
    }

    /// A set that is not empty has a run of consecutive elements, which is not longer than the set.
    private static Term hasRun(Member set) {
        BiFunction<List<Term>, Integer, Term> lacksNeighbour =
                (tuple, step) ->
                        Terms.not(
                                set.contains(
                                        Values.replace(
                                                tuple,
                                                tuple.size() - 1,
                                                Terms.plus(tuple.getLast(), Term.number(step)))));
        return Terms.implies(
                set.anyMatch(_ -> Terms.TRUE),
                set.anyMatch(low ->
                        set.anyMatch(high ->
                                Terms.and(
                                        lacksNeighbour.apply(low, -1),
                                        lacksNeighbour.apply(high, 1),
                                        Terms.atMost(low.getLast(), high.getLast()),
                                        Terms.atMost(lengthOf(low, high), set.aggregate())))));
    }

    private static Term lengthOf(List<Term> low, List<Term> high) {
        return Terms.plus(Terms.minus(high.getLast(), low.getLast()), Terms.ONE);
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

    private static Term complement(Member set, Member universe) {
        Function<List<Term>, Term> lacksAnother =
                first ->
                        universe.anyMatch(it ->
                                Terms.not(Terms.or(set.contains(it), Terms.equal(first, it))));
        var lacksTwo =
                universe.anyMatch(
                        it -> Terms.and(Terms.not(set.contains(it)), lacksAnother.apply(it)));
        var isSmall = Terms.less(Terms.plus(set.aggregate(), Terms.ONE), universe.aggregate());
        return Terms.and(
                strictInclusion(set, universe),
                strictInclusion(universe, set),
                Terms.implies(
                        set.isSubsetOf(universe),
                        Terms.conditional(lacksTwo, isSmall, Terms.not(isSmall))));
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
        var parameterizedSets = sets.stream().filter(set -> !set.aggregate().isClosed()).toList();
        var variables =
                parameterizedSets.stream().flatMap(set -> set.arguments().stream()).toList();
        var triggers = parameterizedSets.stream().map(Member::aggregate).toList();
        axioms.add(Terms.axiom(variables, triggers, fact));
    }
}
