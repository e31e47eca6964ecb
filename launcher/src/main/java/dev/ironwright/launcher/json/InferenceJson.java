package dev.ironwright.launcher.json;

import com.google.gson.JsonObject;

import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.induction.inference.InferenceOutcome;
import dev.ironwright.invariants.internal.induct.InferenceResult;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/// The output of `infer --format json`. Every outcome has the same keys.
public record InferenceJson(
        String model,
        JsonObject bounds,
        String verdict,
        boolean complete,
        Findings findings,
        double seconds) {

    record Findings(
            @Nullable String why,
            boolean confirmed,
            boolean minimal,
            List<String> properties,
            List<Lemma> lemmas,
            List<String> singleCopies,
            List<InductionJson.Domain> domains,
            List<JsonObject> inductiveAt,
            List<JsonObject> notInductiveAt,
            List<Exploration> learnedFrom,
            List<Exploration> validatedAt,
            Map<String, List<String>> needs,
            @Nullable CounterexampleToInduction counterexample,
            @Nullable JsonObject execution)
            implements Json.Section {}

    record Lemma(
            String name,
            String comment,
            String source,
            @Nullable CounterexampleToInduction excludes) {}

    record Exploration(JsonObject bounds, int states, boolean complete, List<String> violated) {}

    record CounterexampleToInduction(
            String invariant,
            @Nullable String lemma,
            String action,
            @Nullable String explanation,
            JsonObject trace) {}

    public static InferenceJson of(String model, InferenceResult result) {
        var verdict = result.outcome().verdict();
        return new InferenceJson(
                model,
                ModelValues.bounds(result.instance()),
                verdict,
                !verdict.equals("unknown") && !result.cancelled(),
                findingsOf(model, result),
                Json.seconds(result.elapsed()));
    }

    /// Returns the output of a command that stopped before it had loaded the model.
    public static InferenceJson undecided(String model, String why, Duration elapsed) {
        return new InferenceJson(
                model,
                new JsonObject(),
                "unknown",
                /* complete= */ false,
                withoutInvariant(why, List.of(), List.of(), null, null),
                Json.seconds(elapsed));
    }

    private static Findings findingsOf(String model, InferenceResult result) {
        return switch (result.outcome()) {
            case InferenceOutcome.Inductive found -> withInvariant(model, result, found);
            case InferenceOutcome.Violated(var property, var _, var trace) ->
                    withoutInvariant(
                            "a reachable state violates " + property,
                            result.properties(),
                            List.of(),
                            null,
                            ModelValues.trace(
                                    model, result.instance(), "violated", trace, property));
            case InferenceOutcome.NoInvariant(var step, var _, var unsafe) ->
                    withoutInvariant(
                            "no lemma excludes the counterexample to induction",
                            result.properties(),
                            Json.list(unsafe, InferenceJson::exploration),
                            counterexample(model, step),
                            null);
            case InferenceOutcome.Unknown(var why, var step) ->
                    withoutInvariant(
                            why,
                            result.properties(),
                            List.of(),
                            step.map(it -> counterexample(model, it)).orElse(null),
                            null);
        };
    }

    private static Findings withInvariant(
            String model, InferenceResult result, InferenceOutcome.Inductive found) {
        var evidence = found.evidence();
        return new Findings(
                result.unconfirmed().orElse(null),
                result.confirmation().filter(InductionReport::isInductive).isPresent(),
                evidence.minimal(),
                result.properties(),
                Json.list(found.lemmas(), it -> lemma(model, it)),
                List.copyOf(found.singleCopies()),
                Json.list(found.domains(), InductionJson.Domain::of),
                Json.list(evidence.inductive(), ModelValues::bounds),
                evidence.refuted().stream().map(ModelValues::bounds).toList(),
                Json.list(evidence.learned(), InferenceJson::exploration),
                Json.list(evidence.validated(), InferenceJson::exploration),
                found.needs(),
                /* counterexample= */ null,
                /* execution= */ null);
    }

    private static Findings withoutInvariant(
            String why,
            List<String> properties,
            List<Exploration> validatedAt,
            @Nullable CounterexampleToInduction counterexample,
            @Nullable JsonObject execution) {
        return new Findings(
                why,
                /* confirmed= */ false,
                /* minimal= */ false,
                properties,
                /* lemmas= */ List.of(),
                /* singleCopies= */ List.of(),
                /* domains= */ List.of(),
                /* inductiveAt= */ List.of(),
                /* notInductiveAt= */ List.of(),
                /* learnedFrom= */ List.of(),
                validatedAt,
                /* needs= */ Map.of(),
                counterexample,
                execution);
    }

    private static Exploration exploration(InferenceOutcome.Exploration search) {
        return new Exploration(
                ModelValues.bounds(search.instance()),
                search.states(),
                search.complete(),
                search.violated());
    }

    private static Lemma lemma(String model, InferenceOutcome.InferredLemma lemma) {
        return new Lemma(
                lemma.name(),
                lemma.comment(),
                lemma.source(),
                lemma.excludes().map(it -> counterexample(model, it)).orElse(null));
    }

    private static CounterexampleToInduction counterexample(
            String model, InferenceOutcome.Breach step) {
        return new CounterexampleToInduction(
                step.claim(),
                step.lemma().orElse(null),
                step.action(),
                step.escape().orElse(null),
                ModelValues.trace(
                        model, step.instance(), "not-inductive", step.trace(), step.claim()));
    }
}
