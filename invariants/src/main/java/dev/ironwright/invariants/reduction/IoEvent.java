package dev.ironwright.invariants.reduction;

/// A network or clock operation that a host performs as part of a step.
public sealed interface IoEvent {

    /// Returns the name of the host.
    String host();

    /// Returns the number of the event's step, which increases on each host.
    int stepNumber();

    /// A packet in an I/O log, with its source, destination and message as text.
    record LoggedPacket(String source, String destination, String message) {
        @Override
        public String toString() {
            return source + "→" + destination + " " + message;
        }
    }

    /// A host receives a packet.
    record PacketReceived(String host, int stepNumber, LoggedPacket packet) implements IoEvent {}

    /// A non-blocking receive returns no packet. Like a clock read, this depends on timing.
    record EmptyReceive(String host, int stepNumber) implements IoEvent {}

    /// A host reads its clock.
    record ClockRead(String host, int stepNumber) implements IoEvent {}

    /// A host sends a packet.
    record PacketSent(String host, int stepNumber, LoggedPacket packet) implements IoEvent {}

    /// Returns whether the event is a right mover: delaying it is unobservable.
    default boolean isRightMover() {
        return this instanceof PacketReceived;
    }

    /// Returns whether the event is a left mover: performing it earlier is unobservable.
    default boolean isLeftMover() {
        return this instanceof PacketSent;
    }

    /// Returns whether both events belong to the same step.
    default boolean isOfSameStep(IoEvent otherEvent) {
        return host().equals(otherEvent.host()) && stepNumber() == otherEvent.stepNumber();
    }

    /// Describes the event without its host: `sends host0→host1 Transfer[epoch=2]`.
    default String description() {
        return switch (this) {
            case PacketReceived(var _, var _, var packet) -> "receives " + packet;
            case EmptyReceive _ -> "finds no packet";
            case ClockRead _ -> "reads its clock";
            case PacketSent(var _, var _, var packet) -> "sends " + packet;
        };
    }
}
