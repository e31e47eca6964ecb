package dev.ironwright.reports.document;

import dev.ironwright.explorer.Lasso;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/// Summarizes how a lasso meets many fairness conditions, with one line for each action.
final class FoldedFairness {
    static final int MAX_LISTED_CONDITIONS = 12;

    /// The arguments, host or packet that follow the action in a condition.
    private static final Pattern DETAILS = Pattern.compile("(?s)([(\\[]| of ).*");

    private FoldedFairness() {}

    static List<String> linesOf(Lasso lasso) {
        var countsByAction = new LinkedHashMap<String, Map<Lasso.Met, Integer>>();
        for (var duty : lasso.duties()) {
            var action = DETAILS.matcher(duty.condition()).replaceFirst("");
            countsByAction
                    .computeIfAbsent(action, _ -> new EnumMap<>(Lasso.Met.class))
                    .merge(duty.how(), 1, Integer::sum);
        }
        var lines = new ArrayList<String>();
        countsByAction.forEach((action, counts) -> {
            var line = new StringJoiner(", ", action + ": ", "");
            counts.forEach((how, count) -> line.add(count + " " + describe(how)));
            lines.add(line.toString());
        });
        return lines;
    }

    private static String describe(Lasso.Met how) {
        return switch (how) {
            case TAKEN -> "taken in the loop";
            case DISABLED -> "not always enabled";
            case NEVER_ENABLED -> "never enabled";
            case CHANGES_NOTHING -> "without effect";
            case EXEMPT -> "exempt by assumption";
        };
    }
}
