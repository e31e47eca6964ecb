package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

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

/// Tests symbolic search and host sets on the samples and their seeded bugs.
class SetSearchSamplesTest {
    private static final Plan SYMBOLIC = Plan.DEFAULT.withOrder(Order.SYMBOLIC);

    /// No breadth-first search replaces the findings of this plan.
    private static final Plan HOST_SETS = Plan.DEFAULT.withOrder(Order.HOST_SETS).withMany(1);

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
    void searchesAgreeOnSmallSamples(String name) {
        assertSameResult(name, SYMBOLIC, HOST_SETS);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("samples")
    void searchesAgreeOnAllSamples(String name) {
        if (supportsSymbolicSearch(name)) {
            assertSameResult(name, SYMBOLIC, HOST_SETS);
        } else {
            assertSameResult(name, HOST_SETS);
        }
    }

    private static boolean supportsSymbolicSearch(String modelName) {
        return !instance(Loader.load(modelName)).setup().breaksConnections();
    }

    private static void assertSameResult(String name, Plan... plans) {
        var instance = instance(Loader.load(name));
        var explicit = SeededBugsTest.check(instance, Plan.DEFAULT);
        for (var plan : plans) {
            if (isRejected(instance, plan)) {
                continue;
            }
            var report = SeededBugsTest.check(instance, plan);

            assertEquals(
                    SeededBugsTest.formatVerdict(explicit), SeededBugsTest.formatVerdict(report));
            if (explicit.exploredAll()) {
                assertEquals(explicit.census().distinct(), report.census().distinct());
                assertEquals(explicit.remarks().edge(), report.remarks().edge());
            }
            SymmetricSamplesTest.assertTracesAreValid(report);
        }
    }

    private static boolean isRejected(Instance instance, Plan plan) {
        return plan.order() == Order.SYMBOLIC && instance.setup().breaksConnections();
    }

    static Stream<String> variants() {
        return SeededBugsTest.all();
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("variants")
    void symbolicSearchFindsEverySeededSafetyBug(String modelName) {
        assumeTrue(supportsSymbolicSearch(modelName));
        assertFindsBug(modelName, SYMBOLIC);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("variants")
    void hostSetsFindEverySeededSafetyBug(String modelName) {
        assertFindsBug(modelName, HOST_SETS);
    }

    private static void assertFindsBug(String modelName, Plan plan) {
        var loaded = Loader.load(modelName);
        if (isRejected(instance(loaded), plan)) {
            return;
        }
        var expected = loaded.variant().flatMap(Variant::expect).orElseThrow();
        var report = SeededBugsTest.check(instance(loaded), plan);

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

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"iron-rsl:large, 48493812", "iron-rsl:full-view-change, 968848996"})
    void hostSetsAreSelectedForLargeModels(String modelName, long states) {
        var report =
                SeededBugsTest.check(
                        instance(Loader.load(modelName)), Plan.DEFAULT.withSelectedSets(true));

        assertEquals(new Verdict.Holds(), report.verdict());
        assertEquals(Order.HOST_SETS, report.search());
        assertEquals(states, report.census().distinct());
    }
}
