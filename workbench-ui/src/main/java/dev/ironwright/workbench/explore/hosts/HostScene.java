package dev.ironwright.workbench.explore.hosts;

import com.google.common.base.Ascii;

import dev.ironwright.invariants.report.ValueText;
import dev.ironwright.invariants.report.picture.StatePictures;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Shape;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.workbench.explore.steps.AvailableSteps;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The contents of the host view in one state.
///
/// @param cards the hosts in order, followed by the shared variables and other pictured values
/// @param labels a short picture of each packet in flight
record HostScene(
        List<Card> cards,
        List<AvailableSteps.PendingPacket> inFlight,
        Map<Packet<?>, Shape> labels) {
    static final String SHARED = "shared";

    /// The number of fields in the picture of a state that the model does not draw.
    private static final int MAX_FIELDS = 6;

    private static final int MAX_VALUE_LENGTH = 80;

    /// A host, or values that belong to no host.
    ///
    /// @param role the index of the host's role, which selects its colour
    /// @param crashed whether a fault of the model has crashed the host
    record Card(String name, Optional<HostId> host, int role, Shape picture, boolean crashed) {}

    /// Runs the model's pictures, so call it in the background.
    static HostScene of(AvailableSteps availableSteps) {
        var instance = availableSteps.instance();
        var state = availableSteps.position().state();
        var inFlight = availableSteps.inFlight();
        var packets =
                inFlight.stream().<Packet<?>>map(AvailableSteps.PendingPacket::packet).toList();
        var pictures = StatePictures.withPackets(instance, state, packets);
        var roles = instance.hosts().stream().map(HostId::role).distinct().toList();
        var cards = new ArrayList<Card>();
        for (var host : state.hosts()) {
            cards.add(
                    new Card(
                            host.id().toString(),
                            Optional.of(host.id()),
                            roles.indexOf(host.id().role()),
                            pictures.hosts().getOrDefault(host.id(), defaultPicture(host.state())),
                            state.environment().filter(it -> !it.isUp(host.id())).isPresent()));
        }
        var sharedPicture =
                pictures.values().isEmpty()
                        ? state.shared().map(HostScene::defaultPicture)
                        : Optional.of(Shape.of(Shape.Form.ROW, "", pictures.values()));
        sharedPicture.ifPresent(
                it -> cards.add(new Card(SHARED, Optional.empty(), roles.size(), it, false)));
        var labels = new HashMap<>(pictures.packets());
        packets.forEach(packet ->
                labels.computeIfAbsent(packet, _ -> text(ValueText.call(packet.message()))));
        return new HostScene(cards, inFlight, labels);
    }

    /// Draws a state as one line of text per field, for models that define no picture of their
    /// own.
    private static Shape defaultPicture(Object state) {
        if (!(state instanceof Record record)) {
            return text(ValueText.of(state));
        }
        var components = Records.components(record.getClass());
        var lines = new ArrayList<Shape>();
        components.stream()
                .limit(components.size() > MAX_FIELDS ? MAX_FIELDS - 1 : MAX_FIELDS)
                .forEach(it ->
                        lines.add(
                                text(it.getName() + ": " + ValueText.of(Records.get(it, record)))));
        if (lines.size() < components.size()) {
            lines.add(text("and %d more fields".formatted(components.size() - lines.size())));
        }
        return lines.isEmpty()
                ? text(ValueText.call(state))
                : Shape.of(Shape.Form.COLUMN, "", lines);
    }

    private static Shape text(String text) {
        return Shape.of(
                Shape.Form.TEXT,
                Ascii.truncate(text.replaceAll("\\s+", " "), MAX_VALUE_LENGTH, "…"),
                List.of());
    }
}
