package dev.ironwright.protocols;

import java.util.List;

/// A packet at its position in a *channel*: the queue from one host to another on an ordered
/// network.
///
/// As a [Claim] component, it ranges over the packets of type `M` in flight. Unlike a [Packet], it
/// takes one value for each copy of equal packets.
///
/// ```java
/// record Increasing(Queued<Update> a, Queued<Update> b) implements Invariant {
///     public boolean holds() {
///         return !a.precedes(b) || a.message().number() < b.message().number();
///     }
/// }
/// ```
///
/// @param ahead the messages of all types before this one in its channel, in order
/// @param behind the messages after it, in order
public record Queued<M extends Message>(
        HostId source, HostId destination, M message, List<Message> ahead, List<Message> behind) {

    public Queued {
        ahead = List.copyOf(ahead);
        behind = List.copyOf(behind);
    }

    /// Returns true if both packets are in the same channel, and this one is earlier.
    public boolean precedes(Queued<?> other) {
        return source.equals(other.source)
                && destination.equals(other.destination)
                && ahead.size() < other.ahead.size();
    }

    /// Returns the messages of a type that are before this one in its channel.
    public <T extends Message> List<T> ahead(Class<T> type) {
        return ofType(ahead, type);
    }

    /// Returns the messages of a type that are after this one in its channel.
    public <T extends Message> List<T> behind(Class<T> type) {
        return ofType(behind, type);
    }

    /// Returns the messages of a type that are after this packet and before a later one. The list
    /// is empty unless this packet [#precedes] the other.
    public <T extends Message> List<T> between(Queued<?> later, Class<T> type) {
        return precedes(later)
                ? ofType(later.ahead.subList(ahead.size() + 1, later.ahead.size()), type)
                : List.of();
    }

    private static <T> List<T> ofType(List<Message> messages, Class<T> type) {
        return messages.stream().filter(type::isInstance).map(type::cast).toList();
    }

    @Override
    public String toString() {
        return source + "→" + destination + " " + message + " at position " + ahead.size();
    }
}
