import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.*;

/// Hermes replicates one key by invalidating and then validating its copies.
/// After Hermes.tla of ease-lab/Hermes. The messages are a shared set, because receiving steps
/// read the membership; the acknowledgements are shared, because a failure clears them everywhere.
public class Hermes implements Protocol<Hermes.Bounds> {

    record Bounds(@Default("3") int nodes, @Default("1") int lastVersion) {}

    enum Mode { VALID, INVALID, INVALID_WRITE, WRITE, REPLAY }

    record Stamp(int version, int writer) {
        boolean isAfter(Stamp other) {
            return version != other.version ? version > other.version : writer > other.writer;
        }
    }

    sealed interface Note {}

    record Inv(int from, int epoch, Stamp stamp) implements Note {}

    record Ack(int from, int epoch, Stamp stamp) implements Note {}

    record Val(Stamp stamp) implements Note {}

    record Node(Mode mode, Stamp stamp, int lastWriter, Stamp ownStamp, int ownEpoch) implements Copyable<Node> {
        boolean coordinates() {
            return mode == Mode.WRITE || mode == Mode.REPLAY;
        }
    }

    record World(Set<Note> sent, Set<Integer> alive, int epoch, List<Set<Integer>> acks) implements Copyable<World> {
        World send(Note note) {
            return with(World::sent, plus(sent, note));
        }

        boolean failed(Local at) {
            return !alive.contains(at.index());
        }

        boolean allAcked(int node) {
            return acks.get(node).containsAll(minus(alive, node));
        }
    }

    @Override
    public Setup setup(Bounds bounds) {
        var first = new Stamp(0, 0);
        var everybody = Set.copyOf(range(0, bounds.nodes() - 1));
        return new Setup()
                .shared(new World(Set.of(), everybody, 0, Collections.nCopies(bounds.nodes(), Set.of())))
                .hosts(Node.class, bounds.nodes(), _ -> Outcome.to(new Node(Mode.VALID, first, 0, first, 0)));
    }

    static Outcome<Node> invalidate(Mode mode, Stamp stamp, Set<Integer> acks, World world, int me) {
        return Outcome.to(new Node(mode, stamp, me, stamp, world.epoch))
                .write(world.with(World::acks, replace(world.acks, me, acks)).send(new Inv(me, world.epoch, stamp)));
    }

    record Read() implements HostSharedAction<Node, World> {
        @Override
        public Outcome<Node> step(Node self, World world, Local at) {
            return world.failed(at) || self.mode != Mode.VALID ? skip("has no valid copy") : stay();
        }
    }

    record Write(Bounds bounds) implements HostSharedAction<Node, World> {
        @Override
        public Outcome<Node> step(Node self, World world, Local at) {
            if (world.failed(at) || self.mode != Mode.VALID) return skip("has no valid copy");
            if (self.stamp.version >= bounds.lastVersion) return skip("no version is left");
            return invalidate(Mode.WRITE, new Stamp(self.stamp.version + 1, at.index()), Set.of(), world, at.index());
        }
    }

    record ReplayOwn() implements HostSharedAction<Node, World> {
        @Override
        public Outcome<Node> step(Node self, World world, Local at) {
            if (world.failed(at) || !self.coordinates()) return skip("coordinates nothing");
            if (self.ownEpoch >= world.epoch || world.allAcked(at.index())) return skip("needs no replay");
            return invalidate(Mode.REPLAY, self.stamp, world.acks.get(at.index()), world, at.index());
        }
    }

    record ReplayOrphan() implements HostSharedAction<Node, World> {
        @Override
        public Outcome<Node> step(Node self, World world, Local at) {
            if (world.failed(at) || self.mode != Mode.INVALID && self.mode != Mode.INVALID_WRITE) return skip("is not waiting");
            if (world.alive.contains(self.lastWriter)) return skip("the writer is alive");
            return invalidate(Mode.REPLAY, self.stamp, Set.of(), world, at.index());
        }
    }

    record OnAck() implements HostSharedAction<Node, World> {
        @Override
        public Outcome<Node> step(Node self, World world, Local at) {
            if (world.failed(at) || !self.coordinates() && self.mode != Mode.INVALID_WRITE) return skip("expects no acknowledgement");
            var acks = world.acks.get(at.index());
            return oneOf(map(filter(only(world.sent, Ack.class),
                    m -> m.epoch == world.epoch && m.from != at.index() && !acks.contains(m.from) && m.stamp.equals(self.ownStamp)),
                    m -> to(self).write(world.with(World::acks, replace(world.acks, at.index(), plus(acks, m.from))))));
        }
    }

    record Validate() implements HostSharedAction<Node, World> {
        @Override
        public Outcome<Node> step(Node self, World world, Local at) {
            if (world.failed(at) || !self.coordinates() || !world.allAcked(at.index())) return skip("has no finished write");
            return to(self.with(Node::mode, Mode.VALID)).write(world.send(new Val(self.stamp)));
        }
    }

    record OnInv() implements HostSharedAction<Node, World> {
        @Override
        public Outcome<Node> step(Node self, World world, Local at) {
            if (world.failed(at)) return skip("has failed");
            var mode = self.mode == Mode.WRITE || self.mode == Mode.INVALID_WRITE ? Mode.INVALID_WRITE : Mode.INVALID;
            return oneOf(map(filter(only(world.sent, Inv.class), m -> m.epoch == world.epoch && m.from != at.index()),
                    m -> to(m.stamp.isAfter(self.stamp) ? new Node(mode, m.stamp, m.from, self.ownStamp, self.ownEpoch) : self)
                            .write(world.send(new Ack(at.index(), world.epoch, m.stamp)))));
        }
    }

    record OnVal() implements HostSharedAction<Node, World> {
        @Override
        public Outcome<Node> step(Node self, World world, Local at) {
            if (world.failed(at) || self.mode == Mode.VALID) return skip("expects no validation");
            return world.sent.contains(new Val(self.stamp)) ? to(self.with(Node::mode, Mode.VALID)) : skip("not validated");
        }
    }

    record Fail() implements HostSharedAction<Node, World> {
        @Override
        public Outcome<Node> step(Node self, World world, Local at) {
            if (world.failed(at) || world.alive.size() <= 2) return skip("cannot fail");
            return to(self).write(new World(world.sent, minus(world.alive, at.index()), world.epoch + 1,
                    Collections.nCopies(world.acks.size(), Set.of())));
        }
    }

    record ValidCopiesAgree(At<Node> a, At<Node> b, World world) implements Invariant {
        @Override
        public boolean holds() {
            return !readable(a) || !readable(b) || a.state().stamp.equals(b.state().stamp);
        }

        boolean readable(At<Node> node) {
            return world.alive.contains(node.id().index()) && node.state().mode == Mode.VALID;
        }
    }
}
