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
    /// @throws LivenessLimits.Cut if a limit is reached
    List<ChainReport> of(ClaimType type) {
        return new FixedTuples(graph.tables())
                .of(type, ChainRanks::new).stream().map(this::report).toList();
    }

    private ChainReport report(FixedTuple tuple) {
        var first = tuple.at(graph.tables().initial().getFirst());
        var links = ((Chain) first).links();
        var ranks = ranks(tuple);
        var reports = new ArrayList<LinkReport>();
        for (int i = 0; i < links.size(); i++) {
            reports.add(report(links, i, ranks));
        }
        return new ChainReport(first, reports);
    }

    private int[] ranks(FixedTuple tuple) {
        var ranks = new int[graph.size()];
        var state = new int[graph.tables().width()];
        for (int number = 0; number < ranks.length; number++) {
            graph.load(number, state);
            ranks[number] = tuple.answer(state) - 1;
        }
        return ranks;
    }

    private LinkReport report(List<Link> links, int linkIndex, int[] ranks) {
        var link = links.get(linkIndex);
        var names = links.stream().map(Link::name).toList();
        var found = new LinkFlaws(graph, fairness, names, ranks).of(linkIndex, link.helper());
        return new LinkReport(
                link.name(),
                HelpfulSteps.text(link.helper()),
                HelpfulSteps.fairness(link.helper(), fairness).map(HelpfulSteps::text),
                found.timing(),
                found.states(),
                found.flaws());
    }
}
