package dev.ironwright.diagrams.picture;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Shape;

import java.util.List;

/// The shapes that a model draws for one state, before layout.
///
/// @param items the shapes of the hosts in order, followed by those of packets and other values
public record StatePicture(List<PictureItem> items) {

    public StatePicture {
        items = List.copyOf(items);
    }

    /// A shape and the host, packet or value that it depicts.
    public record PictureItem(DepictedSubject subject, Shape shape) {}

    /// The host, packet or other value that a shape depicts.
    public sealed interface DepictedSubject {

        /// Identifies the host that a shape depicts.
        ///
        /// @param roleIndex the index of the host's role, which selects the colour
        record Host(HostId id, int roleIndex) implements DepictedSubject {}

        /// Identifies a depicted packet by its source and destination.
        record Packet(HostId source, HostId destination) implements DepictedSubject {}

        /// Identifies a depicted value that is neither a host nor a packet, such as the shared
        /// variables.
        ///
        /// @param pictureName the name of the record that draws it
        /// @param shapeIndex its zero-based index among that record's shapes
        record OtherValue(String pictureName, int shapeIndex) implements DepictedSubject {}
    }
}
