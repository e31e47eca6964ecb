package dev.ironwright.samples.readerswriters;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.List;
import java.util.Set;

/// A readers-writers lock with a FIFO queue: readers share access, and a writer is exclusive.
///
/// Requests are served in order. A writer waits for earlier readers, and later readers wait for
/// the writer, so no actor starves.
public final class ReadersWriters implements Protocol<ReadersWriters.Bounds> {

    /// The number of participants.
    public record Bounds(@Default("3") @Range(min = 1, max = 10) int actors) {

        /// The actors by number, from 1.
        public List<Integer> allActors() {
            return range(1, actors);
        }
    }

    /// The kind of access requested.
    public enum Wish {
        READ,
        WRITE
    }

    /// An actor's queued request for access.
    public record Request(Wish wish, int actor) {}

    /// The lock's state: the active readers and writers, and the queue of requests.
    public record Resource(Set<Integer> readers, Set<Integer> writers, List<Request> waiting)
            implements Copyable<Resource> {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup().shared(new Resource(Set.of(), Set.of(), List.of()));
    }

    /// An actor queues up, to read or to write.
    public record Queue(@In("allActors") int actor, Wish wish) implements SharedAction<Resource> {
        @Override
        public Outcome<Resource> step(Resource self) {
            var request = new Request(wish, actor);
            if (self.waiting.contains(request)) return skip("the request is already queued");
            return to(self.with(Resource::waiting, append(self.waiting, request)));
        }
    }

    /// Grants the request at the head of the queue.
    public record Serve() implements SharedAction<Resource> {
        @Override
        public Outcome<Resource> step(Resource self) {
            if (self.waiting.isEmpty()) return skip("the queue is empty");
            if (!self.writers.isEmpty()) return skip("a writer is active");
            var first = self.waiting.getFirst();
            var others = tail(self.waiting);
            if (first.wish() == Wish.READ) {
                return to(new Resource(plus(self.readers, first.actor()), self.writers, others));
            }
            if (!self.readers.isEmpty()) return skip("a reader is active");
            return to(new Resource(self.readers, plus(self.writers, first.actor()), others));
        }
    }

    /// An actor stops reading or writing.
    public record Stop(@In("allActors") int actor) implements SharedAction<Resource> {
        @Override
        public Outcome<Resource> step(Resource self) {
            if (self.readers.contains(actor)) {
                return to(self.with(Resource::readers, minus(self.readers, actor)));
            }
            if (!self.writers.contains(actor)) return skip("is neither reading nor writing");
            return to(self.with(Resource::writers, minus(self.writers, actor)));
        }
    }

    /// Readers and writers are never active at the same time.
    public record NobodyReadsWhatIsWritten(Resource resource) implements Invariant {
        @Override
        public boolean holds() {
            return resource.readers.isEmpty() || resource.writers.isEmpty();
        }
    }

    /// At most one writer is active.
    public record OneWriter(Resource resource) implements Invariant {
        @Override
        public boolean holds() {
            return resource.writers.size() <= 1;
        }
    }

    /// All actors can read at the same time.
    public record AllRead(Resource resource, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            return resource.readers.size() == bounds.actors;
        }
    }

    /// An actor can acquire write access.
    public record SomebodyWrites(Resource resource) implements Reachable {
        @Override
        public boolean holds() {
            return !resource.writers.isEmpty();
        }
    }
}
