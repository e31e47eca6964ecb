package dev.ironwright.workbench.explore.hosts;

import com.google.common.base.Ascii;

import dev.ironwright.diagrams.picture.LogTable;
import dev.ironwright.diagrams.picture.StatePictures;
import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Shape;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.reports.ValueText;
import dev.ironwright.workbench.explore.steps.AvailableSteps;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The contents of the host view in one state.
///
/// @param cards the hosts in order, followed by the shared variables and other pictured values
/// @param packetLabels a short picture of each packet in flight

public record HostViewContent(
        List<CardContent> cards,
        List<AvailableSteps.PendingPacket> packetsInFlight,
        Map<Packet<?>, Shape> packetLabels) {
    static final String SHARED_CARD_NAME = "shared";

    /// The name of the card that pictures values which no host can read.
    private static final String OBSERVER_CARD_NAME = "observer";

    /// The number of fields in the picture of a state that the model does not draw.
    private static final int MAX_FIELDS_SHOWN = 6;

    private static final int MAX_VALUE_LENGTH = 80;

    /// The name of a message or field, with the middle part that a packet's label omits.
    private static final Pattern LONG_NAME =
            Pattern.compile("\\b(\\p{L}\\w{8})\\w{4,}(\\w{7})(?=[(=])");

    /// A host, or values that belong to no host.
    ///
    /// @param roleIndex the index of the host's role, which selects its colour
    /// @param state the state whose faults and clocks affect the host
    /// @param actions the actions that the host might take in some state
    record CardContent(
            String name,
            Optional<HostId> host,
            int roleIndex,
            Shape picture,
            GlobalState state,
            List<ActionType> actions,
            boolean hasClock) {}

    /// Runs the model's pictures, so call it in the background.
    static HostViewContent of(AvailableSteps availableSteps, Predicate<Packet<?>> isNewRefusal) {
        var instance = availableSteps.instance();
        var state = availableSteps.position().state();
        // Each host shows at most one refusal, for its newest packet.
        var refusingHosts = new HashSet<HostId>();
        var packetsInFlight = new ArrayList<AvailableSteps.PendingPacket>();
        for (var pending : availableSteps.packetsInFlightOrRefused()) {
            var packet = pending.packet();
            if (!pending.isRefused()
                    || isNewRefusal.test(packet) && refusingHosts.add(packet.destination())) {
                packetsInFlight.add(pending);
            }
        }
        var packets =
                packetsInFlight.stream()
                        .<Packet<?>>map(AvailableSteps.PendingPacket::packet)
                        .toList();
        var pictures = StatePictures.drawWithPackets(instance, state, packets);
        var roles = instance.hosts().stream().map(HostId::role).distinct().toList();
        var cards = new ArrayList<CardContent>();
        for (var host : state.hosts()) {
            cards.add(
                    new CardContent(
                            host.id().toString(),
                            Optional.of(host.id()),
                            roles.indexOf(host.id().role()),
                            cardPicture(state, host, pictures.hostShapes()),
                            state,
                            availableSteps.possibleActions(Optional.of(host.id())),
                            instance.setup().faults().clocks().isPresent()));
        }
        var sharedPicture =
                pictures.valueShapes().isEmpty()
                        ? state.shared().map(HostViewContent::defaultPicture)
                        : Optional.of(Shape.of(Shape.Form.ROW, "", pictures.valueShapes()));
        sharedPicture.ifPresent(it ->
                cards.add(
                        new CardContent(
                                state.shared().isEmpty() ? OBSERVER_CARD_NAME : SHARED_CARD_NAME,
                                Optional.empty(),
                                roles.size(),
                                it,
                                state,
                                availableSteps.possibleActions(Optional.empty()),
                                false)));
        var packetLabels = new HashMap<>(pictures.packetShapes());
        packets.forEach(packet -> packetLabels.computeIfAbsent(packet, _ -> defaultLabel(packet)));
        return new HostViewContent(cards, packetsInFlight, packetLabels);
    }

    String labelOf(Packet<?> packet) {
        return StatePictures.textOf(Objects.requireNonNull(packetLabels.get(packet)));
    }

    /// Omits the host's log, which is in the table beside the strip.
    private static Shape cardPicture(GlobalState state, At<?> host, Map<HostId, Shape> pictures) {
        var picture = pictures.get(host.id());
        return picture == null
                ? defaultPicture(host.state(), field -> !LogTable.showsField(state, host, field))
                : LogTable.withoutLog(state, host, picture);
    }

    /// Returns the picture of each host, by name. Call it in the background.
    public static Map<String, Shape> hostPictures(Instance instance, GlobalState state) {
        var shapes = StatePictures.drawWithPackets(instance, state, List.of()).hostShapes();
        return state.hosts().stream()
                .collect(
                        Collectors.toMap(
                                host -> host.id().toString(),
                                host ->
                                        Objects.requireNonNullElseGet(
                                                shapes.get(host.id()),
                                                () -> defaultPicture(host.state()))));
    }

    /// Returns a text label for the packet's message. Long identifiers are abbreviated, to
    /// leave room for the field values.
    private static Shape defaultLabel(Packet<?> packet) {
        var messageText = ValueText.formatAsCall(packet.message());
        return textShape(LONG_NAME.matcher(messageText).replaceAll("$1…$2"));
    }

    /// Draws a state as one line of text per field, for models that define no picture of their
    /// own.
    private static Shape defaultPicture(Object state) {
        return defaultPicture(state, _ -> true);
    }

    private static Shape defaultPicture(Object state, Predicate<String> showsField) {
        if (!(state instanceof Record stateRecord)) {
            return textShape(ValueText.of(state));
        }
        var allComponents = Records.components(stateRecord.getClass());
        var recordComponents = Values.filter(allComponents, it -> showsField.test(it.getName()));
        var fieldLines = new ArrayList<Shape>();
        recordComponents.stream()
                .limit(
                        recordComponents.size() > MAX_FIELDS_SHOWN
                                ? MAX_FIELDS_SHOWN - 1
                                : MAX_FIELDS_SHOWN)
                .forEach(it ->
                        fieldLines.add(
                                textShape(
                                        it.getName()
                                                + ": "
                                                + ValueText.of(Records.get(it, stateRecord)))));
        if (fieldLines.size() < recordComponents.size()) {
            fieldLines.add(
                    textShape(
                            "and %s more fields"
                                    .formatted(recordComponents.size() - fieldLines.size())));
        }
        return allComponents.isEmpty()
                ? textShape(ValueText.formatAsCall(state))
                : Shape.of(Shape.Form.COLUMN, "", fieldLines);
    }

    private static Shape textShape(String text) {
        return Shape.of(
                Shape.Form.TEXT,
                Ascii.truncate(text.replaceAll("\\s+", " "), MAX_VALUE_LENGTH, "…"),
                List.of());
    }
}
