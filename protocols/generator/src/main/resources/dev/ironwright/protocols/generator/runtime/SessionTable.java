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
    public Optional<String> rejection(HostId client, long request) {
        if (request < FIRST_EVICTABLE
                || sessions.size() < capacity
                || sessions.containsKey(client)
                || numbers().anyMatch(other -> other < request)) {
            return Optional.empty();
        }
        var sorted = numbers().sorted().toArray();
        if (sorted.length < capacity) {
            return Optional.empty();
        }
        // The client continues above a recent number, even if its clock is behind.
        return Optional.of("!expired " + request + " " + sorted[sorted.length - 1 - capacity / 2]);
    }

    /// Returns the clients to remove after a new one was added. Evictions are batched, so the
    /// table holds fewer than three times its capacity in evictable sessions.
    public List<HostId> evictions() {
        if (sessions.size() % capacity != 0 || numbers().count() < 2L * capacity) {
            return List.of();
        }
        var oldestFirst =
                sessions.entrySet().stream()
                        .filter(entry -> numberOf(entry) >= FIRST_EVICTABLE)
                        .sorted(
                                Comparator.comparingLong(this::numberOf)
                                        .thenComparing(Map.Entry.comparingByKey()))
                        .map(Map.Entry::getKey)
                        .toList();
        return oldestFirst.subList(0, oldestFirst.size() - capacity);
    }

    private long numberOf(Map.Entry<HostId, V> entry) {
        return number.applyAsLong(entry.getValue());
    }

    private LongStream numbers() {
        return sessions.values().stream().mapToLong(number).filter(each -> each >= FIRST_EVICTABLE);
    }
}
