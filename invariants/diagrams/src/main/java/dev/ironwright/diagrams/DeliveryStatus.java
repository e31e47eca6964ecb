package dev.ironwright.diagrams;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.LinkedListMultimap;

import dev.ironwright.diagrams.PacketRoutes.Route;
import dev.ironwright.diagrams.PacketRoutes.RouteKind;
import dev.ironwright.diagrams.SequenceDiagram.Arrow;
import dev.ironwright.diagrams.SequenceDiagram.PacketOutcome;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Collectors;

/// Describes the outcome of the packets whose lines do not lead to a step.
record DeliveryStatus(VisibleSequence visibleSequence) {

    static final String IN_FLIGHT_TEXT = "in flight";

    private static final int MAX_LISTED_STEPS = 3;

    /// Returns the remark for the copies of one message, or an empty string if they need none.
    String remarkAtSender(List<Route> routesOfMessage) {
        var phrases = continuations(routesOfMessage);
        addStatusTexts(onePerPacket(routesOfMessage), phrases);
        var pendingArrows =
                arrowsOfKind(routesOfMessage, RouteKind.PENDING).stream()
                        .filter(it -> it.statusText().isEmpty())
                        .toList();
        if (pendingArrows.size() == routesOfMessage.size()) {
            phrases.add(IN_FLIGHT_TEXT);
        } else if (!pendingArrows.isEmpty()) {
            phrases.add(pendingArrows.size() + " " + IN_FLIGHT_TEXT);
        }
        return phrases.isEmpty() ? "" : "· " + String.join(", ", phrases);
    }

    /// Like [#remarkAtSender], without reasons and host names. A status of only some copies is
    /// left to the ends of their lines, unless a fault caused it.
    String briefRemarkAtSender(List<Route> routes) {
        var phrases = continuations(routes);
        var statuses = LinkedHashMultiset.<String>create();
        var packets = onePerPacket(routes);
        var faults =
                packets.stream()
                        .map(route -> route.arrow().status())
                        .filter(PacketStatus::isFault)
                        .map(PacketStatus::briefText)
                        .collect(Collectors.toSet());
        packets.forEach(route -> statuses.add(briefStatus(route.arrow())));
        statuses.setCount("", 0);
        statuses.forEachEntry((status, count) -> {
            if (count == packets.size()) {
                phrases.add(status);
            } else if (faults.contains(status)) {
                phrases.add(count + " " + status);
            }
        });
        return phrases.isEmpty() ? "" : "· " + String.join(", ", phrases);
    }

    /// Keeps only the first arrow of a packet that several steps receive or read.
    private static List<Route> onePerPacket(List<Route> routes) {
        var seenPackets = new HashSet<List<?>>();
        var firstRoutes = new ArrayList<Route>();
        for (var route : routes) {
            var arrow = route.arrow();
            var packet = List.of(arrow.label(), arrow.receiverLane(), arrow.statusText());
            if (arrow.outcome().hasNoEndStep() || seenPackets.add(packet)) {
                firstRoutes.add(route);
            }
        }
        return firstRoutes;
    }

    private static String briefStatus(Arrow arrow) {
        boolean isInFlight =
                arrow.outcome() == PacketOutcome.PENDING && arrow.statusText().isEmpty();
        return isInFlight ? IN_FLIGHT_TEXT : arrow.status().briefText();
    }

    /// Returns the phrases that name the steps at which split arrows continue.
    private List<String> continuations(List<Route> routes) {
        var phrases = new ArrayList<String>();
        var splitArrows = arrowsOfKind(routes, RouteKind.SPLIT);
        addStepNumbers(
                "received at", splitArrows.stream().filter(it -> !isLost(it)).toList(), phrases);
        addStepNumbers(
                "lost at", splitArrows.stream().filter(DeliveryStatus::isLost).toList(), phrases);
        return phrases;
    }

    /// Adds to `phrases` one phrase for each distinct delivery status of a message sent to
    /// several hosts. A phrase names the destination hosts, unless all destinations have that
    /// status.
    private void addStatusTexts(List<Route> routesOfMessage, List<String> phrases) {
        var destinationsByStatus = LinkedListMultimap.<String, String>create();
        for (var route : routesOfMessage) {
            if (!route.arrow().statusText().isEmpty()) {
                destinationsByStatus.put(
                        route.arrow().statusText(),
                        visibleSequence
                                .sequence()
                                .lanes()
                                .get(route.arrow().receiverLane())
                                .name());
            }
        }
        destinationsByStatus
                .asMap()
                .forEach((statusText, destinations) ->
                        phrases.add(
                                destinations.size() == routesOfMessage.size()
                                        ? statusText
                                        : "to %s %s"
                                                .formatted(
                                                        String.join(" and ", destinations),
                                                        statusText)));
    }

    String remarkAtReceiver(Route route) {
        return route.kind() == RouteKind.SPLIT
                ? "· sent at state " + visibleSequence.stepNumberText(route.arrow().sendRow())
                : "";
    }

    private void addStepNumbers(String outcomePhrase, List<Arrow> arrows, List<String> phrases) {
        if (!arrows.isEmpty()) {
            var stepNumbersText =
                    arrows.stream()
                            .limit(MAX_LISTED_STEPS)
                            .map(arrow -> visibleSequence.stepNumberText(arrow.endRow()))
                            .collect(Collectors.joining(", "));
            var suffix = arrows.size() > MAX_LISTED_STEPS ? " and later" : "";
            phrases.add(
                    outcomePhrase
                            + (arrows.size() == 1 ? " state " : " states ")
                            + stepNumbersText
                            + suffix);
        }
    }

    private static List<Arrow> arrowsOfKind(List<Route> routesOfMessage, RouteKind routeKind) {
        return routesOfMessage.stream()
                .filter(it -> it.kind() == routeKind)
                .map(Route::arrow)
                .toList();
    }

    private static boolean isLost(Arrow arrow) {
        return arrow.outcome() == PacketOutcome.DROPPED;
    }
}
