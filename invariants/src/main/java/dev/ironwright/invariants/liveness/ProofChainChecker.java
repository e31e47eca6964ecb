package dev.ironwright.invariants.liveness;

import dev.ironwright.invariants.FixedTuple;
import dev.ironwright.invariants.FixedTuples;
import dev.ironwright.protocols.Chain;
import dev.ironwright.protocols.Fairness;
import dev.ironwright.protocols.Link;
import dev.ironwright.protocols.model.ClaimType;

import java.util.ArrayList;
import java.util.List;

/// Checks each link of a liveness proof chain against the three premises of TLA's WF1 rule, on
/// all transitions of the state graph.
final class ProofChainChecker {

    private final StateGraph stateGraph;
    private final List<Fairness> fairnessAssumptions;

    ProofChainChecker(StateGraph stateGraph, List<Fairness> fairnessAssumptions) {
        this.stateGraph = stateGraph;
        this.fairnessAssumptions = fairnessAssumptions;
    }

    /// Checks a chain, and returns a report for each binding of its variables.
    ///
    /// @throws LivenessLimits.LimitReachedException if a limit is reached
    List<ProofChainReport> checkChain(ClaimType chainType) {
        return new FixedTuples(stateGraph.transitionTables())
                .of(chainType, ProofChainRanker::new).stream().map(this::checkBinding).toList();
    }

    private ProofChainReport checkBinding(FixedTuple boundChain) {
        var initialChain = boundChain.at(stateGraph.transitionTables().initial().getFirst());
        var proofLinks = ((Chain) initialChain).links();
        var rankByState = computeRankByState(boundChain);
        var linkReports = new ArrayList<ProofLinkReport>();
        for (int i = 0; i < proofLinks.size(); i++) {
            linkReports.add(checkLink(proofLinks, i, rankByState));
        }
        return new ProofChainReport(initialChain, linkReports);
    }

    private int[] computeRankByState(FixedTuple boundChain) {
        var rankByState = new int[stateGraph.size()];
        var state = new int[stateGraph.transitionTables().width()];
        for (int stateIndex = 0; stateIndex < rankByState.length; stateIndex++) {
            stateGraph.loadState(stateIndex, state);
            rankByState[stateIndex] = boundChain.answer(state) - 1;
        }
        return rankByState;
    }

    private ProofLinkReport checkLink(List<Link> proofLinks, int linkIndex, int[] rankByState) {
        var proofLink = proofLinks.get(linkIndex);
        var linkNames = proofLinks.stream().map(Link::name).toList();
        var linkFindings =
                new ProofLinkChecker(stateGraph, fairnessAssumptions, linkNames, rankByState)
                        .checkLink(linkIndex, proofLink.helper());
        return new ProofLinkReport(
                proofLink.name(),
                HelpfulSteps.describe(proofLink.helper()),
                HelpfulSteps.strongestCoveringFairness(proofLink.helper(), fairnessAssumptions)
                        .map(HelpfulSteps::describe),
                linkFindings.timeDependence(),
                linkFindings.stateCount(),
                linkFindings.flaws());
    }
}
