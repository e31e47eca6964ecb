package dev.ironwright.runtime.simulation;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.random.RandomGenerator;

/// The event queue and virtual millisecond clock of a simulation.
final class EventScheduler {

    private record Event(long timeMillis, long sequenceNumber, Runnable action) {}

    final RandomGenerator random;
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(
                    Comparator.comparingLong(Event::timeMillis)
                            .thenComparingLong(Event::sequenceNumber));
    private long nowMillis;
    private long nextSequenceNumber;
    private long executedEventCount;

    EventScheduler(RandomGenerator random) {
        this.random = random;
    }

    long nowMillis() {
        return nowMillis;
    }

    void scheduleAfter(long delayMillis, Runnable action) {
        events.add(new Event(nowMillis + delayMillis, nextSequenceNumber++, action));
    }

    /// Schedules an action after a uniformly random delay with the given mean.
    void scheduleAfterRandomDelay(long meanDelayMillis, Runnable action) {
        scheduleAfter(random.nextLong(2 * meanDelayMillis + 1), action);
    }

    /// Repeats an action at the given mean interval, unless that is 0.
    void scheduleRepeating(long meanIntervalMillis, Runnable action) {
        if (meanIntervalMillis > 0) {
            scheduleAfterRandomDelay(
                    meanIntervalMillis,
                    () -> {
                        action.run();
                        scheduleRepeating(meanIntervalMillis, action);
                    });
        }
    }

    boolean occursWithChance(int chancePerThousand) {
        return random.nextInt(1000) < chancePerThousand;
    }

    /// Returns the number of events executed.
    long executedEventCount() {
        return executedEventCount;
    }

    void runNextEvent() {
        executedEventCount++;
        var event = events.remove();
        nowMillis = event.timeMillis;
        event.action.run();
    }
}
