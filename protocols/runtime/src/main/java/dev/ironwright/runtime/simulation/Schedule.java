package dev.ironwright.runtime.simulation;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.random.RandomGenerator;

/// The event queue and virtual millisecond clock of a simulation.
final class Schedule {

    private record Event(long time, long number, Runnable action) {}

    final RandomGenerator random;
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(
                    Comparator.comparingLong(Event::time).thenComparingLong(Event::number));
    private long now;
    private long number;
    private long steps;

    Schedule(RandomGenerator random) {
        this.random = random;
    }

    long now() {
        return now;
    }

    void after(long delay, Runnable action) {
        events.add(new Event(now + delay, number++, action));
    }

    /// Schedules an action after a uniformly random delay with the given mean.
    void afterRandomDelay(long delay, Runnable action) {
        after(random.nextLong(2 * delay + 1), action);
    }

    /// Repeats an action at the given mean interval, unless that is 0.
    void every(long delay, Runnable action) {
        if (delay > 0) {
            afterRandomDelay(
                    delay,
                    () -> {
                        action.run();
                        every(delay, action);
                    });
        }
    }

    boolean chance(int perThousand) {
        return random.nextInt(1000) < perThousand;
    }

    /// Returns the number of events executed.
    long steps() {
        return steps;
    }

    void step() {
        steps++;
        var event = events.remove();
        now = event.time;
        event.action.run();
    }
}
