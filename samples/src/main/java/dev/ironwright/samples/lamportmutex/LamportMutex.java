package dev.ironwright.samples.lamportmutex;

import dev.ironwright.protocols.*;

import java.util.ArrayList;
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
            int clock, List<Integer> requests, List<Boolean> acknowledged, boolean critical) {

        public Node {
            requests = List.copyOf(requests);
            acknowledged = List.copyOf(acknowledged);
        }

        Node at(int time) {
            return new Node(time, requests, acknowledged, critical);
        }

        Node withRequest(int process, int time) {
            return new Node(clock, with(requests, process, time), acknowledged, critical);
        }

        Node withAcknowledgement(int process) {
            return new Node(clock, requests, with(acknowledged, process, true), critical);
        }

        Node inside(boolean isInside) {
            return new Node(clock, requests, acknowledged, isInside);
        }

        Node withoutAcknowledgements() {
            var none = Collections.nCopies(acknowledged.size(), false);
            return new Node(clock, requests, none, critical);
        }

        /// Whether no other request is older; of two of one time, the lower process goes first.
        boolean isFirst(int me) {
            for (int other = 0; other < requests.size(); other++) {
                int time = requests.get(other);
                if (other == me || time == 0) continue;
                if (time < requests.get(me) || time == requests.get(me) && other < me) return false;
            }
            return true;
        }

        private static <T> List<T> with(List<T> list, int place, T value) {
            var changed = new ArrayList<>(list);
            changed.set(place, value);
            return changed;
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
            if (self.requests.get(at.index()) > 0) return skip("has asked");
            return to(self.withRequest(at.index(), self.clock).withAcknowledgement(at.index()))
                    .broadcast(at.peers(), new Request(self.clock));
        }
    }

    /// A process records and acknowledges a request, and advances its clock past the timestamp.
    public record HearRequest(Bounds bounds) implements Receive<Node, Request> {
        @Override
        public Outcome<Node> step(Node self, Packet<Request> in, Local at) {
            int time = in.message().time();
            int next = Math.max(self.clock, time) + 1;
            if (next > bounds.lastTime()) return skip("the time is up");
            return to(self.at(next).withRequest(in.source().index(), time))
                    .send(in.source(), new Acknowledge());
        }
    }

    /// A process receives an acknowledgement of its request.
    public record HearAcknowledgement() implements Receive<Node, Acknowledge> {
        @Override
        public Outcome<Node> step(Node self, Packet<Acknowledge> in, Local at) {
            return to(self.withAcknowledgement(in.source().index()));
        }
    }

    /// A process enters when its request is the oldest and all others have acknowledged it.
    public record Enter() implements HostAction<Node> {
        @Override
        public Outcome<Node> step(Node self, Local at) {
            if (self.critical) return skip("is inside");
            if (self.acknowledged.contains(false)) return skip("waits for acknowledgements");
            if (!self.isFirst(at.index())) return skip("another request is older");
            return to(self.inside(true));
        }
    }

    /// A process leaves the critical section and broadcasts a release.
    public record Leave() implements HostAction<Node> {
        @Override
        public Outcome<Node> step(Node self, Local at) {
            if (!self.critical) return skip("is not inside");
            return to(self.inside(false).withRequest(at.index(), 0).withoutAcknowledgements())
                    .broadcast(at.peers(), new Release());
        }
    }

    /// A process receives a release and removes the sender's request.
    public record HearRelease() implements Receive<Node, Release> {
        @Override
        public Outcome<Node> step(Node self, Packet<Release> in, Local at) {
            return to(self.withRequest(in.source().index(), 0));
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
            return !inside.state().critical() || inside.state().isFirst(inside.id().index());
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
