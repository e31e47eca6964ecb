import dev.ironwright.protocols.*;
import dev.ironwright.protocols.grading.RuleCheck;
import dev.ironwright.protocols.grading.Trial;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Checks each rule on logs from random histories of up to 8 views, whose numbers and
/// lengths have independent magnitudes. Neither the orders in a log nor its length reveal its view.
public interface RuleChecks {

    // The product of the views and the orders fits in an int, so a solution may rank logs by it.
    ViewLab.Bounds MANY_VIEWS = new ViewLab.Bounds(1_000_000, 2_000);
    ViewLab.Bounds LONG_LOGS = new ViewLab.Bounds(500, 4_000_000);

    /// The log of a view's leader.
    ///
    /// @param inherited the length of the log when the view began
    record LeaderLog(int view, int inherited, List<ViewLab.Order> log) {

        /// Returns the log of one of this view's Log messages.
        List<ViewLab.Order> sentLog(Trial trial) {
            return log.subList(0, trial.between(inherited, log.size()));
        }
    }

    /// Lets a replica time out, possibly during a view change.
    record TimeoutRule() implements RuleCheck {
        @Override
        public void check(Trial trial) {
            var followed = trial.pick(randomHistory(trial));
            var host = trial.pick(trial.hosts(ViewLab.Replica.class));
            var state = randomReplica(trial, host, followed);
            var step = trial.step(host, state);
            var next = step.next();
            requireSameServedAndNoOlderView(trial, state, next);
            trial.require(
                    next.followed() == state.followed() && next.log().equals(state.log()),
                    "A replica that times out keeps its log and the view that it followed.");
            for (var packet : step.sent(ViewLab.Want.class)) {
                var want = packet.message();
                trial.require(
                        want.view() <= next.view(),
                        "A replica that requests a view leaves all earlier views.");
                trial.require(
                        want.followed() == state.followed() && want.log().equals(state.log()),
                        "A Want reports the last view that the replica followed, and its whole"
                                + " log.");
            }
        }
    }

    /// Delivers an early, current or late Log.
    record LogRule() implements RuleCheck {
        @Override
        public void check(Trial trial) {
            var history = randomHistory(trial);
            var leaderLog = trial.pick(history);
            var log = new ViewLab.Log(leaderLog.view(), leaderLog.sentLog(trial));
            var replicas = trial.hosts(ViewLab.Replica.class);
            var host = replicas.get((log.view() + trial.between(1, 2)) % 3);
            var state = randomReplica(trial, host, trial.pick(history));
            var step = trial.deliver(new Packet<>(replicas.get(log.view() % 3), host, log), state);
            var next = step.next();
            requireSameServedAndNoOlderView(trial, state, next);
            if (next.followed() != state.followed() || !next.log().equals(state.log())) {
                trial.require(
                        next.followed() == log.view()
                                && next.view() >= log.view()
                                && next.log().equals(log.orders()),
                        "A replica adopts a leader's log as it is, together with the leader's"
                                + " view.");
                trial.require(
                        log.view() == state.followed()
                                ? log.orders().size() > state.log().size()
                                : log.view() > state.followed(),
                        "A replica never replaces its log with one of an earlier view, or with a"
                                + " shorter one of the same view.");
            }
            for (var packet : step.sent(ViewLab.Have.class)) {
                var have = packet.message();
                trial.require(
                        have.view() >= state.view() || isTrueOf(have, state),
                        "A replica acknowledges nothing new in a view that it has left.");
                trial.require(
                        isTrueOf(have, next),
                        "A replica acknowledges only orders that it has from that view.");
            }
        }

        @Override
        public int trialCount() {
            return 10_000;
        }

        private static boolean isTrueOf(ViewLab.Have have, ViewLab.Replica replica) {
            return have.orders() == 0
                    || have.view() == replica.followed() && have.orders() <= replica.log().size();
        }
    }

    /// Passes two requests to firstLog, in either order. It may return any extension of the log
    /// that could have been served.
    record FirstLogRule() implements RuleCheck {
        @Override
        public void check(Trial trial) {
            var wants = trial.oneIn(50) ? veryUnequalWants(trial) : randomWants(trial);
            var one = wants.getFirst();
            var other = wants.getLast();
            boolean isFirstAhead =
                    one.followed() == other.followed()
                            ? one.log().size() > other.log().size()
                            : one.followed() > other.followed();
            var needed = (isFirstAhead ? one : other).log();
            var log = trial.call("firstLog", List.of(wants), () -> ViewChange.firstLog(wants));
            trial.require(
                    log.size() >= needed.size() && log.subList(0, needed.size()).equals(needed),
                    "A view begins with the longest log of the latest view that a request has"
                            + " followed.");
        }

