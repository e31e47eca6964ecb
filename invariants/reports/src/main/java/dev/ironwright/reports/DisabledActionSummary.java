package dev.ironwright.reports;

import com.google.common.collect.LinkedHashMultimap;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.List;

/// Summarises why actions are disabled, grouping hosts that have the same reason.
public final class DisabledActionSummary {

    private static final int MAX_LINES = 30;

    /// An action that is disabled for more argument lists than this is shown without them.
    private static final int MAX_ARGUMENT_LISTS = 2;

    private DisabledActionSummary() {}

    private record ActionReason(String actionText, String reason) {}

    /// Returns lines such as `CastVote of acceptor0…2: has promised a newer ballot`.
    public static List<String> describeAsLines(Instance instance, List<Disabled> disabledActions) {
        var callsByReason = LinkedHashMultimap.<ActionReason, String>create();
        disabledActions.forEach(disabledAction ->
                callsByReason.put(
                        reasonWithoutArguments(disabledAction),
                        TraceEvent.formatActionCall(disabledAction.action(), instance)));
        var hostsByReason = LinkedHashMultimap.<ActionReason, String>create();
        for (var disabledAction : disabledActions) {
            var callAndReason =
                    new ActionReason(
                            TraceEvent.formatActionCall(disabledAction.action(), instance),
                            disabledAction.reason());
            boolean showsArguments =
                    callsByReason.get(reasonWithoutArguments(disabledAction)).size()
                            <= MAX_ARGUMENT_LISTS;
            hostsByReason.put(
                    showsArguments ? callAndReason : reasonWithoutArguments(disabledAction),
                    disabledAction.host().map(HostId::toString).orElse(""));
        }
        var lines = new ArrayList<String>();
        for (var actionReason : hostsByReason.keySet().stream().limit(MAX_LINES).toList()) {
            var hostNames = HostNames.abbreviate(hostsByReason.get(actionReason));
            lines.add(
                    actionReason.actionText
                            + (hostNames.isEmpty() ? "" : " of " + hostNames)
                            + ": "
                            + actionReason.reason);
        }
        int omittedCount = hostsByReason.keySet().size() - MAX_LINES;
        if (omittedCount > 0) {
            lines.add("and " + TextFormat.formatCount(omittedCount, "more reason"));
        }
        return lines;
    }

    private static ActionReason reasonWithoutArguments(Disabled disabledAction) {
        return new ActionReason(
                disabledAction.action().getClass().getSimpleName(), disabledAction.reason());
    }
}
