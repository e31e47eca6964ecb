package dev.ironwright.invariants.liveness;

import com.google.common.collect.Lists;

import dev.ironwright.explorer.search.WorkerPool;
import dev.ironwright.invariants.FixedTuple;
import dev.ironwright.invariants.FixedTuples;
import dev.ironwright.protocols.AlwaysEventually;
import dev.ironwright.protocols.Chain;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.EventuallyAlways;
import dev.ironwright.protocols.Fairness;
import dev.ironwright.protocols.LeadsTo;
import dev.ironwright.protocols.Link;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Component;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/// Decides a liveness claim by searching the complete state graph for a fair lasso, in parallel
/// for each binding of the claim's variables.
final class LassoDecider {

    private static final int FROM = 1;
    private static final int TO = 2;

    private final StateGraph graph;
    private final FixedTuples tuples;

    LassoDecider(StateGraph graph) {
        this.graph = graph;
        tuples = new FixedTuples(graph.tables());
    }

    /// Decides a claim.
    ///
    /// @param fairness what is taken for granted
    /// @throws LivenessLimits.Cut if a limit is reached
    ClaimResult decide(ClaimType type, List<Fairness> fairness) {
        var all = tuples.of(type, () -> LassoDecider::ask);
        var notes = new ArrayList<String>();
        boolean begins = false;
        var plan = graph.watch().plan();
        try (var threads = new WorkerPool(graph.tables(), plan, () -> {})) {
            for (var some : Lists.partition(all, plan.workers())) {
                var tasks =
                        some.stream()
                                .<Callable<Search>>map(each -> () -> search(type, each, fairness))
                                .toList();
                for (var search : threads.all(tasks)) {
                    begins |= search.begins;
                    if (search.lasso.isPresent()) {
                        return evaded(type, search.tuple, search.lasso.get(), all.size());
                    }
                }
            }
        }
        if (all.isEmpty()) {
            notes.add("holds vacuously: it quantifies over an empty set");
        } else if (!begins) {
            notes.add("holds trivially: its premise is never true while its conclusion is false");
        }
        return new ClaimResult(type.name(), new LivenessVerdict.Holds(), all.size(), notes);
    }

    /// Returns the states in which the claim would change its value after the last tick.
    BitSet awaitingTime(ClaimType type) {
        var last = graph.truncations().lastTick();
        boolean readsClocks =
                type.components().stream()
                        .anyMatch(it ->
                                it instanceof Component.TheEnvironment
                                        || it instanceof Component.Abstraction);
        return last.isPresent() && readsClocks
                ? new LaterTicks(graph, last.getAsInt())
                        .changing(tuples.of(type, () -> LassoDecider::ask))
                : new BitSet();
    }

    /// The result of the lasso search for one binding of a claim's variables.
    ///
    /// @param begins whether the claim has a pending obligation in any state
    private record Search(FixedTuple tuple, boolean begins, Optional<LassoSearch.Found> lasso) {}

    private Search search(ClaimType type, FixedTuple tuple, List<Fairness> fairness) {
        var pattern = evasion(type, tuple);
        boolean begins = !pattern.from().isEmpty() && !pattern.visiting().isEmpty();
        return new Search(tuple, begins, new LassoSearch(graph, fairness).find(pattern));
    }

    private ClaimResult evaded(ClaimType type, FixedTuple tuple, LassoSearch.Found lasso, int of) {
        var claim = tuple.at(graph.state(lasso.state()));
        return new ClaimResult(
                type.name(), new LivenessVerdict.Evaded(claim, lasso.lasso()), of, List.of());
    }

    /// The bits of what a claim says of one state.
    private static int ask(Claim claim, boolean present) {
        return switch ((Temporal) claim) {
            case LeadsTo c -> (present && c.from() ? FROM : 0) | (c.to() ? TO : 0);
            case AlwaysEventually c -> FROM | (c.holds() ? TO : 0);
            case EventuallyAlways c -> FROM | (c.holds() ? TO : 0);
            case Chain c -> (present && inLink(c) ? FROM : 0) | (c.reached() ? TO : 0);
        };
    }

    private static boolean inLink(Chain chain) {
        return chain.links().stream().anyMatch(Link::in);
    }

    private ViolationPattern evasion(ClaimType type, FixedTuple tuple) {
        boolean settles = type.is(EventuallyAlways.class);
        var from = new BitSet(graph.size());
        var missing = new BitSet(graph.size());
        var state = new int[graph.tables().width()];
        for (int number = 0; number < graph.size(); number++) {
            graph.load(number, state);
            int answer = tuple.answer(state);
            boolean reached = (answer & TO) != 0;
            missing.set(number, !reached);
            from.set(number, (answer & FROM) != 0 && !reached);
        }
        if (!settles) {
            return new ViolationPattern(from, missing, missing);
        }
        var everywhere = new BitSet(graph.size());
        everywhere.set(0, graph.size());
        return new ViolationPattern(everywhere, everywhere, missing);
    }
}
