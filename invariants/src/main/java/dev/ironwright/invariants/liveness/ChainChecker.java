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
final class ChainChecker {

    private final StateGraph graph;
    private final List<Fairness> fairness;

    ChainChecker(StateGraph graph, List<Fairness> fairness) {
        this.graph = graph;
        this.fairness = fairness;
    }

    /// Checks a chain, and returns a report for each binding of its variables.
    ///
    /// @throws LivenessLimits.LimitReached if a limit is reached
    List<ChainReport> of(ClaimType type) {
        return new FixedTuples(graph.tables())
                .of(type, ChainRanks::new).stream().map(this::report).toList();
    }

    private ChainReport report(FixedTuple boundChain) {
        var initialChain = boundChain.at(graph.tables().initial().getFirst());
        var links = ((Chain) initialChain).links();
        var ranks = ranks(boundChain);
        var reports = new ArrayList<LinkReport>();
        for (int i = 0; i < links.size(); i++) {
            reports.add(report(links, i, ranks));
        }
        return new ChainReport(initialChain, reports);
    }

    private int[] ranks(FixedTuple boundChain) {
        var ranks = new int[graph.size()];
        var state = new int[graph.tables().width()];
        for (int stateIndex = 0; stateIndex < ranks.length; stateIndex++) {
            graph.load(stateIndex, state);
            ranks[stateIndex] = boundChain.answer(state) - 1;
        }
        return ranks;
    }

    private LinkReport report(List<Link> links, int linkIndex, int[] ranks) {
        var link = links.get(linkIndex);
        var names = links.stream().map(Link::name).toList();
        var linkFindings =
                new LinkFlaws(graph, fairness, names, ranks).of(linkIndex, link.helper());
        return new LinkReport(
                link.name(),
                HelpfulSteps.text(link.helper()),
                HelpfulSteps.fairness(link.helper(), fairness).map(HelpfulSteps::text),
                linkFindings.timing(),
                linkFindings.states(),
                linkFindings.flaws());
    }
}
