package dev.ironwright.invariants.report.picture;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Shape;

import java.util.List;

/// What there is to draw of one state, before it has coordinates.
///
/// @param items in the order of the hosts, then packets and values
public record StatePicture(List<Item> items) {

    public StatePicture {
        items = List.copyOf(items);
    }

    /// A shape, and what it is a picture of.
    public record Item(Subject subject, Shape shape) {}

    /// What a shape is a picture of.
    public sealed interface Subject {

        /// A host.
        ///
        /// @param role the place of its role in the setup, for its colour
        record Host(HostId id, int role) implements Subject {}

        /// A packet on its way.
        record Packet(HostId source, HostId destination) implements Subject {}

        /// Something else of the state, such as the shared variables.
        ///
        /// @param picture the name of the record that draws it
        /// @param number its place among the shapes that this record draws, from 0
        record Value(String picture, int number) implements Subject {}
    }
}
