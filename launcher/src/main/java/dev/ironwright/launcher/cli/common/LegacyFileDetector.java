package dev.ironwright.launcher.cli.common;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;

import dev.ironwright.invariants.scenario.Assertion;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioLine;
import dev.ironwright.invariants.scenario.ScenarioSyntaxException;
import dev.ironwright.reports.itf.ItfFile;
import dev.ironwright.reports.text.ControlCharacters;

/// Recognises traces and scenarios written by older releases, which added no checksum, so that
/// they can be overwritten without `--force`.
final class LegacyFileDetector {

    private LegacyFileDetector() {}

    static boolean isUneditedOutput(String text) {
        return text.startsWith("{") ? isUneditedTrace(text) : isUneditedCounterexample(text);
    }

    private static boolean isUneditedTrace(String text) {
        try {
            return JsonParser.parseString(text) instanceof JsonObject trace
                    && trace.get("#meta") instanceof JsonObject metadata
                    && metadata.has("tool")
                    && metadata.get("tool").getAsString().equals("Ironwright")
                    && !metadata.has("ironwright-checksum")
                    && ItfFile.formatTrace(trace).equals(ControlCharacters.escapeInJson(text));
        } catch (JsonParseException | IllegalStateException _) {
            return false;
        }
    }

    /// Returns true if the text is a counterexample file that Ironwright wrote and the user
    /// has not edited. Such a file lists steps and ends with one assertion of a violation or
    /// deadlock.
    private static boolean isUneditedCounterexample(String text) {
        try {
            var scenario = Scenario.parse("scenario", text);
            var lines = scenario.lines();
            return scenario.description().startsWith("Found by ./ironwright ")
                    && !scenario.description().contains("\n")
                    && scenario.toText().equals(text)
                    && lines.getLast() instanceof ScenarioLine.CheckLine(var _, var finalAssertion)
                    && (finalAssertion instanceof Assertion.ViolatesClaim
                            || finalAssertion instanceof Assertion.Deadlocked)
                    && lines.subList(0, lines.size() - 1).stream()
                            .allMatch(line ->
                                    line instanceof ScenarioLine.StepLine
                                            || line instanceof ScenarioLine.StartLine);
        } catch (ScenarioSyntaxException _) {
            return false;
        }
    }
}
