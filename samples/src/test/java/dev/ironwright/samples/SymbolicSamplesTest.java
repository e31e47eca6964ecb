package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.protocols.model.Instance;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Tests symbolic search on the samples and their seeded bugs.
class SymbolicSamplesTest {
    private static final Plan SYMBOLIC = Plan.DEFAULT.withOrder(Order.SYMBOLIC);

    private static Instance instance(Loaded loaded) {
        return loaded.model()
                .within(loaded.variant().map(Variant::settings).orElse(Map.of()), Optional.empty());
    }

    static Stream<String> samples() {
        return Library.builtIn().entries().stream().map(entry -> entry.name());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "alternating-bit",
                "lock",
                "philosophers",
                "single-copy-register",
                "two-phase-commit"
            })
    void symbolicAndExplicitSearchAgreeOnSmallSamples(String name) {
        assertSameResult(name);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("samples")
    void symbolicAndExplicitSearchAgreeOnAllSamples(String name) {
        assertSameResult(name);
    }

    private static void assertSameResult(String name) {
        var instance = instance(Loader.load(name));
        var explicit = SeededBugsTest.check(instance, Plan.DEFAULT);
        var symbolic = SeededBugsTest.check(instance, SYMBOLIC);

        assertEquals(
                SeededBugsTest.formatVerdict(explicit), SeededBugsTest.formatVerdict(symbolic));
        if (explicit.exploredAll()) {
            assertEquals(explicit.census().distinct(), symbolic.census().distinct());
            assertEquals(explicit.remarks().edge(), symbolic.remarks().edge());
        }
        SymmetricSamplesTest.assertTracesAreValid(symbolic);
    }

    static Stream<String> variants() {
        return SeededBugsTest.all();
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("variants")
    void symbolicSearchFindsEverySeededSafetyBug(String modelName) {
        var loaded = Loader.load(modelName);
        var expected = loaded.variant().flatMap(Variant::expect).orElseThrow();
        var report = SeededBugsTest.check(instance(loaded), SYMBOLIC);

        if (expected.startsWith("liveness") || expected.equals("holds-within")) {
            assertEquals("holds", SeededBugsTest.formatVerdict(report));
        } else if (report.findsShortest() || report.verdict().counterexample().isEmpty()) {
            assertEquals(expected, SeededBugsTest.formatVerdict(report));
        } else {
            // A longer counterexample can end in another claim than the shortest one.
            int shortest = Integer.parseInt(expected.substring(expected.lastIndexOf(' ') + 1));
            assertTrue(expected.startsWith(report.verdict().label()), report.verdict()::toString);
            assertTrue(report.verdict().counterexample().orElseThrow().length() >= shortest);
        }
        SymmetricSamplesTest.assertTracesAreValid(report);
    }

    /// Explicit search confirms the first two counts, and an independent prototype the third.
    @Tag("long")
    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    iron-rsl:large,            slots,      1,  48493812
                    multi-paxos,               lastBallot, 3, 100976608
                    iron-rsl:full-view-change, slots,      1, 968848996
                    """)
    void symbolicSearchVerifiesLargeModelsWithTheExpectedStateCount(
            String modelName, String bound, String value, long states) {
        var report =
                SeededBugsTest.check(instance(Loader.load(modelName)).with(bound, value), SYMBOLIC);

        assertEquals(new Verdict.Holds(), report.verdict());
        assertEquals(states, report.census().distinct());
    }
}
