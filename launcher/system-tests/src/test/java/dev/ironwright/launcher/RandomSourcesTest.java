package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.reference.Idiom;
import dev.ironwright.explorer.reference.RandomSource;
import dev.ironwright.explorer.reference.RandomSource.Sample;
import dev.ironwright.explorer.reference.ReferenceExplorer;
import dev.ironwright.explorer.reference.ReferenceExplorer.Findings;
import dev.ironwright.invariants.Checker;
import dev.ironwright.protocols.generator.Conformance;
import dev.ironwright.protocols.generator.Generator;
import dev.ironwright.protocols.generator.parts.ExportNames;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import javax.tools.ToolProvider;

/// Compares default search, symbolic search and generated code with the reference explorer, on
/// random source files that use the [idioms][Idiom].
class RandomSourcesTest {
    /// The number of reference models that one run of `javac` compiles.
    private static final int BATCH_SIZE = 50;

    private static final Plan PLAN = Plan.DEFAULT.withWorkers(1);

    /// Text that each idiom puts into a model.
    private static final String IDIOM_TEXTS =
            """
            SORTED_TIES | items.stream().sorted()
            TREE_SET_TIES | new TreeSet<>(items)
            MAXIMUM_TIES | Collections.max(items)
            BUILDER_CHAIN | builder.addAll(items).add(
            MULTIMAP_VALUES | ImmutableSetMultimap.of(
            MULTIMAP_KEYS | ImmutableListMultimap.of(
            CONCATENATED_SETS | Iterables.concat(items)
            UNION_VIEW | unmodifiableSet(Sets.union(
            TABLE_CELLS | ImmutableTable.of(
            PERSISTENT_SET | OrderedPSet<Job> items
            RECORD_COMPARISON | .last == (new Put(
            FIELD_COMPARISON | return a == (b);
            ENUM_HASH | .phase.hashCode()
            RECORD_HASH | ).hashCode(), 5)
            COMBINED_HASH | Objects.hash(self.phase,
            HOST_LITERAL | new HostId("node", 0)
            OVERLOADED_HELPERS | many(Hosts<Node> hosts)
            TRAILING_BACKSLASH | "C:\\\\".concat(
            STATE_DEPENDENT_STEPS | public int steps()
            PARTIAL_PACKET_CLAIM | while (count != 1)
            PARTIAL_HOST_CLAIM | == 7 && count != 1)
            SHARED_ENUM | .shared(Switch.OFF)
            NETWORK_BOUND | .over(bounds.network())
            SETUP_FILLS_COLLECTION | initial = new ArrayList<Integer>();
            BACKLOG_IN_MESSAGE | new Forward(Backlog.of(
            """;

    /// After a failure, the folder keeps the source of each model.
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    /// Counts the verdicts, states and compared steps of the models that agreed.
    private final Multiset<String> totals = TreeMultiset.create();

    @Test
    void randomModelsFromConsecutiveSeedsCoverEveryJavaIdiom() {
        var rows = IDIOM_TEXTS.lines().map(line -> line.split(" \\| ", 2)).toList();
        assertEquals(List.of(Idiom.values()), Lists.transform(rows, row -> Idiom.valueOf(row[0])));
        var samples = samples(Seeds.of(0), rows.size());
        for (var row : rows) {
            var idiom = Idiom.valueOf(row[0]);
            assertTrue(samples.stream().anyMatch(it -> it.idioms().contains(idiom)), row[0]);
            for (var sample : samples) {
                assertEquals(
                        sample.idioms().contains(idiom), sample.text().contains(row[1]), row[0]);
            }
        }
    }

    /// A checker that merges equal backlogs must disagree with the reference text.
    @Tag("integration")
    @Test
    void mergingStatesByEqualsGivesWrongCountsForModelsThatUseIterationOrder() throws Exception {
        var samples = new ArrayList<Sample>();
        for (var idiom : Arrays.stream(Idiom.values()).filter(Idiom::observesOrder).toList()) {
            samples.add(
                    LongStream.iterate(0, seed -> seed + 1)
                            .mapToObj(RandomSource::withIdioms)
                            .filter(it -> it.idioms().contains(idiom))
                            .filter(it -> it.idioms().stream().allMatch(Idiom::observesOrder))
                            .findFirst()
                            .orElseThrow());
        }
        var mergedFindings = explorePlainJava(Lists.transform(samples, Sample::text));
        var expectedFindings = explorePlainJava(Lists.transform(samples, Sample::referenceText));
        for (int i = 0; i < samples.size(); i++) {
            assertNotEquals(
                    expectedFindings.get(i).distinct(),
                    mergedFindings.get(i).distinct(),
                    samples.get(i).idioms()::toString);
        }
    }

    @Tag("integration")
    @Test
    void searchesAndGeneratedCodeMatchReferenceExplorer() throws Exception {
        assertAgreement(samples(Seeds.of(8), 4));
    }

    /// A share consists of whole parts, because each part must reach several outcomes.
    static IntStream parts() {
        return Seeds.share(0, 5);
    }

    /// `-Dtests.sources=N` changes the number of models in all parts together.
    @Tag("long")
    @ParameterizedTest
    @MethodSource("parts")
    void searchesAndGeneratedCodeMatchReferenceExplorerOnManySeeds(int part) throws Exception {
        int count = Math.ceilDiv(Integer.getInteger("tests.sources", 1_000), 5);
        assertAgreement(samples(Seeds.of((long) part * count), count));
        assertTrue(totals.containsAll(List.of("holds", "violated")), totals::toString);
        assertTrue(totals.count("implementations") > count / 2, totals::toString);
    }

