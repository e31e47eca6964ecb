package dev.ironwright.invariants.claims;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.internal.algorithm.Explorer;
import dev.ironwright.explorer.search.Monitor;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.monitor.Claims;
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
    private record Cost(long states, long tuples, double seconds) {}

    public static void main(String[] arguments) {
        var settings = new HashMap<String, String>();
        var loaded = Loader.load(arguments[0]);
        settings.putAll(loaded.variant().map(Variant::settings).orElse(Map.of()));
        for (var setting : Arrays.asList(arguments).subList(1, arguments.length)) {
            var nameAndValue = setting.split("=", 2);
            settings.put(nameAndValue[0], nameAndValue[1]);
        }
        var claims =
                loaded.model().claims().stream()
                        .filter(it -> it.is(Invariant.class) || it.is(Witnessed.class))
                        .map(it -> it.name())
                        .toList();
        var instance = loaded.model().claiming(claims).within(settings, Optional.empty());
        var cachedCost = median(() -> cost(instance, it -> it));
        var uncachedCost = median(() -> cost(instance, it -> new UncachedMonitor(it)));
        System.out.println(
                String.format(
                        Locale.ROOT,
                        "| %s | %,d | %,d | %,d | %,.0f × | %.2f s | %.2f s | %.1f × |",
                        String.join(" ", arguments),
                        cachedCost.states,
                        cachedCost.tuples,
                        uncachedCost.tuples,
                        (double) uncachedCost.tuples / cachedCost.tuples,
                        cachedCost.seconds,
                        uncachedCost.seconds,
                        uncachedCost.seconds / cachedCost.seconds));
    }

    private static Cost median(Supplier<Cost> run) {
        return Stream.generate(run)
                .limit(3)
                .sorted(Comparator.comparingDouble(Cost::seconds))
                .toList()
                .get(1);
    }

    private static Cost cost(Instance instance, Function<Claims, Monitor> monitorFactory) {
        var tables = new Tables(instance);
        var monitor = monitorFactory.apply(new Claims(tables));
        var plan = Plan.DEFAULT.withWorkers(1);
        var report =
                Explorer.explore(tables, monitor, plan, new Control(), Progress.Listener.SILENT);
        return new Cost(
                report.census().distinct(),
                Arrays.stream(monitor.tuples()).sum(),
                report.census().elapsed().toMillis() / 1e3);
    }
}
