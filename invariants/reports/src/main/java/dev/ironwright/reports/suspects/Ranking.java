package dev.ironwright.reports.suspects;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;

import dev.ironwright.reports.suspects.Behaviour.Grain;
import dev.ironwright.reports.suspects.Candidates.Finding;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/// Orders the steps of a counterexample by the guards that first apply to them.
///
/// A real correction keeps what the protocol can achieve, removes the many states that are
/// corrupted, and is a plain condition. A guard that removes few states usually restates the claim.
/// A guard's penalty sums these terms with equal weights; fitted weights did worse on other models.
///
/// A deep counterexample needs many earlier steps. Hundreds of guards prevent one of them by
/// accident, and remove many states that are not corrupted. There, removed states count as a loss,
/// and a step is ranked only by its least disruptive guard.
final class Ranking {
    /// A step, with the best guard that first applies to it.
    private record Entry(Finding best, double weight) {}

    private final Multiset<Grain> allFeatures;
    private final int stateCount;
    private final boolean isDeep;

    Ranking(StepGraph graph, boolean isDeep) {
        this.isDeep = isDeep;
        allFeatures = EnumMultiset.create(graph.grains, Grain.class);
        stateCount = graph.visitedCount();
    }

    /// Returns the best finding of each step, the most suspect step first.
    List<Finding> rank(List<Finding> findings) {
        var findingsByStep = new TreeMap<Integer, List<Finding>>(Comparator.reverseOrder());
        for (var finding : findings) {
            findingsByStep
                    .computeIfAbsent(finding.stateIndex(), _ -> new ArrayList<>())
                    .add(finding);
        }
        // The sort is stable, so a tie goes to the later step.
        var entries =
                findingsByStep.values().stream()
                        .map(this::entryOf)
                        .sorted(Comparator.comparingDouble(Entry::weight).reversed())
                        .toList();
        var ranked = new ArrayList<Finding>();
        for (var entry : entries) {
            // The last steps of a deep counterexample often repeat one branch at several hosts.
            if (!isDeep
                    || ranked.stream().noneMatch(it -> it.branch().equals(entry.best.branch()))) {
                ranked.add(entry.best);
            }
        }
        return ranked;
    }

    private Entry entryOf(List<Finding> findings) {
        var best =
                Collections.min(
                        findings,
                        Comparator.comparingDouble(this::penaltyOf)
                                .thenComparing(it -> it.guard().branch() != null)
                                .thenComparingInt(it -> it.guard().condition().text().length()));
        if (isDeep) {
            return new Entry(
                    best, -findings.stream().mapToDouble(this::effectOf).min().orElseThrow());
        }
        // Equivalent guards have equal penalties, and count once.
        var penalties = findings.stream().mapToDouble(this::penaltyOf).sorted().distinct();
        return new Entry(best, penalties.map(it -> StrictMath.exp(-2 * it)).sum());
    }

    private double penaltyOf(Finding finding) {
        return effectOf(finding) + oddnessOf(finding);
    }

    private double effectOf(Finding finding) {
        var kept = finding.remainder().features();
        double lost = kept.count(Grain.BRANCH) < allFeatures.count(Grain.BRANCH) ? 1 : 0;
        for (var grain : List.of(Grain.FIELD_VALUE, Grain.WHOLE_VALUE, Grain.CLAIM_VIEW)) {
            lost += rootOfLoss(kept.count(grain), allFeatures.count(grain));
        }
        double removed = rootOfLoss(finding.remainder().stateCount(), stateCount);
        return isDeep ? lost + removed : lost - removed;
    }

    private static double rootOfLoss(int kept, int all) {
        return kept == all ? 0 : Math.sqrt(1 - (double) kept / all);
    }

    private static double oddnessOf(Finding finding) {
        var condition = finding.guard().condition();
        double oddness = nestingOf(condition.left()) + (finding.mixesUnits() ? 1 : 0);
        if (condition.right() instanceof Term right) {
            oddness += nestingOf(right) - (relatesSameField(condition, right) ? 1 : 0);
        }
        return oddness + (condition.relation() == Condition.Relation.NOT_SUCCESSOR ? 1 : 0);
    }

    /// That a step changes a field, as in `next.term != self.term`, only describes the step.
    private static boolean relatesSameField(Condition condition, Term right) {
        var left = condition.left();
        boolean isMereChange =
                condition.relation() == Condition.Relation.UNEQUAL
                        && left.textBefore.equals(right.text);
        return left.field.equals(right.field) && !isMereChange;
    }

    private static double nestingOf(Term term) {
        return Math.max(0, term.depth - 1) / 2.0;
    }
}
