package dev.ironwright.operations.generate;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Optimizations;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.explorer.WalkReport;
import dev.ironwright.explorer.internal.simulation.RandomWalkSimulator;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.Monitors;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.generator.Conformance;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.Sentence;
import dev.ironwright.reports.Severity;
import dev.ironwright.reports.TextFormat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Collects transitions of the model, from the search and from random walks, to test generated
/// code against.
final class ConformanceStepCollector {

    private static final int WALK_DEPTH = 100;

    /// A fixed seed makes every difference reproducible.
    private static final long RANDOM_SEED = 1;

    private final Report report;
    private final Model model;
    private final Map<String, String> serverSettings;
    private final Control control;
    private final List<Conformance.Reached> collectedSteps = new ArrayList<>();
    private final List<Sentence> samplingNotes = new ArrayList<>();

    /// @param serverSettings the parameter values of the generated servers
    ConformanceStepCollector(Report report, Map<String, String> serverSettings, Control control) {
        this.report = report;
        this.model = report.instance().model();
        this.serverSettings = serverSettings;
        this.control = control;
        collectedSteps.add(new Conformance.Reached(report.instance(), report.cells()));
    }

    /// Samples the checked bounds and each named configuration with the servers' switches.
    void sampleConfigurations(String modelName, int walkCount) {
        var configurations = new LinkedHashMap<String, Map<String, String>>();
        configurations.put("the checked bounds", ServerDefaults.checkedSettings(report.instance()));
        try {
            Loader.configurations(modelName)
                    .forEach(configuration ->
                            configurations.put(configuration.name(), configuration.settings()));
        } catch (LoadException e) {
            warnIncomplete("named configurations", String.valueOf(e.getMessage()));
        }
        var seenBounds = new HashSet<Record>(Set.of(report.instance().bounds()));
        var sampledNames = new ArrayList<String>();
        configurations.forEach((configurationName, declaredSettings) -> {
            var settings = new LinkedHashMap<>(declaredSettings);
            settings.putAll(ServerDefaults.featureSettings(model, serverSettings));
            try {
                var instance = instantiate(model, settings).claiming(List.of());
                if (!control.stopped() && seenBounds.add(instance.bounds())) {
                    if (runRandomWalks(instance, walkCount).verdict()
                            instanceof Verdict.Failed failedVerdict) {
                        warnIncomplete(configurationName, failedVerdict.mistake().what());
                    }
                    sampledNames.add(configurationName);
                }
            } catch (IllegalArgumentException | MistakeException e) {
                warnIncomplete(configurationName, String.valueOf(e.getMessage()));
            }
        });
        if (!sampledNames.isEmpty()) {
            samplingNotes.add(
                    new Sentence(
                            Severity.NEUTRAL,
                            "",
                            "%s with the servers' feature settings in each of: %s"
                                    .formatted(
                                            TextFormat.formatCount(walkCount, "random walk"),
                                            String.join(", ", sampledNames))));
        }
    }

    /// Samples with all of the servers' parameters, and without the search's limits.
    Verdict walkWithServerSettings(int walkCount) {
        var unconstrainedModel =
                new Model(model.type(), model.bounds(), model.actions(), List.of());
        var settings = ServerDefaults.checkedSettings(report.instance());
        settings.putAll(model.bounds().running());
        for (var bound : model.bounds().configuration()) {
            var serverValue = serverSettings.get(bound.name());
            if (serverValue != null) {
                try {
                    settings.put(bound.name(), BoundsType.setting(bound.parse(serverValue)));
                } catch (IllegalArgumentException e) {
                    warnIncomplete("the server's " + bound.name(), String.valueOf(e.getMessage()));
                }
            }
        }
        var walkReport = runRandomWalks(instantiate(unconstrainedModel, settings), walkCount);
        samplingNotes.add(
                new Sentence(
                        Severity.NEUTRAL,
                        "",
                        "%s with the parameters of a running system · %s"
                                .formatted(
                                        TextFormat.formatCount(
                                                walkReport.lengths().walks(), "random walk"),
                                        TextFormat.formatCount(
                                                walkReport.lengths().steps(), "step"))));
        return walkReport.verdict();
    }

    List<Conformance.Reached> collectedSteps() {
        return List.copyOf(collectedSteps);
    }

    /// Describes what was sampled, and names the actions that no collected step enables.
    ///
    /// @param comparedActions the actions that other comparisons have enabled
    List<Sentence> samplingNotes(Set<String> comparedActions) {
        var neverEnabledActions = new TreeSet<String>();
        model.actions().stream()
                .filter(action -> !model.isOfSearch(action))
                .forEach(action -> neverEnabledActions.add(action.name()));
        neverEnabledActions.removeAll(comparedActions);
        for (var stepSet : collectedSteps) {
            for (var evaluatedStep : stepSet.cells()) {
                if (isEnabled(evaluatedStep.answer())) {
                    neverEnabledActions.remove(evaluatedStep.action().getClass().getSimpleName());
                }
            }
        }
        var sentences = new ArrayList<>(samplingNotes);
        if (!neverEnabledActions.isEmpty()) {
            sentences.add(
                    new Sentence(
                            Severity.CAUTION,
                            "Never compared: ",
                            String.join(", ", neverEnabledActions)
                                    + ". Enable these actions with --set or a named"
                                    + " configuration."));
        }
        return sentences;
    }

    static boolean isEnabled(Outcome<?> outcome) {
        return outcome instanceof Outcome.OneOf<?>(var alternatives)
                ? !alternatives.isEmpty()
                : !(outcome instanceof Outcome.Skip<?>);
    }

    private Instance instantiate(Model sourceModel, Map<String, String> settings) {
        return sourceModel.within(settings, Optional.of(report.instance().setup().network()));
    }

    private void warnIncomplete(String subject, String reason) {
        samplingNotes.add(
                new Sentence(Severity.CAUTION, "Not fully sampled: ", subject + ": " + reason));
    }

    private WalkReport runRandomWalks(Instance instance, int walkCount) {
        var transitionTables = new Tables(instance, Optimizations.TABLES);
        var walkPlan =
                new WalkPlan(RANDOM_SEED, walkCount, WALK_DEPTH, false, WalkPlan.Choice.GUIDED);
        var walkReport =
                new RandomWalkSimulator(transitionTables, Monitors.of(transitionTables), walkPlan)
                        .run(control, report.plan(), _ -> {});
        collectedSteps.add(new Conformance.Reached(instance, transitionTables.cellValues()));
        return walkReport;
    }
}
