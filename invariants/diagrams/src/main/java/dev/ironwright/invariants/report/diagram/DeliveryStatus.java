package dev.ironwright.invariants.report.diagram;

import dev.ironwright.invariants.report.diagram.PacketRoutes.Kind;
import dev.ironwright.invariants.report.diagram.PacketRoutes.Route;
import dev.ironwright.invariants.report.diagram.Sequence.Arrow;
import dev.ironwright.invariants.report.diagram.Sequence.Fate;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Describes the outcome of the packets whose lines do not lead to a step.
record DeliveryStatus(VisibleSequence content) {

    static final String IN_FLIGHT = "in flight";

    private static final int MAX_LISTED_STEPS = 3;

    /// Returns the remark for the copies of one message, or an empty string if they need none.
    String atSender(List<Route> copies) {
        var phrases = new ArrayList<String>();
        var splitArrows = arrowsOfKind(copies, Kind.SPLIT);
        addStepNumbers(
                "received in", splitArrows.stream().filter(it -> !isLost(it)).toList(), phrases);
        addStepNumbers(
                "lost in", splitArrows.stream().filter(DeliveryStatus::isLost).toList(), phrases);
        var pendingArrows = arrowsOfKind(copies, Kind.PENDING);
        if (pendingArrows.size() == copies.size()) {
            phrases.add(IN_FLIGHT);
        } else if (!pendingArrows.isEmpty()) {
            phrases.add(pendingArrows.size() + " " + IN_FLIGHT);
        }
        return phrases.isEmpty() ? "" : "· " + String.join(", ", phrases);
    }

    String atReceiver(Route route) {
        return route.kind() == Kind.SPLIT
                ? "· sent in step " + content.number(route.arrow().sentAt())
                : "";
    }

    private void addStepNumbers(String outcome, List<Arrow> arrows, List<String> phrases) {
        if (!arrows.isEmpty()) {
            var numbers =
                    arrows.stream()
                            .limit(MAX_LISTED_STEPS)
                            .map(arrow -> content.number(arrow.endsAt()))
                            .collect(Collectors.joining(", "));
            var suffix = arrows.size() > MAX_LISTED_STEPS ? " and later" : "";
            phrases.add(outcome + (arrows.size() == 1 ? " step " : " steps ") + numbers + suffix);
        }
    }

    private static List<Arrow> arrowsOfKind(List<Route> copies, Kind kind) {
        return copies.stream().filter(it -> it.kind() == kind).map(Route::arrow).toList();
    }

    private static boolean isLost(Arrow arrow) {
        return arrow.fate() == Fate.DROPPED;
    }
}
