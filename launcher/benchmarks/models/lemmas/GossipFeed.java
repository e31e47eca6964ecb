import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;
import java.util.*;

/// Mirrors pull an author's feed from each other, and buffer entries that arrive early.
public final class GossipFeed implements Protocol<GossipFeed.Bounds> {

    record Bounds(@Default("3") @Range(min = 1) int mirrors, @Default("2") int length,
            @Default("a,b") List<String> posts) {}

    record Mirror(List<String> feed, Map<Integer, String> early) {}

    record Pull(int index) implements Message {}

    record Entry(int index, String post) implements Message {}

    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(Mirror.class, bounds.mirrors(), _ -> Outcome.to(new Mirror(List.of(), Map.of())))
                .mayStop();
    }

    record Publish(String post, Bounds bounds) implements HostAction<Mirror> {
        public Outcome<Mirror> step(Mirror self, Local at) {
            if (at.index() != 0) return skip("is not the author");
            if (self.feed.size() >= bounds.length()) return skip("is full");
            return to(new Mirror(append(self.feed, post), self.early))
                    .broadcast(at.peers(), new Entry(self.feed.size(), post));
        }
    }

    record Poll() implements HostAction<Mirror> {
        public Outcome<Mirror> step(Mirror self, Local at) {
            return to(self).broadcast(at.peers(), new Pull(self.feed.size()));
        }
    }

    record OnPull() implements Receive<Mirror, Pull> {
        public Outcome<Mirror> step(Mirror self, Packet<Pull> in, Local at) {
            int index = in.message().index;
            if (index >= self.feed.size()) return skip("has nothing newer");
            return to(self).send(in.source(), new Entry(index, self.feed.get(index)));
        }
    }

    record OnEntry() implements Receive<Mirror, Entry> {
        public Outcome<Mirror> step(Mirror self, Packet<Entry> in, Local at) {
            if (in.message().index < self.feed.size()) return skip("has this entry");
            return to(new Mirror(self.feed, put(self.early, in.message().index, in.message().post)));
        }
    }

    record Deliver() implements HostAction<Mirror> {
        public Outcome<Mirror> step(Mirror self, Local at) {
            int next = self.feed.size();
            if (!self.early.containsKey(next)) return skip("has a gap");
            return to(new Mirror(append(self.feed, self.early.get(next)), remove(self.early, next)));
        }
    }

    record FeedsAgree(At<Mirror> a, At<Mirror> b) implements Invariant {
        public boolean holds() {
            int n = Math.min(a.state().feed.size(), b.state().feed.size());
            return a.state().feed.subList(0, n).equals(b.state().feed.subList(0, n));
        }
    }
}
