package dev.ironwright.explorer.direct;

import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Instance.BoundAction;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Counts the outcomes of the direct evaluations of one action by one worker.
public final class ActionCounts {

    /// The number of reasons that are found by identity, since most are constants.
    private static final int FIRST_REASONS = 4;

    private final String[] firstReasons = new String[FIRST_REASONS];
    private final long[][] firstCounts = new long[FIRST_REASONS][];
    private final BoundAction action;
    private final int type;
    private final Map<String, long[]> skipCounts = new HashMap<>();
    private long evaluations;
    private long transitions;
    private long stutterCount;

    /// @param type the index of the action's type in the model
    ActionCounts(BoundAction action, int type) {
        this.action = action;
        this.type = type;
    }

    /// Returns new counters for each action of an instance.
    public static List<ActionCounts> of(Instance instance) {
        var types = instance.model().actions();
        return instance.actions().stream()
                .map(it -> new ActionCounts(it, types.indexOf(it.type())))
                .toList();
    }

    /// Counts an evaluation, and returns how many there have been.
    long countEvaluation() {
        return ++evaluations;
    }

    void countTransition() {
        transitions++;
    }

    void countStay() {
        stutterCount++;
    }

    @SuppressWarnings({"ReferenceEquality", "StringEquality"})
    void countSkip(String reason) {
        for (int i = 0; i < FIRST_REASONS; i++) {
            if (firstReasons[i] == reason && firstCounts[i] != null) {
                firstCounts[i][0]++;
                return;
            }
        }
        int index = skipCounts.size();
        var count = skipCounts.computeIfAbsent(reason, _ -> new long[1]);
        count[0]++;
        if (index < Math.min(skipCounts.size(), FIRST_REASONS)) {
            firstReasons[index] = reason;
            firstCounts[index] = count;
        }
    }

    public BoundAction action() {
        return action;
    }

    /// Returns the index of the action's type in the model.
    public int type() {
        return type;
    }

    public long evaluations() {
        return evaluations;
    }

    public long transitions() {
        return transitions;
    }

    /// Returns the number of evaluations that stuttered.
    public long stays() {
        return stutterCount;
    }

    /// Returns how often the action was disabled, by reason.
    public Map<String, Long> skips() {
        return com.google.common.collect.Maps.transformValues(skipCounts, count -> count[0]);
    }
}
