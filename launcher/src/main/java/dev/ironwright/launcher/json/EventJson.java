package dev.ironwright.launcher.json;

import dev.ironwright.invariants.reduction.IoEvent;

import java.util.Optional;

/// An I/O event, as it appears in event logs and in the output of `reduce`.
///
/// @param host The event occurred on this host.
/// @param step This is the number of the host's step.
/// @param kind The kind is `receive`, `send`, `clock`, or `empty` for a poll that found no
///     packet.
record EventJson(String host, int step, String kind, Optional<PacketKeys> packet) {

    /// @param source This host sent the packet.
    /// @param destination The packet is addressed to this host.
    /// @param message This is the packet's message, as text.
    record PacketKeys(String source, String destination, String message)
            implements Json.InlinedSection {
        static PacketKeys of(IoEvent.LoggedPacket packet) {
            return new PacketKeys(packet.source(), packet.destination(), packet.message());
        }
    }

    static EventJson of(IoEvent event) {
        return switch (event) {
            case IoEvent.PacketReceived(var host, var step, var packet) ->
                    new EventJson(host, step, "receive", Optional.of(PacketKeys.of(packet)));
            case IoEvent.PacketSent(var host, var step, var packet) ->
                    new EventJson(host, step, "send", Optional.of(PacketKeys.of(packet)));
            case IoEvent.ClockRead(var host, var step) ->
                    new EventJson(host, step, "clock", Optional.empty());
            case IoEvent.EmptyReceive(var host, var step) ->
                    new EventJson(host, step, "empty", Optional.empty());
        };
    }
}
