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
    static CaptionText atSender(
            List<Route> routes, DeliveryStatus status, boolean isSelected, boolean isExport) {
        var messages = Multimaps.index(routes, it -> it.arrow().label());
        var details =
                messages.keySet().stream()
                        .map(it -> (it + " " + status.remarkAtSender(messages.get(it))).strip())
                        .collect(Collectors.joining("\n"));
        if (isSelected) {
            return new CaptionText(
                    routes.getFirst().arrow().label(), status.remarkAtSender(routes), details);
        }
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
        return new CaptionText(
                label,
                showsReason ? status.remarkAtSender(routes) : status.briefRemarkAtSender(routes),
                details);
    }

    /// Returns the text at the far end of a line that does not start at its sending step.
    static CaptionText atReceiver(Route route, DeliveryStatus status, boolean isSelected) {
        var arrow = route.arrow();
        var remark = status.remarkAtReceiver(route);
        return new CaptionText(
                isSelected ? arrow.label() : arrow.shortLabel(),
                remark,
                (arrow.label() + " " + remark).strip());
    }
}
