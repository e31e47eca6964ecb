import dev.ironwright.protocols.*;
import dev.ironwright.protocols.grading.RuleCheck;
import dev.ironwright.protocols.grading.Trial;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Checks each rule of Paxos with up to 1,200 ballots or 131 acceptors. The value of each ballot
/// and the vote of each acceptor are random, so neither reveals the order of the ballots.
public interface RuleChecks {

    /// Delivers requests to one acceptor in any order. Only its messages are judged, so it may
    /// record its promises and votes in any way.
    record AcceptorRule() implements RuleCheck {
        @Override
        public void check(Trial trial) {
            useRandomBounds(trial, 3);
            var host = trial.pick(trial.hosts(PaxosLab.Acceptor.class));
            var proposers = trial.hosts(PaxosLab.Proposer.class);
            var proposals = randomProposals(trial, trial.between(2, 7));
            var state = new PaxosLab.Acceptor(0, Optional.empty());
            var received = new ArrayList<PaxosLab.Vote>();
            int highestPromise = 0;
            int highestVote = 0;
            for (int remaining = trial.between(2, 14); remaining > 0; remaining--) {
                var proposal = trial.pick(proposals);
                Message request = new PaxosLab.Prepare(proposal.ballot());
                if (trial.oneIn(2)) {
                    request = new PaxosLab.Propose(proposal);
                    received.add(proposal);
                }
                var proposer = proposers.get(proposal.ballot() - 1);
                var step = trial.deliver(new Packet<>(proposer, host, request), state);
                for (var voted : step.sent(PaxosLab.Voted.class)) {
                    var vote = voted.message().vote();
                    trial.require(received.contains(vote), "An acceptor votes only for proposals.");
                    trial.require(
                            vote.ballot() >= highestPromise
                                    || state.last().equals(Optional.of(vote)),
                            "An acceptor never votes in a ballot below one that it has promised.");
                    highestVote = Math.max(highestVote, vote.ballot());
                }
                for (var promise : step.sent(PaxosLab.Promise.class)) {
                    var reported = promise.message().last();
                    trial.require(
                            promise.message().ballot() == promise.destination().index() + 1,
                            "A promise goes to the proposer of its ballot.");
                    trial.require(
                            reported.map(received::contains).orElse(true)
                                    && reported.map(PaxosLab.Vote::ballot).orElse(0) >= highestVote,
                            "A promise reports the acceptor's vote with the highest ballot.");
                    highestPromise = Math.max(highestPromise, promise.message().ballot());
                }
                state = step.next();
            }
        }

        @Override
        public int trialCount() {
            return 5_000;
        }
    }

    /// Lets a proposer act on the promises of any subset of the acceptors.
    record ProposerRule() implements RuleCheck {
        @Override
        public void check(Trial trial) {
            int acceptorCount = useRandomBounds(trial, 1);
            var proposals = randomProposals(trial, trial.between(1, 7));
            var own = proposals.getLast();
            var earlier = proposals.subList(0, proposals.size() - 1);
            int promiseCount =
                    trial.oneIn(2) ? acceptorCount / 2 + 1 : trial.between(0, acceptorCount);
            var acceptors = trial.shuffled(trial.hosts(PaxosLab.Acceptor.class));
            int abstentionOdds = trial.between(2, 6);
            var promises = new ArrayList<PaxosLab.Answer>();
            // Among many promises, the highest vote is easiest to miss if only one reports it.
            boolean isHighestRare = earlier.size() > 1 && trial.oneIn(2);
            for (var acceptor : acceptors.subList(0, promiseCount)) {
                var votes = earlier;
                if (isHighestRare) {
                    int highest = earlier.size() - 1;
                    votes =
                            promises.isEmpty()
                                    ? List.of(earlier.get(highest))
                                    : earlier.subList(0, highest);
                }
                boolean hasVoted = !earlier.isEmpty() && !trial.oneIn(abstentionOdds);
                promises.add(
                        new PaxosLab.Answer(
                                acceptor,
                                hasVoted ? Optional.of(trial.pick(votes)) : Optional.empty()));
            }
            var host = trial.hosts(PaxosLab.Proposer.class).get(own.ballot() - 1);
            var state =
                    new PaxosLab.Proposer(own.ballot(), own.value(), Set.copyOf(promises), false);
            var step = trial.step(host, state);
            var sent = proposedVotes(step);
            if (sent.isEmpty()) return;
            var vote = sent.getFirst();
            trial.require(
                    promiseCount * 2 > acceptorCount,
                    "A proposer needs promises from more than half of the acceptors.");
            trial.require(vote.ballot() == own.ballot(), "A proposer uses only its own ballot.");
            trial.require(
                    allowedValues(state, acceptorCount).contains(vote.value()),
                    "The proposal carries the value of the highest-ballot vote that a majority"
                            + " reports, or the proposer's wish if that majority reports none.");
            trial.require(
                    sent.size() == 1
                            && step.next().proposed()
                            && sent.containsAll(proposedVotes(trial.step(host, step.next()))),
                    "A proposer proposes only one value, and records that it has proposed.");
        }

