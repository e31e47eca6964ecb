package dev.ironwright.samples.chainreplication;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;
import dev.ironwright.protocols.When;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// Chain replication: writes enter at the head and are acknowledged by the tail.
///
/// The protocol is by van Renesse and Schneider. Each server appends a write to its log and
/// forwards it. After a crash, the predecessor sends the successor the writes that it missed.
/// In this model the head never crashes, and crashes are detected immediately.
public final class ChainReplication implements Protocol<ChainReplication.Bounds> {

    /// The numbers of servers, writes and crashes.
    public record Bounds(
            @Default("3") @Range(min = 1, max = 10) int servers,
            @Default("3") @Range(min = 0, max = 10) int writes,
            @Default("0") @Range(min = 0, max = 9) int crashes) {

        /// The 0-based positions in the chain.
        public List<Integer> serverIndexes() {
            return range(0, servers - 1);
        }

        /// The writes by number, from 1.
        public List<Integer> writeIds() {
            return range(1, writes);
        }
    }

    /// A server in the chain. A crash erases its state.
    ///
    /// @param incoming the writes in flight from its predecessor
    public record Server(boolean alive, List<Integer> log, List<Integer> incoming)
            implements Copyable<Server> {

        static final Server CRASHED = new Server(false, List.of(), List.of());
    }

    /// The global state: all servers, and the writes acknowledged to clients.
    public record Chain(List<Server> servers, Set<Integer> acknowledged)
            implements Copyable<Chain> {

        Server serverAt(int index) {
            return servers.get(index);
        }

        Chain withServer(int index, Server server) {
            return with(Chain::servers, replace(servers, index, server));
        }

        /// The next server down the chain that is alive.
        Optional<Integer> successor(int index) {
            return IntStream.range(index + 1, servers.size())
                    .boxed()
                    .filter(next -> serverAt(next).alive())
                    .findFirst();
        }

        /// The next server up the chain that is alive.
        int predecessor(int index) {
            return IntStream.range(0, index)
                    .filter(before -> serverAt(before).alive())
                    .max()
                    .orElseThrow();
        }

        Server tailServer() {
            return servers.reversed().stream().filter(Server::alive).findFirst().orElseThrow();
        }

        /// A server appends a write to its log and forwards it.
        Chain appendAndForward(int index, int write) {
            var afterAppend =
                    withServer(
                            index,
                            serverAt(index).with(Server::log, append(serverAt(index).log, write)));
            return successor(index)
                    .map(next -> afterAppend.enqueueWrite(next, write))
                    .orElse(afterAppend);
        }

        private Chain enqueueWrite(int index, int write) {
            return withServer(
                    index,
                    serverAt(index)
                            .with(Server::incoming, append(serverAt(index).incoming, write)));
        }
    }

    @Override
    public Setup setup(Bounds bounds) {
        var initialServer = new Server(true, List.of(), List.of());
        return new Setup()
                .shared(new Chain(Collections.nCopies(bounds.servers, initialServer), Set.of()));
    }

    /// A client sends a write to the head.
    public record Submit(@In("writeIds") int write) implements SharedAction<Chain> {
        @Override
        public Outcome<Chain> step(Chain chain) {
            if (chain.serverAt(0).log().contains(write)) {
                return skip("the write is already submitted");
            }
            return to(chain.appendAndForward(0, write));
        }
    }

    /// A server receives a write from its predecessor.
    public record Receive(@In("serverIndexes") int place) implements SharedAction<Chain> {
        @Override
        public Outcome<Chain> step(Chain chain) {
            var self = chain.serverAt(place);
            if (!self.alive()) return skip("has crashed");
            if (self.incoming().isEmpty()) return skip("has no incoming write");
            return to(
                    chain.withServer(place, self.with(Server::incoming, tail(self.incoming())))
                            .appendAndForward(place, self.incoming().getFirst()));
        }
    }

    /// The tail acknowledges a write in its log to the client.
    public record Acknowledge(@In("writeIds") int write) implements SharedAction<Chain> {
        @Override
        public Outcome<Chain> step(Chain chain) {
            if (chain.acknowledged.contains(write)) return skip("the write is already acked");
            if (!chain.tailServer().log().contains(write)) return skip("the tail lacks this write");
            return to(chain.with(Chain::acknowledged, plus(chain.acknowledged, write)));
        }
    }

    /// A server crashes, and its neighbours are joined.
    @Fault
    @When("crashes")
    public record Crash(@In("serverIndexes") int place, Bounds bounds)
            implements SharedAction<Chain> {
        @Override
        public Outcome<Chain> step(Chain chain) {
            if (place == 0) return skip("the head does not crash");
            if (!chain.serverAt(place).alive()) return skip("has crashed already");
            long crashCount = chain.servers.stream().filter(server -> !server.alive()).count();
            if (crashCount >= bounds.crashes) return skip("no more crashes are allowed");
            var afterCrash = chain.withServer(place, Server.CRASHED);
            return to(
                    afterCrash
                            .successor(place)
                            .map(next -> resendWrites(afterCrash, next))
                            .orElse(afterCrash));
        }

        /// Returns the chain after resending missed updates to the server at index `index`.
        private static Chain resendWrites(Chain chain, int index) {
            var log = chain.serverAt(index).log();
            var predecessorLog = chain.serverAt(chain.predecessor(index)).log();
            var missedWrites =
                    List.copyOf(predecessorLog.subList(log.size(), predecessorLog.size()));
            return chain.withServer(index, new Server(true, log, missedWrites));
        }
    }

    /// Each live server's log is a prefix of the logs upstream.
    public record LogsArePrefixes(
            Chain chain, @In("serverIndexes") int upstream, @In("serverIndexes") int downstream)
            implements Invariant {
        @Override
        public boolean holds() {
            var upstreamServer = chain.serverAt(upstream);
            var downstreamServer = chain.serverAt(downstream);
            return upstream >= downstream
                    || !upstreamServer.alive()
                    || !downstreamServer.alive()
                    || (downstreamServer.log().size() <= upstreamServer.log().size()
                            && upstreamServer
                                    .log()
                                    .subList(0, downstreamServer.log().size())
                                    .equals(downstreamServer.log()));
        }
    }

    /// Every acknowledged write is in the log of every live server.
    public record AcknowledgedIsSafe(Chain chain, @In("serverIndexes") int place)
            implements Invariant {
        @Override
        public boolean holds() {
            var server = chain.serverAt(place);
            return !server.alive() || server.log().containsAll(chain.acknowledged);
        }
    }

    /// All writes can be acknowledged.
    public record AllAcknowledged(Chain chain, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            return chain.acknowledged.size() == bounds.writes;
        }
    }

    /// The protocol terminates when all writes are acknowledged.
    public record Finished(Chain chain, Bounds bounds) implements Final {
        @Override
        public boolean holds() {
            return chain.acknowledged.size() == bounds.writes;
        }
    }
}
