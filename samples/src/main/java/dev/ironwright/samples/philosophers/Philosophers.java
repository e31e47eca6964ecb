package dev.ironwright.samples.philosophers;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.Collections;
import java.util.List;

/// Dijkstra's dining philosophers, who deadlock if each holds one fork.
///
/// Each philosopher takes the left fork, then the right fork, eats, and releases both. The
/// deadlock disappears if the last philosopher takes the right fork first.
public final class Philosophers implements Protocol<Philosophers.Bounds> {

    /// The bounds of the search.
    ///
    /// @param rightHanded whether the last philosopher takes the right fork first
    /// @param fair the fairness assumption for taking forks
    public record Bounds(
            @Default("5") @Range(min = 2, max = 50) int philosophers,
            @Default("false") boolean rightHanded,
            @Default("NONE") Fair fair) {

        boolean isFair() {
            return fair != Fair.NONE;
        }

        /// The fork that this philosopher takes first.
        int firstFork(int philosopher) {
            return takesRightForkFirst(philosopher) ? indexToRight(philosopher) : philosopher;
        }

        /// The fork that this philosopher takes second.
        int secondFork(int philosopher) {
            return takesRightForkFirst(philosopher) ? philosopher : indexToRight(philosopher);
        }

        private int indexToRight(int philosopher) {
            return (philosopher + 1) % philosophers;
        }

        private boolean takesRightForkFirst(int philosopher) {
            return rightHanded && philosopher == philosophers - 1;
        }
    }

    /// The fairness assumption for taking forks.
    public enum Fair {
        /// A philosopher may sit still for ever.
        NONE,
        /// A philosopher takes a fork that stays on the table.
        WEAK,
        /// A philosopher eventually takes a fork that is free infinitely often.
        STRONG
    }

    /// A philosopher, who is thinking (no forks), waiting (one) or eating (two).
    public record Philosopher(int forks) {}

    /// The forks, fork `i` lying to the left of philosopher `i`.
    ///
    /// @param holders for each fork the philosopher who holds it, or `FREE`
    public record Table(List<Integer> holders) {
        static final int FREE = -1;

        boolean isFree(int fork) {
            return holders.get(fork) == FREE;
        }

        Table assign(int fork, int holder) {
            return new Table(replace(holders, fork, holder));
        }
    }

    @Override
    public Setup setup(Bounds bounds) {
        int seats = bounds.philosophers;
        var setup =
                new Setup()
                        .hosts(Philosopher.class, seats, _ -> Outcome.to(new Philosopher(0)))
                        .shared(new Table(Collections.nCopies(seats, Table.FREE)));
        return switch (bounds.fair) {
            case NONE -> setup;
            case WEAK -> setup.weaklyFair(Take1.class, Take2.class, Drop.class);
            case STRONG -> setup.stronglyFair(Take1.class, Take2.class).weaklyFair(Drop.class);
        };
    }

    /// A hungry philosopher takes a first fork.
    public record Take1(Bounds bounds) implements HostSharedAction<Philosopher, Table> {
        @Override
        public Outcome<Philosopher> step(Philosopher self, Table table, Local at) {
            int fork = bounds.firstFork(at.index());
            if (self.forks != 0) return skip("already holds a fork");
            if (!table.isFree(fork)) return skip("the first fork is taken");
            return to(new Philosopher(1)).write(table.assign(fork, at.index()));
        }
    }

    /// A waiting philosopher takes the second fork, and eats.
    public record Take2(Bounds bounds) implements HostSharedAction<Philosopher, Table> {
        @Override
        public Outcome<Philosopher> step(Philosopher self, Table table, Local at) {
            int fork = bounds.secondFork(at.index());
            if (self.forks != 1) return skip("is not waiting for a second fork");
            if (!table.isFree(fork)) return skip("the second fork is taken");
            return to(new Philosopher(2)).write(table.assign(fork, at.index()));
        }
    }

    /// A philosopher has eaten and lays down both forks.
    public record Drop(Bounds bounds) implements HostSharedAction<Philosopher, Table> {
        @Override
        public Outcome<Philosopher> step(Philosopher self, Table table, Local at) {
            if (self.forks != 2) return skip("is not eating");
            return to(new Philosopher(0))
                    .write(
                            table.assign(bounds.firstFork(at.index()), Table.FREE)
                                    .assign(bounds.secondFork(at.index()), Table.FREE));
        }
    }

    /// Neighbours never eat at the same time.
    public record NeighboursDoNotBothEat(At<Philosopher> one, At<Philosopher> other, Bounds bounds)
            implements Invariant {
        @Override
        public boolean holds() {
            return bounds.indexToRight(one.id().index()) != other.id().index()
                    || one.state().forks() < 2
                    || other.state().forks() < 2;
        }
    }

    /// Every philosopher eats infinitely often.
    @When("isFair")
    public record EverybodyEats(At<Philosopher> philosopher) implements AlwaysEventually {
        @Override
        public boolean holds() {
            return philosopher.state().forks() == 2;
        }
    }

    /// A philosopher can eat.
    public record SomebodyEats(At<Philosopher> philosopher) implements Reachable {
        @Override
        public boolean holds() {
            return philosopher.state().forks() == 2;
        }
    }
}
