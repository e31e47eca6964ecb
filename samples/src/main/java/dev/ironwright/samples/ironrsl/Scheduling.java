package dev.ironwright.samples.ironrsl;

import static dev.ironwright.protocols.Values.map;

import dev.ironwright.protocols.Outcome;

import java.util.function.Supplier;

/// The order in which a replica runs its ten actions.
public enum Scheduling {
    /// Any enabled action may run. This includes all round-robin behaviors.
    FREE,
    /// IronFleet's scheduler: actions run in a fixed cycle, and a disabled action uses up its
    /// turn.
    ROUND_ROBIN;

    /// How many actions a replica has.
    static final int ACTION_COUNT = 10;

    /// Runs an action if the scheduler allows it.
    Outcome<Replica> runIfScheduled(int action, Replica self, Supplier<Outcome<Replica>> step) {
        return switch (this) {
            case FREE -> step.get();
            case ROUND_ROBIN ->
                    self.nextActionIndex() == action
                            ? advanceScheduler(self, step.get())
                            : new Outcome.Skip<>("another action is scheduled");
        };
    }

    /// Advances the replica's round-robin scheduler, even if the current action was disabled.
    private static Outcome<Replica> advanceScheduler(Replica self, Outcome<Replica> outcome) {
        int next = (self.nextActionIndex() + 1) % ACTION_COUNT;
        return switch (outcome) {
            case Outcome.Skip<Replica> _, Outcome.Stay<Replica> _ ->
                    Outcome.to(self.with(Replica::nextActionIndex, next));
            case Outcome.Move<Replica> move -> withActionIndex(next, move);
            case Outcome.OneOf<Replica>(var moves) ->
                    Outcome.oneOf(map(moves, move -> withActionIndex(next, move)));
        };
    }

    private static Outcome.Move<Replica> withActionIndex(int index, Outcome.Move<Replica> move) {
        return new Outcome.Move<>(
                move.next().with(Replica::nextActionIndex, index), move.sent(), move.shared());
    }
}
