package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Step;
import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.reference.RandomSource;
import dev.ironwright.explorer.search.SuccessorGenerator;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.operations.code.GeneratedImplementation;
import dev.ironwright.protocols.generator.Generator;
import dev.ironwright.protocols.history.Linearizable;
import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.explain.ChangedLines;
import dev.ironwright.reports.explain.Explainer;
import dev.ironwright.reports.explain.Provenance;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Every step and violated claim of the samples and of random sources has an explanation, which
/// requires that the instrumented copy agrees with the model.
class ExplanationCoverageTest {
    private static final int WALK_LENGTH = 40;

    static Stream<String> samplesAndVariants() {
        return Library.builtIn().entries().stream()
                .flatMap(entry ->
                        Stream.concat(
                                Stream.of(entry.name()),
                                entry.variants().stream()
                                        .filter(it -> it.expect().isPresent())
                                        .map(it -> entry.name() + ":" + it.name())));
    }

    static IntStream seeds() {
        return Seeds.share(0, 100);
    }

    @Tag("extended")
    @ParameterizedTest
    @ValueSource(
            strings = {"paxos:forgets-vote", "lock:keeps-the-lock", "raft", "peterson", "die-hard"})
    void sampleIsExplained(String name) {
        assertExplained(Loader.load(name));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("samplesAndVariants")
    void everySampleAndVariantIsExplained(String name) {
        assertExplained(Loader.load(name));
    }

    @Tag("extended")
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void randomSourceIsExplained(int seed) {
        var text = RandomSource.withIdioms(Seeds.of(seed)).text();
        assertExplained(Loader.compile(List.of(new SourceFile("Generated.java", text))));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("seeds")
    void manyRandomSourcesAreExplained(int seed) {
        randomSourceIsExplained(seed);
    }

    static void assertExplained(Loaded loaded) {
        var settings = loaded.variant().map(Variant::settings).orElse(Map.of());
        var instance = loaded.model().within(settings, Optional.empty());
        var explainer = new Explainer(loaded, failure -> Assertions.fail(loaded.name(), failure));
        var plan = Plan.DEFAULT.withWorkers(1).withMaxStates(5_000);
        var report = Checker.check(instance, plan, new Control(), Progress.Listener.SILENT);
        var trace = report.verdict().counterexample().orElseGet(() -> randomWalk(instance));
        var before = trace.initial();
        for (var transition : trace.transitions()) {
            assertEquals(
                    !(transition.step() instanceof Step.Environmental),
                    explainer
                            .explainStep(instance, new Trace(before, List.of(transition)), 1)
                            .isPresent(),
                    transition.step()::toString);
            before = transition.after();
        }
        var provenance =
                new Provenance(instance, trace, failure -> Assertions.fail(loaded.name(), failure));
        for (int i = 1; i < trace.length(); i++) {
            var values = provenance.conditionsOf(i).all();
            assertTrue(
                    values.stream().allMatch(it -> provenance.valueAt(it).isPresent()),
                    values::toString);
        }
        report.goals()
                .forEach((goal, path) ->
                        assertTrue(explainer.explainClaim(instance, path, goal).isPresent(), goal));
        if (report.verdict() instanceof Verdict.Violated violation) {
            // A history is often just a component of the claim, so that no code runs.
            assertTrue(
                    explainer.explainClaim(instance, trace, violation.property()).isPresent()
                            || violation.tuple() instanceof Linearizable,
                    violation.property());
            var broken =
                    new StateClaims(instance)
                            .broken(trace).stream()
                                    .filter(it -> it.property().equals(violation.property()))
                                    .findFirst()
                                    .orElseThrow();
            assertEquals(
                    violation.tuple(),
                    broken.tuples().getFirst().tuple(),
                    "the explained tuple is that of the verdict");
        }
    }

    @Tag("extended")
    @ParameterizedTest
    @ValueSource(strings = {"paxos", "raft"})
    void everyStepHasAPathInTheGeneratedCode(String name) {
        assertFollowed(Loader.load(name));
    }

    static void assertFollowed(Loaded loaded) {
        var instance = loaded.model().within(Map.of(), Optional.empty());
        var code =
                new GeneratedImplementation(
                        loaded,
                        Generator.generate(loaded),
                        failure -> Assertions.fail(loaded.name(), failure));
        var trace = randomWalk(instance);
        var before = trace.initial();
        for (var transition : trace.transitions()) {
            if (transition.step() instanceof Step.Taken step) {
                var method = code.methodSpanOf(step.action().getClass().getSimpleName());
                if (method.isPresent()) {
                    var path = code.followStep(instance, before, transition, ChangedLines.NONE);
                    var lines = path.orElseThrow().excerpts().getFirst().lines();
                    assertEquals(method.get().firstLine(), lines.getFirst().number());
                    assertTrue(
                            lines.stream().anyMatch(it -> !it.taken().isEmpty()), step::toString);
                }
            }
            before = transition.after();
        }
    }

    private static Trace randomWalk(Instance instance) {
        var random = Seeds.random(1);
        var generator = new SuccessorGenerator(instance);
        var claims = new StateClaims(instance);
        var trace = new Trace(generator.initialStates().getFirst(), List.of());
        while (trace.length() < WALK_LENGTH && claims.admits(trace.last())) {
            var state = trace.last();
            var successors =
                    generator.successors(state).stream()
                            .filter(it -> !it.after().equals(state))
                            .toList();
            if (successors.isEmpty()) {
                break;
            }
            trace = trace.then(successors.get(random.nextInt(successors.size())));
        }
        return trace;
    }
}
