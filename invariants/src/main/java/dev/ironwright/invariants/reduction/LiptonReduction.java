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

        /// Returns the direction of the move: right for receives, left for sends.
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

    /// Reorders a log into atomic steps.
    ///
    /// @throws IllegalArgumentException when the log breaks the [Obligation]
    public static Reduced of(EventLog log) {
        Obligation.breach(log)
                .ifPresent(violation -> {
                    throw new IllegalArgumentException(
                            "the log is not reducible at events %s and %s: %s"
                                    .formatted(
                                            violation.place() + 1,
                                            violation.otherPlace() + 1,
                                            violation.rule().words()));
                });
        var reduction = new LiptonReduction(log);
        reduction.moveReceives();
        reduction.moveSends();
        return new Reduced(reduction.moves, reduction.steps());
    }

    /// Moves each receive later in the log, until it is adjacent to the next event of the same
    /// atomic step. A receive whose next event is a send stays in place.
    private void moveReceives() {
        for (int index = events.size() - 1; index >= 0; index--) {
            var receive = events.get(index);
            int nextIndex = index + 1;
            while (nextIndex < events.size() && !events.get(nextIndex).isOfSameStep(receive)) {
                nextIndex++;
            }
            boolean precedesCommitPoint =
                    nextIndex < events.size() && !events.get(nextIndex).movesLeft();
            if (receive.movesRight() && precedesCommitPoint) {
                move(index, nextIndex - 1);
            }
        }
    }

    /// Moves each send earlier in the log, until it is adjacent to the previous event of the
    /// same atomic step. A send that begins its step stays in place.
    private void moveSends() {
        for (int index = 0; index < events.size(); index++) {
            var send = events.get(index);
            int previousIndex = index - 1;
            while (previousIndex >= 0 && !events.get(previousIndex).isOfSameStep(send)) {
                previousIndex--;
            }
            if (send.movesLeft() && previousIndex >= 0) {
                move(index, previousIndex + 1);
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
        int stepStart = 0;
        for (int index = 1; index <= events.size(); index++) {
            var first = events.get(stepStart);
            if (index == events.size() || !events.get(index).isOfSameStep(first)) {
                steps.add(
                        new AtomicStep(
                                first.host(), first.step(), events.subList(stepStart, index)));
                stepStart = index;
            }
        }
        return steps;
    }
}
