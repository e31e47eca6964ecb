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
    private final List<EventMove> eventMoves = new ArrayList<>();

    private LiptonReduction(IoEventLog eventLog) {
        events = new ArrayList<>(eventLog.events());
    }

    /// The movement of one event past adjacent events of other hosts in an I/O log.
    ///
    /// @param passedEvents the events that it was swapped with, in order
    public record EventMove(IoEvent event, List<IoEvent> passedEvents) {

        public EventMove {
            passedEvents = List.copyOf(passedEvents);
        }

        /// Returns the direction of the move: right for receives, left for sends.
        public String direction() {
            return event.isRightMover() ? "right" : "left";
        }
    }

    /// The contiguous I/O events of one step of a host.
    public record AtomicStep(String host, int stepNumber, List<IoEvent> events) {

        public AtomicStep {
            events = List.copyOf(events);
        }
    }

    /// The sequence of atomic steps that is equivalent to an I/O log.
    ///
    /// @param eventMoves the reorderings that produce it, in order
    public record ReducedLog(List<EventMove> eventMoves, List<AtomicStep> atomicSteps) {

        public ReducedLog {
            eventMoves = List.copyOf(eventMoves);
            atomicSteps = List.copyOf(atomicSteps);
        }
    }

    /// Reorders a log into atomic steps.
    ///
    /// @throws IllegalArgumentException when the log breaks the [ReductionObligation]
    public static ReducedLog reduce(IoEventLog eventLog) {
        ReductionObligation.findViolation(eventLog)
                .ifPresent(violation -> {
                    throw new IllegalArgumentException(
                            "the log is not reducible at events %s and %s: %s"
                                    .formatted(
                                            violation.firstEventIndex() + 1,
                                            violation.secondEventIndex() + 1,
                                            violation.rule().description()));
                });
        var reduction = new LiptonReduction(eventLog);
        reduction.moveReceivesRight();
        reduction.moveSendsLeft();
        return new ReducedLog(reduction.eventMoves, reduction.groupIntoAtomicSteps());
    }

    /// Moves each receive later in the log, until it is adjacent to the next event of the same
    /// atomic step. A receive whose next event is a send stays in place.
    private void moveReceivesRight() {
        for (int index = events.size() - 1; index >= 0; index--) {
            var event = events.get(index);
            int nextIndex = index + 1;
            while (nextIndex < events.size() && !events.get(nextIndex).isOfSameStep(event)) {
                nextIndex++;
            }
            boolean precedesCommitPoint =
                    nextIndex < events.size() && !events.get(nextIndex).isLeftMover();
            if (event.isRightMover() && precedesCommitPoint) {
                moveEvent(index, nextIndex - 1);
            }
        }
    }

    /// Moves each send earlier in the log, until it is adjacent to the previous event of the
    /// same atomic step. A send that begins its step stays in place.
    private void moveSendsLeft() {
        for (int index = 0; index < events.size(); index++) {
            var event = events.get(index);
            int previousIndex = index - 1;
            while (previousIndex >= 0 && !events.get(previousIndex).isOfSameStep(event)) {
                previousIndex--;
            }
            if (event.isLeftMover() && previousIndex >= 0) {
                moveEvent(index, previousIndex + 1);
            }
        }
    }

    private void moveEvent(int fromIndex, int toIndex) {
        if (fromIndex == toIndex) {
            return;
        }
        var event = events.remove(fromIndex);
        events.add(toIndex, event);
        var passedEvents =
                fromIndex < toIndex
                        ? events.subList(fromIndex, toIndex)
                        : events.subList(toIndex + 1, fromIndex + 1).reversed();
        eventMoves.add(new EventMove(event, passedEvents));
    }

    private List<AtomicStep> groupIntoAtomicSteps() {
        var atomicSteps = new ArrayList<AtomicStep>();
        int stepStartIndex = 0;
        for (int index = 1; index <= events.size(); index++) {
            var firstEventOfStep = events.get(stepStartIndex);
            if (index == events.size() || !events.get(index).isOfSameStep(firstEventOfStep)) {
                atomicSteps.add(
                        new AtomicStep(
                                firstEventOfStep.host(),
                                firstEventOfStep.stepNumber(),
                                events.subList(stepStartIndex, index)));
                stepStartIndex = index;
            }
        }
        return atomicSteps;
    }
}
