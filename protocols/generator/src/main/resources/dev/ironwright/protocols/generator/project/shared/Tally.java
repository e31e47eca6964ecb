package protocol;

import dev.ironwright.protocols.*;

import java.util.Optional;

/// Each worker increments a shared counter once, using compare-and-set so that no update is
/// lost.
public final class Tally implements Protocol<Tally.Bounds> {

    /// The size of the model to check.
    public record Bounds(@Default("3") @Range(min = 1, max = 6) int workers) {}

    /// A worker's local state.
    ///
    /// @param read the counter value that the worker has read but not yet incremented
    record Worker(Optional<Integer> read, boolean done) implements Copyable<Worker> {}

    record Memory(int count) {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(
                        Worker.class,
                        bounds.workers(),
                        _ -> Outcome.to(new Worker(Optional.empty(), false)))
                .shared(new Memory(0));
    }

    /// A worker reads the count.
    record Read() implements HostSharedAction<Worker, Memory> {
        @Override
        public Outcome<Worker> step(Worker self, Memory memory, Local at) {
            if (self.done) return skip("has counted");
            if (self.read.isPresent()) return skip("has read the count");
            return to(self.with(Worker::read, Optional.of(memory.count)));
        }
    }

    /// A worker increments the counter if it is unchanged since the read.
    record Write() implements HostSharedAction<Worker, Memory> {
        @Override
        public Outcome<Worker> step(Worker self, Memory memory, Local at) {
            if (self.read.isEmpty()) return skip("has not read the count");
            int count = self.read.get();
            if (count != memory.count) return skip("somebody else has written meanwhile");
            return to(new Worker(Optional.empty(), true)).write(new Memory(count + 1));
        }
    }

    /// A worker rereads the counter after another worker has changed it.
    record ReadAgain() implements HostSharedAction<Worker, Memory> {
        @Override
        public Outcome<Worker> step(Worker self, Memory memory, Local at) {
            if (self.read.isEmpty()) return skip("has not read the count");
            if (self.read.get() == memory.count) return skip("nobody has written meanwhile");
            return to(self.with(Worker::read, Optional.of(memory.count)));
        }
    }

    /// The counter equals the number of finished workers.
    record NothingIsLost(Hosts<Worker> workers, Memory memory) implements Invariant {
        @Override
        public boolean holds() {
            return workers.states().filter(Worker::done).count() == memory.count();
        }
    }

    /// All workers have finished. This is normal termination, not a deadlock.
    record AllDone(Hosts<Worker> workers) implements Final {
        @Override
        public boolean holds() {
            return workers.states().allMatch(Worker::done);
        }
    }
}
