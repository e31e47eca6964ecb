package dev.ironwright.invariants.induction.symbolic;

import dev.ironwright.invariants.induction.formula.Formula;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/// Runs deterministic code once for each sequence of answers to its [Decision]s, depth first,
/// and computes the condition under which it returns each result.
///
/// The answers on a path may contradict each other. Its condition is then unsatisfiable.
final class PathExplorer {
    /// The cost of running the code again, relative to that of examining one element.
    private static final int REPLAY_COST = 16;

    /// Keeps nested searches well within the timeout for one call of model code.
    private static final long MAX_WORK_PER_CALL = 4_000_000;

    private static final int MAX_PATH_LENGTH = 1_000;

    private final Thread owner = Thread.currentThread();
    private @Nullable Trail currentTrail;
    private long work;
    private long callWorkLimit;

    /// Stays set even if model code catches the [AbandonedError].
    private volatile boolean isAbandoned;

    /// Extends `Error` so that it is not mistaken for an exception thrown by the model.
    private static final class AbandonedError extends Error {
        private static final long serialVersionUID = 1;

        AbandonedError() {
            super("the code cannot be evaluated symbolically", null, false, false);
        }
    }

    /// The [Branch]es and memoized values of the current path.
    private static final class Trail {
        final List<Object> entries = new ArrayList<>();
        int position;
    }

    private static final class Branch<R> {
        final Decision decision;
        final Map<R, Map<Formula, BitSet>> answersByResult = new LinkedHashMap<>();
        int answer;

        Branch(Decision decision) {
            this.decision = decision;
        }

        /// Records the results of the current answer. Returns false if it was the last one.
        boolean advance(Map<R, Formula> results) {
            results.forEach((result, condition) ->
                    answersByResult
                            .computeIfAbsent(result, _ -> new LinkedHashMap<>())
                            .computeIfAbsent(condition, _ -> new BitSet())
                            .set(answer));
            return ++answer < decision.answerCount();
        }

        Map<R, Formula> results() {
            var results = new LinkedHashMap<R, Formula>();
            answersByResult.forEach((result, answersByCondition) -> {
                var cases = new ArrayList<Formula>();
                answersByCondition.forEach((condition, answers) ->
                        cases.add(Formula.and(decision.conditionOf(answers), condition)));
                results.put(result, Formula.or(cases));
            });
            return results;
        }
    }

    /// Explores code that does not throw. Returns empty if the exploration was abandoned.
    <R> Optional<Map<R, Formula>> tryExplore(Supplier<R> code, long maxWork) {
        isAbandoned = false;
        long workLimit = work + maxWork;
        try {
            // Copying hashes the results, which fails if they retain a symbolic collection.
            var results =
                    new LinkedHashMap<>(
                            explore(() -> {
                                callWorkLimit = Math.min(workLimit, work + MAX_WORK_PER_CALL);
                                return code.get();
                            }));
            return isAbandoned ? Optional.empty() : Optional.of(results);
        } catch (AbandonedError _) {
            return Optional.empty();
        }
    }

    /// Explores code independently of the decisions made so far.
    @SuppressWarnings("unchecked")
    <R> Map<R, Formula> explore(Supplier<R> code) {
        var trail = new Trail();
        while (true) {
            var results = Collections.singletonMap(run(trail, code), Formula.TRUE);
            while (!trail.entries.isEmpty()) {
                if (trail.entries.getLast() instanceof Branch<?> last) {
                    var branch = (Branch<R>) last;
                    if (branch.advance(results)) {
                        break;
                    }
                    results = branch.results();
                }
                trail.entries.removeLast();
            }
            if (trail.entries.isEmpty()) {
                return results;
            }
            charge(REPLAY_COST);
        }
    }

    private <R> R run(Trail trail, Supplier<R> code) {
        assert currentTrail == null : "a nested exploration must be memoized";
        trail.position = 0;
        currentTrail = trail;
        try {
            var result = code.get();
            require(trail.position == trail.entries.size());
            charge(1);
            return result;
        } finally {
            currentTrail = null;
        }
    }

    /// Computes a value once for all paths that share the decisions made so far.
    @SuppressWarnings("unchecked")
    <T> T memoize(Supplier<T> computation) {
        var trail = activeTrail();
        if (trail.position == trail.entries.size()) {
            require(trail.position < MAX_PATH_LENGTH);
            currentTrail = null;
            try {
                trail.entries.add(computation.get());
            } catch (RuntimeException | StackOverflowError | AssertionError _) {
                // For example, the `equals` method of an element has thrown.
                require(false);
            } finally {
                currentTrail = trail;
            }
        }
        return (T) trail.entries.get(trail.position++);
    }

    /// Returns the answer on the current path. A repeated decision gets the same answer.
    int decide(Decision decision) {
        if (decision.answerCount() == 1) {
            return 0;
        }
        var trail = activeTrail();
        Object entry =
                memoize(() -> {
                    for (var earlier : trail.entries) {
                        if (earlier instanceof Branch<?> branch
                                && branch.decision.equals(decision)) {
                            return branch.answer;
                        }
                    }
                    return new Branch<>(decision);
                });
        return entry instanceof Branch<?> branch ? branch.answer : (Integer) entry;
    }

    private Trail activeTrail() {
        require(owner.equals(Thread.currentThread()) && currentTrail != null);
        return Objects.requireNonNull(currentTrail);
    }

    /// Abandons the exploration unless a condition holds.
    void require(boolean isSupported) {
        if (!isSupported || isAbandoned) {
            isAbandoned = true;
            throw new AbandonedError();
        }
    }

    void charge(int additionalWork) {
        work += additionalWork;
        require(work <= callWorkLimit);
    }

    long work() {
        return work;
    }
}
