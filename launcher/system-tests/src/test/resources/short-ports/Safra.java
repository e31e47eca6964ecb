import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.*;

/// Safra's termination detection on a ring with asynchronous messages.
/// After EWD998.tla of tlaplus/Examples. The messages are shared counters, because they have no sender.
public class Safra implements Protocol<Safra.Bounds> {

    record Bounds(@Default("3") int nodes, @Default("2") int maxBalance, @Default("2") int maxPending,
            @Default("9") int maxSum) {}

    /// The balance is the number of messages sent less the number received.
    record Node(boolean active, boolean black, int balance) {}

    record Token(int holder, int sum, boolean black) {}

    record Ring(Token token, List<Integer> pending) implements Copyable<Ring> {
        Ring add(int node, int messages) {
            return new Ring(token, replace(pending, node, pending.get(node) + messages));
        }

        int inFlight() {
            return pending.stream().mapToInt(n -> n).sum();
        }
    }

    @Override
    public Setup setup(Bounds bounds) {
        var rings = map(range(0, bounds.nodes() - 1), i -> new Ring(new Token(i, 0, true), Collections.nCopies(bounds.nodes(), 0)));
        return new Setup()
                .shared(rings).mayStop()
                .hosts(Node.class, bounds.nodes(), _ -> Outcome.oneOf(List.of(
                        Outcome.to(new Node(false, false, 0)), Outcome.to(new Node(false, true, 0)),
                        Outcome.to(new Node(true, false, 0)), Outcome.to(new Node(true, true, 0)))))
                .weaklyFairOneOf(Probe.class, Forward.class)
                .assume("the counters stay small", Small.class);
    }

    static boolean terminated(Hosts<Node> nodes, Ring ring) {
        return ring.inFlight() == 0 && nodes.states().noneMatch(Node::active);
    }

    static boolean detected(Hosts<Node> nodes, Ring ring) {
        var first = nodes.all().getFirst().state();
        return ring.token.holder == 0 && !ring.token.black && !first.black && !first.active && ring.token.sum + first.balance == 0;
    }

    record Probe() implements HostSharedAction<Node, Ring> {
        @Override
        public Outcome<Node> step(Node self, Ring ring, Local at) {
            if (at.index() != 0 || ring.token.holder != 0) return skip("is not the initiator with the token");
            if (!ring.token.black && !self.black && self.balance + ring.token.sum <= 0) return skip("the round was conclusive");
            return to(new Node(self.active, false, self.balance)).write(ring.with(Ring::token, new Token(at.role().size() - 1, 0, false)));
        }
    }

    record Forward() implements HostSharedAction<Node, Ring> {
        @Override
        public Outcome<Node> step(Node self, Ring ring, Local at) {
            if (at.index() == 0 || ring.token.holder != at.index() || self.active) return skip("cannot forward the token");
            return to(new Node(false, false, self.balance))
                    .write(ring.with(Ring::token, new Token(at.index() - 1, ring.token.sum + self.balance, ring.token.black || self.black)));
        }
    }

    record Send(HostId node) implements HostSharedAction<Node, Ring> {
        @Override
        public Outcome<Node> step(Node self, Ring ring, Local at) {
            if (!self.active || node.equals(at.self())) return skip("is idle, or the receiver");
            return to(new Node(true, self.black, self.balance + 1)).write(ring.add(node.index(), 1));
        }
    }

    record Wake() implements HostSharedAction<Node, Ring> {
        @Override
        public Outcome<Node> step(Node self, Ring ring, Local at) {
            if (ring.pending.get(at.index()) == 0) return skip("has no message");
            return to(new Node(true, true, self.balance - 1)).write(ring.add(at.index(), -1));
        }
    }

    record Rest() implements HostAction<Node> {
        @Override
        public Outcome<Node> step(Node self, Local at) {
            return self.active ? to(new Node(false, self.black, self.balance)) : skip("is idle");
        }
    }

    record Small(At<Node> node, Ring ring, Bounds bounds) implements Constraint {
        @Override
        public boolean holds() {
            return node.state().balance <= bounds.maxBalance && ring.pending.get(node.id().index()) <= bounds.maxPending
                    && ring.token.sum <= bounds.maxSum;
        }
    }

    record DetectionIsRight(Hosts<Node> nodes, Ring ring) implements Invariant {
        @Override
        public boolean holds() {
            return !detected(nodes, ring) || terminated(nodes, ring);
        }
    }

    record SafrasInvariant(Hosts<Node> nodes, Ring ring) implements Invariant {
        @Override
        public boolean holds() {
            var all = nodes.states().toList();
            var ahead = all.subList(0, ring.token.holder + 1);
            var visited = all.subList(ring.token.holder + 1, all.size());
            return ring.inFlight() == balance(all)
                    && (visited.stream().noneMatch(Node::active) && ring.token.sum == balance(visited)
                            || balance(ahead) + ring.token.sum > 0 || ahead.stream().anyMatch(Node::black) || ring.token.black);
        }

        static int balance(List<Node> some) {
            return some.stream().mapToInt(Node::balance).sum();
        }
    }

    record TerminationIsDetected(Hosts<Node> nodes, Ring ring) implements LeadsTo {
        @Override
        public boolean from() {
            return terminated(nodes, ring);
        }

        @Override
        public boolean to() {
            return detected(nodes, ring);
        }
    }
}
