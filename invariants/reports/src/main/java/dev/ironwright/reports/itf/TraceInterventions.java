package dev.ironwright.reports.itf;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;

import dev.ironwright.reports.intervention.InterventionDirectives;
import dev.ironwright.reports.intervention.ManualExecution;
import dev.ironwright.reports.intervention.UserInterventions;

/// Stores the faults of a manual execution under `interventions` in a trace's `#meta`, as lists of
/// [InterventionDirectives] by zero-based state index.
public final class TraceInterventions {
    private static final String INTERVENTIONS_KEY = "interventions";

    private TraceInterventions() {}

    /// Adds the interventions to a trace that [ItfWriter] created, and returns the trace.
    public static JsonObject addToTrace(JsonObject trace, ManualExecution execution) {
        var directivesByState = new JsonObject();
        var interventionsByState = execution.interventionsByState();
        for (int stateIndex = 0; stateIndex < interventionsByState.size(); stateIndex++) {
            var previousInterventions =
                    stateIndex == 0
                            ? UserInterventions.NONE
                            : interventionsByState.get(stateIndex - 1);
            if (!interventionsByState.get(stateIndex).equals(previousInterventions)
                    || !execution.faultEventsAt(stateIndex).isEmpty()) {
                var directives = new JsonArray();
                InterventionDirectives.format(interventionsByState.get(stateIndex))
                        .forEach(directives::add);
                directivesByState.add(String.valueOf(stateIndex), directives);
            }
        }
        if (!directivesByState.isEmpty()) {
            trace.getAsJsonObject("#meta").add(INTERVENTIONS_KEY, directivesByState);
        }
        return trace;
    }

    /// Reads the directives in a trace's `#meta`. Entries of another form are ignored.
    static ListMultimap<Integer, String> readDirectives(JsonObject metadata) {
        var directivesByState = ArrayListMultimap.<Integer, String>create();
        if (metadata.get(INTERVENTIONS_KEY) instanceof JsonObject entries) {
            entries.asMap()
                    .forEach((stateIndexText, json) -> {
                        if (stateIndexText.matches("\\d{1,9}")
                                && json instanceof JsonArray directives) {
                            directives.asList().stream()
                                    .filter(JsonElement::isJsonPrimitive)
                                    .forEach(directive ->
                                            directivesByState.put(
                                                    Integer.valueOf(stateIndexText),
                                                    directive.getAsString()));
                        }
                    });
        }
        return directivesByState;
    }
}
