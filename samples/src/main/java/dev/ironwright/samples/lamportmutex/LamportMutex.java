package dev.ironwright.samples.lamportmutex;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.Collections;
import java.util.List;

/// Lamport's distributed mutual exclusion algorithm, which orders requests by logical clocks.
///
/// A process broadcasts a timestamped request. It enters the critical section when all others
/// have acknowledged the request and it knows of no earlier one.
public final class LamportMutex implements Protocol<LamportMutex.Bounds> {

    /// The bounds of the search.
    ///
    /// @param lastTime no clock goes beyond this
    public record Bounds(
            @Default("3") @Range(min = 1, max = 6) int processes,
            @Default("4") @Range(min = 1, max = 100) int lastTime) {}

    /// The state of a process.
    ///
    /// @param clock the logical clock, which exceeds every timestamp received
    /// @param requests the timestamp of each process's known request, or 0
    /// @param acknowledged which processes have acknowledged this one's request
    public record Node(
            int clock, List<Integer> requests, List<Boolean> acknowledged, boolean critical)
            implements Copyable<Node> {

        /// Whether no other request is older; the lower process index breaks ties.
        boolean hasOldestRequest(int ownIndex) {
            for (int other = 0; other < requests.size(); other++) {
                int time = requests.get(other);
                if (other == ownIndex || time == 0) continue;
                if (time < requests.get(ownIndex)
                        || time == requests.get(ownIndex) && other < ownIndex) return false;
            }
            return true;
        }
    }

    /// A timestamped request to enter the critical section.
    public record Request(int time) implements Message {}

    /// Acknowledges a request.
    public record Acknowledge() implements Message {}

    /// Announces that the sender has left the critical section.
    public record Release() implements Message {}

    @Override
    public Setup setup(Bounds bounds) {
        int processes = bounds.processes();
        return new Setup()
                .hosts(
                        Node.class,
                        processes,
                        _ ->
                                Outcome.to(
                                        new Node(
                                                1,
                                                Collections.nCopies(processes, 0),
                                                Collections.nCopies(processes, false),
                                                false)))
                .over(Network.ORDERED);
    }

    /// A process broadcasts a request to enter the critical section.
    public record Ask() implements HostAction<Node> {
        @Override
        public Outcome<Node> step(Node self, Local at) {
            if (self.requests.get(at.index()) > 0) return skip("has a pending request");
            return to(self.with(Node::requests, replace(self.requests, at.index(), self.clock))
                            .with(Node::acknowledged, replace(self.acknowledged, at.index(), true)))
                    .broadcast(at.peers(), new Request(self.clock));
        }
    }

    /// A process records and acknowledges a request, and advances its clock past the timestamp.
    public record HearRequest(Bounds bounds) implements Receive<Node, Request> {
        @Override
        public Outcome<Node> step(Node self, Packet<Request> in, Local at) {
            int time = in.message().time();
            int next = Math.max(self.clock, time) + 1;
            if (next > bounds.lastTime()) return skip("the clock is at its bound");
            var requests = replace(self.requests, in.source().index(), time);
            return to(self.with(Node::clock, next).with(Node::requests, requests))
                    .send(in.source(), new Acknowledge());
        }
    }

    /// A process receives an acknowledgement of its request.
    public record HearAcknowledgement() implements Receive<Node, Acknowledge> {
        @Override
        public Outcome<Node> step(Node self, Packet<Acknowledge> in, Local at) {
            var acknowledged = replace(self.acknowledged, in.source().index(), true);
            return to(self.with(Node::acknowledged, acknowledged));
        }
    }

    /// A process enters when its request is the oldest and all others have acknowledged it.
    public record Enter() implements HostAction<Node> {
        @Override
        public Outcome<Node> step(Node self, Local at) {
            if (self.critical) return skip("is in the critical section");
            if (self.acknowledged.contains(false)) return skip("is waiting for acknowledgements");
            if (!self.hasOldestRequest(at.index())) return skip("another request is older");
            return to(self.with(Node::critical, true));
        }
    }

    /// A process leaves the critical section and broadcasts a release.
    public record Leave() implements HostAction<Node> {
        @Override
        public Outcome<Node> step(Node self, Local at) {
            if (!self.critical) return skip("is not in the critical section");
            var requests = replace(self.requests, at.index(), 0);
            var noAcknowledgements = Collections.nCopies(requests.size(), false);
            return to(new Node(self.clock, requests, noAcknowledgements, false))
                    .broadcast(at.peers(), new Release());
        }
    }

    /// A process receives a release and removes the sender's request.
    public record HearRelease() implements Receive<Node, Release> {
        @Override
        public Outcome<Node> step(Node self, Packet<Release> in, Local at) {
            return to(self.with(Node::requests, replace(self.requests, in.source().index(), 0)));
        }
    }

    /// At most one process is in the critical section.
    public record MutualExclusion(At<Node> one, At<Node> other) implements Invariant {
        @Override
        public boolean holds() {
            return one.id().equals(other.id())
                    || !(one.state().critical() && other.state().critical());
        }
    }

    /// A process in the critical section knows of no request older than its own.
    public record InsideInOrder(At<Node> inside) implements Invariant {
        @Override
        public boolean holds() {
            return !inside.state().critical()
                    || inside.state().hasOldestRequest(inside.id().index());
        }
    }

    /// The process with the highest index can enter the critical section.
    public record LastOneEnters(At<Node> process) implements Reachable {
        @Override
        public boolean holds() {
            return process.state().critical()
                    && process.id().index() == process.state().requests().size() - 1;
        }
    }

    /// Disables deadlock detection, because the clock bound eventually blocks all processes.
    public record TimeIsUp() implements Final {
        @Override
        public boolean holds() {
            return true;
        }
    }
}
