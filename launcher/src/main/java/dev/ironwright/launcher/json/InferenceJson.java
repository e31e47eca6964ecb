package dev.ironwright.launcher.json;

import com.google.gson.JsonObject;

import dev.ironwright.explorer.Doubt;
import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.induction.inference.InferenceOutcome;
import dev.ironwright.operations.induct.InferenceResult;
import dev.ironwright.protocols.model.Mistake;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The output of `infer --format json`. Every outcome has the same keys.
///
/// @param model This is the name of the model, as it was given on the command line.
/// @param bounds The keys are the model's bounds, and each has its typed value.
/// @param verdict The verdict is `inductive`, `not-inductive` or `unknown`. A violated
///     property gives `not-inductive`. While a doubt is not accepted, `in-doubt` replaces
///     `inductive`.
/// @param complete This is true if the search reached a verdict, and was not cancelled.
/// @param failsAt At these other bounds, a property or lemma is violated, or the model fails.
/// @param doubts These are the known reasons why a successful result may be false.
/// @param seconds The work took this number of seconds.
public record InferenceJson(
        String model,
        JsonObject bounds,
        String verdict,
        boolean complete,
        InferenceFindings findings,
        List<FailureJson> failsAt,
        List<DoubtJson> doubts,
        double seconds) {

    /// @param why If the search failed or its lemmas are not confirmed, this is the reason.
    /// @param confirmed This is true if `induct` confirmed the compiled lemmas. It is false if
    ///     a lemma is withheld.
    /// @param minimal This is true if the removal of unnecessary lemmas finished.
    /// @param properties These are the invariants that were to be made inductive.
    /// @param lemmas These are the lemmas, without those that are known to be false at other
    ///     bounds.
    /// @param singleCopies The lemmas allow at most one copy of each of these messages in
    ///     flight.
    /// @param domains These fields have domains that were derived or restricted.
    /// @param inductiveAt The solver showed that the lemmas are inductive at these bounds.
    /// @param notInductiveAt No lemmas were found for these larger bounds.
    /// @param learnedFrom The lemmas were fitted to the states of these instances.
    /// @param validatedAt These instances were explored afterwards, to test the lemmas.
    /// @param needs The keys are the properties and lemmas, and each value lists the others
    ///     that it needs. Names in parentheses are built in.
    /// @param counterexample If the search failed, no lemma excludes this step.
    /// @param execution This trace, in the Informal Trace Format, violates a property.
    record InferenceFindings(
            @Nullable String why,
            boolean confirmed,
            boolean minimal,
            List<String> properties,
            List<LemmaJson> lemmas,
            List<String> singleCopies,
            List<InductionJson.FieldDomainJson> domains,
            List<JsonObject> inductiveAt,
            List<JsonObject> notInductiveAt,
            List<ExplorationJson> learnedFrom,
            List<ExplorationJson> validatedAt,
            Map<String, List<String>> needs,
            @Nullable CounterexampleToInduction counterexample,
            @Nullable JsonObject execution)
            implements Json.InlinedSection {}

    /// A lemma that was found.
    ///
    /// @param name This is the name of the lemma.
    /// @param comment This text states the lemma in words.
    /// @param source This is the lemma's Java record.
    /// @param excludes This counterexample to induction exists without the lemma, if one is
    ///     known.
    record LemmaJson(
            String name,
            String comment,
            String source,
            @Nullable CounterexampleToInduction excludes) {}

    /// An instance that was explored.
    ///
    /// @param bounds The keys are the model's bounds, and each has its typed value.
    /// @param states This number of states were explored.
    /// @param complete This is true if those are all reachable states.
    /// @param violated These properties and lemmas are false in one of the states.
    record ExplorationJson(
            JsonObject bounds, int states, boolean complete, List<String> violated) {}

    /// A failure at other bounds.
    ///
    /// @param bounds The keys are the model's bounds, and each has its typed value.
    /// @param violated These properties and lemmas are false at those bounds.
    /// @param error If the model fails at those bounds, this is the error's message.
    /// @param trace This trace, in the Informal Trace Format, leads to the violation or error.
    record FailureJson(
            JsonObject bounds,
            List<String> violated,
            @Nullable String error,
            @Nullable JsonObject trace) {
        static FailureJson of(String modelName, InferenceOutcome.Exploration failure) {
            var verdict = failure.error().isPresent() ? "error" : "violated";
            var property = failure.violation().map(InferenceOutcome.Violated::property).orElse("");
            return new FailureJson(
                    ModelJsonEncoder.encodeBounds(failure.instance()),
                    failure.violatedClaims(),
                    failure.error().map(Mistake::what).orElse(null),
                    failure.trace()
                            .map(it ->
                                    ModelJsonEncoder.encodeTrace(
                                            modelName, failure.instance(), verdict, it, property))
                            .orElse(null));
        }
    }

    /// A step that breaks an invariant.
    ///
    /// @param invariant The step breaks this invariant.
    /// @param lemma If that invariant is a lemma, this text states its meaning.
    /// @param action The step takes this action.
    /// @param explanation If the step leaves the domains of the fields, this text describes
    ///     how.
    /// @param trace This trace, in the Informal Trace Format, has the state and any step from
    ///     it.
    record CounterexampleToInduction(
            String invariant,
            @Nullable String lemma,
            String action,
            @Nullable String explanation,
            JsonObject trace) {}

    public static InferenceJson of(
            String modelName, InferenceResult result, Set<Doubt.Kind> accepted) {
        var verdict = result.outcome().verdict();
        var doubts = DoubtJson.of(result.doubts(), accepted);
        return new InferenceJson(
                modelName,
                ModelJsonEncoder.encodeBounds(result.instance()),
                DoubtJson.areAccepted(doubts) ? verdict : DoubtJson.VERDICT,
                !verdict.equals("unknown") && !result.wasCancelled(),
                findingsOf(modelName, result),
                Json.mapToList(
                        result.outcome().failedExplorations(), it -> FailureJson.of(modelName, it)),
                doubts,
                Json.toSeconds(result.elapsed()));
    }

    /// Returns the output of a command that stopped before it had loaded the model.
    public static InferenceJson ofUndecided(String modelName, String reason, Duration elapsedTime) {
        return new InferenceJson(
                modelName,
                new JsonObject(),
                "unknown",
                /* complete= */ false,
                findingsWithoutInvariant(reason, List.of(), List.of(), null, null),
                /* failsAt= */ List.of(),
                /* doubts= */ List.of(),
                Json.toSeconds(elapsedTime));
    }

    private static InferenceFindings findingsOf(String modelName, InferenceResult result) {
        return switch (result.outcome()) {
            case InferenceOutcome.Inductive inductiveOutcome ->
                    findingsWithInvariant(modelName, result, inductiveOutcome);
            case InferenceOutcome.Violated(var property, var _, var trace) ->
                    findingsWithoutInvariant(
                            "a reachable state violates " + property,
                            result.propertyNames(),
                            List.of(),
                            null,
                            ModelJsonEncoder.encodeTrace(
                                    modelName, result.instance(), "violated", trace, property));
            case InferenceOutcome.NoInvariant(var violatingStep, var _, var unsafeExplorations) ->
                    findingsWithoutInvariant(
                            "no lemma excludes the counterexample to induction",
                            result.propertyNames(),
                            validationsJson(unsafeExplorations),
                            counterexampleJson(modelName, violatingStep),
                            null);
            case InferenceOutcome.Unknown(var reason, var violatingStep, var _) ->
                    findingsWithoutInvariant(
                            reason,
                            result.propertyNames(),
                            List.of(),
                            violatingStep.map(it -> counterexampleJson(modelName, it)).orElse(null),
                            null);
        };
    }

    private static InferenceFindings findingsWithInvariant(
            String modelName, InferenceResult result, InferenceOutcome.Inductive inductiveOutcome) {
        var evidence = inductiveOutcome.evidence();
        return new InferenceFindings(
                result.unconfirmedReason().orElse(null),
                result.confirmationReport().filter(InductionReport::isInductive).isPresent(),
                evidence.isMinimal(),
                result.propertyNames(),
                Json.mapToList(result.lemmas(), it -> lemmaJson(modelName, it)),
                List.copyOf(inductiveOutcome.singleCopyMessages()),
                Json.mapToList(inductiveOutcome.domains(), InductionJson.FieldDomainJson::of),
                Json.mapToList(evidence.inductiveInstances(), ModelJsonEncoder::encodeBounds),
                evidence.refutedInstance().stream().map(ModelJsonEncoder::encodeBounds).toList(),
                Json.mapToList(evidence.trainingExplorations(), InferenceJson::explorationJson),
                validationsJson(evidence.validationExplorations()),
                inductiveOutcome.dependencies(),
                /* counterexample= */ null,
                /* execution= */ null);
    }

    private static InferenceFindings findingsWithoutInvariant(
            String reason,
            List<String> properties,
            List<ExplorationJson> validationRuns,
            @Nullable CounterexampleToInduction counterexample,
            @Nullable JsonObject execution) {
        return new InferenceFindings(
                reason,
                /* confirmed= */ false,
                /* minimal= */ false,
                properties,
                /* lemmas= */ List.of(),
                /* singleCopies= */ List.of(),
                /* domains= */ List.of(),
                /* inductiveAt= */ List.of(),
                /* notInductiveAt= */ List.of(),
                /* learnedFrom= */ List.of(),
                validationRuns,
                /* needs= */ Map.of(),
                counterexample,
                execution);
    }

    /// Omits the bounds with an error, because they would appear to confirm the lemmas.
    private static List<ExplorationJson> validationsJson(
            List<InferenceOutcome.Exploration> explorations) {
        return explorations.stream()
                .filter(it -> it.error().isEmpty())
                .map(InferenceJson::explorationJson)
                .toList();
    }

    private static ExplorationJson explorationJson(InferenceOutcome.Exploration exploration) {
        return new ExplorationJson(
                ModelJsonEncoder.encodeBounds(exploration.instance()),
                exploration.stateCount(),
                exploration.isComplete(),
                exploration.violatedClaims());
    }

    static LemmaJson lemmaJson(String modelName, InferenceOutcome.InferredLemma lemma) {
        return new LemmaJson(
                lemma.name(),
                lemma.comment(),
                lemma.javaSource(),
                lemma.excludedCounterexample()
                        .map(it -> counterexampleJson(modelName, it))
                        .orElse(null));
    }

    private static CounterexampleToInduction counterexampleJson(
            String modelName, InferenceOutcome.InductionCounterexample violatingStep) {
        return new CounterexampleToInduction(
                violatingStep.claimName(),
                violatingStep.lemmaDescription().orElse(null),
                violatingStep.actionName(),
                violatingStep.domainViolation().orElse(null),
                ModelJsonEncoder.encodeTrace(
                        modelName,
                        violatingStep.instance(),
                        "not-inductive",
                        violatingStep.trace(),
                        violatingStep.claimName()));
    }
}