    private static List<Sample> samples(long firstSeed, int count) {
        return LongStream.range(firstSeed, firstSeed + count)
                .mapToObj(RandomSource::withIdioms)
                .toList();
    }

    private void assertAgreement(List<Sample> samples) throws Exception {
        var failures = new ArrayList<Throwable>();
        int modelCount = 0;
        for (var batch : Lists.partition(samples, BATCH_SIZE)) {
            var expectedFindings = explorePlainJava(Lists.transform(batch, Sample::referenceText));
            for (int i = 0; i < batch.size(); i++) {
                var sample = batch.get(i);
                var project = Files.createDirectory(folder.resolve("seed-" + sample.seed()));
                var file = Files.writeString(project.resolve("Generated.java"), sample.text());
                try {
                    compare(sample, file, expectedFindings.get(i));
                } catch (AssertionError | RuntimeException e) {
                    System.out.println(file + " " + sample.idioms() + ": " + e);
                    failures.add(new AssertionError(file + " " + sample.idioms(), e));
                }
            }
            modelCount += batch.size();
            System.out.printf("%d models, %d failures: %s%n", modelCount, failures.size(), totals);
        }
        if (!failures.isEmpty()) {
            fail(failures.size() + " models disagree; the cause is the first", failures.getFirst());
        }
    }

    private void compare(Sample sample, Path file, Findings expected) {
        var loaded = Loader.load(file.toString());
        var instance = loaded.model().within(Map.of(), Optional.empty());
        // The caches start only in large searches, unless they are eager.
        for (var mode : List.of(Optimizations.ON, Optimizations.EAGER)) {
            var report = check(instance, PLAN.withOptimizations(mode));
            assertEquals(expected, Findings.of(report), () -> mode + ": " + report.verdict());
        }
        var symbolic = check(instance, PLAN.withOrder(Order.SYMBOLIC));
        assertEquals(
                verdictOf(expected),
                verdictOf(Findings.of(symbolic)),
                () -> "symbolic: " + symbolic.verdict());
        if (sample.usesOnlyMessages()) {
            assertGeneratedCodeAgrees(loaded, instance);
        }
        totals.add(expected.verdict());
        totals.add("states", Math.toIntExact(expected.distinct()));
    }

    /// Returns the parts of a search result that two correct searches must agree on. The state
    /// count is omitted if a counterexample ended the search, because it then depends on the
    /// exploration order.
    private static List<?> verdictOf(Findings findings) {
        return findings.length().isPresent()
                ? List.of(findings.verdict(), findings.property(), findings.length())
                : List.of(findings.verdict(), findings.unreached(), findings.distinct());
    }

    /// Asserts that the generated code behaves like the model on every reachable transition.
    /// Claims are disabled, so that transitions after a violation are compared too.
    private void assertGeneratedCodeAgrees(Loaded loaded, Instance instance) {
        var unclaimed = instance.claiming(List.of());
        var cells = check(unclaimed, PLAN.withDeadlock(false).withAllCells()).cells();
        var conformance = Conformance.check(loaded, Generator.generate(loaded), cells, unclaimed);
        var counts =
                assertInstanceOf(Conformance.Same.class, conformance, conformance::toString)
                        .counts();
        assertTrue(counts.cells() > 0);
        totals.add("implementations");
        var proof = Generator.generateWithProof(loaded, ExportNames.DEFAULT).proof();
        // Running the code has confirmed each of these proofs.
        totals.add("proved implementations", proof.provesHosts() ? 1 : 0);
        proof.unproved()
                .forEach(it ->
                        assertFalse(
                                it.describeGap().contains("the checker failed"), it::describeGap));
        totals.add("compared steps", Math.toIntExact(counts.cells()));
    }

    private static Report check(Instance instance, Plan plan) {
        return Checker.check(instance, plan, new Control(), Progress.Listener.SILENT);
    }

    /// Compiles each model source with standard `javac`, bypassing the model loader, and
    /// explores its state space. Returns one result for each source.
    private List<Findings> explorePlainJava(List<String> texts)
            throws IOException, ClassNotFoundException {
        var classes = Files.createTempDirectory(folder, "batch");
        var arguments = Lists.newArrayList("-proc:none", "-d", classes.toString());
        for (int i = 0; i < texts.size(); i++) {
            var file = Files.createDirectory(classes.resolve("m" + i)).resolve("Generated.java");
            arguments.add(
                    Files.writeString(file, "package m" + i + "; " + texts.get(i)).toString());
        }
        var errors = new ByteArrayOutputStream();
        int status =
                ToolProvider.getSystemJavaCompiler()
                        .run(null, errors, errors, arguments.toArray(String[]::new));
        assertEquals(0, status, () -> errors.toString(UTF_8));
        var findings = new ArrayList<Findings>();
        try (var loader =
                new URLClassLoader(
                        new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            for (int i = 0; i < texts.size(); i++) {
                var model = Model.of(loader.loadClass("m" + i + ".Generated"));
                findings.add(
                        ReferenceExplorer.explore(model.within(Map.of(), Optional.empty()), PLAN));
            }
        }
        return findings;
    }
}
