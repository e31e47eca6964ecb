package dev.ironwright.launcher.text;

import static dev.ironwright.invariants.report.Words.count;
import static dev.ironwright.invariants.report.text.LineWrapper.fold;

import dev.ironwright.invariants.internal.check.LivenessDetails;
import dev.ironwright.invariants.liveness.ChainHistory;
import dev.ironwright.invariants.liveness.ChainPosition;
import dev.ironwright.invariants.report.ModelWords;
import dev.ironwright.invariants.report.text.AnsiStyle;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Shows which link of a liveness proof chain each state of a trace is in, and which step that
/// link waits for.
public record ChainPositionText(Instance instance, AnsiStyle style) {

    /// Returns, for each chain, one line per change of link.
    ///
    /// @param firstStateNumber the display number of the first state
    public List<String> lines(List<ChainHistory> histories, int firstStateNumber) {
        var lines = new ArrayList<String>();
        var historiesInChain = histories.stream().filter(ChainPositionText::entersChain).toList();
        for (var history : historiesInChain) {
            lines.add("  " + ModelWords.tuple(history.tuple(), instance));
            lines.addAll(lines(history, firstStateNumber));
        }
        int outsideChainCount = histories.size() - historiesInChain.size();
        if (outsideChainCount > 0) {
            lines.add(
                    "  and "
                            + count(outsideChainCount, "tuple")
                            + " for which the trace never enters the chain");
        }
        return lines;
    }

    private static boolean entersChain(ChainHistory history) {
        return history.states().stream()
                .anyMatch(position -> !(position instanceof ChainPosition.Outside));
    }

    private List<String> lines(ChainHistory history, int firstStateNumber) {
        var lines = new ArrayList<String>();
        var previousPosition = Optional.<ChainPosition>empty();
        for (int i = 0; i < history.states().size(); i++) {
            var position = history.states().get(i);
            if (!previousPosition.equals(Optional.of(position))) {
                lines.addAll(
                        fold(
                                "%6d  %s"
                                        .formatted(
                                                firstStateNumber + i, describe(position, history)),
                                "        "));
            }
            previousPosition = Optional.of(position);
        }
        return lines;
    }

    private String describe(ChainPosition position, ChainHistory history) {
        return switch (position) {
            case ChainPosition.Outside() -> "in no link";
            case ChainPosition.InLink(var link, var name, var awaitedSteps) ->
                    "link %d of %d: %s; waits for %s"
                            .formatted(
                                    link + 1,
                                    history.links().size(),
                                    name,
                                    LivenessDetails.awaited(awaitedSteps));
            case ChainPosition.Reached() -> style.good("reached");
        };
    }
}
