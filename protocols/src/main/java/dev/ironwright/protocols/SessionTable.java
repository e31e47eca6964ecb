package dev.ironwright.protocols;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/// Bounds a replicated table of each client's latest request without executing a request twice.
///
/// The lowest request numbers are evicted. A full table admits an unknown client only above its
/// lowest number, so it rejects the retry of every evicted request.
///
/// @param number returns the number of a session's latest request
/// @param capacity the number of sessions that remain after an eviction
public record SessionTable<V>(Map<HostId, V> sessions, ToLongFunction<V> number, int capacity) {

    /// Clients that understand a [#rejection] number their requests from here.
    public static final long FIRST_EVICTABLE = 1L << 56;

    /// Returns the reply to a request that must not be executed because it may have been evicted.
    public Optional<String> rejection(HostId client, long requestNumber) {
        if (requestNumber < FIRST_EVICTABLE
                || sessions.size() < capacity
                || sessions.containsKey(client)
                || evictableRequestNumbers()
                        .anyMatch(sessionNumber -> sessionNumber < requestNumber)) {
            return Optional.empty();
        }
        var sortedRequestNumbers = evictableRequestNumbers().sorted().toArray();
        if (sortedRequestNumbers.length < capacity) {
            return Optional.empty();
        }
        // The client continues above a recent number, even if its clock is behind.
        return Optional.of(
                "!expired "
                        + requestNumber
                        + " "
                        + sortedRequestNumbers[sortedRequestNumbers.length - 1 - capacity / 2]);
    }

    /// Returns the clients to remove after a new one was added. Evictions are batched, so the
    /// table holds fewer than three times its capacity in evictable sessions.
    public List<HostId> evictions() {
        if (sessions.size() % capacity != 0 || evictableRequestNumbers().count() < 2L * capacity) {
            return List.of();
        }
        var clientsOldestFirst =
                sessions.entrySet().stream()
                        .filter(sessionEntry -> requestNumberOf(sessionEntry) >= FIRST_EVICTABLE)
                        .sorted(
                                Comparator.comparingLong(this::requestNumberOf)
                                        .thenComparing(Map.Entry.comparingByKey()))
                        .map(Map.Entry::getKey)
                        .toList();
        return clientsOldestFirst.subList(0, clientsOldestFirst.size() - capacity);
    }

    private long requestNumberOf(Map.Entry<HostId, V> sessionEntry) {
        return number.applyAsLong(sessionEntry.getValue());
    }

    private LongStream evictableRequestNumbers() {
        return sessions.values().stream()
                .mapToLong(number)
                .filter(requestNumber -> requestNumber >= FIRST_EVICTABLE);
    }
}
