package dev.ironwright.explorer.partialorder;

import com.google.common.base.Throwables;

import dev.ironwright.explorer.analysis.ReachedValues;
import dev.ironwright.explorer.steps.Watchdog;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Packet;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// The state of partial-order reduction shared by all workers: the hosts' local state graphs
/// and the dependencies derived from them.
///
/// The graphs grow as the search discovers host states and packets. Pruning is sound only if
/// they were complete from the start, so the search is repeated until they stop growing. A step
/// that leaves the known graph is treated as dependent on all others. See `docs/decisions/0017`
/// for the soundness argument.
public final class Reduction {

    private final Tables tables;
    private final Function<LocalGraph, ClaimVisibility> sight;
    private final Effort effort;
    private final KnownLocalSteps knowledge;
    private volatile Known known;
    private long size;
    private boolean learnt;
    private volatile boolean used;

    /// Limits on the dependency analysis for partial-order reduction.
    ///
    /// @param cells the maximum number of action evaluations
    /// @param time the timeout for each round of analysis
    public record Effort(int cells, Duration time) {
        public static final Effort DEFAULT = new Effort(1 << 23, Duration.ofSeconds(60));
    }

    /// A snapshot of the hosts' local state graphs, with the visibility and dependencies
    /// derived from them.
    record Known(LocalGraph graph, Visibility visibility, DependencyCache prospects) {}

    /// Thrown when dependency analysis fails or exceeds its limits, so that the search must run
    /// without partial-order reduction.
    public static final class LearningException extends RuntimeException {
        private static final long serialVersionUID = 1;

        LearningException(String reason) {
            super(reason);
        }
    }

    /// @param sight what the claims look at
    public Reduction(Tables tables, Effort effort, Function<LocalGraph, ClaimVisibility> sight) {
        this.tables = tables;
        this.effort = effort;
        this.sight = sight;
        knowledge = new KnownLocalSteps(tables.instance(), effort.cells);
        known = known(List.of());
    }

    /// Learns what the search has reached.
    ///
    /// @throws LearningException when it is too much
    public void learn() {
        var packets = new ReachedValues(tables).everSent();
        long now = packets.size();
        for (int host = 0; host < tables.hosts(); host++) {
            now += new ReachedValues(tables).everIn(host).size();
        }
        if (now != size) {
            size = now;
            known = known(packets);
            learnt = true;
        }
    }

    /// True when something was learnt since this was asked last.
    public boolean hasLearnt() {
        boolean answer = learnt;
        learnt = false;
        return answer;
    }

    private Known known(List<Packet<?>> packets) {
        var states = new ArrayList<List<Object>>();
        IntStream.range(0, tables.hosts())
                .forEach(host -> states.add(new ReachedValues(tables).everIn(host)));
        var graph = within(() -> knowledge.of(states, packets));
        var visibility = new Visibility(graph, sight.apply(graph));
        return new Known(graph, visibility, new DependencyCache(graph, visibility));
    }

    /// Builds the graphs on a separate thread, because an action may not terminate on an
    /// unreachable input.
    private LocalGraph within(Supplier<LocalGraph> task) {
        try {
            return Watchdog.callWithTimeout("learning", effort.time, task::get)
                    .orElseThrow(() -> new LearningException("the dependency analysis timed out"));
        } catch (ExecutionException e) {
            throw new LearningException(
                    e.getCause() instanceof KnownLocalSteps.TooMuchException tooMuch
                            ? String.valueOf(tooMuch.getMessage())
                            : "the dependency analysis failed: "
                                    + Throwables.getRootCause(e).getClass().getSimpleName());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new LearningException("the dependency analysis was interrupted");
        }
    }

    /// Notes that a step or a packet was left out.
    void use() {
        if (!used) {
            used = true;
        }
    }

    /// True when something was ever left out; otherwise what was explored is everything.
    public boolean used() {
        return used;
    }

    Known known() {
        return known;
    }

    Tables tables() {
        return tables;
    }

    /// For one worker.
    public TransitionSelector chooser() {
        return new TransitionSelector(this);
    }
}
