package dev.ironwright.explorer.internal.algorithm;

import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Storage;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.direct.SlotInterningPolicy;
import dev.ironwright.explorer.equivalence.SlowPath;
import dev.ironwright.explorer.ids.FastValueHasher;
import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.protocols.Capacity;
import dev.ironwright.protocols.model.Mistake;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Explains why a finished search cached the steps of values that rarely repeat.
///
/// @param isPartialOrderReduced whether the search used partial-order reduction
record SlowPathFinder(SearchContext context, boolean isPartialOrderReduced) {
    /// The number of values of one slot from which on their cached steps are expensive.
    private static final int MANY_VALUES = 20_000;

    /// The same for a search that ran out of memory.
    private static final int MANY_VALUES_FOR_FULL_MEMORY = 4_000;

    /// Returns the causes, or none if they had little effect or the user must first fix an error.
    List<SlowPath> find(Verdict verdict, long stateCount) {
        var tables = context.transitionTables();
        if (verdict instanceof Verdict.Failed
                || verdict.counterexample().isPresent()
                || !tables.optimizations().enabled()) {
            return List.of();
        }
        boolean isMemoryFull =
                verdict instanceof Verdict.HoldsWithin it && it.limit() == Verdict.Limit.MEMORY;
        int manyValues = isMemoryFull ? MANY_VALUES_FOR_FULL_MEMORY : MANY_VALUES;
        var causes = new LinkedHashSet<SlowPath>();
        for (int slot = 0; slot <= tables.sharedSlot(); slot++) {
            if (tables.values(slot).size() >= manyValues
                    && SlotInterningPolicy.rarelyRepeats(tables, slot, stateCount)) {
                causeInValues(slot).ifPresent(causes::add);
                causeInSetup(slot).ifPresent(causes::add);
                causeInOptions().ifPresent(causes::add);
            }
        }
        return List.copyOf(causes);
    }

    private Optional<SlowPath> causeInValues(int slot) {
        var tables = context.transitionTables();
        var hasher = new FastValueHasher(tables.equivalence());
        var values = tables.values(slot);
        return IntStream.range(0, values.size())
                .mapToObj(id -> hasher.rejectionOf(values.value(id)))
                .flatMap(Optional::stream)
                .findFirst()
                .map(rejection -> rejection.explain(tables.equivalence()));
    }

    private Optional<SlowPath> causeInSetup(int slot) {
        var tables = context.transitionTables();
        var setup = tables.instance().setup();
        var site = Optional.of(Mistake.Site.of(tables.instance().model().type(), "setup"));
        if (Capacity.of(setup).isPresent()) {
            return Optional.of(
                    new SlowPath(
                            site,
                            "the channels have a capacity",
                            "Bound the packets with a constraint instead, if that suits the"
                                    + " model."));
        }
        if (tables.rowSources().stream().anyMatch(it -> it.input() == null && it.reads(slot))) {
            return Optional.of(
                    new SlowPath(
                            site,
                            "hosts can crash",
                            "Check the largest bounds without crashes, and crashes at smaller"
                                    + " bounds."));
        }
        boolean receivesPackets =
                slot < tables.hosts()
                        || IntStream.range(0, tables.hosts())
                                .anyMatch(tables.rowTable().receiverKeys()::readsShared);
        if (receivesPackets && setup.network().loses() && !tables.hasEnvironment()) {
            return Optional.of(
                    new SlowPath(
                            site,
                            "the network loses packets",
                            "Check the largest bounds without losses, and losses at smaller"
                                    + " bounds."));
        }
        return Optional.empty();
    }

    private Optional<SlowPath> causeInOptions() {
        var storage = context.plan().storage();
        if (storage.checkpoints().isPresent()) {
            return option("checkpoints");
        }
        if (storage.identity() == Storage.Identity.EXACT) {
            return option("exact state comparison");
        }
        if (context.plan().order() != Order.BREADTH_FIRST) {
            return Optional.of(
                    new SlowPath("the search is depth-first", "Try a breadth-first search."));
        }
        if (isPartialOrderReduced) {
            return option("partial-order reduction");
        }
        return context.plan().symmetry() != Plan.Symmetry.OFF
                        && !context.claimMonitor().supportsDirect()
                ? Optional.of(
                        new SlowPath(
                                "the search checks a refinement under symmetry reduction",
                                "Check the refinement separately from the other claims."))
                : Optional.empty();
    }

    private static Optional<SlowPath> option(String name) {
        return Optional.of(
                new SlowPath("the search uses " + name, "Try a search without that option."));
    }
}
