package dev.ironwright.prover.solver;

import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Z3's answers by the text and the options of their queries. Successive sets of found lemmas share
/// most of their obligations. Unlike [SessionAnswers], this cache also keeps [Answer#UNKNOWN],
/// and lives for only part of one proof.
public final class AnswerCache {
    private static final ScopedValue<AnswerCache> CURRENT = ScopedValue.newInstance();

    private record Query(String script, Z3.Options options) {}

    private final Map<Query, Answer> answers = new HashMap<>();

    /// Runs a task whose queries use this cache.
    public <R> R during(Supplier<R> task) {
        return ScopedValue.where(CURRENT, this).call(task::get);
    }

    static Answer check(String script, Z3.Options options, BooleanSupplier shouldStop) {
        return CURRENT.isBound()
                ? CURRENT.get()
                        .answers
                        .computeIfAbsent(
                                new Query(script, options),
                                _ -> SessionAnswers.check(script, options, shouldStop))
                : SessionAnswers.check(script, options, shouldStop);
    }
}
