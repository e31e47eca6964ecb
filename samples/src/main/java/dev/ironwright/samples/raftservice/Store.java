package dev.ironwright.samples.raftservice;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.KeyValueQuota;
import dev.ironwright.protocols.KeyValueTable;
import dev.ironwright.protocols.SessionTable;
import dev.ironwright.samples.raftservice.RaftMessage.Reply;

import org.pcollections.TreePMap;

import java.util.Map;
import java.util.Optional;

/// The replicated state machine: a key-value map and the client sessions that deduplicate
/// requests.
///
/// @param applied the index of the last applied entry
/// @param sessions each client's latest applied request
public record Store(long applied, Map<String, String> values, Map<HostId, Session> sessions) {

    /// The number and result of a client's latest applied request.
    public record Session(long number, String result) {}

    public Store {
        values = KeyValueTable.copyOf(values);
        sessions = persistent(sessions);
    }

    /// Converts a map to a persistent one, unless it already is.
    static <K extends Comparable<? super K>, V> TreePMap<K, V> persistent(Map<K, V> map) {
        return map instanceof TreePMap<K, V> shared ? shared : TreePMap.from(map);
    }

    /// The number of sessions that remain after an eviction.
    static final int SESSIONS = 10_000;

    static final Store EMPTY = new Store(0, Map.of(), Map.of());

    Optional<Session> session(HostId client) {
        return Optional.ofNullable(sessions.get(client));
    }

    /// The answer to this request of the client, if it is the newest applied one or has expired.
    Optional<Reply> answer(HostId client, long number) {
        return session(client)
                .filter(it -> it.number() == number)
                .map(Session::result)
                .or(() -> table(sessions).rejection(client, number))
                .map(result -> new Reply(number, result));
    }

    /// Whether this request of the client or a newer one was applied, or may have been.
    boolean hasApplied(HostId client, long number) {
        return session(client).stream().anyMatch(it -> it.number() >= number)
                || table(sessions).rejection(client, number).isPresent();
    }

    /// The store after the next entry. A request that was applied before changes nothing.
    Store applying(Entry entry) {
        if (!(entry.content() instanceof Entry.Asked request)
                || hasApplied(request.client(), request.number())) {
            return new Store(applied + 1, values, sessions);
        }
        var done =
                request instanceof Entry.Execute execute
                        ? executeWithinQuota(execute.text())
                        : new Command.Done(values, "done");
        var session = new Session(request.number(), done.result());
        var next = persistent(sessions).plus(request.client(), session);
        if (next.size() > sessions.size()) next = next.minusAll(table(next).evictions());
        for (var client : table(next).repliesToDiscard(request.client(), Session::result)) {
            long number = session(client).orElseThrow().number();
            next = next.plus(client, new Session(number, SessionTable.discardedReply(number)));
        }
        return new Store(applied + 1, done.values(), next);
    }

    private Command.Done executeWithinQuota(String logged) {
        var quota = KeyValueQuota.attachedTo(logged);
        var done = Command.of(KeyValueQuota.detachFrom(logged)).execute(values);
        return quota.allows(values, done.values())
                ? done
                : new Command.Done(values, quota.rejection());
    }

    private static SessionTable<Session> table(Map<HostId, Session> sessions) {
        return new SessionTable<>(sessions, Session::number, SESSIONS);
    }
}
