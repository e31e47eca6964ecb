package dev.ironwright.invariants.report;

import com.google.common.collect.LinkedHashMultimap;

import dev.ironwright.explorer.Disabled;

import java.util.List;

/// Summarises why actions are not enabled, in a few lines.
public final class WhyNot {

    private WhyNot() {}

    /// An action without its parameters, and a reason.
    private record Because(String action, String reason) {}

    /// A line for each action and reason, with all hosts of which it is so, such as `CastVote of
    /// acceptor0, acceptor1: has promised a newer ballot`.
    public static List<String> lines(List<Disabled> disabled) {
        var hosts = LinkedHashMultimap.<Because, String>create();
        for (var each : disabled) {
            hosts.put(
                    new Because(each.action().getClass().getSimpleName(), each.reason()),
                    each.host().map(Object::toString).orElse(""));
        }
        return hosts.asMap().entrySet().stream()
                .map(each -> line(each.getKey(), String.join(", ", each.getValue())))
                .toList();
    }

    private static String line(Because because, String hosts) {
        var of = hosts.isEmpty() ? "" : " of " + hosts;
        return because.action + of + ": " + because.reason;
    }
}
