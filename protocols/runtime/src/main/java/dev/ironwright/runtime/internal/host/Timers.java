package dev.ironwright.runtime.internal.host;

import dev.ironwright.runtime.ActionTimer;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/// The running timers of one server. They are not stored, and start again with the process.
public final class Timers {

    private final List<ActionTimer> timers;
    private final SplittableRandom random;
    private final Map<String, Boolean> noneExpired;

    /// A timer without a deadline starts at the next poll.
    private final Map<String, Long> deadlines = new HashMap<>();

    /// @param seed must differ between servers, so that their timeouts do
    public Timers(List<ActionTimer> timers, long seed) {
        this.timers = List.copyOf(timers);
        random = new SplittableRandom(seed);
        var states = new LinkedHashMap<String, Boolean>();
        timers.forEach(timer -> states.put(timer.action(), false));
        noneExpired = timers.isEmpty() ? Map.of() : Collections.unmodifiableMap(states);
    }

    Map<String, Boolean> noneExpired() {
        return noneExpired;
    }

    /// Returns whether each timer has expired. At most one has, because its action may restart
    /// the others. It starts again, whether or not its action is enabled.
    Map<String, Boolean> poll(long nowMillis) {
        ActionTimer earliest = null;
        long earliestDeadline = nowMillis + 1;
        for (var timer : timers) {
            long deadline =
                    deadlines.computeIfAbsent(timer.action(), _ -> nowMillis + nextDelay(timer));
            if (deadline < earliestDeadline) {
                earliest = timer;
                earliestDeadline = deadline;
            }
        }
        if (earliest == null) {
            return noneExpired;
        }
        deadlines.put(earliest.action(), nowMillis + nextDelay(earliest));
        var states = new LinkedHashMap<>(noneExpired);
        states.put(earliest.action(), true);
        return states;
    }

    private long nextDelay(ActionTimer timer) {
        return timer.millis() + (timer.isRandomized() ? random.nextLong(timer.millis()) : 0);
    }

    /// Restarts the timers that name the action.
    void onStep(String action) {
        for (var timer : timers) {
            if (timer.restartedBy().contains(action)) {
                deadlines.remove(timer.action());
            }
        }
    }
}
