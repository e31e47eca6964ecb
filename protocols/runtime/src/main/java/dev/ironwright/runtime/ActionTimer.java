package dev.ironwright.runtime;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/// The timer that delays one action of a server.
///
/// @param isRandomized whether each delay is random, from `millis` to below twice that value
/// @param restartedBy the actions whose steps restart the timer
public record ActionTimer(
        String action, long millis, boolean isRandomized, List<String> restartedBy) {

    public ActionTimer {
        restartedBy = List.copyOf(restartedBy);
        if (millis < 1) {
            throw new IllegalArgumentException(
                    "the timer of %s must be positive".formatted(action));
        }
    }

    /// Returns this timer with the duration that the settings have for its action, if any.
    public ActionTimer configuredBy(Map<String, Duration> settings) {
        var duration = settings.get(action);
        return duration == null
                ? this
                : new ActionTimer(action, duration.toMillis(), isRandomized, restartedBy);
    }
}
