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
    /// @param first the display number of the first state
    public List<String> lines(List<ChainHistory> histories, int first) {
        var lines = new ArrayList<String>();
        var entered = histories.stream().filter(ChainPositionText::entersChain).toList();
        for (var history : entered) {
            lines.add("  " + ModelWords.tuple(history.tuple(), instance));
            lines.addAll(lines(history, first));
        }
        int others = histories.size() - entered.size();
        if (others > 0) {
            lines.add(
                    "  and "
                            + count(others, "tuple")
                            + " for which the trace never enters the chain");
        }
        return lines;
    }

    private static boolean entersChain(ChainHistory history) {
        return history.states().stream()
                .anyMatch(position -> !(position instanceof ChainPosition.Outside));
    }

    private List<String> lines(ChainHistory history, int first) {
        var lines = new ArrayList<String>();
        var previous = Optional.<ChainPosition>empty();
        for (int i = 0; i < history.states().size(); i++) {
            var position = history.states().get(i);
            if (!previous.equals(Optional.of(position))) {
                lines.addAll(
                        fold(
                                "%6d  %s".formatted(first + i, describe(position, history)),
                                "        "));
            }
            previous = Optional.of(position);
        }
        return lines;
    }

    private String describe(ChainPosition position, ChainHistory history) {
        return switch (position) {
            case ChainPosition.Outside() -> "in no link";
            case ChainPosition.InLink(var link, var name, var waiting) ->
                    "link %d of %d: %s; waits for %s"
                            .formatted(
                                    link + 1,
                                    history.links().size(),
                                    name,
                                    LivenessDetails.awaited(waiting));
            case ChainPosition.Reached() -> style.good("reached");
        };
    }
}
