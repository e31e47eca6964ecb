package dev.ironwright.samples.chainreplication;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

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
        public List<Integer> places() {
            return range(0, servers - 1);
        }

        /// The writes by number, from 1.
        public List<Integer> requests() {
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

        Server at(int place) {
            return servers.get(place);
        }

        Chain withServer(int place, Server server) {
            return with(Chain::servers, replace(servers, place, server));
        }

        /// The next server down the chain that is alive.
        Optional<Integer> successor(int place) {
            return IntStream.range(place + 1, servers.size())
                    .boxed()
                    .filter(next -> at(next).alive())
                    .findFirst();
        }

        /// The next server up the chain that is alive.
        int predecessor(int place) {
            return IntStream.range(0, place)
                    .filter(before -> at(before).alive())
                    .max()
                    .orElseThrow();
        }

        Server tailServer() {
            return servers.reversed().stream().filter(Server::alive).findFirst().orElseThrow();
        }

        /// A server appends a write to its log and forwards it.
        Chain appendAndForward(int place, int write) {
            var logged =
                    withServer(place, at(place).with(Server::log, append(at(place).log, write)));
            return successor(place).map(next -> logged.sending(next, write)).orElse(logged);
        }

        private Chain sending(int place, int write) {
            return withServer(
                    place, at(place).with(Server::incoming, append(at(place).incoming, write)));
        }
    }

    @Override
    public Setup setup(Bounds bounds) {
        var empty = new Server(true, List.of(), List.of());
        return new Setup().shared(new Chain(Collections.nCopies(bounds.servers, empty), Set.of()));
    }

    /// A client sends a write to the head.
    public record Submit(@In("requests") int write) implements SharedAction<Chain> {
        @Override
        public Outcome<Chain> step(Chain chain) {
            if (chain.at(0).log().contains(write)) return skip("was submitted already");
            return to(chain.appendAndForward(0, write));
        }
    }

    /// A server receives a write from its predecessor.
    public record Receive(@In("places") int place) implements SharedAction<Chain> {
        @Override
        public Outcome<Chain> step(Chain chain) {
            var self = chain.at(place);
            if (!self.alive()) return skip("has crashed");
            if (self.incoming().isEmpty()) return skip("has no incoming write");
            return to(
                    chain.withServer(place, self.with(Server::incoming, tail(self.incoming())))
                            .appendAndForward(place, self.incoming().getFirst()));
        }
    }

    /// The tail acknowledges a write in its log to the client.
    public record Acknowledge(@In("requests") int write) implements SharedAction<Chain> {
        @Override
        public Outcome<Chain> step(Chain chain) {
            if (chain.acknowledged.contains(write)) return skip("was acknowledged already");
            if (!chain.tailServer().log().contains(write)) return skip("the tail lacks this write");
            return to(chain.with(Chain::acknowledged, plus(chain.acknowledged, write)));
        }
    }

    /// A server crashes, and its neighbours are joined.
    public record Crash(@In("places") int place, Bounds bounds) implements SharedAction<Chain> {
        @Override
        public Outcome<Chain> step(Chain chain) {
            if (place == 0) return skip("the head does not crash");
            if (!chain.at(place).alive()) return skip("has crashed already");
            long crashed = chain.servers.stream().filter(server -> !server.alive()).count();
            if (crashed >= bounds.crashes) return skip("no more crashes are allowed");
            var rest = chain.withServer(place, Server.CRASHED);
            return to(rest.successor(place).map(next -> resendWrites(rest, next)).orElse(rest));
        }

        /// Returns the chain after resending missed updates to the server at index `place`.
        private static Chain resendWrites(Chain chain, int place) {
            var log = chain.at(place).log();
            var longer = chain.at(chain.predecessor(place)).log();
            var missedWrites = List.copyOf(longer.subList(log.size(), longer.size()));
            return chain.withServer(place, new Server(true, log, missedWrites));
        }
    }

    /// Each live server's log is a prefix of the logs upstream.
    public record LogsArePrefixes(
            Chain chain, @In("places") int upstream, @In("places") int downstream)
            implements Invariant {
        @Override
        public boolean holds() {
            var longer = chain.at(upstream);
            var shorter = chain.at(downstream);
            return upstream >= downstream
                    || !longer.alive()
                    || !shorter.alive()
                    || (shorter.log().size() <= longer.log().size()
                            && longer.log().subList(0, shorter.log().size()).equals(shorter.log()));
        }
    }

    /// Every acknowledged write is in the log of every live server.
    public record AcknowledgedIsSafe(Chain chain, @In("places") int place) implements Invariant {
        @Override
        public boolean holds() {
            var server = chain.at(place);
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
