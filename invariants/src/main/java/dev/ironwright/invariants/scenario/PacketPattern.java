package dev.ironwright.invariants.scenario;

import dev.ironwright.protocols.Packet;

import java.util.Optional;
import java.util.stream.Stream;

/// A pattern for a packet's source, destination and message. An omitted part matches anything.
public record PacketPattern(
        Optional<String> source, Optional<String> destination, Optional<ValuePattern> message) {

    /// Returns whether a packet matches this pattern.
    public boolean matches(Packet<?> packet) {
        return source.stream().allMatch(it -> it.equals(packet.source().toString()))
                && destination.stream().allMatch(it -> it.equals(packet.destination().toString()))
                && message.stream().allMatch(it -> it.matches(packet.message()));
    }

    /// Returns the pattern that specifies a packet completely.
    static PacketPattern exactPatternOf(Packet<?> packet) {
        return new PacketPattern(
                Optional.of(packet.source().toString()),
                Optional.of(packet.destination().toString()),
                Optional.of(ValuePattern.exactPatternOf(packet.message())));
    }

    @Override
    public String toString() {
        return Stream.of(
                        source,
                        destination.map(destinationName -> "-> " + destinationName),
                        message.map(ValuePattern::toString))
                .flatMap(Optional::stream)
                .reduce((leftText, rightText) -> leftText + " " + rightText)
                .orElse("");
    }
}
