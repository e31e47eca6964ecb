package dev.ironwright.invariants.reduction;

import java.util.ArrayList;
import java.util.List;

/// Reorders an I/O log so that the events of each step are contiguous (Lipton reduction).
///
/// A step takes effect at its clock read, otherwise at its last receive, otherwise at its first
/// send. Receives move right to that point, because no other host can take their packets. Sends
/// move left, because an earlier packet disables nothing. The events of one host, and a send
/// and its receive, are never swapped.
public final class LiptonReduction {

    private final List<IoEvent> events;
    private final List<Move> moves = new ArrayList<>();

    private LiptonReduction(EventLog log) {
        events = new ArrayList<>(log.events());
    }

    /// The movement of one event past adjacent events of other hosts in an I/O log.
    ///
    /// @param past the events that it was swapped with, in order
    public record Move(IoEvent event, List<IoEvent> past) {

        public Move {
            past = List.copyOf(past);
        }

        /// Where it went: receives go right, sends go left.
        public String direction() {
            return event.movesRight() ? "right" : "left";
        }
    }

    /// The contiguous I/O events of one step of a host.
    public record AtomicStep(String host, int step, List<IoEvent> events) {

        public AtomicStep {
            events = List.copyOf(events);
        }
    }

    /// The sequence of atomic steps that is equivalent to an I/O log.
    ///
    /// @param moves the reorderings that produce it, in order
    public record Reduced(List<Move> moves, List<AtomicStep> steps) {

        public Reduced {
            moves = List.copyOf(moves);
            steps = List.copyOf(steps);
        }
    }

    /// The same run in atomic steps.
    ///
    /// @throws IllegalArgumentException when the log breaks the [Obligation]
    public static Reduced of(EventLog log) {
        Obligation.breach(log)
                .ifPresent(breach -> {
                    throw new IllegalArgumentException(
                            "the log is not reducible at events %s and %s: %s"
                                    .formatted(
                                            breach.place() + 1,
                                            breach.otherPlace() + 1,
                                            breach.rule().words()));
                });
        var reduction = new LiptonReduction(log);
        reduction.moveReceives();
        reduction.moveSends();
        return new Reduced(reduction.moves, reduction.steps());
    }

    /// Each up to the next event of its step, if that is another receive or a look at the time.
    private void moveReceives() {
        for (int place = events.size() - 1; place >= 0; place--) {
            var receive = events.get(place);
            int next = place + 1;
            while (next < events.size() && !events.get(next).isOfSameStep(receive)) {
                next++;
            }
            boolean waits = next < events.size() && !events.get(next).movesLeft();
            if (receive.movesRight() && waits) {
                move(place, next - 1);
            }
        }
    }

    /// Each down to the event of its step before it, if there is one.
    private void moveSends() {
        for (int place = 0; place < events.size(); place++) {
            var send = events.get(place);
            int before = place - 1;
            while (before >= 0 && !events.get(before).isOfSameStep(send)) {
                before--;
            }
            if (send.movesLeft() && before >= 0) {
                move(place, before + 1);
            }
        }
    }

    private void move(int from, int to) {
        if (from == to) {
            return;
        }
        var event = events.remove(from);
        events.add(to, event);
        var past =
                from < to ? events.subList(from, to) : events.subList(to + 1, from + 1).reversed();
        moves.add(new Move(event, past));
    }

    private List<AtomicStep> steps() {
        var steps = new ArrayList<AtomicStep>();
        int begin = 0;
        for (int place = 1; place <= events.size(); place++) {
            var first = events.get(begin);
            if (place == events.size() || !events.get(place).isOfSameStep(first)) {
                steps.add(new AtomicStep(first.host(), first.step(), events.subList(begin, place)));
                begin = place;
            }
        }
        return steps;
    }
}
