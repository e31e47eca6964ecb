package dev.ironwright.invariants.agreement;

import static dev.ironwright.invariants.agreement.SymbolicAgreement.assertAgreement;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.reference.RandomSource;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;

/// Compares symbolic search with explicit search on models compiled from random source code.
class SymbolicSourcesTest {
    @Tag("integration")
    @Test
    void symbolicSearchMatchesExplicitSearchOnGeneratedSources() {
        assertSourcesAgree(Sweeps.anchoredRange(0, 5));
    }

    @Test
    void symbolicSearchMatchesExplicitSearchOnSelectedSeeds() {
        assertSourcesAgree(LongStream.of(15, 3));
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(ints = {0, 500})
    void symbolicSearchMatchesExplicitSearchOnManyGeneratedSources(int first) {
        assertSourcesAgree(Sweeps.anchoredShare(5, first, first + 500));
    }

    private static void assertSourcesAgree(LongStream seeds) {
        var verdicts = ConcurrentHashMap.<String>newKeySet();
        Sweeps.inParallel(
                seeds,
                Network.UNORDERED_DUPLICATING,
                (_, seed) -> {
                    var source = new SourceFile("Generated.java", RandomSource.of(seed));
                    var instance =
                            Loader.compile(List.of(source))
                                    .model()
                                    .within(Map.of(), Optional.empty());
                    verdicts.add(
                            assertAgreement(instance, Plan.DEFAULT, Long.MAX_VALUE)
                                    .orElseThrow()
                                    .verdict()
                                    .label());
                });
        assertTrue(verdicts.containsAll(List.of("holds", "violated")), verdicts::toString);
    }
}
