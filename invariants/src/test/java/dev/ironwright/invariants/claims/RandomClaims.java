package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Change;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Packets;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Refinement;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.SharedAction;
import dev.ironwright.protocols.Specification;
import dev.ironwright.protocols.Specified;
import dev.ironwright.protocols.StepInvariant;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import java.util.List;

/// Seeded random protocols with rarely false claims of the form that each claim cache serves.
/// Every decision is a hash of the seed and its inputs.
final class RandomClaims implements Protocol<RandomClaims.Bounds> {

    static final Plan PLAN =
            Plan.DEFAULT
                    .withDeadlock(false)
                    .withMaxDepth(7)
                    .withWorkers(1)
                    .withSymmetry(Plan.Symmetry.OFF)
                    .withOptimizations(Optimizations.EAGER);

    private static final int NODES = 3;
    private static final int PHASES = 5;

    record Bounds(@Default("0") int seed) {

        int pick(int choices, Object... inputs) {
            return Math.floorMod(StableHash.of(List.of(seed, List.of(inputs))), choices);
        }

        /// Returns false for a few inputs, and only in late phases, so that the caches fill
        /// first.
        boolean allows(int phases, Object... inputs) {
            return phases < PHASES - 1 || pick(12, phases, List.of(inputs)) != 0;
        }
    }

    /// @param unread a field that no claim reads
    record Node(int phase, int unread) {}

    record Note(int value) implements Message {}

    record Ack(int value) implements Message {}

    /// Returns an instance with the claims that use a cache.
    static Instance using(ClaimCache cache, int seed) {
        var claims =
                switch (cache) {
                    case GROUP_RESULTS, PASSING_PAIRS, HOST_GROUPS, READ_TRACKING ->
                            List.of("TwoHosts");
                    case PASSING_INPUTS -> List.of("ThreePackets");
                    case DIRECT_INPUTS ->
                            throw new IllegalArgumentException("see DirectClaimCacheTest");
                    case PACKET_MASKS -> List.of("HostAndNote");
                    case PACKET_SEARCHES -> List.of("HostAndSearch");
                    case STEPS -> List.of("TwoChanges");
                    case REFINEMENTS -> List.of("RefinesCounter");
                };
        return Model.of(RandomClaims.class).within(new Bounds(seed)).claiming(claims);
    }

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup().hosts(Node.class, NODES, _ -> Outcome.to(new Node(0, 0)));
    }

    record Advance(boolean acknowledges, Bounds bounds) implements HostAction<Node> {
        @Override
        public Outcome<Node> step(Node self, Local at) {
            if (self.phase == PHASES - 1) {
                return skip("done");
            }
            var receiver = at.hosts().get(bounds.pick(2, "to", at.self(), self));
            int value = bounds.pick(3, "value", at.self(), self);
            return to(new Node(self.phase + 1, bounds.pick(2, "unread", self, acknowledges)))
                    .send(receiver, acknowledges ? new Ack(value) : new Note(value));
        }
    }

    record TwoHosts(At<Node> one, At<Node> other, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.allows(
                    one.state().phase() + other.state().phase() / 2, one.id(), other.id());
        }
    }

    record HostAndNote(At<Node> node, Packet<Note> note, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            return bounds.allows(node.state().phase(), node.id(), note);
        }
    }

    record ThreePackets(Packet<Note> one, Packet<Note> other, Packet<Ack> ack, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return one.equals(other) || bounds.pick(300, one, other, ack) != 0;
        }
    }

    record HostAndSearch(At<Node> node, Packets<Note> notes, Bounds bounds) implements Invariant {
        @Override
        public boolean holds() {
            int phase = node.state().phase();
            boolean found = notes.messages().anyMatch(note -> note.value() == phase % 3);
            return bounds.allows(phase + 1, node.id(), found);
        }
    }

    record TwoChanges(Change<Node> one, Change<Node> other, Bounds bounds)
            implements StepInvariant {
        @Override
        public boolean holds() {
            int phase = one.after().phase();
            return phase == one.before().phase()
                    || bounds.allows(phase + other.before().phase() / 2, one.id(), other.id());
        }
    }

    /// Maps a state to the sum of its phases, except for a few states.
    record RefinesCounter(Hosts<Node> nodes, Bounds bounds) implements Refinement<Counter.Count> {
        @Override
        public Specified specification() {
            return new Counter().within(new Counter.NoBounds());
        }

        @Override
        public Counter.Count abstraction() {
            int sum = nodes.states().mapToInt(Node::phase).sum();
            int first = nodes.all().getFirst().state().phase();
            return new Counter.Count(bounds.allows(sum, first) ? sum : 0);
        }
    }

    /// A specification of a counter that increases by one.
    static final class Counter implements Specification<Counter.NoBounds> {

        record NoBounds() {}

        record Count(int value) {}

        @Override
        public Setup setup(NoBounds bounds) {
            return new Setup().shared(new Count(0));
        }

        record Increment() implements SharedAction<Count> {
            @Override
            public Outcome<Count> step(Count count) {
                return to(new Count(count.value + 1));
            }
        }
    }
}
