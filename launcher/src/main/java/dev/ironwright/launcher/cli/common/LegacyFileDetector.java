package dev.ironwright.launcher.cli.common;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;

import dev.ironwright.invariants.itf.ItfFile;
import dev.ironwright.invariants.report.text.ControlCharacters;
import dev.ironwright.invariants.scenario.Assertion;
import dev.ironwright.invariants.scenario.Line;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioException;

/// Recognises traces and scenarios written by older releases, which added no checksum, so that
/// they can be overwritten without `--force`.
final class LegacyFileDetector {

    private LegacyFileDetector() {}

    static boolean isUneditedOutput(String text) {
        return text.startsWith("{") ? isTrace(text) : isCounterexample(text);
    }

    private static boolean isTrace(String text) {
        try {
            return JsonParser.parseString(text) instanceof JsonObject trace
                    && trace.get("#meta") instanceof JsonObject meta
                    && meta.has("tool")
                    && meta.get("tool").getAsString().equals("Ironwright")
                    && !meta.has("ironwright-checksum")
                    && ItfFile.text(trace).equals(ControlCharacters.json(text));
        } catch (JsonParseException | IllegalStateException _) {
            return false;
        }
    }

    /// Returns true if the text is a counterexample scenario that Ironwright wrote and the
    /// user has not edited. Such a scenario consists of steps and one final assertion of a
    /// violation or deadlock.
    private static boolean isCounterexample(String text) {
        try {
            var scenario = Scenario.parse("scenario", text);
            var lines = scenario.lines();
            return scenario.story().startsWith("Found by ./ironwright ")
                    && !scenario.story().contains("\n")
                    && scenario.text().equals(text)
                    && lines.getLast() instanceof Line.Check(var _, var end)
                    && (end instanceof Assertion.Violates || end instanceof Assertion.Stuck)
                    && lines.subList(0, lines.size() - 1).stream()
                            .allMatch(line ->
                                    line instanceof Line.Play || line instanceof Line.Start);
        } catch (ScenarioException _) {
            return false;
        }
    }
}
