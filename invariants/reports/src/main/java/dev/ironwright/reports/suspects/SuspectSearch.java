package dev.ironwright.reports.suspects;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.steps.Watchdog;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.reports.explain.OutcomeLines;
import dev.ironwright.reports.suspects.Suspects.Basis;

/// Runs the stages of one analysis.
final class SuspectSearch {
    private final Instance instance;
    private final Trace trace;
    private final String claimName;
    private final Control control;
    private final Tables tables;
    private final Budget budget;

    SuspectSearch(Instance instance, Trace trace, String claimName, Control control) {
        this.instance = instance;
        this.trace = trace;
        this.claimName = claimName;
        this.control = new Control(control);
        tables = new Tables(instance);
        budget = new Budget(this.control);
    }

    /// The analysis reaches states that the check did not, in which the model may fail or hang. That
    /// must not affect a verdict that is already known, so the model runs on its own thread.
    Suspects run() {
        var task = Watchdog.startDaemon("suspects", this::analyze);
        long stepNanos = Plan.DEFAULT.stepTime().toNanos();
        try {
            return Watchdog.await(
                            task, () -> !control.stopped() && tables.hanging(stepNanos).isEmpty())
                    ? Watchdog.resultOf(task)
                    : Suspects.none(control.stopped() ? Basis.CANCELLED : Basis.UNAVAILABLE);
        } catch (Budget.Ended e) {
            return Suspects.none(e.basis);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Suspects.none(Basis.CANCELLED);
        } catch (MistakeException | OutOfMemoryError _) {
            return Suspects.none(Basis.UNAVAILABLE);
        } catch (RuntimeException | StackOverflowError e) {
            if (tables.stray(e).isEmpty()) {
                throw e;
            }
            return Suspects.none(Basis.UNAVAILABLE);
        } finally {
            control.stop();
        }
    }

    private Suspects analyze() {
        var claim = instance.model().claim(claimName);
        if (claim.isEmpty() || trace.transitions().isEmpty()) {
            return Suspects.none(Basis.UNAVAILABLE);
        }
        var reader = new StepReader(instance, new OutcomeLines(instance.model()));
        var space = new StateSpace(tables, reader, budget);
        var exploration = new Exploration(space, trace, budget);
        var graph = exploration.graph(new Behaviour(tables, claim.get()));
        var candidates = new Candidates(reader, space.labels(), exploration.traceSteps(), budget);
        var ranked =
                new Ranking(graph, exploration.isDeep())
                        .rank(candidates.findSafe(graph)).stream()
                                .limit(Suspects.MAX_COUNT)
                                .map(candidates::suspectOf)
                                .toList();
        var basis = exploration.isComplete() ? Basis.COMPLETE : Basis.PARTIAL;
        return new Suspects(ranked, basis, graph.visitedCount());
    }
}
