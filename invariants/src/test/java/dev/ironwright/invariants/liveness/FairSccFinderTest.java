package dev.ironwright.invariants.liveness;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.Eventually;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;

import java.util.List;

/// Tests the repeated decomposition of components under strong fairness.
class FairSccFinderTest {

    enum Room {
        START,
        A,
        B,
        HALL,
        C,
        D,
        GOAL
    }

    /// Two steps lead from the start into one component. Without the hall, it splits into the
    /// unfair cycle of A and B, which splits again, and the fair cycle of C and D.
    public static final class Rooms implements Protocol<Rooms.Bounds> {
        record Bounds() {}

        record Walker(Room room) {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .shared(new Walker(Room.START))
                    .weaklyFair(Walk.class)
                    .stronglyFair(Jump.class, Leave.class);
        }

        record Walk() implements SharedAction<Walker> {
            @Override
            public Outcome<Walker> step(Walker self) {
                List<Room> next =
                        switch (self.room) {
                            case START, B -> List.of(Room.A);
                            case A -> List.of(Room.B);
                            case HALL -> List.of(Room.A, Room.C);
                            case C -> List.of(Room.D);
                            case D -> List.of(Room.C, Room.HALL);
                            case GOAL -> List.of(Room.GOAL);
                        };
                return oneOf(Values.map(next, it -> to(new Walker(it))));
            }
        }

        record Jump() implements SharedAction<Walker> {
            @Override
            public Outcome<Walker> step(Walker self) {
                return switch (self.room) {
                    case START -> to(new Walker(Room.A));
                    case B -> to(new Walker(Room.HALL));
                    default -> skip("cannot jump");
                };
            }
        }

        record Leave() implements SharedAction<Walker> {
            @Override
            public Outcome<Walker> step(Walker self) {
                return self.room == Room.HALL ? to(new Walker(Room.GOAL)) : skip("has no exit");
            }
        }

        record Arrives(Walker walker) implements Eventually {
            @Override
            public boolean holds() {
                return walker.room == Room.GOAL;
            }
        }
    }

    @Test
    void fairCycleIsFoundNextToAComponentThatSplitsAgain() {
        var instance = Model.of(Rooms.class).within(new Rooms.Bounds());
        var result =
                LivenessChecker.check(
                        instance, Plan.DEFAULT.withDeadlock(false), new Control(), _ -> {});
        assertInstanceOf(Verdict.NotLive.class, result.report().verdict());
    }
}
