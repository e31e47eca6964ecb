package dev.ironwright.samples.hermes;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.Set;

/// Hermes, which replicates a key by invalidating all copies and then validating them.
///
/// Any node with a valid copy may read it locally or start a write. A membership service, here
/// the shared variables, removes failed nodes and starts a new epoch, in which unfinished writes
/// are replayed.
///
/// The model follows `Hermes.tla` of [ease-lab/Hermes](https://github.com/ease-lab/Hermes). It
/// differs in that acknowledgements go only to the coordinator, and a coordinator whose write is
/// superseded stops collecting them.
public final class Hermes implements Protocol<Hermes.Bounds> {

    /// The bounds of the search.
    ///
    /// @param lastVersion the highest version that a write may create
    /// @param failures how many nodes may fail; two always remain
    public record Bounds(
            @Default("3") @Range(min = 2, max = 5) int nodes,
            @Default("1") @Range(min = 1, max = 4) int lastVersion,
            @Default("1") @Range(min = 0, max = 3) int failures) {}

    /// The state of a node's copy. A node coordinates a write in `WRITE` and `REPLAY`.
    public enum Mode {
        VALID,
        INVALID,
        WRITE,
        REPLAY
    }

    /// A logical timestamp, which stands for the written value. The writer's index breaks ties.
    public record Stamp(int version, int writer) {

        boolean isAfter(Stamp other) {
            return version != other.version ? version > other.version : writer > other.writer;
        }
    }

    /// A replica.
    ///
    /// @param coordinator the node that coordinates the write of `stamp`
    /// @param writeEpoch the epoch in which this node last sent invalidations
    /// @param acks the nodes that have acknowledged them
    public record Node(Mode mode, Stamp stamp, HostId coordinator, int writeEpoch, Set<HostId> acks)
            implements Copyable<Node> {

        boolean coordinates() {
            return mode == Mode.WRITE || mode == Mode.REPLAY;
        }
    }

    /// The view of the membership service, which all nodes read.
    public record Membership(Set<HostId> alive, int epoch) {

        boolean excludes(HostId node) {
            return !alive.contains(node);
        }
    }

    /// Invalidates the copies that are older than `stamp`.
    public record Inv(int epoch, Stamp stamp) implements Message {}

    /// Acknowledges an invalidation.
    public record Ack(int epoch, Stamp stamp) implements Message {}

    /// Validates the copies that have `stamp`.
    public record Val(Stamp stamp) implements Message {}

    @Override
    public Setup setup(Bounds bounds) {
        var nodes = HostId.all(Node.class, bounds.nodes);
        var initialNode = new Node(Mode.VALID, new Stamp(0, 0), nodes.getFirst(), 0, Set.of());
        return new Setup()
                .hosts(Node.class, bounds.nodes, _ -> Outcome.to(initialNode))
                .shared(new Membership(Set.copyOf(nodes), 0))
                .mayStop();
    }

    private static Outcome<Node> invalidate(Mode mode, Stamp stamp, Membership view, Local at) {
        return Outcome.to(new Node(mode, stamp, at.self(), view.epoch, Set.of()))
                .broadcast(minus(view.alive, at.self()), new Inv(view.epoch, stamp));
    }

    /// A node with a valid copy starts to write the next version.
    public record Write(Bounds bounds) implements HostSharedAction<Node, Membership> {
        @Override
        public Outcome<Node> step(Node self, Membership view, Local at) {
            if (view.excludes(at.self())) return skip("has failed");
            if (self.mode != Mode.VALID) return skip("has no valid copy");
            if (self.stamp.version == bounds.lastVersion) return skip("is at the version limit");
            return invalidate(Mode.WRITE, new Stamp(self.stamp.version + 1, at.index()), view, at);
        }
    }

