package dev.ironwright.explorer.direct;

import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Instance.BoundAction;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Counts the outcomes of the direct evaluations of one action by one worker.
public final class ActionOutcomeCounters {

    /// The number of reasons that are found by identity, since most are constants.
    private static final int CACHED_SKIP_REASON_COUNT = 4;

    private final String[] cachedSkipReasons = new String[CACHED_SKIP_REASON_COUNT];
    private final long[][] cachedSkipCounters = new long[CACHED_SKIP_REASON_COUNT][];
    private final BoundAction action;
    private final int actionTypeIndex;
    private final Map<String, long[]> skipCountsByReason = new HashMap<>();
    private long evaluationCount;
    private long transitionCount;
    private long stutterCount;

    /// @param actionTypeIndex the index of the action's type in the model
    ActionOutcomeCounters(BoundAction action, int actionTypeIndex) {
        this.action = action;
        this.actionTypeIndex = actionTypeIndex;
    }

    /// Returns new counters for each action of an instance.
    public static List<ActionOutcomeCounters> forAllActions(Instance instance) {
        var actionTypes = instance.model().actions();
        return instance.actions().stream()
                .map(it -> new ActionOutcomeCounters(it, actionTypes.indexOf(it.type())))
                .toList();
    }

    /// Counts an evaluation, and returns how many there have been.
    long countEvaluation() {
        return ++evaluationCount;
    }

    void countTransition() {
        transitionCount++;
    }

    void countStutter() {
        stutterCount++;
    }

    @SuppressWarnings({"ReferenceEquality", "StringEquality"})
    void countSkip(String skipReason) {
        for (int i = 0; i < CACHED_SKIP_REASON_COUNT; i++) {
            if (cachedSkipReasons[i] == skipReason && cachedSkipCounters[i] != null) {
                cachedSkipCounters[i][0]++;
                return;
            }
        }
        int reasonIndex = skipCountsByReason.size();
        var skipCounter = skipCountsByReason.computeIfAbsent(skipReason, _ -> new long[1]);
        skipCounter[0]++;
        if (reasonIndex < Math.min(skipCountsByReason.size(), CACHED_SKIP_REASON_COUNT)) {
            cachedSkipReasons[reasonIndex] = skipReason;
            cachedSkipCounters[reasonIndex] = skipCounter;
        }
    }

    public BoundAction action() {
        return action;
    }

    /// Returns the index of the action's type in the model.
    public int actionTypeIndex() {
        return actionTypeIndex;
    }

    public long evaluationCount() {
        return evaluationCount;
    }

    public long transitionCount() {
        return transitionCount;
    }

    /// Returns the number of evaluations that stuttered.
    public long stutterCount() {
        return stutterCount;
    }

    /// Returns how often the action was disabled, by reason.
    public Map<String, Long> skipCountsByReason() {
        return com.google.common.collect.Maps.transformValues(
                skipCountsByReason, skipCounter -> skipCounter[0]);
    }
}
