package dev.ironwright.samples.ironkv;

/// The order in which a host runs its receive, process and retransmit actions.
public enum Scheduler {

    /// Any action at any time.
    FREE,

    /// IronFleet's: receive, process, resend, and round again, whether there was something to do or
    /// not.
    ROUND_ROBIN;

    /// The number of actions in a round.
    static final int ACTION_COUNT = 3;

    /// A host's position in the round-robin schedule.
    ///
    /// @param nextActionIndex the next action; always 0 with the free scheduler
    /// @param resendCount the rounds since the last retransmission
    public record Turn(int nextActionIndex, int resendCount) {

        static final int RECEIVE = 0;
        static final int PROCESS = 1;
        static final int RESEND = 2;

        static final Turn INITIAL = new Turn(RECEIVE, 0);
    }

    boolean allows(Turn turn, int action) {
        return this == FREE || turn.nextActionIndex() == action;
    }

    /// The turn after an action that does not count rounds.
    Turn advanceSchedule(Turn turn) {
        return this == FREE
                ? turn
                : new Turn((turn.nextActionIndex() + 1) % ACTION_COUNT, turn.resendCount());
    }
}
