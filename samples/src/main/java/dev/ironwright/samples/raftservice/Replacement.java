package dev.ironwright.samples.raftservice;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Local;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Reports a server's role to operators, and rebuilds a server that lost its disk.
public final class Replacement {

    private Replacement() {}

    static boolean isLeader(Server server) {
        return server.leads();
    }

    static long appliedIndex(Server server) {
        return server.store().applied();
    }

    static Object appliedState(Server server) {
        return server.store();
    }

    static Set<HostId> members(Server server) {
        return server.log().configuration().members();
    }

    /// Returns a follower with the most up-to-date log and the highest term. The lost server may have
    /// voted in that term, so its vote counts as cast.
    public static Optional<Server> rebuild(
            Server initial, Map<HostId, Server> survivors, Local at) {
        var mostUpToDateServer = initial;
        long term = 0;
        for (var survivor : survivors.values()) {
            term = Math.max(term, survivor.term());
            if (survivor.log()
                    .isNewerThan(
                            mostUpToDateServer.log().last(), mostUpToDateServer.log().lastTerm())) {
                mostUpToDateServer = survivor;
            }
        }
        if (!mostUpToDateServer.log().configuration().isMajority(survivors.keySet()))
            return Optional.empty();
        return Optional.of(
                initial.updateTerm(term)
                        .voteFor(at.self())
                        .with(Server::log, mostUpToDateServer.log())
                        .with(Server::store, mostUpToDateServer.store()));
    }

    /// Returns a follower of a new cluster, whose log starts after the most advanced store. A
    /// leader replies only after it has applied a request, so that store has every acknowledged one.
    public static Optional<Server> resize(Server initial, Map<HostId, Server> servers, Local at) {
        var source = initial;
        for (var server : servers.values()) {
            if (server.commitIndex() > source.commitIndex()) source = server;
        }
        long index = source.commitIndex();
        var members = new Configuration(index, initial.log().configuration().members());
        var log = new Log(index, source.log().termAt(index), List.of(), List.of(members));
        return Optional.of(
                initial.updateTerm(source.term())
                        .with(Server::log, log)
                        .with(Server::store, source.store()));
    }
}
