package dev.ironwright.invariants.liveness;

import dev.ironwright.invariants.liveness.ProofLinkReport.Flaw;
import dev.ironwright.invariants.liveness.ProofLinkReport.FlawKind;
import dev.ironwright.protocols.Fairness;
import dev.ironwright.protocols.Link.Helper;
import dev.ironwright.protocols.Link.Helper.Pass;

import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/// Finds the proof obligations that a link of a liveness proof chain violates, with the
/// shallowest counterexample for each.
final class ProofLinkChecker {

    private final StateGraph stateGraph;
    private final List<Fairness> fairnessAssumptions;
    private final List<String> linkNames;
    private final int[] rankByState;
    private final SuccessorBuffer successorBuffer;
    private final LassoTraceBuilder traceBuilder;
    private final Map<FlawKind, Flaw> flawsByKind = new EnumMap<>(FlawKind.class);

    /// @param linkNames the names of the links
    /// @param rankByState the rank of each state in the chain
    ProofLinkChecker(
            StateGraph stateGraph,
            List<Fairness> fairnessAssumptions,
            List<String> linkNames,
            int[] rankByState) {
        this.stateGraph = stateGraph;
        this.fairnessAssumptions = fairnessAssumptions;
        this.linkNames = List.copyOf(linkNames);
        this.rankByState = rankByState;
        successorBuffer = new SuccessorBuffer(stateGraph);
        traceBuilder =
                new LassoTraceBuilder(
                        stateGraph,
                        new SuccessorBuffer(stateGraph),
                        new FairnessConditions(fairnessAssumptions));
    }

    /// The number of states that satisfy a proof chain's link, and the link's failed
    /// obligations.
    ///
    /// @param timeDependence how the link depends on clocks, if it does
    record LinkFindings(int stateCount, Optional<String> timeDependence, List<Flaw> flaws) {}

    LinkFindings checkLink(int linkIndex, Helper helpfulStep) {
        int stateCount = 0;
        var disabledStates = new BitSet();
        for (int stateIndex = 0; stateIndex < rankByState.length; stateIndex++) {
            if (rankByState[stateIndex] == linkIndex) {
                stateCount++;
                if (!checkSuccessors(stateIndex, linkIndex, helpfulStep)) {
                    disabledStates.set(stateIndex);
                }
            }
        }
        if (stateCount > 0) {
            checkFairness(disabledStates, helpfulStep, firstStateInLink(linkIndex));
        }
        var timeDependence =
                helpfulStep instanceof Pass tickBound
                        ? checkTickBound(linkIndex, tickBound)
                        : HelpfulSteps.timeDependenceReason(helpfulStep);
        return new LinkFindings(stateCount, timeDependence, List.copyOf(flawsByKind.values()));
    }

    private int firstStateInLink(int linkIndex) {
        int stateIndex = 0;
        while (rankByState[stateIndex] != linkIndex) {
            stateIndex++;
        }
        return stateIndex;
    }

    /// Checks the transitions from a state against Lamport's WF1 rule for leads-to step
    /// `linkIndex` of a liveness proof, and records any violation. Returns true if
    /// `helpfulStep`, the action that must make progress, is enabled in the state.
    private boolean checkSuccessors(int stateIndex, int linkIndex, Helper helpfulStep) {
        boolean isHelpfulStepEnabled = false;
        int successorCount = successorBuffer.loadSuccessors(stateIndex);
        for (int successorIndex = 0; successorIndex < successorCount; successorIndex++) {
            int targetIndex = successorBuffer.targetIndex(successorIndex);
            boolean isHelpful =
                    HelpfulSteps.isHelpfulStep(helpfulStep, successorBuffer.event(successorIndex));
            isHelpfulStepEnabled |= isHelpful;
            if (targetIndex >= 0) {
                boolean mustAdvance = isHelpful && !(helpfulStep instanceof Pass);
                checkEdge(
                        new StateGraphEdge(
                                stateIndex, successorBuffer.event(successorIndex), targetIndex),
                        linkIndex,
                        mustAdvance);
            }
        }
        return isHelpfulStepEnabled;
    }

