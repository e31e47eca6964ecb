package dev.ironwright.prover.logic;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.Aggregates.Family;
import dev.ironwright.prover.logic.Aggregates.Member;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.BiConsumer;

/// Compares the quorums of configurations, which are sets that may depend on the state.
///
/// A contradiction needs a large set within a small one, or two large sets that are disjoint,
/// so other pairs of sets get no axiom.
final class StoredQuorumAxioms {
    private final Aggregates aggregates;
    private final SizeComparisons sizes;
    private final int extraHosts;
    private final BiConsumer<List<Member>, Term> axioms;

    /// @param formulas those that `aggregates` has rewritten
    /// @param axioms receives each fact, with the sets that it is about
    StoredQuorumAxioms(
            Aggregates aggregates,
            List<Term> formulas,
            int extraHosts,
            BiConsumer<List<Member>, Term> axioms) {
        this.aggregates = aggregates;
        this.extraHosts = extraHosts;
        this.axioms = axioms;
        sizes = new SizeComparisons(formulas, it -> aggregates.sizeFamilyOf(it).isPresent());
    }

    /// States facts about the particular sets that the formulas count.
    ///
    /// @param crossesConfigurations whether to include a quorum in one of another
    ///     configuration
    void addForInstances(boolean crossesConfigurations) {
        var large = Values.filter(List.copyOf(sizes.large()), Term::isClosed);
        var configurations = new LinkedHashSet<Term>();
        for (var first : large) {
            configurations.addAll(configurationsOf(first));
            for (var second : Values.filter(List.copyOf(sizes.small()), Term::isClosed)) {
                if (crossesConfigurations
                        || !Collections.disjoint(
                                configurationsOf(first), configurationsOf(second))) {
                    configurations.addAll(configurationsOf(second));
                    addInclusion(first, second, extraHosts);
                }
            }
            for (var second : large.subList(large.indexOf(first), large.size())) {
                var universes = new LinkedHashSet<>(configurationsOf(first));
                universes.addAll(configurationsOf(second));
                universes.forEach(it -> addIntersection(first, second, it));
            }
        }
        configurations.forEach(first -> configurations.forEach(it -> addInclusion(first, it, 1)));
    }

    private List<Term> configurationsOf(Term size) {
        return Values.filter(List.copyOf(sizes.configurationsOf(size)), Term::isClosed);
    }

    /// States facts for all values of the parameters of the sets.
    void addForFamilies() {
        var large = representativesOf(sizes.large());
        var configurations = representativesOf(sizes.configurations());
        for (var first : large) {
            representativesOf(sizes.small()).forEach(it -> addInclusion(first, it, extraHosts));
            for (var second : large.subList(large.indexOf(first), large.size())) {
                configurations.forEach(it -> addIntersection(first, anyOf(familyOf(second)), it));
            }
        }
        for (var first : configurations) {
            representativesOf(configurations).forEach(it -> addInclusion(first, it, 1));
        }
    }

    /// Returns the size of an arbitrary set of each family, with fresh variables.
    private List<Term> representativesOf(Collection<Term> sizeTerms) {
        return sizeTerms.stream().map(this::familyOf).distinct().map(this::anyOf).toList();
    }

    private Term anyOf(Family family) {
        return aggregates.arbitraryMember(family).aggregate();
    }

    private Family familyOf(Term size) {
        return aggregates.sizeFamilyOf(size).orElseThrow();
    }

    private void addInclusion(Term smaller, Term larger, int countedHosts) {
        if (!smaller.equals(larger) && familyOf(smaller).mayOverlap(familyOf(larger))) {
            var subset = aggregates.memberOf(smaller);
            var superset = aggregates.memberOf(larger);
            var fact = new QuorumAxioms(superset, countedHosts).inclusion(subset, superset);
            axioms.accept(List.of(subset, superset), fact);
        }
    }

    private void addIntersection(Term first, Term second, Term configuration) {
        var universe = familyOf(configuration);
        if (familyOf(first).mayOverlap(universe) && familyOf(second).mayOverlap(universe)) {
            var sets = Values.map(List.of(first, second, configuration), aggregates::memberOf);
            var quorums = new QuorumAxioms(sets.getLast(), extraHosts);
            axioms.accept(sets, quorums.nearIntersection(sets.get(0), sets.get(1)));
        }
    }
}
