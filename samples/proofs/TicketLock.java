import dev.ironwright.protocols.*;

/// A ticket lock with unbounded tickets, under weak fairness. Only the search is bounded.
public final class TicketLock implements Protocol<TicketLock.Bounds> {
    record Bounds(@Default("3") @Range(min = 1) int threads, @Default("5") @Range(min = 1) int lastTicket) {}
    enum Stage { IDLE, WAITING, INSIDE }
    record Worker(Stage stage, int ticket) {}
    record Counters(int next, int serving) {}

    public Setup setup(Bounds bounds) {
        return new Setup().hosts(Worker.class, bounds.threads(), _ -> Outcome.to(new Worker(Stage.IDLE, 0)))
                .shared(new Counters(0, 0)).weaklyFair(Enter.class, Leave.class);
    }

    record Draw() implements HostSharedAction<Worker, Counters> {
        public Outcome<Worker> step(Worker self, Counters counters, Local at) {
            if (self.stage != Stage.IDLE) return skip("has a ticket");
            return to(new Worker(Stage.WAITING, counters.next)).write(new Counters(counters.next + 1, counters.serving));
        }
    }

    record Enter() implements HostSharedAction<Worker, Counters> {
        public Outcome<Worker> step(Worker self, Counters counters, Local at) {
            if (self.stage != Stage.WAITING || self.ticket != counters.serving) return skip("is not next");
            return to(new Worker(Stage.INSIDE, self.ticket));
        }
    }

    record Leave() implements HostSharedAction<Worker, Counters> {
        public Outcome<Worker> step(Worker self, Counters counters, Local at) {
            if (self.stage != Stage.INSIDE) return skip("is outside");
            return to(new Worker(Stage.IDLE, 0)).write(new Counters(counters.next, counters.serving + 1));
        }
    }

    record FewTickets(Counters counters, Bounds bounds) implements Constraint {
        public boolean holds() { return counters.next <= bounds.lastTicket; }
    }

    record NoStarvation(At<Worker> worker) implements LeadsTo {
        public boolean from() { return worker.state().stage == Stage.WAITING; }
        public boolean to() { return worker.state().stage == Stage.INSIDE; }
    }

    /// The tickets that are held are distinct, and lie between the two counters.
    @ProofOnly
    record TicketsAreValid(At<Worker> one, At<Worker> other, Counters counters) implements Invariant {
        public boolean holds() {
            var self = one.state();
            return counters.serving <= counters.next && (self.stage == Stage.IDLE
                    || counters.serving <= self.ticket && self.ticket < counters.next
                            && (self.stage != Stage.INSIDE || self.ticket == counters.serving)
                            && (one.equals(other) || other.state().stage == Stage.IDLE || other.state().ticket != self.ticket));
        }
    }

    /// No ticket between the counters is missing, so the next one has a worker.
    @ProofOnly
    record TicketsHaveOwners(Hosts<Worker> all, Counters counters) implements Invariant {
        public boolean holds() {
            return isOwned(counters.serving) && all.states().allMatch(w -> w.stage == Stage.IDLE || isOwned(w.ticket + 1));
        }

        boolean isOwned(int ticket) {
            return ticket == counters.next || all.states().anyMatch(w -> w.stage != Stage.IDLE && w.ticket == ticket);
        }
    }
}
