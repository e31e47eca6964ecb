import dev.ironwright.protocols.*;
import dev.ironwright.protocols.grading.RuleCheck;
import dev.ironwright.protocols.grading.Trial;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/// Checks each rule on logs from random histories of up to 12 terms, whose numbers and
/// lengths have independent magnitudes. The length of a log does not reveal its last term.
public interface RuleChecks {

    // The product of the terms and the entries fits in an int, so a solution may rank logs by it.
    RaftLab.Bounds MANY_TERMS = new RaftLab.Bounds(1_000_000, 2_000, false);
    RaftLab.Bounds LONG_LOGS = new RaftLab.Bounds(500, 4_000_000, false);

    /// The log of a term's leader.
    ///
    /// @param inherited the length of the log when the leader was elected
    record LeaderLog(int term, int inherited, List<Integer> log) {

        int leaderIndex() {
            return (term - 1) % 2;
        }

        /// Returns the log of one of this leader's Append messages.
        List<Integer> sentLog(Trial trial) {
            return log.subList(0, trial.between(inherited, log.size()));
        }
    }

    /// Delivers a request for a vote to a server in any term.
    record VoteRule() implements RuleCheck {
        @Override
        public void check(Trial trial) {
            if (trial.oneIn(8)) {
                checkLongLogs(trial);
                return;
            }
            var history = randomHistory(trial);
            var servers = trial.hosts(RaftLab.Server.class);
            var election = history.get(trial.between(1, history.size() - 1));
            var candidateLog = election.log().subList(0, election.inherited());
            var ask =
                    new RaftLab.AskVote(
                            election.term(), lastTerm(candidateLog), candidateLog.size());
            var candidate = servers.get(election.leaderIndex());
            var host = otherServer(trial, candidate);
            var state = randomServer(trial, history, host, candidateLog);
            checkVote(trial, new Packet<>(candidate, host, ask), state);
        }

        /// Compares logs of very different lengths, whose last terms are equal or close.
        private static void checkLongLogs(Trial trial) {
            trial.useBounds(LONG_LOGS);
            int ownTerm = 1 + trial.magnitude(400);
            int otherTerm = ownTerm + trial.pick(List.of(-1, -1, 0, 1));
            var ask =
                    new RaftLab.AskVote(
                            ownTerm + trial.between(2, 3),
                            otherTerm,
                            trial.magnitude(LONG_LOGS.entries()));
            var candidate = trial.hosts(RaftLab.Server.class).get((ask.term() - 1) % 2);
            var log = Collections.nCopies(trial.magnitude(131_000), ownTerm);
            checkVote(
                    trial,
                    new Packet<>(candidate, otherServer(trial, candidate), ask),
                    new RaftLab.Server(ownTerm, false, log, List.of()));
        }

        private static void checkVote(
                Trial trial, Packet<RaftLab.AskVote> request, RaftLab.Server state) {
            var ask = request.message();
            var candidate = request.source();
            var step = trial.deliver(request, state);
            requireSameCommitsAndNoNewLeader(trial, state, step.next());
            trial.require(step.next().log().equals(state.log()), "Voting does not change the log.");
            for (var vote : step.sent(RaftLab.Vote.class)) {
                trial.require(
                        vote.message().term() == ask.term() && vote.destination().equals(candidate),
                        "A vote goes to the candidate, and names the candidate's term.");
                trial.require(
                        step.next().term() >= ask.term(),
                        "A server that votes in a term leaves all earlier terms.");
                trial.require(
                        ask.lastTerm() == state.lastTerm()
                                ? ask.length() >= state.log().size()
                                : ask.lastTerm() > state.lastTerm(),
                        "A server votes only for a log whose last term is higher than its own, or"
                                + " equal with at least the same length.");
            }
        }

        @Override
        public int trialCount() {
            return 10_000;
        }
    }

    /// Delivers an early, current or late Append.
    record AppendRule() implements RuleCheck {
        @Override
        public void check(Trial trial) {
            var history = randomHistory(trial);
            var leaderLog = trial.pick(history);
            var append = new RaftLab.Append(leaderLog.term(), leaderLog.sentLog(trial));
            var leader = trial.hosts(RaftLab.Server.class).get(leaderLog.leaderIndex());
            var host = otherServer(trial, leader);
            var state = randomServer(trial, history, host, append.log());
            var step = trial.deliver(new Packet<>(leader, host, append), state);
            var next = step.next();
            requireSameCommitsAndNoNewLeader(trial, state, next);
            if (!next.log().equals(state.log())) {
                trial.require(
                        append.term() >= state.term() && next.term() >= append.term(),
                        "A server takes entries only from the leader of its newest term.");
                trial.require(
                        RaftLab.startsWith(append.log(), next.log()),
                        "A server keeps its own log or adopts the leader's. It never mixes them.");
                trial.require(
                        state.lastTerm() == append.term()
                                ? RaftLab.startsWith(next.log(), state.log())
                                : next.log().size() >= commonLength(state.log(), append.log()),
                        "A server keeps every entry that the leader also has, even if the Append"
                                + " is late.");
            }
            for (var packet : step.sent(RaftLab.Same.class)) {
                var same = packet.message();
                trial.require(
                        same.length() == 0
                                || same.term() == append.term()
                                        && same.length() <= commonLength(next.log(), append.log()),
                        "Same names the leader's term, and counts only entries that are both in the"
                                + " Append and in the server's log.");
                trial.require(
                        same.length() == 0 || next.term() >= append.term(),
                        "A server that acknowledges entries in a term leaves all earlier terms.");
            }
        }

        @Override
        public int trialCount() {
            return 10_000;
        }
    }

