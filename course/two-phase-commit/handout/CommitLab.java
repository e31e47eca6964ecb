import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.Set;

/// Two-phase commit with crashes: either all participants commit a transaction, or all abort it.
///
/// Only a host's `disk` field survives a crash. Packets arrive at most once and in any order.
///
/// Write your solution in Recovery.java. The grader uses its own copy of this file.
public final class CommitLab implements Protocol<CommitLab.Bounds>, Recovery, GradedClaims {

    /// The bounds of the search.
    ///
    /// @param crashes the maximum number of crashes per role
    /// @param drops the maximum number of lost packets
    public record Bounds(
            @Default("2") @Range(min = 1, max = 260) int participants,
            @Default("1") @Range(min = 0, max = 5) int crashes,
            @Default("0") @Range(min = 0, max = 1) int drops) {

        boolean hasCrashes() {
            return crashes > 0;
        }
    }

    /// A participant's progress through the protocol.
    public enum Stage {
        WORKING,
        PREPARED,
        COMMITTED,
        ABORTED
    }

    /// @param stage its current stage
    /// @param disk the stage that it recovers after a crash
    /// @param asked whether it has asked for the decision since it last started
    public record Participant(Stage stage, Stage disk, boolean asked)
            implements Copyable<Participant> {

        Participant afterCrash() {
            return new Participant(disk, disk, false);
        }
    }

    /// The coordinator's decision.
    public enum Decision {
        NONE,
        COMMIT,
        ABORT
    }

    /// @param decision its current decision
    /// @param disk the decision that it recovers after a crash
    /// @param prepared the participants whose Prepared it has received since it last started
    public record Coordinator(Decision decision, Decision disk, Set<HostId> prepared)
            implements Copyable<Coordinator> {

        Coordinator afterCrash() {
            return new Coordinator(disk, disk, Set.of());
        }
    }

    /// A vote to commit: the sender promises to follow the decision, even after a crash.
    public record Prepared() implements Message {}

    /// Announces the coordinator's decision.
    public record Decided(Decision decision) implements Message {}

    /// A prepared participant's request for the decision.
    public record Ask() implements Message {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(
                        Participant.class,
                        bounds.participants(),
                        _ -> Outcome.to(new Participant(Stage.WORKING, Stage.WORKING, false)))
                .hosts(
                        Coordinator.class,
                        1,
                        _ -> Outcome.to(new Coordinator(Decision.NONE, Decision.NONE, Set.of())))
                .faults(
                        new Faults()
                                .crashes(
                                        Participant.class,
                                        bounds.crashes(),
                                        Participant::afterCrash)
                                .crashes(
                                        Coordinator.class,
                                        bounds.crashes(),
                                        Coordinator::afterCrash)
                                .drops(bounds.drops()))
                .over(Network.UNORDERED)
                .roundRobin()
                .fairRestart();
    }

    /// A participant that is not yet prepared may abort unilaterally.
    public record GiveUp() implements HostAction<Participant> {
        @Override
        public Outcome<Participant> step(Participant self, Local at) {
            if (self.stage() != Stage.WORKING) return skip("is no longer working");
            return to(new Participant(Stage.ABORTED, Stage.ABORTED, self.asked()));
        }
    }

    /// A prepared participant times out and asks for the decision.
    public record AskForDecision() implements HostAction<Participant> {
        @Override
        public Outcome<Participant> step(Participant self, Local at) {
            if (self.stage() != Stage.PREPARED) return skip("is not waiting for a decision");
            if (self.asked()) return skip("has already asked");
            return to(self.with(Participant::asked, true))
                    .send(at.host(Coordinator.class), new Ask());
        }
    }

    /// The coordinator records that a participant is prepared.
    public record HearPrepared() implements Receive<Coordinator, Prepared> {
        @Override
        public Outcome<Coordinator> step(Coordinator self, Packet<Prepared> in, Local at) {
            return to(self.with(Coordinator::prepared, plus(self.prepared(), in.source())));
        }
    }

    /// No participant commits while another aborts.
    public record AllOrNothing(At<Participant> one, At<Participant> other) implements Invariant {
        @Override
        public boolean holds() {
            return one.state().stage() != Stage.COMMITTED || other.state().stage() != Stage.ABORTED;
        }
    }

    /// A commit or abort is never undone, even by a crash.
    public record OutcomeIsFinal(Change<Participant> participant) implements StepInvariant {
        @Override
        public boolean holds() {
            return switch (participant.before().stage()) {
                case WORKING, PREPARED -> true;
                case COMMITTED, ABORTED ->
                        participant.after().stage() == participant.before().stage();
            };
        }
    }

    /// All participants can commit.
    public record CanCommit(Hosts<Participant> participants) implements Reachable {
        @Override
        public boolean holds() {
            return participants.states().allMatch(it -> it.stage() == Stage.COMMITTED);
        }
    }

    /// The coordinator can abort.
    public record CanAbort(At<Coordinator> coordinator) implements Reachable {
        @Override
        public boolean holds() {
            return coordinator.state().decision() == Decision.ABORT;
        }
    }

    private static boolean isSettled(Participant participant) {
        return participant.stage() == Stage.COMMITTED || participant.stage() == Stage.ABORTED;
    }

    /// If crashed hosts restart, every participant eventually commits or aborts.
    public record EventuallySettled(At<Participant> participant) implements EventuallyAlways {
        @Override
        public boolean holds() {
            return isSettled(participant.state());
        }
    }

    /// An execution may end once every participant has committed or aborted.
    public record AllSettled(At<Participant> participant) implements Final {
        @Override
        public boolean holds() {
            return isSettled(participant.state());
        }
    }

    /// Draws a participant's stage in memory and on disk.
    public record ParticipantPicture(At<Participant> participant) implements Picture {
        @Override
        public Shape shape() {
            var state = participant.state();
            return column(
                    box(state.stage()).colour(state.stage()).strong(isSettled(state)),
                    text("disk: " + state.disk()));
        }
    }

    /// Draws the coordinator's decision in memory and on disk.
    public record CoordinatorPicture(At<Coordinator> coordinator) implements Picture {
        @Override
        public Shape shape() {
            var state = coordinator.state();
            return column(
                    box("decision: " + state.decision()).strong(state.decision() != Decision.NONE),
                    text("disk: " + state.disk()),
                    text("prepared: " + state.prepared().size()));
        }
    }
}