    /// A node acknowledges an invalidation, and adopts its stamp if that is newer.
    public record OnInv(Membership view) implements Receive<Node, Inv> {
        @Override
        public Outcome<Node> step(Node self, Packet<Inv> in, Local at) {
            var inv = in.message();
            if (view.excludes(at.self())) return skip("has failed");
            if (inv.epoch != view.epoch) return skip("the message's epoch is stale");
            var next =
                    inv.stamp.isAfter(self.stamp)
                            ? new Node(
                                    Mode.INVALID, inv.stamp, in.source(), self.writeEpoch, Set.of())
                            : self;
            return to(next).send(in.source(), new Ack(view.epoch, inv.stamp));
        }
    }

    /// A coordinator records an acknowledgement.
    public record OnAck(Membership view) implements Receive<Node, Ack> {
        @Override
        public Outcome<Node> step(Node self, Packet<Ack> in, Local at) {
            var ack = in.message();
            if (view.excludes(at.self())) return skip("has failed");
            if (ack.epoch != view.epoch) return skip("the message's epoch is stale");
            if (!self.coordinates() || !ack.stamp.equals(self.stamp)) {
                return skip("the ack is stale");
            }
            return to(self.with(Node::acks, plus(self.acks, in.source())));
        }
    }

    /// A coordinator completes its write once all other members have acknowledged it.
    public record Validate() implements HostSharedAction<Node, Membership> {
        @Override
        public Outcome<Node> step(Node self, Membership view, Local at) {
            if (view.excludes(at.self())) return skip("has failed");
            if (!self.coordinates()) return skip("is not coordinating a write");
            if (self.writeEpoch != view.epoch) return skip("must replay its write");
            var followers = minus(view.alive, at.self());
            if (!self.acks.containsAll(followers)) {
                return skip("not all live followers have sent an ACK");
            }
            return to(self.with(Node::mode, Mode.VALID)).broadcast(followers, new Val(self.stamp));
        }
    }

    /// A node validates its copy.
    public record OnVal(Membership view) implements Receive<Node, Val> {
        @Override
        public Outcome<Node> step(Node self, Packet<Val> in, Local at) {
            if (view.excludes(at.self())) return skip("has failed");
            if (!in.message().stamp.equals(self.stamp)) {
                return skip("its timestamp differs from the VAL message's");
            }
            return to(self.with(Node::mode, Mode.VALID));
        }
    }

    /// A node replays its own write of an earlier epoch, or that of a failed coordinator.
    public record Replay() implements HostSharedAction<Node, Membership> {
        @Override
        public Outcome<Node> step(Node self, Membership view, Local at) {
            if (view.excludes(at.self())) return skip("has failed");
            boolean isWriteFromOldEpoch = self.coordinates() && self.writeEpoch < view.epoch;
            boolean hasCoordinatorFailed =
                    self.mode == Mode.INVALID && view.excludes(self.coordinator);
            if (!isWriteFromOldEpoch && !hasCoordinatorFailed) {
                return skip("has no write to replay");
            }
            return invalidate(Mode.REPLAY, self.stamp, view, at);
        }
    }

    /// A node fails, and the membership service removes it.
    @Fault
    public record Fail(Bounds bounds) implements HostSharedAction<Node, Membership> {
        @Override
        public Outcome<Node> step(Node self, Membership view, Local at) {
            if (view.excludes(at.self())) return skip("has failed");
            if (view.epoch == bounds.failures || view.alive.size() == 2) {
                return skip("no more failures are allowed");
            }
            return to(self).write(new Membership(minus(view.alive, at.self()), view.epoch + 1));
        }
    }

    /// All copies that can be read are equal.
    public record ValidCopiesAgree(At<Node> first, At<Node> second, Membership view)
            implements Invariant {
        @Override
        public boolean holds() {
            return !isReadable(first)
                    || !isReadable(second)
                    || first.state().stamp.equals(second.state().stamp);
        }

        private boolean isReadable(At<Node> node) {
            return !view.excludes(node.id()) && node.state().mode == Mode.VALID;
        }
    }

    /// A follower can validate a copy of the last version.
    public record WriteCompletes(At<Node> node, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            var state = node.state();
            return state.mode == Mode.VALID
                    && state.stamp.version == bounds.lastVersion
                    && !state.coordinator.equals(node.id());
        }
    }
}
