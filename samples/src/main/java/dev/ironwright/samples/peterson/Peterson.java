package dev.ironwright.samples.peterson;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.List;

/// Peterson's mutual exclusion algorithm for two processes with shared memory.
///
/// A process raises its flag and gives the turn to the other. It enters the critical section
/// when the other's flag is down or the turn is its own. Each action is one access to shared
/// memory.
public final class Peterson implements Protocol<Peterson.Bounds> {

    /// The options of the model, which always has two processes.
    ///
    /// @param fair whether a process that is trying to enter keeps taking steps
    public record Bounds(@Default("false") boolean fair) {}

    /// A process's program counter.
    public enum Place {
        RESTING,
        RAISING_FLAG,
        LETTING_THE_OTHER_GO,
        WAITING,
        CRITICAL,
        LOWERING_FLAG;

        boolean isInside() {
            return this == CRITICAL || this == LOWERING_FLAG;
        }
    }

    /// One of the two processes.
    public record Contender(Place place) {}

    /// The shared variables.
    ///
    /// @param flags whether each process wants to enter
    /// @param turn the process with priority when both want to enter
    public record Memory(List<Boolean> flags, int turn) implements Copyable<Memory> {}

    @Override
    public Setup setup(Bounds bounds) {
        var setup =
                new Setup()
                        .hosts(Contender.class, 2, _ -> Outcome.to(new Contender(Place.RESTING)))
                        .shared(new Memory(List.of(false, false), 0));
        return bounds.fair
                ? setup.weaklyFair(
                        RaiseFlag.class,
                        LetTheOtherGo.class,
                        Enter.class,
                        Leave.class,
                        LowerFlag.class)
                : setup;
    }

    /// A process starts trying to enter the critical section.
    public record Awake() implements HostAction<Contender> {
        @Override
        public Outcome<Contender> step(Contender self, Local at) {
            if (self.place != Place.RESTING) return skip("is not idle");
            return to(new Contender(Place.RAISING_FLAG));
        }
    }

    /// A process raises its flag.
    public record RaiseFlag() implements HostSharedAction<Contender, Memory> {
        @Override
        public Outcome<Contender> step(Contender self, Memory memory, Local at) {
            if (self.place != Place.RAISING_FLAG) {
                return skip("is not at the step that raises its flag");
            }
            return to(new Contender(Place.LETTING_THE_OTHER_GO))
                    .write(memory.with(Memory::flags, replace(memory.flags, at.index(), true)));
        }
    }

    /// A process gives the turn to the other.
    public record LetTheOtherGo() implements HostSharedAction<Contender, Memory> {
        @Override
        public Outcome<Contender> step(Contender self, Memory memory, Local at) {
            if (self.place != Place.LETTING_THE_OTHER_GO) {
                return skip("is not at the step that sets turn");
            }
            return to(new Contender(Place.WAITING))
                    .write(memory.with(Memory::turn, at.next().index()));
        }
    }

    /// A process enters if the other's flag is down or the turn is its own.
    public record Enter() implements HostSharedAction<Contender, Memory> {
        @Override
        public Outcome<Contender> step(Contender self, Memory memory, Local at) {
            if (self.place != Place.WAITING) {
                return skip("is not waiting to enter the critical section");
            }
            if (memory.flags.get(at.next().index()) && memory.turn != at.index()) {
                return skip("the other process has its flag raised and has the turn");
            }
            return to(new Contender(Place.CRITICAL));
        }
    }

    /// A process leaves the critical section.
    public record Leave() implements HostAction<Contender> {
        @Override
        public Outcome<Contender> step(Contender self, Local at) {
            if (self.place != Place.CRITICAL) return skip("is not in the critical section");
            return to(new Contender(Place.LOWERING_FLAG));
        }
    }

    /// A process lowers its flag.
    public record LowerFlag() implements HostSharedAction<Contender, Memory> {
        @Override
        public Outcome<Contender> step(Contender self, Memory memory, Local at) {
            if (self.place != Place.LOWERING_FLAG) {
                return skip("is not at the step that lowers its flag");
            }
            return to(new Contender(Place.RESTING))
                    .write(memory.with(Memory::flags, replace(memory.flags, at.index(), false)));
        }
    }

    /// At most one process is in the critical section.
    public record MutualExclusion(At<Contender> one, At<Contender> other) implements Invariant {
        @Override
        public boolean holds() {
            return one.id().equals(other.id())
                    || !(one.state().place().isInside() && other.state().place().isInside());
        }
    }

    /// Each process's flag is consistent with its program counter.
    public record FlagsAreHonest(At<Contender> process, Memory memory) implements Invariant {
        @Override
        public boolean holds() {
            return memory.flags.get(process.id().index())
                    == switch (process.state().place()) {
                        case RESTING, RAISING_FLAG -> false;
                        case LETTING_THE_OTHER_GO, WAITING, CRITICAL, LOWERING_FLAG -> true;
                    };
        }
    }

    /// A process in the critical section has the turn, unless the other has not yielded it yet.
    public record InsideByRight(At<Contender> inside, At<Contender> other, Memory memory)
            implements Invariant {
        @Override
        public boolean holds() {
            return inside.id().equals(other.id())
                    || !inside.state().place().isInside()
                    || memory.turn == inside.id().index()
                    || other.state().place().compareTo(Place.WAITING) < 0;
        }
    }

    /// A process that tries to enter the critical section eventually does.
    @When("fair")
    public record NobodyStarves(At<Contender> process) implements LeadsTo {
        @Override
        public boolean from() {
            return process.state().place() == Place.RAISING_FLAG;
        }

        @Override
        public boolean to() {
            return process.state().place() == Place.CRITICAL;
        }
    }

    /// A process can enter the critical section.
    public record SomebodyEnters(At<Contender> process) implements Reachable {
        @Override
        public boolean holds() {
            return process.state().place() == Place.CRITICAL;
        }
    }

    /// A lemma for `prove --liveness`. It is the turn of one of the two, so they cannot both wait.
    @ProofOnly
    record TurnIsValid(Memory memory) implements Invariant {
        @Override
        public boolean holds() {
            return memory.turn() == 0 || memory.turn() == 1;
        }
    }
}
