package dev.ironwright.invariants.reduction;

/// A network or clock operation that a host performs as part of a step.
public sealed interface IoEvent {

    /// Returns the name of the host.
    String host();

    /// Returns the number of the event's step, which increases on each host.
    int step();

    /// A packet in an I/O log, with its source, destination and message as text.
    record Parcel(String source, String destination, String message) {
        @Override
        public String toString() {
            return source + "→" + destination + " " + message;
        }
    }

    /// A host receives a packet.
    record Received(String host, int step, Parcel packet) implements IoEvent {}

    /// A non-blocking receive returns no packet. Like a clock read, this depends on timing.
    record FoundNothing(String host, int step) implements IoEvent {}

    /// A host reads its clock.
    record ReadClock(String host, int step) implements IoEvent {}

    /// A host sends a packet.
    record Sent(String host, int step, Parcel packet) implements IoEvent {}

    /// Returns whether the event is a right mover: delaying it is unobservable.
    default boolean movesRight() {
        return this instanceof Received;
    }

    /// Returns whether the event is a left mover: performing it earlier is unobservable.
    default boolean movesLeft() {
        return this instanceof Sent;
    }

    /// Returns whether both events belong to the same step.
    default boolean isOfSameStep(IoEvent other) {
        return host().equals(other.host()) && step() == other.step();
    }

    /// Describes the event without its host: `sends host0→host1 Transfer[epoch=2]`.
    default String words() {
        return switch (this) {
            case Received(var _, var _, var packet) -> "receives " + packet;
            case FoundNothing _ -> "finds no packet";
            case ReadClock _ -> "reads its clock";
            case Sent(var _, var _, var packet) -> "sends " + packet;
        };
    }
}
