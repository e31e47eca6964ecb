import dev.ironwright.protocols.*;
import dev.ironwright.protocols.grading.RuleCheck;
import dev.ironwright.protocols.grading.Trial;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Checks the rules of each role with up to 260 participants and any number of crashes. The states
/// come from the submitted steps, and the checks simulate the rest of the protocol.
public interface RuleChecks {

    /// Gives the coordinator the votes of any subset of the participants, in any order.
    record CoordinatorRule() implements RuleCheck {
        @Override
        public void check(Trial trial) {
            int participantCount = randomParticipantCount(trial);
            trial.useBounds(new CommitLab.Bounds(participantCount, 2, 1));
            var host = trial.hosts(CommitLab.Coordinator.class).getFirst();
            var participants = trial.shuffled(trial.hosts(CommitLab.Participant.class));
            int silentCount =
                    trial.oneIn(3) ? trial.between(0, participantCount) : trial.between(0, 1);
            var voters = participants.subList(silentCount, participantCount);
            var none = CommitLab.Decision.NONE;
            var state = new CommitLab.Coordinator(none, none, Set.of());
            var announced = new HashSet<CommitLab.Decision>();
            int heardCount = 0;
            for (int remaining = trial.between(1, 10); remaining > 0; remaining--) {
                if (trial.oneIn(4)) {
                    state = state.afterCrash();
                    trial.note(host + " crashes and restarts");
                }
                int nowHeard =
                        trial.oneIn(2) ? voters.size() : trial.between(heardCount, voters.size());
                var prepared = new HashSet<>(state.prepared());
                prepared.addAll(voters.subList(heardCount, nowHeard));
                heardCount = nowHeard;
                state =
                        new CommitLab.Coordinator(
                                state.decision(), state.disk(), Set.copyOf(prepared));
                var inbox = new ArrayList<Packet<CommitLab.Ask>>();
                if (!voters.isEmpty() && trial.oneIn(2)) {
                    inbox.add(new Packet<>(trial.pick(voters), host, new CommitLab.Ask()));
                }
                var step = trial.step(host, state, inbox);
                state = step.next();
                step.sent(CommitLab.Decided.class)
                        .forEach(it -> announced.add(it.message().decision()));
                if (!announced.contains(CommitLab.Decision.COMMIT)) continue;
                trial.require(
                        silentCount == 0,
                        "The coordinator commits only if every participant is prepared.");
                trial.require(
                        !announced.contains(CommitLab.Decision.ABORT),
                        "The coordinator never announces both a commit and an abort.");
                trial.require(
                        state.disk() == CommitLab.Decision.COMMIT,
                        "An announced commit stays on the coordinator's disk.");
            }
        }

        @Override
        public int trialCount() {
            return 10_000;
        }
    }

    /// Lets any participant work, give up, ask, crash and receive one decision several times.
    record ParticipantRule() implements RuleCheck {
        @Override
        public void check(Trial trial) {
            trial.useBounds(new CommitLab.Bounds(randomParticipantCount(trial), 2, 1));
            var host = trial.pick(trial.hosts(CommitLab.Participant.class));
            var coordinator = trial.hosts(CommitLab.Coordinator.class).getFirst();
            boolean commits = trial.oneIn(2);
            var decision = commits ? CommitLab.Decision.COMMIT : CommitLab.Decision.ABORT;
            var decided = new Packet<>(coordinator, host, new CommitLab.Decided(decision));
            var working = CommitLab.Stage.WORKING;
            var aborted = CommitLab.Stage.ABORTED;
            var committed = CommitLab.Stage.COMMITTED;
            var state = new CommitLab.Participant(working, working, false);
            boolean hasVoted = false;
            boolean knowsDecision = false;
            for (int remaining = randomParticipantCount(trial); remaining > 0; remaining--) {
                var stage = state.stage();
                if (trial.oneIn(4)) {
                    state = state.afterCrash();
                    trial.note(host + " crashes and restarts as " + state);
                } else if (stage == working && trial.oneIn(5)) {
                    state = new CommitLab.Participant(aborted, aborted, state.asked());
                    trial.note(host + " gives up");
                } else if (stage == CommitLab.Stage.PREPARED && trial.oneIn(3)) {
                    state = new CommitLab.Participant(stage, state.disk(), true);
                    trial.note(host + " asks for the decision");
                } else {
                    boolean receives = (hasVoted || !commits) && trial.oneIn(2);
                    var step = trial.step(host, state, receives ? List.of(decided) : List.of());
                    state = step.next();
                    knowsDecision |= receives;
                    hasVoted |= !step.sent(CommitLab.Prepared.class).isEmpty();
                }
                trial.require(
                        state.stage() == stage || stage != committed && stage != aborted,
                        "A commit or abort is never undone, even by a crash.");
                trial.require(
                        state.stage() != committed || knowsDecision && commits,
                        "A participant commits only when the coordinator tells it to.");
                trial.require(
                        !hasVoted || state.stage() != aborted || knowsDecision && !commits,
                        "A participant that sends Prepared aborts only when the coordinator tells"
                                + " it to.");
            }
        }

        @Override
        public int trialCount() {
            return 5_000;
        }
    }

    private static int randomParticipantCount(Trial trial) {
        return trial.oneIn(12) ? trial.pick(List.of(20, 33, 70, 260)) : trial.between(1, 12);
    }
}
