package dev.ironwright.operations.check;

import static dev.ironwright.reports.TextFormat.formatCount;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.PartialOrderUse;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Storage;
import dev.ironwright.explorer.SymmetryUse;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.document.DocumentBuilder;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/// Adds the state counts, speed, memory use and reductions of a search to a report.
public final class SearchStatistics {

    /// Memory use is reported only for searches that take longer than this.
    private static final Duration LONG_SEARCH_THRESHOLD = Duration.ofSeconds(3);

    private SearchStatistics() {}

    public static void addStatistics(Report report, DocumentBuilder out) {
        var searchCounts = report.census();
        var countTexts = describeCounts(searchCounts);
        countTexts.add(formatCount(searchCounts.cells(), "host step"));
        out.addItems("", countTexts);
        var speedTexts =
                new ArrayList<>(List.of(TextFormat.formatDuration(searchCounts.elapsed())));
        if (searchCounts.symbolic().isEmpty()) {
            speedTexts.add(formatCount(Math.round(searchCounts.rate())) + " generated/s");
        }
        speedTexts.add(formatCount(report.plan().workers(), "worker"));
        speedTexts.add(describeCollisionRisk(searchCounts));
        out.addItems("", speedTexts);
        if (searchCounts.elapsed().compareTo(LONG_SEARCH_THRESHOLD) > 0) {
            var memoryFootprint = searchCounts.footprint();
            var memoryTexts = new ArrayList<String>();
            memoryTexts.add(TextFormat.formatMemory(memoryFootprint.memory()) + " of memory");
            if (searchCounts.symbolic().isEmpty()) {
                memoryTexts.add(
                        TextFormat.formatMemory(memoryFootprint.set() + memoryFootprint.tree())
                                + " for the set of states");
                memoryTexts.add(
                        TextFormat.formatMemory(memoryFootprint.queue()) + " for the queue");
            }
            if (memoryFootprint.disk() > 0) {
                memoryTexts.add(TextFormat.formatMemory(memoryFootprint.disk()) + " of disk");
            }
            out.addItems("", memoryTexts);
        }
    }

    /// Returns the state counts and the elapsed time in one line.
    public static String summaryLine(Census searchCounts) {
        return String.join(", ", describeCounts(searchCounts))
                + ", "
                + TextFormat.formatDuration(searchCounts.elapsed());
    }

    static void addBriefStatistics(Report report, DocumentBuilder out) {
        out.addText(
                summaryLine(report.census()) + "; " + describeCollisionRisk(report.census()) + ".");
        if (!report.goals().isEmpty()) {
            out.addText(
                    "Goals reached: "
                            + String.join(", ", new TreeSet<>(report.goals().keySet()))
                            + ".");
        }
    }

    static void addReductions(Report report, DocumentBuilder out) {
        if (report.census().symbolic().isPresent() && report.search() != report.plan().order()) {
            out.addText(
                    "search %s: It is faster for this model. Use --search breadth-first to count the depth and the generated states."
                            .formatted(report.search().label()));
        }
        var symmetryUse = report.symmetry();
        if (!symmetryUse.equals(SymmetryUse.NONE)) {
            out.addText(
                    "symmetry %s: %s"
                            .formatted(symmetryUse.reduced() ? "on" : "off", symmetryUse.why()));
        }
        if (isSlowedByConstraint(report)) {
            out.addText(
                    "saturation off: A constraint reads several hosts or packets, so the search"
                            + " went level by level, which is slower.");
        }
        var partialOrderUse = report.partialOrder();
        if (!partialOrderUse.equals(PartialOrderUse.NONE)) {
            out.addText(
                    "partial order %s: %s"
                            .formatted(
                                    partialOrderUse.reduced() ? "on" : "off",
                                    partialOrderUse.why()));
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

    private static List<String> describeCounts(Census searchCounts) {
        var countTexts = new ArrayList<String>();
        countTexts.add(formatCount(searchCounts.states(), "distinct state"));
        countTexts.add(
                searchCounts
                        .symbolic()
                        .map(SearchStatistics::describeNodes)
                        .orElse(formatCount(searchCounts.generated()) + " generated"));
        if (searchCounts.queued() > 0) {
            countTexts.add(formatCount(searchCounts.queued()) + " left on the queue");
        }
        if (searchCounts.hasDepth()) {
            countTexts.add("depth " + formatCount(searchCounts.depth()));
        }
        return countTexts;
    }

    private static String describeNodes(Census.Symbolic sets) {
        return sets.search() == Order.HOST_SETS
                ? formatCount(sets.nodes(), "node") + " of host sets"
                : formatCount(sets.nodes(), "diagram node");
    }

    private static String describeCollisionRisk(Census searchCounts) {
        return searchCounts.identity() == Storage.Identity.EXACT
                ? "exact: no fingerprint collisions"
                : "fingerprint collision probability "
                        + TextFormat.formatProbability(searchCounts.collisionProbability());
    }
}
