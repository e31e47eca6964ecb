package dev.ironwright.operations.generate;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.steps.Watchdog;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.generator.internal.coverage.BranchCoverage;
import dev.ironwright.protocols.loader.Sources;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.TextFormat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Compares generated code with its model beyond the checked bounds: with the servers' settings,
/// and at large bounds. Only a difference fails the export. Other obstacles are reported.
///
/// The first sample has the servers' parameters, and the `@Exploring` or checked values of the
/// other bounds. The second raises the `@Exploring` or checked values towards 5, and the others
/// raise the servers' settings towards 10 and 21. Negative numbers and empty lists stay as they
/// are, and a sample with the bounds of an earlier one is omitted. The walks ignore state
/// constraints, and compare every action in each state, whether or not it is enabled.
final class SampledComparison {
    private static final int MODERATE_SIZE = 5;
    private static final List<Integer> LARGE_SIZES = List.of(10, 21);

    private final Report report;
    private final Sources sources;
    private final SampleBounds bounds;
    private final BranchCoverage coverage;
    private final boolean isEdited;
    private final Control control;
    private final List<ComparingWalker.Result> results = new ArrayList<>();
    private final List<ComparisonCoverage.Sample> samples = new ArrayList<>();

    SampledComparison(
            Report report,
            Sources sources,
            BranchCoverage coverage,
            boolean isEdited,
            Control control) {
        this.sources = sources;
        this.isEdited = isEdited;
        this.report = report;
        bounds = new SampleBounds(report.instance());
        this.coverage = coverage;
        this.control = new Control(control);
    }

    /// Takes the samples, and returns the first in which the code differs.
    ///
    /// @param serverSettings empty if the project has no servers
    Optional<ComparingWalker.Result> run(Optional<Map<String, String>> serverSettings) {
        var servers =
                serverSettings.flatMap(settings ->
                        sample(
                                "the servers' settings",
                                () -> bounds.withServerSettings(bounds.exploring(), settings)));
        var latest =
                sample(
                        nameOf(MODERATE_SIZE),
                        () -> bounds.enlarged(bounds.exploring(), MODERATE_SIZE));
        var start = servers.map(ComparingWalker.Result::instance).orElse(report.instance());
        for (int size : LARGE_SIZES) {
            if (latest.filter(ComparingWalker.Result::isCostly).isPresent()) {
                skip(nameOf(size), "the steps at smaller bounds took too much work");
            } else {
                latest = sample(nameOf(size), () -> bounds.enlarged(start, size));
            }
        }
        return difference();
    }

    private static String nameOf(int size) {
        return "bounds raised towards " + size;
    }

    private Optional<ComparingWalker.Result> difference() {
        return results.stream().filter(it -> !it.conformance().passed()).findFirst();
    }

    private Optional<ComparingWalker.Result> sample(String name, Supplier<Instance> instantiate) {
        if (difference().isPresent()) {
            return Optional.empty();
        }
        var instance = attempt(name, () -> SampleBounds.withoutConstraints(instantiate.get()));
        if (instance.isEmpty()
                || results.stream()
                        .anyMatch(it -> it.instance().bounds().equals(instance.get().bounds()))) {
            return Optional.empty();
        }
        var result =
                attempt(
                        name,
                        () ->
                                new ComparingWalker(
                                                instance.get(),
                                                coverage,
                                                sources,
                                                control,
                                                results.size())
                                        .run(isEdited));
        result.ifPresent(it -> {
            results.add(it);
            samples.add(
                    new ComparisonCoverage.Sample(
                            name,
                            BoundsType.settingsOf(it.instance().bounds()),
                            it.hostSteps(),
                            it.problem()));
        });
        return result;
    }

    /// Runs model code at bounds for which it may not be written, so it may throw or hang.
    private <T> Optional<T> attempt(String name, Callable<T> task) {
        if (control.stopped()) {
            skip(name, "an earlier sample did not finish");
            return Optional.empty();
        }
        try {
            var result = Watchdog.callWithTimeout("code-sample", report.plan().stepTime(), task);
            if (result.isEmpty()) {
                control.stop();
                skip(
                        name,
                        "the model or the code did not finish within "
                                + TextFormat.formatDuration(report.plan().stepTime()));
            }
            return result;
        } catch (ExecutionException e) {
            var cause = Objects.requireNonNullElse(e.getCause(), e);
            skip(name, ComparingWalker.describe(cause, sources));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            control.stop();
            skip(name, "it was interrupted");
        }
        return Optional.empty();
    }

    private void skip(String name, String reason) {
        samples.add(new ComparisonCoverage.Sample(name, Map.of(), 0, Optional.of(reason)));
    }

    Set<String> enabledActions() {
        return results.stream()
                .flatMap(it -> it.enabledActions().stream())
                .collect(Collectors.toSet());
    }

    /// Returns the samples, with the branches that neither they nor earlier comparisons reached.
    ComparisonCoverage coverage() {
        var instances = Values.map(results, ComparingWalker.Result::instance);
        return new ComparisonCoverage(
                List.copyOf(samples),
                bounds.notEnlarged(instances, LARGE_SIZES.getLast()),
                coverage.branchCount(),
                coverage.unreachedLines());
    }
}
