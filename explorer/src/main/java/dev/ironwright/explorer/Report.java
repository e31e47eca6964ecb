package dev.ironwright.explorer;

import dev.ironwright.protocols.model.Cell;
import dev.ironwright.protocols.model.Instance;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/// The result of model checking: the verdict, statistics and coverage.
///
/// ```java
/// if (report.verdict() instanceof Verdict.Violated violated) {
///     IO.println(violated.property() + " fails in " + violated.trace().last());
/// }
/// ```
///
/// @param reached the coverage, goals and transitions that the search reached
/// @param manner the reductions used, and supplementary results
public record Report(
        Instance instance,
        Plan plan,
        Verdict verdict,
        Census census,
        Reached reached,
        Manner manner) {

    /// The coverage, goals and host transitions that a search reached.
    ///
    /// @param goals a trace to each reached goal, by name
    /// @param cells the inputs and outcome of every evaluated action; read lazily, so the
    ///   report keeps the transition tables in memory
    /// @param crashes the outcome of every reached crash; also read lazily
    public record Reached(
            Coverage coverage,
            Map<String, Trace> goals,
            Iterable<Cell> cells,
            Iterable<HostCrash> crashes) {}

    /// The reductions that a search used, and its supplementary results.
    ///
    /// @param symmetry whether symmetry reduction was used
    /// @param partialOrder whether partial-order reduction was used
    /// @param remarks the supplementary results
    public record Manner(SymmetryUse symmetry, PartialOrderUse partialOrder, Remarks remarks) {

        /// An unreduced search without supplementary results.
        public static final Manner WHOLE =
                new Manner(SymmetryUse.NONE, PartialOrderUse.NONE, Remarks.NONE);
    }

    public Coverage coverage() {
        return reached.coverage;
    }

    /// Returns a trace to each reached goal, by name.
    public Map<String, Trace> goals() {
        return reached.goals;
    }

    /// Returns the inputs and outcome of every evaluated action.
    public Iterable<Cell> cells() {
        return reached.cells;
    }

    /// Returns the outcome of every reached crash.
    public Iterable<HostCrash> crashes() {
        return reached.crashes;
    }

    public SymmetryUse symmetry() {
        return manner.symmetry;
    }

    public PartialOrderUse partialOrder() {
        return manner.partialOrder;
    }

    public Remarks remarks() {
        return manner.remarks;
    }

    /// Returns the names of the model's liveness claims that were not checked. The verdict says
    /// nothing about them, even if it is [Verdict.Holds].
    public List<String> uncheckedClaims() {
        return manner.remarks.uncheckedClaims();
    }

    /// Returns true if every state within the bounds was explored. After a safety violation,
    /// this requires [Plan#keepsGoing].
    public boolean exploredAll() {
        return switch (verdict) {
            case Verdict.Holds _, Verdict.Unreached _, Verdict.BrokenLink _ -> true;
            case Verdict.NotLive _ ->
                    !manner.remarks.foundAtRandom() && manner.remarks.exploredAllStates(verdict);
            case Verdict.HoldsWithin boundedVerdict ->
                    boundedVerdict.limit() == Verdict.Limit.UNSUPPORTED;
            case Verdict.Failed _ -> false;
            case Verdict.Violated _, Verdict.Deadlock _ ->
                    plan.keepsGoing() && manner.remarks.exploredAllStates(verdict);
        };
    }

    /// Returns true if the search guarantees that its counterexample, if any, is a shortest one.
    public boolean findsShortest() {
        return !manner.remarks.foundAtRandom()
                && census.symbolic().map(Census.Symbolic::breadthFirst).orElse(search().shortest());
    }

    /// Returns the search that produced the result, which may have been [selected][Plan#selectsSets].
    public Order search() {
        return census.symbolic()
                .map(Census.Symbolic::search)
                .orElse(plan.order() == Order.HOST_SETS ? Order.BREADTH_FIRST : plan.order());
    }

    /// Returns a copy with the given symmetry reduction status.
    public Report withSymmetry(SymmetryUse symmetryUse) {
        var newReductionInfo = new Manner(symmetryUse, manner.partialOrder, manner.remarks);
        return new Report(instance, plan, verdict, census, reached, newReductionInfo);
    }

    /// Returns a copy with the given verdict.
    public Report withVerdict(Verdict newVerdict) {
        return new Report(instance, plan, newVerdict, census, reached, manner);
    }

    /// Returns a copy whose elapsed time includes later work, such as checking liveness.
    public Report withAddedTime(Duration addedTime) {
        var newCensus = census.withElapsed(census.elapsed().plus(addedTime));
        return new Report(instance, plan, verdict, newCensus, reached, manner);
    }

    /// Returns a copy with the given remarks.
    public Report withRemarks(Remarks newRemarks) {
        var newReductionInfo = new Manner(manner.symmetry, manner.partialOrder, newRemarks);
        return new Report(instance, plan, verdict, census, reached, newReductionInfo);
    }

    /// Returns a copy with the given partial-order reduction status.
    public Report withPartialOrder(PartialOrderUse partialOrderUse) {
        var newReductionInfo = new Manner(manner.symmetry, partialOrderUse, manner.remarks);
        return new Report(instance, plan, verdict, census, reached, newReductionInfo);
    }

    /// Returns a copy with the given size estimate.
    public Report withForecast(Forecast newForecast) {
        var remarks = manner.remarks.withForecast(newForecast);
        var newReductionInfo = new Manner(manner.symmetry, manner.partialOrder, remarks);
        return new Report(instance, plan, verdict, census, reached, newReductionInfo);
    }

    /// Returns a copy with the given plan.
    public Report withPlan(Plan newPlan) {
        return new Report(instance, newPlan, verdict, census, reached, manner);
    }
}
