package dev.ironwright.invariants.internal.generate;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.WalkPlan;
import dev.ironwright.explorer.WalkReport;
import dev.ironwright.explorer.internal.simulation.RandomWalks;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.Monitors;
import dev.ironwright.invariants.report.Sentence;
import dev.ironwright.invariants.report.Severity;
import dev.ironwright.invariants.report.Words;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.generator.Conformance;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;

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
final class ComparedSteps {

    private static final int WALK_DEPTH = 100;

    /// A fixed seed makes every difference reproducible.
    private static final long SEED = 1;

    private final Report report;
    private final Model model;
    private final Map<String, String> serverSettings;
    private final Control control;
    private final List<Conformance.Reached> collectedSteps = new ArrayList<>();
    private final List<Sentence> notes = new ArrayList<>();

    /// @param serverSettings the parameter values of the generated servers
    ComparedSteps(Report report, Map<String, String> serverSettings, Control control) {
        this.report = report;
        this.model = report.instance().model();
        this.serverSettings = serverSettings;
        this.control = control;
        collectedSteps.add(new Conformance.Reached(report.instance(), report.cells()));
    }

    /// Samples the checked bounds and each named configuration with the servers' switches.
    void addConfigurations(String modelName, int walkCount) {
        var configurations = new LinkedHashMap<String, Map<String, String>>();
        configurations.put("the checked bounds", ShippedSettings.checked(report.instance()));
        try {
            Loader.configurations(modelName)
                    .forEach(each -> configurations.put(each.name(), each.settings()));
        } catch (LoadException e) {
            warnIncomplete("named configurations", String.valueOf(e.getMessage()));
        }
        var seenBounds = new HashSet<Record>(Set.of(report.instance().bounds()));
        var sampledNames = new ArrayList<String>();
        configurations.forEach((name, declaredSettings) -> {
            var settings = new LinkedHashMap<>(declaredSettings);
            settings.putAll(ShippedSettings.featureSettings(model, serverSettings));
            try {
                var instance = instantiate(model, settings).claiming(List.of());
                if (!control.stopped() && seenBounds.add(instance.bounds())) {
                    if (walk(instance, walkCount).verdict() instanceof Verdict.Failed failed) {
                        warnIncomplete(name, failed.mistake().what());
                    }
                    sampledNames.add(name);
                }
            } catch (IllegalArgumentException | MistakeException e) {
                warnIncomplete(name, String.valueOf(e.getMessage()));
            }
        });
        if (!sampledNames.isEmpty()) {
            notes.add(
                    new Sentence(
                            Severity.NEUTRAL,
                            "",
                            "%s with the servers' feature settings in each of: %s"
                                    .formatted(
                                            Words.count(walkCount, "random walk"),
                                            String.join(", ", sampledNames))));
        }
    }

    /// Samples with all of the servers' parameters, and without the search's limits.
    Verdict addServerWalks(int walkCount) {
        var unconstrainedModel =
                new Model(model.type(), model.bounds(), model.actions(), List.of());
        var settings = ShippedSettings.checked(report.instance());
        settings.putAll(model.bounds().running());
        for (var bound : model.bounds().configuration()) {
            var value = serverSettings.get(bound.name());
            if (value != null) {
                try {
                    settings.put(bound.name(), BoundsType.setting(bound.parse(value)));
                } catch (IllegalArgumentException e) {
                    warnIncomplete("the server's " + bound.name(), String.valueOf(e.getMessage()));
                }
            }
        }
        var result = walk(instantiate(unconstrainedModel, settings), walkCount);
        notes.add(
                new Sentence(
                        Severity.NEUTRAL,
                        "",
                        "%s with the parameters of a running system · %s"
                                .formatted(
                                        Words.count(result.lengths().walks(), "random walk"),
                                        Words.count(result.lengths().steps(), "step"))));
        return result.verdict();
    }

    List<Conformance.Reached> reached() {
        return List.copyOf(collectedSteps);
    }

    /// Describes what was sampled, and names the actions that no collected step enables.
    List<Sentence> notes() {
        var neverEnabledActions = new TreeSet<String>();
        model.actions().stream()
                .filter(action -> !model.isOfSearch(action))
                .forEach(action -> neverEnabledActions.add(action.name()));
        for (var each : collectedSteps) {
            for (var evaluatedStep : each.cells()) {
                if (isEnabled(evaluatedStep.answer())) {
                    neverEnabledActions.remove(evaluatedStep.action().getClass().getSimpleName());
                }
            }
        }
        var sentences = new ArrayList<>(notes);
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

    private static boolean isEnabled(Outcome<?> outcome) {
        return outcome instanceof Outcome.OneOf<?>(var moves)
                ? !moves.isEmpty()
                : !(outcome instanceof Outcome.Skip<?>);
    }

    private Instance instantiate(Model source, Map<String, String> settings) {
        return source.within(settings, Optional.of(report.instance().setup().network()));
    }

    private void warnIncomplete(String name, String reason) {
        notes.add(new Sentence(Severity.CAUTION, "Not fully sampled: ", name + ": " + reason));
    }

    private WalkReport walk(Instance instance, int walkCount) {
        var tables = new Tables(instance);
        var plan = new WalkPlan(SEED, walkCount, WALK_DEPTH, false, WalkPlan.Choice.GUIDED);
        var result =
                new RandomWalks(tables, Monitors.of(tables), plan)
                        .run(control, report.plan().maxTime(), _ -> {});
        collectedSteps.add(new Conformance.Reached(instance, tables.cellValues()));
        return result;
    }
}