    private void checkEdge(StateGraphEdge edge, int linkIndex, boolean mustAdvance) {
        int targetRank = rankByState[edge.targetIndex()];
        if (targetRank == ProofChainRanker.OUTSIDE_CHAIN) {
            addFlaw(
                    FlawKind.GAP,
                    "a step leads to a state that satisfies neither a link nor the conclusion",
                    edge);
        } else if (targetRank < linkIndex) {
            addFlaw(
                    FlawKind.BACK,
                    "a step leads back to link “" + linkNames.get(targetRank) + "”",
                    edge);
        } else if (mustAdvance && targetRank == linkIndex) {
            addFlaw(FlawKind.NO_HELP, "its helpful step does not advance to a later link", edge);
        }
    }

    private void addFlaw(FlawKind flawKind, String description, StateGraphEdge edge) {
        if (!flawsByKind.containsKey(flawKind)) {
            var trace =
                    traceBuilder.buildTrace(stateGraph.pathTo(edge.sourceIndex()), List.of(edge));
            flawsByKind.put(flawKind, new Flaw(flawKind, description, trace, Optional.empty()));
        }
    }

    private void addFlaw(FlawKind flawKind, String description, int stateIndex) {
        var trace = traceBuilder.buildTrace(stateGraph.pathTo(stateIndex), List.of());
        flawsByKind.put(flawKind, new Flaw(flawKind, description, trace, Optional.empty()));
    }

    private void checkFairness(BitSet disabledStates, Helper helpfulStep, int exampleStateIndex) {
        var coveringFairness =
                HelpfulSteps.strongestCoveringFairness(helpfulStep, fairnessAssumptions);
        if (coveringFairness.isEmpty()) {
            addFlaw(
                    FlawKind.UNFAIR,
                    "no fairness assumption covers its helpful step",
                    exampleStateIndex);
        } else if (!HelpfulSteps.isStrong(coveringFairness.get())) {
            disabledStates.stream()
                    .limit(1)
                    .forEach(stateIndex ->
                            addFlaw(
                                    FlawKind.DISABLED,
                                    describeDisabledStep(helpfulStep, stateIndex),
                                    stateIndex));
        } else {
            checkStarvation(disabledStates);
        }
    }

    private String describeDisabledStep(Helper helpfulStep, int stateIndex) {
        var helpfulStepStutters = new AtomicBoolean();
        successorBuffer.forEachStutteringStep(
                stateIndex,
                event ->
                        helpfulStepStutters.compareAndSet(
                                false, HelpfulSteps.isHelpfulStep(helpfulStep, event)));
        return helpfulStepStutters.get()
                ? "its helpful step leaves the state unchanged"
                : "its helpful step is disabled in a state of the link";
    }

    private Optional<String> checkTickBound(int linkIndex, Pass tickBound) {
        var longestStay =
                new LinkTickCounter(stateGraph, successorBuffer, rankByState, tickBound.clock())
                        .longestStayIn(linkIndex);
        longestStay
                .filter(stay -> stay.tickCount() > tickBound.ticks())
                .ifPresent(stay -> {
                    var trace =
                            traceBuilder.buildTrace(stay.pathStates(), List.of(stay.lastEdge()));
                    var description =
                            formatTickCount(stay.tickCount())
                                    + " can pass in this link, which exceeds its bound";
                    flawsByKind.put(
                            FlawKind.LATE,
                            new Flaw(FlawKind.LATE, description, trace, Optional.empty()));
                });
        return HelpfulSteps.timeDependenceReason(tickBound)
                .map(timingReason ->
                        longestStay
                                .map(it ->
                                        "%s (at most %s)"
                                                .formatted(
                                                        timingReason,
                                                        formatTickCount(it.tickCount())))
                                .orElse(timingReason));
    }

    private static String formatTickCount(int tickCount) {
        return tickCount == 1 ? "1 tick" : tickCount + " ticks";
    }

    /// Records a flaw in the liveness proof if a fair behaviour can stay in `disabledStates`
    /// forever. These are the states in which the action that must make progress is disabled.
    /// Strong fairness allows that action to be disabled only temporarily.
    private void checkStarvation(BitSet disabledStates) {
        new LassoSearch(stateGraph, fairnessAssumptions)
                .findLasso(new ViolationPattern(disabledStates, disabledStates, disabledStates))
                .ifPresent(counterexample ->
                        flawsByKind.put(
                                FlawKind.STARVED,
                                new Flaw(
                                        FlawKind.STARVED,
                                        "a fair behaviour never enables its helpful step",
                                        counterexample.lasso().trace(),
                                        Optional.of(counterexample.lasso()))));
    }
}
