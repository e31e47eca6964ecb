import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.List;
import java.util.Map;

/// Ships items from a replicated stock, with a truncated log and a limited table of sessions.
/// The first node is always the primary, and applies an entry once every backup has stored it.
public final class Stock implements Protocol<Stock.Bounds> {

    /// @param sessions the number of clients whose last reply remains after an eviction
    /// @param entries limits the search only
    record Bounds(
            @Default("2") int nodes,
            @Default("3") int items,
            @Default("1") int sessions,
            @Default("3") int entries) {}

    record Order(long id) implements Message {}

    sealed interface Reply extends Message {
        long id();
    }

    record Shipped(long id, int item) implements Reply {}

    record Failed(long id, String reason) implements Reply {}

    record Append(long index, Entry entry) implements Message {}

    record Stored(long end) implements Message {}

    record Entry(HostId client, long id) {}

    /// @param first the index of the log's first entry
    /// @param applied the index of the next entry to apply
    /// @param stored the end of each backup's log, as far as the primary knows
    record Node(
            long first,
            List<Entry> log,
            long applied,
            Map<HostId, Long> stored,
            int shipped,
            Map<HostId, Reply> replies)
            implements Copyable<Node> {

        long end() {
            return first + log.size();
        }

        Entry entryAt(long index) {
            return log.get((int) (index - first));
        }
    }

    record Buyer(boolean hasOrdered) {}

    @Override
    public Setup setup(Bounds bounds) {
        var initial = new Node(0, List.of(), 0, Map.of(), 0, Map.of());
        return new Setup()
                .hosts(Node.class, bounds.nodes(), _ -> Outcome.to(initial))
                .hosts(Buyer.class, 2, _ -> Outcome.to(new Buyer(false)))
                .clients(Buyer.class, Order.class, Reply.class)
                .handlingRetries()
                .boundingSessions()
                .mayStop();
    }

    /// Uses the request numbers of generated clients, so that the search includes evictions.
    record Buy() implements HostAction<Buyer> {
        public Outcome<Buyer> step(Buyer self, Local at) {
            if (self.hasOrdered) return skip("has ordered");
            var order = new Order(SessionTable.FIRST_EVICTABLE + at.index());
            return to(new Buyer(true)).broadcast(at.hosts(Node.class), order);
        }
    }

    record OnOrder() implements Receive<Node, Order> {
        public Outcome<Node> step(Node self, Packet<Order> in, Local at) {
            if (at.index() != 0) return skip("is not the primary");
            var entry = new Entry(in.source(), in.message().id());
            return to(self.with(Node::log, append(self.log, entry)))
                    .broadcast(at.peers(), new Append(self.end(), entry));
        }
    }

    record OnAppend() implements Receive<Node, Append> {
        public Outcome<Node> step(Node self, Packet<Append> in, Local at) {
            if (in.message().index != self.end()) return skip("is not the next entry");
            var next = self.with(Node::log, append(self.log, in.message().entry));
            return to(next).send(in.source(), new Stored(next.end()));
        }
    }

    record OnStored() implements Receive<Node, Stored> {
        public Outcome<Node> step(Node self, Packet<Stored> in, Local at) {
            long end = Math.max(in.message().end, self.stored.getOrDefault(in.source(), 0L));
            return to(self.with(Node::stored, put(self.stored, in.source(), end)));
        }
    }

    record Apply(Bounds bounds) implements HostAction<Node> {
        public Outcome<Node> step(Node self, Local at) {
            if (self.applied == self.end()) return skip("has applied its log");
            boolean isPrimary = at.index() == 0;
            long copies = self.stored.values().stream().filter(end -> end > self.applied).count();
            if (isPrimary && copies < at.peers().size()) return skip("awaits a backup");
            var entry = self.entryAt(self.applied);
            var result = executeOnce(self, entry, bounds);
            var move = to(result.node.with(Node::applied, self.applied + 1));
            return isPrimary ? move.send(entry.client, result.reply) : move;
        }
    }

    record Result(Node node, Reply reply) {}

    static Result executeOnce(Node node, Entry entry, Bounds bounds) {
        var last = node.replies.get(entry.client);
        if (last != null && last.id() >= entry.id) return new Result(node, last);
        var table = new SessionTable<>(node.replies, Reply::id, bounds.sessions);
        if (table.rejection(entry.client, entry.id).isPresent()) {
            return new Result(node, new Failed(entry.id, "the session has expired"));
        }
        var result = execute(node, entry.id, bounds);
        var replies = put(node.replies, entry.client, result.reply);
        if (last == null) {
            var evicted = new SessionTable<>(replies, Reply::id, bounds.sessions).evictions();
            for (var client : evicted) replies = remove(replies, client);
        }
        return new Result(result.node.with(Node::replies, replies), result.reply);
    }

    static Result execute(Node node, long id, Bounds bounds) {
        if (node.shipped == bounds.items) return new Result(node, new Failed(id, "sold out"));
        int item = node.shipped + 1;
        return new Result(node.with(Node::shipped, item), new Shipped(id, item));
    }

    record Truncate() implements HostAction<Node> {
        public Outcome<Node> step(Node self, Local at) {
            if (self.first == self.applied) return skip("has no applied entry");
            var rest = self.log.subList((int) (self.applied - self.first), self.log.size());
            return to(self.with(Node::log, List.copyOf(rest)).with(Node::first, self.applied));
        }
    }

    record FewEntries(Change<Node> node, Bounds bounds) implements StepConstraint {
        public boolean holds() {
            return node.after().end() <= bounds.entries;
        }
    }

    /// A repeated order gets no second item, even after its session was evicted.
    record ShipsOnce(Packet<Shipped> a, Packet<Shipped> b) implements Invariant {
        public boolean holds() {
            return a.message().id != b.message().id || a.message().item == b.message().item;
        }
    }
}
