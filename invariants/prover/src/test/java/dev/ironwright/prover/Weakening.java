package dev.ironwright.prover;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// An edit of a random model that adds a fault or removes an assumption. The edited model has all
/// executions of the original, so it violates every claim that the original violates.
enum Weakening {
    DROP("\\.over\\(", ".faults(new Faults().drops(2))$0"),
    DUPLICATE("\\.over\\(", ".faults(new Faults().duplicates(2))$0"),
    PARTITION("\\.over\\(", ".faults(new Faults().partitions(2))$0"),
    CRASH(
            "(?s)^(?!.*crashes\\()(.*?\\.hosts\\((\\w+)\\.class.*?)\\.over\\(",
            "$1.faults(new Faults().crashes($2.class, 1, it -> it)).over("),
    LOSSY_NETWORK("Network\\.(UN)?ORDERED\\b", "$0_LOSSY"),
    UNFAIR_ACTION("\\.(weakly|strongly)Fair\\(\\w+\\.class\\)", ""),
    WEAK_FAIRNESS("\\.stronglyFair", ".weaklyFair"),
    UNFAIR_DELIVERY("\\.fairDelivery\\(\\)", ""),
    NO_RESTART("\\.fairRestart\\(\\)", ""),
    NO_HEALING("\\.fairHealing\\(\\)", ""),
    NO_ASSUMPTION("(Calm|Live)\\.class, ", ""),
    LATER_START("(int start\\(\\) \\{ return \\w+)", "$1 + 1"),
    NO_SURVIVOR("public boolean survives.*", ""),
    LONGER_DELAY("(int delay\\(\\) \\{ return \\w+)", "$1 + 1"),
    LONGER_PERIOD("(int period\\(\\) \\{ return \\w+)", "$1 + 1");

    /// An edited model.
    record Result(Weakening weakening, String source) {}

    private final Pattern pattern;
    private final String replacement;

    Weakening(String regex, String replacement) {
        pattern = Pattern.compile(regex);
        this.replacement = replacement;
    }

    /// Applies each edit that changes the model.
    static List<Result> allOf(String source) {
        var results = new ArrayList<Result>();
        for (var it : values()) {
            var edited = it.pattern.matcher(source).replaceAll(it.replacement);
            if (!edited.equals(source)) {
                results.add(new Result(it, edited));
            }
        }
        return results;
    }
}
