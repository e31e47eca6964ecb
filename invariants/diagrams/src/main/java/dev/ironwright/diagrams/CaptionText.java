package dev.ironwright.diagrams;

import com.google.common.collect.Multimaps;

import dev.ironwright.diagrams.PacketRoutes.Route;

import java.util.List;
import java.util.stream.Collectors;

/// The wording of a line in a sequence diagram.
///
/// @param remark the delivery status, or an empty string
/// @param details the complete messages and their statuses
record CaptionText(String label, String remark, String details) {
    private static final int MAX_NAMED_MESSAGES = 2;

    /// Returns the text at the sending step.
    static CaptionText atSender(List<Route> routes, DeliveryStatus status, boolean isExport) {
        var messages = Multimaps.index(routes, it -> it.arrow().label());
        var details =
                messages.keySet().stream()
                        .map(it -> detailsAtSender(messages.get(it), status))
                        .collect(Collectors.joining("\n"));
        var labels =
                messages.keySet().stream()
                        .map(it -> messages.get(it).getFirst().arrow().shortLabel())
                        .toList();
        var label =
                labels.size() > MAX_NAMED_MESSAGES
                        ? labels.getFirst() + " and " + (labels.size() - 1) + " more"
                        : String.join("; ", labels);
        // A printed diagram has no tooltips, so it keeps a reason that all copies share.
        boolean showsReason =
                isExport
                        && routes.stream().map(it -> it.arrow().statusText()).distinct().count()
                                == 1;
        if (showsReason) {
            return new CaptionText(label, status.remarkAtSender(routes), details);
        }
        // In a pane, the line of a partition or a grey lifeline already reports the fault.
        boolean repeatsFault =
                !isExport && routes.stream().anyMatch(it -> it.arrow().status().isFault());
        return new CaptionText(
                label, repeatsFault ? "" : status.briefRemarkAtSender(routes), details);
    }

    /// Returns one complete message, and the status of its copies.
    static String detailsAtSender(List<Route> routes, DeliveryStatus status) {
        return (routes.getFirst().arrow().label() + " " + status.remarkAtSender(routes)).strip();
    }

    /// Returns the text at the far end of a line that does not start at its sending step.
    static CaptionText atReceiver(Route route, DeliveryStatus status) {
        var arrow = route.arrow();
        var remark = status.remarkAtReceiver(route);
        return new CaptionText(arrow.shortLabel(), remark, (arrow.label() + " " + remark).strip());
    }
}
