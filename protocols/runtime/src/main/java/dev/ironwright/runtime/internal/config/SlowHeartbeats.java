package dev.ironwright.runtime.internal.config;

import dev.ironwright.runtime.ActionTimer;
import dev.ironwright.runtime.HostCode;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Finds heartbeats that are too slow to keep a timeout from expiring.
public final class SlowHeartbeats {

    private static final String PERIOD_PARAMETER = "heartbeatPeriod";
    private static final List<String> TIMEOUT_PARAMETERS =
            List.of("electionTimeout", "baselineViewTimeoutPeriod");

    private SlowHeartbeats() {}

    /// Returns a warning for each timeout parameter that does not exceed `heartbeatPeriod`.
    public static List<String> inParameters(HostCode code, Map<String, String> parameters) {
        var warnings = new ArrayList<String>();
        long period = numberOf(code, parameters, PERIOD_PARAMETER);
        for (var name : TIMEOUT_PARAMETERS) {
            long timeout = numberOf(code, parameters, name);
            if (timeout > 0 && period >= timeout) {
                warnings.add(
                        warning(
                                "set." + PERIOD_PARAMETER + " = " + period,
                                "set." + name + " = " + timeout));
            }
        }
        return warnings;
    }

    private static long numberOf(HostCode code, Map<String, String> parameters, String name) {
        var text = code.canonicalParameter(name, parameters.getOrDefault(name, ""));
        return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0;
    }

    /// Returns a warning for each timeout that does not exceed a heartbeat's period.
    ///
    /// A model does not declare which timeout awaits which heartbeat. A timeout counts if other
    /// actions restart it, or if its default exceeds the heartbeat's.
    ///
    /// @param settings the durations that replace the timers' defaults
    public static List<String> inTimers(List<ActionTimer> timers, Map<String, Duration> settings) {
        var warnings = new ArrayList<String>();
        for (var heartbeat : heartbeats(timers, settings)) {
            var period = heartbeat.configuredBy(settings);
            for (var timer : timers) {
                var timeout = timer.configuredBy(settings);
                boolean mayAwaitHeartbeat =
                        !timer.restartedBy().isEmpty() || timer.millis() > heartbeat.millis();
                if (timer.isRandomized()
                        && mayAwaitHeartbeat
                        && period.millis() >= timeout.millis()) {
                    warnings.add(warning(settingOf(period), settingOf(timeout)));
                }
            }
        }
        return warnings;
    }

    /// Returns the periodic actions that are named as heartbeats, or else the fastest one.
    private static List<ActionTimer> heartbeats(
            List<ActionTimer> timers, Map<String, Duration> settings) {
        var periodic = timers.stream().filter(timer -> !timer.isRandomized()).toList();
        var named =
                periodic.stream()
                        .filter(timer ->
                                timer.action().toLowerCase(Locale.ROOT).contains("heartbeat"))
                        .toList();
        if (!named.isEmpty()) {
            return named;
        }
        return periodic.stream()
                .min(Comparator.comparingLong(timer -> timer.configuredBy(settings).millis()))
                .stream()
                .toList();
    }

    private static String settingOf(ActionTimer timer) {
        return "timer.%s = %sms".formatted(timer.action(), timer.millis());
    }

    private static String warning(String period, String timeout) {
        return ("the heartbeat (%s) is not faster than the timeout (%s), which can therefore expire"
                    + " although no server has failed. Make the timeout several times as long as"
                    + " the heartbeat's period")
                .formatted(period, timeout);
    }
}
