package dev.ironwright.invariants.report.text;

import static dev.ironwright.invariants.report.text.LineWrapper.fold;

import com.google.common.collect.LinkedHashMultimap;

import dev.ironwright.explorer.Disabled;
import dev.ironwright.invariants.report.Event;
import dev.ironwright.invariants.report.HostNames;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.model.Instance;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/// Why actions cannot happen, those with the same reason together.
public final class DisabledText {

    /// More than a person reads.
    private static final int MOST = 30;

    /// So many values of an action's parameters are named one by one.
    private static final int NAMED = 2;

    private static final String INDENT = "        ";

    private final Instance instance;
    private final AnsiStyle style;

    public DisabledText(Instance instance, AnsiStyle style) {
        this.instance = instance;
        this.style = style;
    }

    /// What is disabled for one reason.
    ///
    /// @param action with its parameters, or without them
    private record Because(String action, String reason) {}

    /// A line for each action and reason; what is so whatever the parameters is said once.
    public List<String> lines(List<Disabled> disabled) {
        var calls = LinkedHashMultimap.<Because, String>create();
        for (var each : disabled) {
            calls.put(plainly(each), Event.call(each.action(), instance));
        }
        var hosts = LinkedHashMultimap.<Because, String>create();
        for (var each : disabled) {
            var host = each.host().map(HostId::toString).orElse("");
            boolean few = calls.get(plainly(each)).size() <= NAMED;
            var call = new Because(Event.call(each.action(), instance), each.reason());
            hosts.put(few ? call : plainly(each), host);
        }
        var lines = new ArrayList<String>();
        hosts.asMap().entrySet().stream()
                .limit(MOST)
                .forEach(each -> lines.addAll(line(each.getKey(), each.getValue())));
        var more = hosts.asMap().size() - MOST;
        if (more > 0) {
            lines.add(INDENT + "and for " + Words.count(more, "more reason"));
        }
        return lines;
    }

    private static Because plainly(Disabled disabled) {
        return new Because(disabled.action().getClass().getSimpleName(), disabled.reason());
    }

    private List<String> line(Because because, Collection<String> hosts) {
        var names = HostNames.brief(hosts);
        var head = INDENT + style.strong(because.action());
        return fold(
                (names.isEmpty() ? head : head + " of " + style.host(names))
                        + ": "
                        + because.reason(),
                INDENT + "  ");
    }
}
