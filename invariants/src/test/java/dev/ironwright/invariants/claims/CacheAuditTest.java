package dev.ironwright.invariants.claims;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.internal.algorithm.Explorer;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.claims.monitor.ClaimMonitor;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/// Tests that the audit blames the cache for a wrong entry, and the model for an impure
/// claim.
class CacheAuditTest {

    /// The seeds are fixed, because a wrong entry is detected only where a claim is false.
    private static final int SEEDS = 20;

    /// Forwards the calls of a search to its monitor, and corrupts one cache in between.
    private static final class CorruptingMonitor implements InvocationHandler {
        private static final int CALLS_BETWEEN_CORRUPTIONS = 100;

        private final ClaimMonitor claims;
        private final ClaimCache cache;
        private int calls;
        private volatile boolean auditFailed;

        CorruptingMonitor(ClaimMonitor claims, ClaimCache cache) {
            this.claims = claims;
            this.cache = cache;
        }

        @Override
        public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            if (++calls % CALLS_BETWEEN_CORRUPTIONS == 0) {
                new CacheInternals(claims).plantWrongEntries(cache);
            }
            try {
                return method.invoke(claims, arguments);
            } catch (InvocationTargetException e) {
                if (!(e.getCause() instanceof AssertionError failure)
                        || !CacheAudit.MISMATCH_MESSAGE.equals(failure.getMessage())) {
                    throw e.getCause();
                }
                auditFailed = true;
                // A model error ends the search normally.
                throw Mistake.malformed(RandomClaims.class, "the audit failed", "Stop the search.");
            }
        }
    }

    @Tag("integration")
    @ParameterizedTest
    @EnumSource(names = "DIRECT_INPUTS", mode = EnumSource.Mode.EXCLUDE)
    void auditDetectsDeliberatelyCorruptedCacheEntries(ClaimCache cache) {
        var settings = CacheSettings.of(Optimizations.EAGER).auditingEveryResult();
        assertTrue(IntStream.range(0, SEEDS).anyMatch(seed -> auditFails(cache, seed, settings)));
    }

    @Test
    void auditDetectsCorruptedCacheEntriesAtDefaultSamplingRate() {
        var settings = CacheSettings.of(Optimizations.EAGER);
        assertTrue(
                IntStream.range(0, SEEDS)
                        .anyMatch(seed -> auditFails(ClaimCache.PACKET_MASKS, seed, settings)));
    }

    private static boolean auditFails(ClaimCache cache, int seed, CacheSettings settings) {
        var tables = new Tables(RandomClaims.using(cache, seed), Optimizations.EAGER);
        var handler = new CorruptingMonitor(new ClaimMonitor(tables, settings), cache);
        var monitor =
                (Monitor)
                        Proxy.newProxyInstance(
                                Monitor.class.getClassLoader(),
                                ClaimMonitor.class.getInterfaces(),
                                handler);
        var _ =
                Explorer.explore(
                        tables,
                        monitor,
                        RandomClaims.PLAN,
                        new Control(),
                        Progress.Listener.SILENT);
        return handler.auditFailed;
    }

    /// Three counters, with claims that hold whenever the search itself evaluates them.
    static final class ImpureClaims implements Protocol<ImpureClaims.NoBounds> {

        record NoBounds() {}

        record Counter(int value) {}

        @Override
        public Setup setup(NoBounds bounds) {
            return new Setup().hosts(Counter.class, 3, _ -> Outcome.to(new Counter(0)));
        }

        record Increment() implements HostAction<Counter> {
            @Override
            public Outcome<Counter> step(Counter self, Local at) {
                return to(new Counter((self.value + 1) % 4));
            }
        }

        record HoldsOncePerTuple(At<Counter> counter) implements Invariant {
            private static final Set<At<Counter>> EVALUATED = ConcurrentHashMap.newKeySet();

            @Override
            public boolean holds() {
                return EVALUATED.add(counter);
            }
        }

        record FailsOnlyOnce(At<Counter> counter) implements Invariant {
            private static final Set<At<Counter>> EVALUATED = ConcurrentHashMap.newKeySet();
            private static final AtomicInteger REPETITIONS = new AtomicInteger();

            @Override
            public boolean holds() {
                return EVALUATED.add(counter) || REPETITIONS.incrementAndGet() != 5;
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"HoldsOncePerTuple", "FailsOnlyOnce"})
    void impureClaimIsReportedAsModelErrorInsteadOfAssertionError(String claim) {
        var instance =
                Model.of(ImpureClaims.class)
                        .within(new ImpureClaims.NoBounds())
                        .claiming(List.of(claim));
        var report =
                Checker.check(
                        instance,
                        Plan.DEFAULT.withWorkers(1),
                        new Control(),
                        Progress.Listener.SILENT);
        var mistake = assertInstanceOf(Verdict.Failed.class, report.verdict()).mistake();
        assertEquals(Mistake.Kind.UNSTABLE, mistake.kind());
        assertTrue(mistake.what().endsWith("the same values: " + claim), mistake::what);
    }
}