        @Override
        public int trialCount() {
            return 10_000;
        }

        private static List<PaxosLab.Vote> proposedVotes(Trial.Step<PaxosLab.Proposer> step) {
            return step.sent(PaxosLab.Propose.class).stream()
                    .map(packet -> packet.message().vote())
                    .distinct()
                    .toList();
        }

        /// Returns the wish and the reported values, unless the promises leave it possible that a
        /// value is chosen. That is weaker than the usual rule: with more promises than it needs,
        /// a proposer may use any majority of them.
        private static List<PaxosLab.Colour> allowedValues(
                PaxosLab.Proposer proposer, int acceptorCount) {
            var votes =
                    proposer.promises().stream()
                            .flatMap(answer -> answer.last().stream())
                            .sorted(Comparator.comparingInt(PaxosLab.Vote::ballot).reversed())
                            .toList();
            var values = new ArrayList<>(votes.stream().map(PaxosLab.Vote::value).toList());
            // A majority may consist of the silent acceptors and this many of the others.
            int neededVoters = acceptorCount / 2 + 1 - (acceptorCount - proposer.promises().size());
            if (values.size() >= neededVoters
                    && Set.copyOf(values.subList(0, neededVoters)).size() == 1) {
                return List.of(values.getFirst());
            }
            values.add(proposer.wish());
            return values;
        }
    }

    /// Gives the learner the votes of several ballots. Once a ballot has a majority, all later
    /// ballots have its value, as in a real execution.
    record LearnerRule() implements RuleCheck {
        @Override
        public void check(Trial trial) {
            int acceptorCount = useRandomBounds(trial, 1);
            var casts = new ArrayList<PaxosLab.Cast>();
            Optional<PaxosLab.Colour> chosen = Optional.empty();
            var proposals = randomProposals(trial, trial.between(1, 6));
            for (var proposal : proposals) {
                var vote = new PaxosLab.Vote(proposal.ballot(), chosen.orElse(proposal.value()));
                int voterCount = trial.between(0, acceptorCount / 2 + (trial.oneIn(3) ? 1 : 0));
                var acceptors = trial.shuffled(trial.hosts(PaxosLab.Acceptor.class));
                for (var acceptor : acceptors.subList(0, voterCount)) {
                    casts.add(new PaxosLab.Cast(acceptor, vote));
                }
                if (voterCount * 2 > acceptorCount) chosen = Optional.of(vote.value());
            }
            if (casts.isEmpty()) return;
            var votes = Set.copyOf(casts);
            var learned =
                    trial.call(
                            "chosen",
                            List.of(votes, acceptorCount),
                            () -> Rules.chosen(votes, acceptorCount));
            trial.require(
                    learned.isEmpty() || learned.equals(chosen),
                    "A value is chosen only if more than half of the acceptors vote for it in the"
                            + " same ballot.");
            trial.require(
                    proposals.size() > 1 || learned.equals(chosen),
                    "The votes of a majority in one ballot are enough to learn a value.");
        }

        @Override
        public int trialCount() {
            return 5_000;
        }
    }

    /// Chooses the bounds, and returns the number of acceptors.
    private static int useRandomBounds(Trial trial, int minAcceptors) {
        int ballotCount = trial.pick(List.of(7, 15));
        int acceptorCount = trial.between(minAcceptors, 11);
        if (trial.oneIn(12)) {
            ballotCount = 1_200;
            acceptorCount = trial.pick(List.of(3, 5));
        } else if (trial.oneIn(20)) {
            ballotCount = 15;
            acceptorCount = trial.pick(List.of(20, 35, 67, 131));
        }
        trial.useBounds(new PaxosLab.Bounds(ballotCount, acceptorCount, true));
        return acceptorCount;
    }

    /// Returns proposals with random values, in the order of their ballots.
    private static List<PaxosLab.Vote> randomProposals(Trial trial, int count) {
        int lastBallot = trial.oneIn(3) ? count : trial.hosts(PaxosLab.Proposer.class).size();
        var ballots = new TreeSet<Integer>();
        int ballot = trial.between(0, lastBallot - 1);
        while (ballots.size() < count) {
            ballot = (ballot + (trial.oneIn(3) ? 1 : trial.magnitude(lastBallot))) % lastBallot;
            ballots.add(ballot + 1);
        }
        var colours = List.of(PaxosLab.Colour.values());
        return ballots.stream()
                .map(number -> new PaxosLab.Vote(number, trial.pick(colours)))
                .toList();
    }
}
