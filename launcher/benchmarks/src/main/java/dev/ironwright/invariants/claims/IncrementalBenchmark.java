package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.internal.algorithm.Explorer;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.monitor.ClaimMonitor;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Witnessed;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.Variant;
import dev.ironwright.protocols.model.Instance;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Compares incremental with exhaustive invariant evaluation, and prints the evaluation counts,
/// times and ratios as a Markdown table row.
///
/// Arguments: the model, then bounds as `name=value`.
public final class IncrementalBenchmark {

    private IncrementalBenchmark() {}

    /// The number of states, number of invariant evaluations and duration of one check.
    private record CheckCost(long stateCount, long evaluationCount, double elapsedSeconds) {}

    public static void main(String[] arguments) {
        var boundSettings = new HashMap<String, String>();
        var loadedModel = Loader.load(arguments[0]);
        boundSettings.putAll(loadedModel.variant().map(Variant::settings).orElse(Map.of()));
        for (var setting : Arrays.asList(arguments).subList(1, arguments.length)) {
            var nameAndValue = setting.split("=", 2);
            boundSettings.put(nameAndValue[0], nameAndValue[1]);
        }
        var invariantNames =
                loadedModel.model().claims().stream()
                        .filter(it -> it.is(Invariant.class) || it.is(Witnessed.class))
                        .map(it -> it.name())
                        .toList();
        var modelInstance =
                loadedModel
                        .model()
                        .claiming(invariantNames)
                        .within(boundSettings, Optional.empty());
        var cachedCost = medianOfThreeRuns(() -> measureCheckCost(modelInstance, it -> it));
        var uncachedCost =
                medianOfThreeRuns(
                        () -> measureCheckCost(modelInstance, it -> new UncachedMonitor(it)));
        System.out.println(
                String.format(
                        Locale.ROOT,
                        "| %s | %,d | %,d | %,d | %,.0f × | %.2f s | %.2f s | %.1f × |",
                        String.join(" ", arguments),
                        cachedCost.stateCount,
                        cachedCost.evaluationCount,
                        uncachedCost.evaluationCount,
                        (double) uncachedCost.evaluationCount / cachedCost.evaluationCount,
                        cachedCost.elapsedSeconds,
                        uncachedCost.elapsedSeconds,
                        uncachedCost.elapsedSeconds / cachedCost.elapsedSeconds));
    }

    private static CheckCost medianOfThreeRuns(Supplier<CheckCost> measureCost) {
        return Stream.generate(measureCost)
                .limit(3)
                .sorted(Comparator.comparingDouble(CheckCost::elapsedSeconds))
                .toList()
                .get(1);
    }

    private static CheckCost measureCheckCost(
            Instance modelInstance, Function<ClaimMonitor, Monitor> monitorFactory) {
        var transitionTables = new Tables(modelInstance);
        var monitor = monitorFactory.apply(new ClaimMonitor(transitionTables));
        var plan = Plan.DEFAULT.withWorkers(1);
        var report =
                Explorer.explore(
                        transitionTables, monitor, plan, new Control(), Progress.Listener.SILENT);
        return new CheckCost(
                report.census().distinct(),
                Arrays.stream(monitor.tuples()).sum(),
                report.census().elapsed().toMillis() / 1e3);
    }
}
