package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.MoreFiles;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.invariants.Checker;
import dev.ironwright.operations.simulate.SimulationOptions;
import dev.ironwright.operations.simulate.SimulationRequest;
import dev.ironwright.protocols.Reachable;
import dev.ironwright.protocols.Temporal;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Searches every sample and course solution at other values that a `@Range` admits: the smallest,
/// an even one and a larger one of each bound.
@Tag("long")
class OtherSizesTest {

    /// A bound that changes the number of hosts also changes quorums, and gets more work.
    private static final long STEPS_WITH_OTHER_HOSTS = 40_000;

    private static final long STEPS = 3_000;
    private static final long STATES = 500;

    private static final String NO_STEP = "every first step is pruned: ";
    private static final Path SOLUTIONS = Path.of("src/test/resources/course");

    /// The puzzles state their solutions as violations.
    private static final Set<String> VIOLATED = Set.of("die-hard", "missionaries");

    /// The failures that a sample exists to show.
    private static final Map<String, List<String>> EXPECTED =
            Map.of(
                    "single-copy-register",
                    List.of(
                            "{servers=2}: OneCopy is violated",
                            "{servers=3}: OneCopy is violated"));

    /// The settings without which a constraint would prune every first step of a larger cluster.
    private static final Map<String, Map<String, String>> ROOM =
            Map.of("raft-pre-vote", Map.of("packets", "20"));

    static Stream<String> models() throws IOException {
        var names = new ArrayList<>(Values.map(Library.builtIn().entries(), Library.Entry::name));
        names.removeAll(VIOLATED);
        MoreFiles.listFiles(SOLUTIONS).stream()
                .sorted()
                .forEach(it -> names.add("course/" + it.getFileName()));
        return Seeds.share(0, names.size()).mapToObj(names::get);
    }

    private static Model load(String name) throws IOException {
        if (!name.startsWith("course/")) {
            return Loader.load(name).model();
        }
        var lab = Path.of("..", name);
        var files = new TreeMap<String, SourceFile>();
        for (var folder :
                List.of(
                        lab.resolve("handout"),
                        lab.resolve("hidden"),
                        SOLUTIONS.resolve(lab.getFileName()))) {
            for (var file : MoreFiles.listFiles(folder)) {
                var fileName = file.getFileName().toString();
                if (fileName.endsWith(".java") && !fileName.equals("RuleChecks.java")) {
                    files.put(fileName, new SourceFile(fileName, Files.readString(file)));
                }
            }
        }
        return Loader.compile(List.copyOf(files.values())).model();
    }

    private static Set<Long> otherValuesOf(BoundsType.Bound bound) {
        boolean isNumber = !bound.list() && bound.initial().matches("-?\\d+");
        if (!isNumber || bound.min() <= Integer.MIN_VALUE) {
            return Set.of();
        }
        long initial = Long.parseLong(bound.initial());
        var values = new TreeSet<>(List.of(bound.min(), initial + 1, initial + 2));
        values.removeIf(it -> it == initial || it < bound.min() || it > bound.max());
        return values;
    }

    @ParameterizedTest
    @MethodSource("models")
    void claimsHoldAtOtherSizes(String name) throws IOException {
        var model = load(name);
        int defaultHosts = model.within(Map.of(), Optional.empty()).hosts().size();
        var failures = new ArrayList<String>();

        for (var bound : model.bounds().bounds()) {
            for (long value : otherValuesOf(bound)) {
                var settings = new TreeMap<>(ROOM.getOrDefault(name, Map.of()));
                settings.put(bound.name(), Long.toString(value));
                instanceOf(model, settings)
                        .flatMap(it -> search(it, it.hosts().size() != defaultHosts))

                        // A queue of length 0 rightly allows no step.
                        .filter(it -> value > 0 || !it.startsWith(NO_STEP))
                        .ifPresent(it -> failures.add(settings + ": " + it));
            }
        }
        assertEquals(EXPECTED.getOrDefault(name, List.of()), failures);
    }

    /// Returns empty if the model rejects the settings.
    private static Optional<Instance> instanceOf(Model model, Map<String, String> settings) {
        try {
            return Optional.of(model.within(settings, Optional.empty()));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /// Returns a failure. Goals and liveness are left out, since smaller bounds may rule them out.
    private static Optional<String> search(Instance declared, boolean hasOtherHosts) {
        var kept =
                declared.model().claims().stream()
                        .filter(it -> !it.is(Reachable.class) && !it.is(Temporal.class));
        var instance = declared.claiming(kept.map(ClaimType::name).toList());
        var plan = Plan.DEFAULT.withWorkers(1).withDeadlock(false);
        var check = Checker.check(instance, plan.withMaxStates(STATES), new Control(), _ -> {});
        if (check.verdict() instanceof Verdict.Holds) {
            var pruned = check.remarks().edge().leftOut();
            return Optional.of(NO_STEP + pruned)
                    .filter(_ -> check.census().depth() <= 1 && !pruned.isEmpty());
        }
        var verdict = check.verdict();
        if (verdict instanceof Verdict.HoldsWithin) {
            long steps = hasOtherHosts ? STEPS_WITH_OTHER_HOSTS : STEPS;
            var options =
                    new SimulationOptions(
                            Seeds.of(0), OptionalInt.empty(), steps, WalkPlan.Choice.GUIDED, plan);
            verdict =
                    new SimulationRequest(instance, options, Optional.empty())
                            .run(new Control(), _ -> {})
                            .verdict();
        }
        return switch (verdict) {
            case Verdict.HoldsWithin _ -> Optional.empty();
            case Verdict.Violated it -> Optional.of(it.property() + " is violated");
            case Verdict.Failed(var error, var _) -> Optional.of(error.what());
            default -> Optional.of(verdict.label());
        };
    }

    /// The search must be strong enough for the fault that prompted it.
    @Test
    void disjointQuorumsOfFourReplicasAreFound() {
        var files =
                Values.map(
                        Loader.sources("viewstamped-replication").files(),
                        it ->
                                new SourceFile(
                                        it.name(),
                                        it.text().replace("replicas / 2", "(replicas - 1) / 2")));
        var instance =
                Loader.compile(files).model().within(Map.of("replicas", "4"), Optional.empty());
        assertTrue(search(instance, true).orElse("").endsWith("is violated"));
    }
}
