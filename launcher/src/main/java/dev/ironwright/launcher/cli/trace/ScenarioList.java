package dev.ironwright.launcher.cli.trace;

import dev.ironwright.launcher.cli.trace.ScenarioChoice.BuiltInScenario;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.reports.text.AnsiStyle;
import dev.ironwright.reports.text.LineWrapper;

import java.util.ArrayList;
import java.util.List;

/// Formats the list of built-in scenarios, grouped by model, as text or JSON.
record ScenarioList(List<BuiltInScenario> builtInScenarios) {

    List<String> lines(AnsiStyle style) {
        var lines = new ArrayList<String>();
        int nameWidth =
                builtInScenarios.stream()
                        .mapToInt(scenario -> scenario.name().length())
                        .max()
                        .orElse(0);
        var currentModelName = "";
        for (var scenario : builtInScenarios) {
            if (!scenario.modelName().equals(currentModelName)) {
                currentModelName = scenario.modelName();
                lines.add(style.bold(currentModelName));
            }
            var nameColumn = "    " + LineWrapper.padRight(scenario.name(), nameWidth) + "  ";
            lines.addAll(LineWrapper.wrap(nameColumn, "", List.of(style.dim(scenario.title()))));
        }
        lines.add("");
        lines.add(
                "Run ./ironwright scenario NAME to replay a built-in scenario or a .scenario"
                        + " file.");
        return lines;
    }

    String toJson() {
        var entries =
                builtInScenarios.stream()
                        .map(it -> new ScenarioEntryJson(it.modelName(), it.name(), it.title()));
        return Json.serialize(new ScenariosJson(entries.toList()));
    }

    /// The output of `scenario --format json`.
    ///
    /// @param scenarios These are the built-in scenarios.
    record ScenariosJson(List<ScenarioEntryJson> scenarios) {}

    /// A built-in scenario.
    ///
    /// @param model The scenario belongs to this model.
    /// @param name This is the name that `scenario` accepts.
    /// @param title This is the title of the scenario.
    record ScenarioEntryJson(String model, String name, String title) {}
}
