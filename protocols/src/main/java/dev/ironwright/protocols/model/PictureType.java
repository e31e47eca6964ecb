package dev.ironwright.protocols.model;

import dev.ironwright.protocols.Picture;

import java.util.List;

/// The declaration of a state visualization: its record class and the range of each component.
///
/// @param components in declaration order; the first is the subject of the picture
public record PictureType(Class<? extends Picture> record, List<Component> components) {

    /// The record's simple name.
    public String name() {
        return record.getSimpleName();
    }

    @SuppressWarnings("unchecked")
    static PictureType of(Class<?> recordClass, ClaimType.ModelTypes modelTypes) {
        if (!recordClass.isRecord()) {
            throw Mistake.malformed(
                    recordClass,
                    "a picture must be a record: " + recordClass.getSimpleName(),
                    ("Write `record %s(…) implements Picture`; its components select"
                                    + " the parts of the state to draw.")
                            .formatted(recordClass.getSimpleName()));
        }
        var components =
                Records.components(recordClass).stream()
                        .map(component -> ClaimType.classifyComponent(component, modelTypes))
                        .toList();
        if (components.stream().anyMatch(PictureType::isUnsupported)) {
            throw Mistake.malformed(
                    recordClass,
                    "a picture cannot have a Change or a specification state as a component: "
                            + recordClass.getSimpleName(),
                    "Use At<…>, Packet<…>, Hosts<…>, Packets<…>, or the shared or"
                            + " ghost variables.");
        }
        if (components.stream().anyMatch(Component.QueuedPackets.class::isInstance)) {
            throw Mistake.malformed(
                    recordClass,
                    "a picture cannot have a Queued component: " + recordClass.getSimpleName(),
                    "Use PacketCopies<…>, which lists the packets of each channel in order.");
        }
        return new PictureType((Class<? extends Picture>) recordClass, components);
    }

    private static boolean isUnsupported(Component component) {
        return component instanceof Component.Changes || component instanceof Component.Abstraction;
    }
}