        @Override
        public int trialCount() {
            return 10_000;
        }

        private static List<ViewLab.Want> randomWants(Trial trial) {
            var history = randomHistory(trial);
            int newView = history.getLast().view() + trial.magnitude(trial.oneIn(8) ? 70_000 : 3);
            return List.of(
                    randomWant(trial, newView, trial.pick(history)),
                    randomWant(trial, newView, trial.pick(history)));
        }

        /// Returns a request with a long log, and one with a short log of the same or the next view.
        /// Comparing every pair of their orders stays cheap.
        private static List<ViewLab.Want> veryUnequalWants(Trial trial) {
            trial.useBounds(LONG_LOGS);
            int view = trial.magnitude(400) - 1;
            int gap = trial.oneIn(4) ? 0 : 1;
            var orders = trial.shuffled(List.of(ViewLab.Order.values()));
            var longLog = Collections.nCopies(trial.magnitude(2_000_000), orders.getFirst());
            var shortLog = Collections.nCopies(trial.magnitude(15), orders.get(gap));
            int newView = view + gap + trial.between(1, 3);
            return trial.shuffled(
                    List.of(
                            new ViewLab.Want(newView, view, longLog),
                            new ViewLab.Want(newView, view + gap, shortLog)));
        }

        private static ViewLab.Want randomWant(Trial trial, int newView, LeaderLog followed) {
            return new ViewLab.Want(newView, followed.view(), followed.sentLog(trial));
        }
    }

    /// Returns the leaders' logs in view order. Each leader inherits a log from any earlier one.
    private static List<LeaderLog> randomHistory(Trial trial) {
        trial.useBounds(MANY_VIEWS);
        var history = new ArrayList<LeaderLog>();
        int maxOrders = trial.pick(List.of(1, 2, 3, 7));
        boolean hasLongLogs = trial.oneIn(6);
        boolean hasLongGaps = trial.oneIn(4);
        int number = trial.oneIn(4) ? trial.magnitude(200_000) : 0;
        for (int count = trial.between(1, 8); count > 0; count--) {
            var log = new ArrayList<ViewLab.Order>();
            if (!history.isEmpty()) log.addAll(trial.pick(history).sentLog(trial));
            int inherited = log.size();
            if (hasLongLogs && trial.oneIn(2)) {
                int runLength = Math.min(trial.magnitude(1_900), Math.max(0, 1_900 - inherited));
                var order = trial.pick(List.of(ViewLab.Order.values()));
                log.addAll(Collections.nCopies(runLength, order));
            }
            for (int added = trial.between(0, maxOrders); added > 0; added--) {
                log.add(trial.pick(List.of(ViewLab.Order.values())));
            }
            history.add(new LeaderLog(number, inherited, List.copyOf(log)));
            int gap = trial.oneIn(3) ? trial.between(2, 3) : 1;
            number += hasLongGaps && trial.oneIn(2) ? trial.magnitude(65_536) : gap;
        }
        return history;
    }

    /// Returns a replica that has followed a view, and may have timed out several times since.
    private static ViewLab.Replica randomReplica(Trial trial, HostId host, LeaderLog followed) {
        var log = followed.sentLog(trial);
        int view =
                followed.view()
                        + (trial.oneIn(2) ? 0 : trial.magnitude(trial.oneIn(4) ? 70_000 : 5));
        boolean wasLeader = followed.view() % 3 == host.index();
        int servable = wasLeader ? log.size() : followed.view() > 2 ? followed.inherited() : 0;
        var served = log.subList(0, trial.oneIn(2) ? 0 : trial.between(0, servable));
        return new ViewLab.Replica(view, followed.view(), log, served);
    }

    private static void requireSameServedAndNoOlderView(
            Trial trial, ViewLab.Replica state, ViewLab.Replica next) {
        trial.require(next.view() >= state.view(), "A replica never returns to an older view.");
        trial.require(next.served().equals(state.served()), "Only Serve changes the served list.");
    }
}
