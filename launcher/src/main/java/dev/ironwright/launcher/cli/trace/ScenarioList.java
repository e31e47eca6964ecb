package dev.ironwright.launcher.cli.trace;

import dev.ironwright.invariants.report.text.AnsiStyle;
import dev.ironwright.invariants.report.text.LineWrapper;
import dev.ironwright.launcher.cli.trace.ScenarioChoice.BuiltIn;
import dev.ironwright.launcher.json.Json;

import java.util.ArrayList;
import java.util.List;

/// Formats the list of built-in scenarios, grouped by model, as text or JSON.
record ScenarioList(List<BuiltIn> all) {

    List<String> lines(AnsiStyle style) {
        var lines = new ArrayList<String>();
        int width = all.stream().mapToInt(each -> each.name().length()).max().orElse(0);
        var model = "";
        for (var each : all) {
            if (!each.model().equals(model)) {
                model = each.model();
                lines.add(style.strong(model));
            }
            var head = "    " + LineWrapper.padded(each.name(), width) + "  ";
            lines.addAll(LineWrapper.fold(head, "", List.of(style.faint(each.title()))));
        }
        lines.add("");
        lines.add(
                "Run ./ironwright scenario NAME to replay a built-in scenario or a .scenario"
                        + " file.");
        return lines;
    }

    String json() {
        var entries = all.stream().map(it -> new EntryJson(it.model(), it.name(), it.title()));
        return Json.write(new ScenariosJson(entries.toList()));
    }

    record ScenariosJson(List<EntryJson> scenarios) {}

    record EntryJson(String model, String name, String title) {}
}
