import static dev.ironwright.protocols.Values.*;
import dev.ironwright.protocols.*;
import java.util.*;

/// Threads take numbered tickets from shared variables.
public final class TicketLock implements Protocol<TicketLock.Bounds> {
    record Bounds(@Default("2") @Range(min = 1) int threads, @Default("3") int limit) {}
    record Counters(int next, int serving) {}
    sealed interface Status {}
    record Idle() implements Status {}
    record Waiting(int ticket) implements Status {}
    record Inside() implements Status {}
    record Worker(Status status) {}
    public Setup setup(Bounds bounds) {
        return new Setup().hosts(Worker.class, bounds.threads, _ -> Outcome.to(new Worker(new Idle()))).shared(new Counters(0, 0)).mayStop();
    }
    record Move(Bounds bounds) implements HostSharedAction<Worker, Counters> {
        public Outcome<Worker> step(Worker self, Counters shared, Local at) {
            return switch (self.status) {
                case Idle _ -> shared.next >= bounds.limit ? skip("is done") : to(new Worker(new Waiting(shared.next))).write(new Counters(shared.next + 1, shared.serving));
                case Waiting(int ticket) -> ticket == shared.serving ? to(new Worker(new Inside())) : skip("must wait");
                case Inside _ -> to(new Worker(new Idle())).write(new Counters(shared.next, shared.serving + 1));
            };
        }
    }
    record Exclusion(At<Worker> a, At<Worker> b) implements Invariant {
        public boolean holds() { return a.id().equals(b.id()) || !(a.state().status instanceof Inside) || !(b.state().status instanceof Inside); }
    }
}
