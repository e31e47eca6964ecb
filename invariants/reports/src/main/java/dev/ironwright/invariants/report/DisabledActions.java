package dev.ironwright.invariants.report;

import com.google.common.collect.LinkedHashMultimap;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.List;

/// Summarises why actions are disabled, grouping hosts that have the same reason.
public final class DisabledActions {

    private static final int MAX_LINES = 30;

    /// An action that is disabled for more argument lists than this is shown without them.
    private static final int MAX_ARGUMENT_LISTS = 2;

    private DisabledActions() {}

    private record ActionReason(String action, String reason) {}

    /// Returns lines such as `CastVote of acceptor0…2: has promised a newer ballot`.
    public static List<String> lines(Instance instance, List<Disabled> disabled) {
        var callsByReason = LinkedHashMultimap.<ActionReason, String>create();
        disabled.forEach(each ->
                callsByReason.put(
                        reasonWithoutArguments(each), TraceEvent.call(each.action(), instance)));
        var hostsByReason = LinkedHashMultimap.<ActionReason, String>create();
        for (var each : disabled) {
            var call = new ActionReason(TraceEvent.call(each.action(), instance), each.reason());
            boolean showsArguments =
                    callsByReason.get(reasonWithoutArguments(each)).size() <= MAX_ARGUMENT_LISTS;
            hostsByReason.put(
                    showsArguments ? call : reasonWithoutArguments(each),
                    each.host().map(HostId::toString).orElse(""));
        }
        var lines = new ArrayList<String>();
        for (var key : hostsByReason.keySet().stream().limit(MAX_LINES).toList()) {
            var names = HostNames.brief(hostsByReason.get(key));
            lines.add(key.action + (names.isEmpty() ? "" : " of " + names) + ": " + key.reason);
        }
        int omittedCount = hostsByReason.keySet().size() - MAX_LINES;
        if (omittedCount > 0) {
            lines.add("and " + Words.count(omittedCount, "more reason"));
        }
        return lines;
    }

    private static ActionReason reasonWithoutArguments(Disabled disabled) {
        return new ActionReason(disabled.action().getClass().getSimpleName(), disabled.reason());
    }
}
