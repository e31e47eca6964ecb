package dev.ironwright.samples.ironrsl;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.KeyValueQuota;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/// What an application and an upgrade learn from a replica. No action uses this class.
public final class LibraryView {

    private LibraryView() {}

    /// Returns the number of a leader's ballot, which no other replica leads, or else of the view.
    static long term(Replica replica) {
        var proposer = replica.proposer();
        var ballot =
                Replacement.isLeader(replica)
                        ? proposer.maxBallotISent1a()
                        : proposer.electionState().currentView();
        return ballot.toViewNumber(replica.acceptor().lastCheckpointedOperation().size());
    }

    static boolean isRead(Replica replica, String request) {
        return replica.executor().app().isRead(request);
    }

    /// Returns the number of a client's newest executed request, and its reply.
    static Optional<Map.Entry<Long, String>> newestReply(Replica replica, HostId client) {
        return replica.executor()
                .app()
                .newestReply(client)
                .map(it -> Map.entry(it.seqno(), it.reply()));
    }

    /// Returns the number of each client's newest executed request, if replicas remember those.
    static Optional<Map<HostId, Long>> executedRequests(
            Replica replica, IntPredicate startsElections) {
        if (!(replica.executor().app() instanceof Application.Once once)) return Optional.empty();
        var replies = new TreeMap<>(once.earlier());
        replies.putAll(once.latest());
        if (once.app() instanceof Application.Sessions sessions) replies.putAll(sessions.replies());
        var numbers = new TreeMap<HostId, Long>();
        for (var reply : replies.values()) {
            // A client of an earlier release may have any index.
            boolean isEmpty = reply.reply().isEmpty() || reply.reply().equals("nothing");
            if (!isEmpty || !startsElections.test(reply.client().index())) {
                numbers.put(reply.client(), reply.seqno());
            }
        }
        return Optional.of(numbers);
    }

    /// Returns the requests that this replica has voted for and not executed. Another replica may
    /// have acknowledged them.
    static List<String> votedRequests(Replica replica) {
        var executor = replica.executor();
        var requests = new ArrayList<String>();
        for (var vote : replica.acceptor().votes().entrySet()) {
            if (vote.getKey() < executor.opsComplete()) continue;
            for (var request : vote.getValue().maxVal().requests()) {
                var reply = executor.app().newestReply(request.client());
                if (reply.isEmpty() || reply.get().seqno() < request.seqno()) {
                    requests.add(KeyValueQuota.detachFrom(request.request()));
                }
            }
        }
        return requests;
    }
}
