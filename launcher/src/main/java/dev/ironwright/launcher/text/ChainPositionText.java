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
public record ChainPositionText(Instance instance, AnsiStyle ink) {

    /// Returns, for each chain, one line per change of link.
    ///
    /// @param first the display number of the first state
    public List<String> lines(List<ChainHistory> courses, int first) {
        var lines = new ArrayList<String>();
        var concerned = courses.stream().filter(ChainPositionText::isConcerned).toList();
        for (var history : concerned) {
            lines.add("  " + ModelWords.tuple(history.tuple(), instance));
            lines.addAll(lines(history, first));
        }
        int others = courses.size() - concerned.size();
        if (others > 0) {
            lines.add(
                    "  and "
                            + count(others, "tuple")
                            + " for which the trace never enters the chain");
        }
        return lines;
    }

    private static boolean isConcerned(ChainHistory history) {
        return history.states().stream()
                .anyMatch(position -> !(position instanceof ChainPosition.Outside));
    }

    private List<String> lines(ChainHistory history, int first) {
        var lines = new ArrayList<String>();
        var before = Optional.<ChainPosition>empty();
        for (int i = 0; i < history.states().size(); i++) {
            var now = history.states().get(i);
            if (!before.equals(Optional.of(now))) {
                lines.addAll(fold("%6d  %s".formatted(first + i, words(now, history)), "        "));
            }
            before = Optional.of(now);
        }
        return lines;
    }

    private String words(ChainPosition position, ChainHistory history) {
        return switch (position) {
            case ChainPosition.Outside() -> "in no link";
            case ChainPosition.InLink(var link, var name, var waiting) ->
                    "link %d of %d: %s; waits for %s"
                            .formatted(
                                    link + 1,
                                    history.links().size(),
                                    name,
                                    LivenessDetails.awaited(waiting));
            case ChainPosition.Reached() -> ink.good("reached");
        };
    }
}
