import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.*;

/// A model for the training run of the start-up cache. It uses the constructs that are common in
/// users' models and that the other models of that run lack: sets, copies with `with`, streams,
/// shared variables beside packets, and claims over several packets.
public class Gossip implements Protocol<Gossip.Bounds> {

    record Bounds(
            @Default("3") int peers,
            @Default("1,2") List<Integer> rounds,
            @Default("8") int packets) {}

    record Rumour(HostId author, int round) {}

    record History(Set<Rumour> started) implements Copyable<History> {}

    record Peer(int round, Set<Rumour> known, Map<HostId, Integer> confirmed, boolean isQuiet)
            implements Copyable<Peer> {}

    record Tell(Rumour rumour, Set<HostId> witnesses) implements Message {}

    record Confirm(Rumour rumour) implements Message {}

    @Override
    public Setup setup(Bounds bounds) {
        var peers = map(List.of(true, false), it -> new Peer(0, Set.of(), Map.of(), it));
        return new Setup()
                .shared(new History(Set.of()))
                .hosts(Peer.class, bounds.peers, _ -> Outcome.oneOf(map(peers, Outcome::to)))
                .where(Peer.class, (a, b) -> a.state().equals(b.state()))
                .symmetric(Peer.class);
    }

    record Start(int round, HostId peer) implements HostSharedAction<Peer, History> {
        @Override
        public Outcome<Peer> step(Peer self, History history, Local at) {
            if (self.isQuiet || round != self.round + 1) return skip("has no news");
            if (peer.equals(at.self())) return skip("knows it");
            var rumour = new Rumour(at.self(), round);
            var started = union(history.started, Set.of(rumour));
            return to(self.with(Peer::round, round).with(Peer::known, plus(self.known, rumour)))
                    .send(peer, new Tell(rumour, Set.copyOf(self.confirmed.keySet())))
                    .write(history.with(History::started, started));
        }
    }

    record Hear() implements Receive<Peer, Tell> {
        @Override
        public Outcome<Peer> step(Peer self, Packet<Tell> in, Local at) {
            var rumour = in.message().rumour;
            if (self.known.contains(rumour)) return skip("is old news");
            return to(self.with(Peer::known, plus(self.known, rumour)))
                    .send(in.source(), new Confirm(rumour));
        }
    }

    record Note() implements Receive<Peer, Confirm> {
        @Override
        public Outcome<Peer> step(Peer self, Packet<Confirm> in, Local at) {
            var confirmed = new HashMap<>(self.confirmed);
            confirmed.merge(in.source(), in.message().rumour.round, Math::max);
            return to(self.with(Peer::confirmed, Map.copyOf(confirmed)));
        }
    }

    record Wake() implements HostAction<Peer> {
        @Override
        public Outcome<Peer> step(Peer self, Local at) {
            return to(self.with(Peer::isQuiet, false));
        }
    }

    record FewPackets(Packets<Message> all, Bounds bounds) implements Constraint {
        @Override
        public boolean holds() {
            return all.size() <= bounds.packets;
        }
    }

    record KnownWasStarted(At<Peer> peer, History history) implements Invariant {
        @Override
        public boolean holds() {
            var known = peer.state().known;
            return intersection(known, history.started).size() == known.size();
        }
    }

    record RoundsHaveNoGaps(History history) implements Invariant {
        @Override
        public boolean holds() {
            return filter(history.started, it -> it.round > 1).stream()
                    .allMatch(it -> history.started.contains(new Rumour(it.author, it.round - 1)));
        }
    }

    record BothWereStarted(Packet<Tell> tell, Packet<Confirm> confirm, History history)
            implements Invariant {
        @Override
        public boolean holds() {
            return history.started.containsAll(List.of(tell.message().rumour, confirm.message().rumour));
        }
    }

    record WitnessesConfirmed(Packet<Tell> tell, Packets<Confirm> confirms) implements Invariant {
        @Override
        public boolean holds() {
            var received = confirms.stream().filter(it -> it.destination().equals(tell.source()));
            return received.map(Packet::source).toList().containsAll(tell.message().witnesses);
        }
    }
}
