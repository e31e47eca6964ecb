package dev.ironwright.samples.ironrsl.lemmas;

import static dev.ironwright.protocols.SessionTable.FIRST_EVICTABLE;
import static dev.ironwright.samples.ironrsl.RslMachine.isLong;

import static java.util.Objects.requireNonNull;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Opaque;
import dev.ironwright.protocols.ProofOnly;
import dev.ironwright.protocols.Values;
import dev.ironwright.samples.ironrsl.Application;
import dev.ironwright.samples.ironrsl.Application.Once;
import dev.ironwright.samples.ironrsl.Application.Sessions;
import dev.ironwright.samples.ironrsl.Application.State;
import dev.ironwright.samples.ironrsl.Client;
import dev.ironwright.samples.ironrsl.Reply;
import dev.ironwright.samples.ironrsl.Request;

import java.util.Map;
import java.util.Set;

/// The terms in which lemmas describe the tables that deduplicate requests.
@ProofOnly
interface TableTerms {

    /// Whether a state is an application without a table.
    static boolean isPlain(State state) {
        return !(state instanceof Once || state instanceof Sessions);
    }

    /// Whether each reply is stored under its client, and has the given kind of number.
    static boolean isValid(Map<HostId, Reply> table, boolean isEvictable) {
        return table.entrySet().stream()
                .allMatch(it ->
                        it.getValue().client().equals(it.getKey())
                                && it.getValue().seqno() >= FIRST_EVICTABLE == isEvictable);
    }

    /// Whether a state is a valid session table around an application.
    static boolean isTable(State state) {
        return state instanceof Sessions it
                && isPlain(it.app())
                && it.capacity() > 0
                && isValid(it.replies(), true);
    }

    static Sessions table(State state) {
        return (Sessions) state;
    }

    static boolean isFor(Reply reply, Request request) {
        return reply.client().equals(request.client()) && reply.seqno() == request.seqno();
    }

    /// Whether a stored reply is unchanged, or was long and was replaced with its placeholder.
    static boolean isKept(Reply old, Reply now) {
        return old.client().equals(now.client())
                && old.seqno() == now.seqno()
                && (now.equals(old) || now.isDiscarded() && isLong(old.reply()));
    }

    /// Whether a session table treats a request as a retry, or rejects it.
    static boolean covers(State state, HostId client, long seqno) {
        var replies = table(state).replies();
        return replies.containsKey(client)
                ? seqno <= replies.get(client).seqno()
                : table(state).rejection(client, seqno).isPresent();
    }

    /// Whether `next` is a table with the same capacity, around this application.
    static boolean succeeds(State next, State state, State app) {
        return next instanceof Sessions it
                && it.capacity() == table(state).capacity()
                && it.app().equals(app);
    }

    /// Whether a host is one of the first `count` clients.
    static boolean isAmongFirst(HostId client, int count) {
        return client.equals(HostId.of(Client.class, client.index()))
                && 0 <= client.index()
                && client.index() < count;
    }

    static boolean hasOnlyFirst(Map<HostId, Reply> table, int count) {
        return table.keySet().stream().allMatch(it -> isAmongFirst(it, count));
    }

    @Opaque
    static Set<HostId> firstClients(int count) {
        return count <= 0
                ? Set.of()
                : Values.plus(firstClients(count - 1), HostId.of(Client.class, count - 1));
    }

    /// Whether two tables differ only in discarded replies.
    static boolean keepsAll(Map<HostId, Reply> old, Map<HostId, Reply> now) {
        return now.keySet().equals(old.keySet())
                && old.keySet().stream()
                        .allMatch(it ->
                                isKept(requireNonNull(old.get(it)), requireNonNull(now.get(it))));
    }

    @Opaque
    static int capacityOf(State state) {
        return state instanceof Once once ? once.clients() : 0;
    }

    /// Whether the tables have room for all of their clients, and have dropped none.
    @Opaque
    static boolean hasFewClients(State state) {
        return state instanceof Once once
                && once.earlier().isEmpty()
                && hasOnlyFirst(once.latest(), once.clients())
                && (!(once.app() instanceof Sessions it)
                        || hasOnlyFirst(it.replies(), once.clients()));
    }

    /// The representation invariant: an application, or its tables around it.
    @Opaque
    static boolean hasValidTable(Application.State state) {
        return isPlain(state)
                || state instanceof Application.Once once
                        && once.clients() > 0
                        && isValid(once.latest(), false)
                        && isValid(once.earlier(), false)
                        && (isPlain(once.app())
                                || once.app() instanceof Application.Sessions it
                                        && it.capacity() == once.clients()
                                        && isTable(it));
    }
}
