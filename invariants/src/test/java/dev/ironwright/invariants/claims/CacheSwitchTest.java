package dev.ironwright.invariants.claims;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.internal.algorithm.Explorer;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.monitor.ClaimMonitor;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.Arrays;
import java.util.List;

/// Tests that no claim cache, and no audit of one, changes the result of a search.
@Tag("integration")
class CacheSwitchTest {

    private static final int SEEDS = 8;
    private static final CacheSettings ALL_CACHES = CacheSettings.of(Optimizations.EAGER);

    private record Search(ClaimMonitor claims, Verdict verdict, long distinctStates) {

        static Search of(Instance instance, CacheSettings settings) {
            var tables = new Tables(instance, Optimizations.EAGER);
            var claims = new ClaimMonitor(tables, settings);
            var report =
                    Explorer.explore(
                            tables,
                            claims,
                            RandomClaims.PLAN,
                            new Control(),
                            Progress.Listener.SILENT);
            assertNotEquals("error", report.verdict().label(), report.verdict()::toString);
            return new Search(claims, report.verdict(), report.census().distinct());
        }

        List<Object> result() {
            return List.of(verdict, distinctStates);
        }

        List<Long> evaluationCounts() {
            return Arrays.stream(claims.tuples()).boxed().toList();
        }
    }

    @ParameterizedTest
    @EnumSource(names = "DIRECT_INPUTS", mode = EnumSource.Mode.EXCLUDE)
    void disablingOneCacheLeavesItEmptyAndKeepsTheResult(ClaimCache cache) {
        boolean cacheWasUsed = false;
        for (int i = 0; i < SEEDS; i++) {
            var instance = RandomClaims.using(cache, Seeds.ofInt(i));
            var enabled = Search.of(instance, ALL_CACHES);
            var disabled = Search.of(instance, ALL_CACHES.withoutCache(cache));
            assertEquals(enabled.result(), disabled.result(), instance.bounds()::toString);
            assertFalse(new CacheInternals(disabled.claims).hasEntries(cache));
            cacheWasUsed |= new CacheInternals(enabled.claims).hasEntries(cache);
        }
        assertTrue(cacheWasUsed, "no model used the cache");
    }

    @ParameterizedTest
    @EnumSource(names = "DIRECT_INPUTS", mode = EnumSource.Mode.EXCLUDE)
    void auditingEveryCacheHitChangesNeitherResultNorEvaluationCounts(ClaimCache cache) {
        for (int i = 0; i < SEEDS / 2; i++) {
            var instance = RandomClaims.using(cache, Seeds.ofInt(i));
            var sampled = Search.of(instance, ALL_CACHES);
            var audited = Search.of(instance, ALL_CACHES.auditingEveryResult());
            assertEquals(sampled.result(), audited.result(), instance.bounds()::toString);
            assertEquals(sampled.evaluationCounts(), audited.evaluationCounts());
        }
    }
}