    /// Lets a leader, or a former leader, act on acknowledgements from all of its terms.
    record CommitRule() implements RuleCheck {
        @Override
        public void check(Trial trial) {
            var history = randomHistory(trial);
            var leaderLog = history.getLast();
            var host = trial.hosts(RaftLab.Server.class).get(leaderLog.leaderIndex());
            boolean leads = !trial.oneIn(6);
            var inbox = new ArrayList<Packet<RaftLab.Same>>();
            for (var past : history) {
                if (past.leaderIndex() != host.index()) continue;
                for (int count = trial.between(0, 3); count > 0; count--) {
                    var same = new RaftLab.Same(past.term(), past.sentLog(trial).size());
                    inbox.add(new Packet<>(otherServer(trial, host), host, same));
                }
            }
            var log = leaderLog.log();
            int term = leads ? leaderLog.term() : leaderLog.term() + trial.between(1, 2);
            int safeLength = leads ? safeLength(leaderLog, inbox) : 0;
            var committed =
                    randomCommit(trial, host, log, Math.max(safeLength, leaderLog.inherited()));
            var state = new RaftLab.Server(term, leads, log, committed);
            var next = trial.step(host, state, trial.shuffled(inbox)).next();
            trial.require(
                    next.term() == term && next.log().equals(log) && (leads || !next.leads()),
                    "Committing changes only the committed list.");
            trial.require(
                    RaftLab.startsWith(log, next.committed())
                            && RaftLab.startsWith(next.committed(), committed),
                    "The committed list only grows, and is a prefix of the log.");
            trial.require(
                    next.committed().size() <= Math.max(safeLength, committed.size()),
                    "A leader commits only up to an entry of its own term that another server has"
                            + " acknowledged in that term.");
        }

        @Override
        public int trialCount() {
            return 10_000;
        }

        /// Returns how many entries no later leader can lack. As the paper notes, these include
        /// older entries that every server stores.
        private static int safeLength(LeaderLog leaderLog, List<Packet<RaftLab.Same>> inbox) {
            var current =
                    inbox.stream().filter(it -> it.message().term() == leaderLog.term()).toList();
            int longest = current.stream().mapToInt(it -> it.message().length()).max().orElse(0);
            boolean isEverywhere = current.stream().map(Packet::source).distinct().count() == 2;
            return longest > leaderLog.inherited() || isEverywhere ? longest : 0;
        }
    }

    /// Returns the leaders' logs in term order. Each leader inherits a log from any earlier one.
    private static List<LeaderLog> randomHistory(Trial trial) {
        trial.useBounds(MANY_TERMS);
        var history = new ArrayList<LeaderLog>();
        int maxWrites = trial.between(1, 5);
        boolean hasLongLogs = trial.oneIn(6);
        boolean hasLongGaps = trial.oneIn(4);
        int term = trial.oneIn(4) ? trial.magnitude(200_000) : 1;
        for (int count = trial.between(2, trial.oneIn(2) ? 5 : 12); count > 0; count--) {
            var log = new ArrayList<Integer>();
            if (!history.isEmpty()) log.addAll(trial.pick(history).sentLog(trial));
            int inherited = log.size();
            int maxLength = MANY_TERMS.entries();
            int writes =
                    hasLongLogs && trial.oneIn(2)
                            ? trial.magnitude(maxLength)
                            : trial.between(0, maxWrites);
            log.addAll(Collections.nCopies(Math.min(writes, maxLength - inherited), term));
            history.add(new LeaderLog(term, inherited, List.copyOf(log)));
            int gap = trial.oneIn(3) ? trial.between(2, 3) : 1;
            term += hasLongGaps && trial.oneIn(2) ? trial.magnitude(65_536) : gap;
        }
        return history;
    }

    /// Returns a server in any term of the history. It has committed only entries that are also in
    /// the other log.
    private static RaftLab.Server randomServer(
            Trial trial, List<LeaderLog> history, HostId host, List<Integer> otherLog) {
        int position = trial.between(0, history.size() - 1);
        var current = history.get(position);
        boolean leads = current.leaderIndex() == host.index() && trial.oneIn(2);
        var source = leads || trial.oneIn(2) ? current : history.get(trial.between(0, position));
        var log = source.sentLog(trial);
        var committed = randomCommit(trial, host, log, commonLength(log, otherLog));
        return new RaftLab.Server(current.term(), leads, log, committed);
    }

    /// Returns a prefix of the log that is empty, or ends with an entry that this host wrote.
    private static List<Integer> randomCommit(
            Trial trial, HostId host, List<Integer> log, int maxLength) {
        var lengths =
                IntStream.rangeClosed(0, maxLength)
                        .filter(length ->
                                length == 0 || (log.get(length - 1) - 1) % 2 == host.index())
                        .boxed()
                        .toList();
        return log.subList(0, trial.oneIn(2) ? 0 : trial.pick(lengths));
    }

    private static HostId otherServer(Trial trial, HostId server) {
        return trial.hosts(RaftLab.Server.class).get((server.index() + trial.between(1, 2)) % 3);
    }

    private static void requireSameCommitsAndNoNewLeader(
            Trial trial, RaftLab.Server state, RaftLab.Server next) {
        trial.require(next.term() >= state.term(), "A server never returns to an older term.");
        trial.require(
                !next.leads() || state.leads() && next.term() == state.term(),
                "A server leads only a term in which it was elected.");
        trial.require(
                next.committed().equals(state.committed()),
                "Only a leader's commit changes the committed list.");
    }

    private static int lastTerm(List<Integer> log) {
        return log.isEmpty() ? 0 : log.getLast();
    }

    private static int commonLength(List<Integer> log, List<Integer> otherLog) {
        int length = 0;
        while (length < Math.min(log.size(), otherLog.size())
                && log.get(length).equals(otherLog.get(length))) length++;
        return length;
    }
}
