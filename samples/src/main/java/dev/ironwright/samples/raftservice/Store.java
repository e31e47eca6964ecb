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
        sessions = toPersistentMap(sessions);
    }

    /// Converts a map to a persistent one, unless it already is.
    static <K extends Comparable<? super K>, V> TreePMap<K, V> toPersistentMap(Map<K, V> map) {
        return map instanceof TreePMap<K, V> persistentMap ? persistentMap : TreePMap.from(map);
    }

    /// The number of sessions that remain after an eviction.
    static final int RETAINED_SESSIONS = 10_000;

    static final Store EMPTY = new Store(0, Map.of(), Map.of());

    Optional<Session> session(HostId client) {
        return Optional.ofNullable(sessions.get(client));
    }

    /// The answer to this request of the client, if it is the newest applied one or has expired.
    Optional<Reply> cachedReply(HostId client, long number) {
        return session(client)
                .filter(it -> it.number() == number)
                .map(Session::result)
                .or(() -> sessionTable(sessions).rejection(client, number))
                .map(result -> new Reply(number, result));
    }

    /// Whether this request of the client or a newer one was applied, or may have been.
    boolean hasApplied(HostId client, long number) {
        return session(client).stream().anyMatch(it -> it.number() >= number)
                || sessionTable(sessions).rejection(client, number).isPresent();
    }

    /// The store after the next entry. A request that was applied before changes nothing.
    Store applyEntry(Entry entry) {
        if (!(entry.content() instanceof Entry.Asked request)
                || hasApplied(request.client(), request.number())) {
            return new Store(applied + 1, values, sessions);
        }
        var execution =
                request instanceof Entry.Execute execute
                        ? executeWithinQuota(execute.text())
                        : new Command.CommandResult(values, "done");
        var session = new Session(request.number(), execution.result());
        var next = toPersistentMap(sessions).plus(request.client(), session);
        if (next.size() > sessions.size()) next = next.minusAll(sessionTable(next).evictions());
        for (var client : sessionTable(next).repliesToDiscard(request.client(), Session::result)) {
            long number = session(client).orElseThrow().number();
            next = next.plus(client, new Session(number, SessionTable.discardedReply(number)));
        }
        return new Store(applied + 1, execution.values(), next);
    }

    private Command.CommandResult executeWithinQuota(String loggedCommand) {
        var quota = KeyValueQuota.attachedTo(loggedCommand);
        var execution = Command.of(KeyValueQuota.detachFrom(loggedCommand)).execute(values);
        return quota.allows(values, execution.values())
                ? execution
                : new Command.CommandResult(values, quota.rejection());
    }

    private static SessionTable<Session> sessionTable(Map<HostId, Session> sessions) {
        return new SessionTable<>(sessions, Session::number, RETAINED_SESSIONS);
    }
}
