package dev.ironwright.invariants.agreement;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.math.Quantiles;

import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.reference.RandomSource;
import dev.ironwright.explorer.reference.ReferenceExplorer;
import dev.ironwright.explorer.reference.ReferenceExplorer.Findings;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import javax.tools.ToolProvider;

/// Loads generated source text with the real loader, and compares the checker's result with that of
/// the reference explorer on classes that plain `javac` compiled.
class SourceAgreementTest {
    @TempDir Path folder;

    @Tag("extended")
    @Test
    void checkerMatchesReferenceExplorerOnModelsCompiledFromSource() throws IOException {
        assertAgreement(Sweeps.anchoredRange(0, 30));
    }

    @ParameterizedTest
    @CsvSource({"15, holds", "3, violated"})
    void loadedModelMatchesReferenceExplorerOnSelectedSeeds(long seed, String verdict)
            throws IOException, ClassNotFoundException {
        compileReferences(seed);
        assertEquals(verdict, compare(seed).verdict());
    }

    /// A share consists of whole batches, because each batch must reach several outcomes.
    static IntStream batchStarts() {
        return Seeds.share(0, 5).map(batch -> 1_000 + 200 * batch);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("batchStarts")
    void loadedModelsMatchReferenceExplorerOnManySeeds(int first) throws IOException {
        assertAgreement(Sweeps.range(first, first + 200));
    }

    private void assertAgreement(LongStream selection) throws IOException {
        var seeds = selection.toArray();
        compileReferences(seeds);
        var all = new ArrayList<Findings>();
        assertAll(
                LongStream.of(seeds)
                        .mapToObj(seed ->
                                () ->
                                        all.add(
                                                assertDoesNotThrow(
                                                        () -> compare(seed), "seed=" + seed))));
        var verdicts = all.stream().map(Findings::verdict).toList();
        var counts = all.stream().map(Findings::distinct).toList();
        assertTrue(
                verdicts.containsAll(List.of("holds", "violated", "deadlock")), verdicts::toString);
        assertTrue(Quantiles.median().compute(counts) >= 500, counts::toString);
    }

    private Findings compare(long seed) throws IOException, ClassNotFoundException {
        var project = Files.createDirectory(folder.resolve("model-" + seed));
        var file = Files.writeString(project.resolve("Generated.java"), RandomSource.of(seed));
        var expected = reference(seed);
        var instance = Loader.load(file.toString()).model().within(Map.of(), Optional.empty());
        for (var mode : Optimizations.values()) {
            var report =
                    Agreement.check(instance, Plan.DEFAULT.withWorkers(1).withOptimizations(mode));
            if (mode == Optimizations.OFF) {
                Agreement.assertConfirms(expected, report);
            } else {
                assertEquals(expected, Findings.of(report), () -> mode + ": " + report.verdict());
            }
        }
        if (expected.property().isPresent()) {
            var violations = Agreement.onAllViolations(instance, Plan.DEFAULT);
            assertEquals(
                    expected.length().orElseThrow(), violations.get(expected.property().get()));
        }
        return expected;
    }

    /// Compiles each model into a package of its own, because one run of `javac` is much faster
    /// than one for each model.
    private void compileReferences(long... seeds) throws IOException {
        var arguments = new ArrayList<>(List.of("-proc:none"));
        for (long seed : seeds) {
            var file =
                    Files.createDirectory(folder.resolve(packageOf(seed)))
                            .resolve("Generated.java");
            Files.writeString(file, "package " + packageOf(seed) + "; " + RandomSource.of(seed));
            arguments.add(file.toString());
        }
        var errors = new ByteArrayOutputStream();
        int status =
                ToolProvider.getSystemJavaCompiler()
                        .run(null, errors, errors, arguments.toArray(String[]::new));
        assertEquals(0, status, () -> errors.toString(UTF_8));
    }

    private static String packageOf(long seed) {
        return "reference" + Long.toUnsignedString(seed);
    }

    private Findings reference(long seed) throws IOException, ClassNotFoundException {
        try (var loader =
                new URLClassLoader(
                        new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
            var model = Model.of(loader.loadClass(packageOf(seed) + ".Generated"));
            return ReferenceExplorer.explore(
                    model.within(Map.of(), Optional.empty()), Plan.DEFAULT);
        }
    }
}
