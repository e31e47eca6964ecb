package dev.ironwright.reports.suspects;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;

import dev.ironwright.reports.suspects.Behaviour.Grain;
import dev.ironwright.reports.suspects.Candidates.Finding;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/// Orders the steps of a counterexample by the guards that first apply to them.
///
/// A real correction keeps what the protocol can achieve, removes the many states that are
/// corrupted, and is a plain condition. A guard that removes few states usually restates the claim.
/// A guard's penalty sums these terms with equal weights; fitted weights did worse on other models.
final class Ranking {
    /// A step, with the best guard that first applies to it.
    record Entry(Finding best, double weight) {}

    private final Multiset<Grain> allFeatures;
    private final int stateCount;

    Ranking(StepGraph graph) {
        allFeatures = EnumMultiset.create(graph.grains, Grain.class);
        stateCount = graph.visitedCount();
    }

    /// Returns one entry for each step that has a finding, the most suspect first.
    List<Entry> rank(List<Finding> findings) {
        var findingsByStep = new TreeMap<Integer, List<Finding>>(Comparator.reverseOrder());
        for (var finding : findings) {
            findingsByStep
                    .computeIfAbsent(finding.stateIndex(), _ -> new ArrayList<>())
                    .add(finding);
        }
        // The sort is stable, so a tie goes to the later step.
        return findingsByStep.values().stream()
                .map(this::entryOf)
                .sorted(Comparator.comparingDouble(Entry::weight).reversed())
                .toList();
    }

    private Entry entryOf(List<Finding> findings) {
        // Equivalent guards have equal penalties, and count once.
        var penalties =
                findings.stream().mapToDouble(this::penaltyOf).sorted().distinct().toArray();
        var best =
                findings.stream()
                        .filter(it -> penaltyOf(it) == penalties[0])
                        .min(
                                Comparator.comparing((Finding it) -> it.guard().branch() != null)
                                        .thenComparingInt(
                                                it -> it.guard().condition().text().length()))
                        .orElseThrow();
        return new Entry(best, Arrays.stream(penalties).map(it -> StrictMath.exp(-2 * it)).sum());
    }

    double penaltyOf(Finding finding) {
        var kept = finding.remainder().features();
        double lost = kept.count(Grain.BRANCH) < allFeatures.count(Grain.BRANCH) ? 1 : 0;
        for (var grain : List.of(Grain.FIELD_VALUE, Grain.WHOLE_VALUE, Grain.CLAIM_VIEW)) {
            lost += rootOfLoss(kept.count(grain), allFeatures.count(grain));
        }
        return lost - rootOfLoss(finding.remainder().stateCount(), stateCount) + oddnessOf(finding);
    }

    private static double rootOfLoss(int kept, int all) {
        return kept == all ? 0 : Math.sqrt(1 - (double) kept / all);
    }

    private static double oddnessOf(Finding finding) {
        var condition = finding.guard().condition();
        double oddness = nestingOf(condition.left()) + (finding.mixesUnits() ? 1 : 0);
        if (condition.right() instanceof Term right) {
            oddness += nestingOf(right) - (right.field.equals(condition.left().field) ? 1 : 0);
        }
        return oddness + (condition.relation() == Condition.Relation.NOT_SUCCESSOR ? 1 : 0);
    }

    private static double nestingOf(Term term) {
        return Math.max(0, term.depth - 1) / 2.0;
    }
}
