package dev.ironwright.invariants.internal.check;

import static dev.ironwright.invariants.report.Words.count;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.PartialOrderUse;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Storage;
import dev.ironwright.explorer.SymmetryUse;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.invariants.report.document.DocumentBuilder;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/// Adds the state counts, speed, memory use and reductions of a search to a report.
public final class SearchStatistics {

    /// Memory use is reported only for searches that take longer than this.
    private static final Duration LONG_SEARCH_THRESHOLD = Duration.ofSeconds(3);

    private SearchStatistics() {}

    public static void add(Report report, DocumentBuilder out) {
        var census = report.census();
        var counts = counts(census);
        counts.add(count(census.cells(), "host step"));
        out.items("", counts);
        var speedItems = new ArrayList<>(List.of(Words.duration(census.elapsed())));
        if (census.symbolic().isEmpty()) {
            speedItems.add(count(Math.round(census.rate())) + " generated/s");
        }
        speedItems.add(count(report.plan().workers(), "worker"));
        speedItems.add(describeCollisionRisk(census));
        out.items("", speedItems);
        if (census.elapsed().compareTo(LONG_SEARCH_THRESHOLD) > 0) {
            var footprint = census.footprint();
            var memoryItems = new ArrayList<String>();
            memoryItems.add(Words.memory(footprint.memory()) + " of memory");
            if (census.symbolic().isEmpty()) {
                memoryItems.add(
                        Words.memory(footprint.set() + footprint.tree())
                                + " for the set of states");
                memoryItems.add(Words.memory(footprint.queue()) + " for the queue");
            }
            if (footprint.disk() > 0) {
                memoryItems.add(Words.memory(footprint.disk()) + " of disk");
            }
            out.items("", memoryItems);
        }
    }

    /// Returns the state counts and the elapsed time in one line.
    public static String line(Census census) {
        return String.join(", ", counts(census)) + ", " + Words.duration(census.elapsed());
    }

    static void addBrief(Report report, DocumentBuilder out) {
        out.text(line(report.census()) + "; " + describeCollisionRisk(report.census()) + ".");
        if (!report.goals().isEmpty()) {
            out.text(
                    "Goals reached: "
                            + String.join(", ", new TreeSet<>(report.goals().keySet()))
                            + ".");
        }
    }

    static void addReductions(Report report, DocumentBuilder out) {
        var symmetry = report.symmetry();
        if (!symmetry.equals(SymmetryUse.NONE)) {
            out.text(
                    "symmetry %s: %s".formatted(symmetry.reduced() ? "on" : "off", symmetry.why()));
        }
        if (isSlowedByConstraint(report)) {
            out.text(
                    "saturation off: A constraint reads several hosts or packets, so the search"
                            + " went level by level, which is slower.");
        }
        var partialOrder = report.partialOrder();
        if (!partialOrder.equals(PartialOrderUse.NONE)) {
            out.text(
                    "partial order %s: %s"
                            .formatted(partialOrder.reduced() ? "on" : "off", partialOrder.why()));
        }
    }

    /// Returns whether a state constraint forced a symbolic search to run breadth-first
    /// instead of by saturation. This is inferred by ruling out the other possible causes.
    private static boolean isSlowedByConstraint(Report report) {
        return report.census().symbolic().filter(Census.Symbolic::breadthFirst).isPresent()
                && report.verdict().counterexample().isEmpty()
                && !(report.verdict() instanceof Verdict.Failed)
                && report.plan().optimizations().enabled()
                && report.plan().maxDepth() == Integer.MAX_VALUE;
    }

    private static List<String> counts(Census census) {
        var counts = new ArrayList<String>();
        counts.add(count(census.states(), "distinct state"));
        counts.add(
                census.symbolic()
                        .map(it -> count(it.nodes(), "diagram node"))
                        .orElse(count(census.generated()) + " generated"));
        if (census.queued() > 0) {
            counts.add(count(census.queued()) + " left on the queue");
        }
        if (census.hasDepth()) {
            counts.add("depth " + count(census.depth()));
        }
        return counts;
    }

    private static String describeCollisionRisk(Census census) {
        return census.identity() == Storage.Identity.EXACT
                ? "exact: no fingerprint collisions"
                : "fingerprint collision probability "
                        + Words.probability(census.collisionProbability());
    }
}
