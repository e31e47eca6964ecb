package dev.ironwright.launcher.text;

import static dev.ironwright.reports.TextFormat.formatCount;
import static dev.ironwright.reports.text.LineWrapper.wrap;

import dev.ironwright.invariants.liveness.ProofChainHistory;
import dev.ironwright.invariants.liveness.ProofChainPosition;
import dev.ironwright.operations.check.LivenessDetails;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.reports.text.AnsiStyle;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Shows which link of a liveness proof chain each state of a trace is in, and which step that
/// link waits for.
public record ChainPositionText(Instance instance, AnsiStyle style) {

    /// Returns, for each chain, one line per change of link.
    ///
    /// @param firstStateNumber the display number of the first state
    public List<String> lines(List<ProofChainHistory> chainHistories, int firstStateNumber) {
        var lines = new ArrayList<String>();
        var historiesInChain =
                chainHistories.stream().filter(ChainPositionText::entersChain).toList();
        for (var history : historiesInChain) {
            lines.add(
                    "  "
                            + ModelDescriptions.formatClaimInstance(
                                    history.chainInstance(), instance));
            lines.addAll(lines(history, firstStateNumber));
        }
        int outsideChainCount = chainHistories.size() - historiesInChain.size();
        if (outsideChainCount > 0) {
            lines.add(
                    "  and "
                            + formatCount(outsideChainCount, "tuple")
                            + " for which the trace never enters the chain");
        }
        return lines;
    }

    private static boolean entersChain(ProofChainHistory history) {
        return history.positions().stream()
                .anyMatch(position -> !(position instanceof ProofChainPosition.OutsideChain));
    }

    private List<String> lines(ProofChainHistory history, int firstStateNumber) {
        var lines = new ArrayList<String>();
        var previousPosition = Optional.<ProofChainPosition>empty();
        for (int i = 0; i < history.positions().size(); i++) {
            var position = history.positions().get(i);
            if (!previousPosition.equals(Optional.of(position))) {
                lines.addAll(
                        wrap(
                                "%6s  %s"
                                        .formatted(
                                                firstStateNumber + i, describe(position, history)),
                                "        "));
            }
            previousPosition = Optional.of(position);
        }
        return lines;
    }

    private String describe(ProofChainPosition position, ProofChainHistory history) {
        return switch (position) {
            case ProofChainPosition.OutsideChain() -> "in no link";
            case ProofChainPosition.InLink(var linkIndex, var linkName, var awaitedSteps) ->
                    "link %s of %s: %s; waits for %s"
                            .formatted(
                                    linkIndex + 1,
                                    history.linkNames().size(),
                                    linkName,
                                    LivenessDetails.describeAwaitedStep(awaitedSteps));
            case ProofChainPosition.GoalReached() -> style.styleSuccess("reached");
        };
    }
}
