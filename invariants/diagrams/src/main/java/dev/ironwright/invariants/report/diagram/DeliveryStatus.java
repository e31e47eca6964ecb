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

    private static final int MAX_STEPS = 3;

    /// Returns the remark for the copies of one message, or an empty string if they need none.
    String atSender(List<Route> copies) {
        var parts = new ArrayList<String>();
        var split = arrows(copies, Kind.SPLIT);
        steps("received in", split.stream().filter(it -> !isLost(it)).toList(), parts);
        steps("lost in", split.stream().filter(DeliveryStatus::isLost).toList(), parts);
        var pending = arrows(copies, Kind.PENDING);
        if (pending.size() == copies.size()) {
            parts.add(IN_FLIGHT);
        } else if (!pending.isEmpty()) {
            parts.add(pending.size() + " " + IN_FLIGHT);
        }
        return parts.isEmpty() ? "" : "· " + String.join(", ", parts);
    }

    String atReceiver(Route route) {
        return route.kind() == Kind.SPLIT
                ? "· sent in step " + content.number(route.arrow().sentAt())
                : "";
    }

    private void steps(String outcome, List<Arrow> arrows, List<String> parts) {
        if (!arrows.isEmpty()) {
            var numbers =
                    arrows.stream()
                            .limit(MAX_STEPS)
                            .map(arrow -> content.number(arrow.endsAt()))
                            .collect(Collectors.joining(", "));
            var suffix = arrows.size() > MAX_STEPS ? " and later" : "";
            parts.add(outcome + (arrows.size() == 1 ? " step " : " steps ") + numbers + suffix);
        }
    }

    private static List<Arrow> arrows(List<Route> copies, Kind kind) {
        return copies.stream().filter(it -> it.kind() == kind).map(Route::arrow).toList();
    }

    private static boolean isLost(Arrow arrow) {
        return arrow.fate() == Fate.DROPPED;
    }
}
