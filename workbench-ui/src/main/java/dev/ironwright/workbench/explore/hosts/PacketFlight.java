package dev.ironwright.workbench.explore.hosts;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.workbench.explore.steps.EnabledStep;
import dev.ironwright.workbench.explore.tree.ExplorationNode;

import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.application.ConditionalFeature;
import javafx.application.Platform;
import javafx.geometry.Point2D;
import javafx.scene.control.Label;
import javafx.util.Duration;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Moves the packets that a command has delivered from their senders' cards to their receivers'.
/// The cards already show the new state, so no input waits for the animation.
final class PacketFlight {
    private static final Duration DURATION = Duration.millis(250);

    /// Software rendering, which lacks 3D, copies the whole window for each frame.
    private static final int FRAME_COUNT =
            Platform.isSupported(ConditionalFeature.SCENE3D) ? 15 : 3;

    private static final int MAX_PACKETS = 6;

    private record ShownState(ExplorationNode node, HostViewContent content) {}

    private final HostGrid grid;
    private final Timeline timeline = new Timeline();
    private final List<Label> labels = new ArrayList<>();
    private Optional<ShownState> shown = Optional.empty();

    PacketFlight(HostGrid grid) {
        this.grid = grid;
        timeline.setOnFinished(_ -> stop());
    }

    /// Starts the animation if this state follows the one that was shown before.
    void showState(ExplorationNode node, HostViewContent content) {
        var previous = shown;
        shown = Optional.of(new ShownState(node, content));
        if (previous.isEmpty() || previous.get().node == node) {
            return;
        }
        stop();
        for (var packet : deliveredPackets(previous.get(), shown.get())) {
            var source = centreOf(packet.source());
            var destination = centreOf(packet.destination());
            if (source.isPresent() && destination.isPresent() && !source.equals(destination)) {
                add(previous.get().content.labelOf(packet), source.get(), destination.get());
            }
        }
        if (!labels.isEmpty()) {
            timeline.getKeyFrames().add(new KeyFrame(DURATION));
            timeline.playFromStart();
        }
    }

    /// Returns the deliverable packets that are gone after steps of their destinations.
    private static List<Packet<?>> deliveredPackets(ShownState before, ShownState after) {
        var path = after.node.pathFromRoot();
        if (!path.contains(before.node)) {
            return List.of();
        }
        var actingHosts =
                path.stream()
                        .skip(before.node.depth() + 1L)
                        .flatMap(it -> it.incomingTransition().stream())
                        .flatMap(it -> new EnabledStep(it, false).actingHost().stream())
                        .collect(Collectors.toSet());
        var remaining =
                after.content.packetsInFlight().stream()
                        .map(it -> it.packet())
                        .collect(Collectors.toSet());
        return before.content.packetsInFlight().stream()
                .filter(it -> !it.deliverySteps().isEmpty())
                .<Packet<?>>map(it -> it.packet())
                .filter(it -> actingHosts.contains(it.destination()) && !remaining.contains(it))
                .limit(MAX_PACKETS)
                .toList();
    }

    private Optional<Point2D> centreOf(HostId host) {
        return grid.hostColumns().stream()
                .filter(column -> column.name().equals(host.toString()))
                .map(column -> column.card().getBoundsInParent())
                .map(bounds -> new Point2D(bounds.getCenterX(), bounds.getCenterY()))
                .findFirst();
    }

    private void add(String text, Point2D source, Point2D destination) {
        var label = new Label(text);
        label.getStyleClass().add("packet-in-motion");
        grid.addOverlay(label);
        labels.add(label);
        label.applyCss();
        label.autosize();
        label.relocate(source.getX() - label.getWidth() / 2, source.getY() - label.getHeight() / 2);
        for (int frame = 1; frame < FRAME_COUNT; frame++) {
            var offset = destination.subtract(source).multiply(frame / (FRAME_COUNT - 1.0));
            timeline.getKeyFrames()
                    .add(
                            new KeyFrame(
                                    DURATION.multiply((double) frame / FRAME_COUNT),
                                    _ -> {
                                        label.setTranslateX(offset.getX());
                                        label.setTranslateY(offset.getY());
                                    }));
        }
    }

    private void stop() {
        timeline.stop();
        timeline.getKeyFrames().clear();
        grid.removeOverlays(labels);
        labels.clear();
    }
}
