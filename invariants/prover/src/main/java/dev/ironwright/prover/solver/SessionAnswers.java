package dev.ironwright.prover.solver;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Keeps Z3's answers in memory between the proofs of a session, in which an edit of the model
/// changes few queries. This class is thread-safe, because a cancelled proof may still be running.
///
/// An answer cannot become stale. Its key is a digest of the solver's whole input, which is the
/// query's text and its options, and every query gets a new solver. The options include the
/// limit on work and the seed, so [Answer#RESOURCE_LIMIT] is kept too. [Answer#UNKNOWN] is not,
/// because it may depend on time, memory or a cancellation.
public final class SessionAnswers {
    /// An entry takes less than 200 bytes, whatever the size of its query.
    private static final int MAX_ANSWERS = 50_000;

    private static final ScopedValue<Run> CURRENT = ScopedValue.newInstance();

    private record Entry(Answer answer, int runNumber) {}

    private final Cache<HashCode, Entry> entries;
    private final AtomicInteger runCount = new AtomicInteger();

    public SessionAnswers() {
        this(MAX_ANSWERS);
    }

    SessionAnswers(int maxAnswers) {
        entries = CacheBuilder.newBuilder().concurrencyLevel(1).maximumSize(maxAnswers).build();
    }

    /// One use of the answers, by all proofs that the user requested together.
    public final class Run {
        private final int number = runCount.incrementAndGet();
        private final AtomicInteger reusedCount = new AtomicInteger();

        private Run() {}

        /// Returns bindings under which proofs read and add answers.
        public ScopedValue.Carrier bindings() {
            return ScopedValue.where(CURRENT, this);
        }

        /// Returns the number of queries that got the answer of an earlier run.
        public int reusedCount() {
            return reusedCount.get();
        }

        private Answer check(String script, Z3.Options options, BooleanSupplier shouldStop) {
            var key =
                    Hashing.sha256()
                            .newHasher()
                            .putUnencodedChars(options + "\n")
                            .putUnencodedChars(script)
                            .hash();
            var entry = entries.getIfPresent(key);
            if (entry != null) {
                if (entry.runNumber != number) {
                    reusedCount.incrementAndGet();
                }
                return entry.answer;
            }
            var answer = Z3.check(script, options, shouldStop);
            // Only an uninterrupted call is reproducible.
            if (answer != Answer.UNKNOWN && !shouldStop.getAsBoolean()) {
                entries.put(key, new Entry(answer, number));
            }
            return answer;
        }
    }

    public Run newRun() {
        return new Run();
    }

    /// Returns a task that uses the answers of the calling thread, if any, on another thread.
    public static <R> Supplier<R> inheritedBy(Supplier<R> task) {
        if (!CURRENT.isBound()) {
            return task;
        }
        var bindings = CURRENT.get().bindings();
        return () -> bindings.call(task::get);
    }

    static Answer check(String script, Z3.Options options, BooleanSupplier shouldStop) {
        return CURRENT.isBound()
                ? CURRENT.get().check(script, options, shouldStop)
                : Z3.check(script, options, shouldStop);
    }
}
