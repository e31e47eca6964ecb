package dev.ironwright.launcher.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.induction.ObligationOutcome;
import dev.ironwright.invariants.induction.PacketCopyBound;
import dev.ironwright.invariants.induction.counterexample.Counterexample;
import dev.ironwright.invariants.induction.counterexample.ReachabilityResult;
import dev.ironwright.invariants.induction.counterexample.RelevantStatePart;
import dev.ironwright.invariants.induction.domain.FieldDomain;
import dev.ironwright.protocols.Claim;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The output of `induct --format json`.
///
/// @param model This is the name of the model, as it was given on the command line.
/// @param bounds The keys are the model's bounds, and each has its typed value.
/// @param verdict The verdict is `inductive`, `not-inductive` or `unknown`. While a doubt is
///     not accepted, `in-doubt` replaces `inductive`.
/// @param complete This is true if every obligation was decided.
/// @param why If the command stopped before it had loaded the model, this is the reason.
/// @param sizes The keys are hosts, variables and packets, and the values are the sizes of
///     their domains.
/// @param typeCorrectStates This is the number of type-correct states, as a string of digits.
/// @param initiation Each element shows whether one invariant holds in the initial states.
/// @param matrix Each element shows whether one action preserves one invariant.
/// @param implications Each element shows whether the invariants imply one property.
/// @param copies On a non-duplicating network, each element bounds the copies of one message.
/// @param domains These fields have domains that were derived or restricted.
/// @param needs The keys are the preserved invariants, and each value lists the others that it
///     needs.
/// @param refinements These are the results for the refinements that are not properties. They
///     do not affect the verdict.
/// @param emptyNeeds This replaces `needs` if the model was not loaded.
/// @param solverCalls This is the number of solver queries.
/// @param doubts These are the known reasons why a successful verdict may be false. The key is
///     absent if this object is a part of another command's output.
/// @param seconds The work took this number of seconds.
public record InductionJson(
        String model,
        JsonObject bounds,
        String verdict,
        boolean complete,
        Optional<String> why,
        Map<String, Integer> sizes,
        String typeCorrectStates,
        List<InitiationJson> initiation,
        List<ConsecutionJson> matrix,
        List<ImplicationJson> implications,
        List<PacketCopyBoundJson> copies,
        List<FieldDomainJson> domains,
        Optional<Map<String, List<String>>> needs,
        List<RefinementJson> refinements,
        @SerializedName("needs") Optional<Map<String, List<String>>> emptyNeeds,
        @SerializedName("problems") long solverCalls,
        Optional<List<DoubtJson>> doubts,
        double seconds) {

    /// Whether an invariant holds in the initial states.
    ///
    /// @param invariant This is the name of the invariant.
    /// @param result The answer is `holds`, `broken` or `unknown`.
    /// @param why If the answer is `unknown`, this is the reason.
    /// @param tuple These are the components for which the claim is false, by name. Hosts
    ///     appear as their names, and bounds and ghost variables are omitted.
    /// @param trace This trace, in the Informal Trace Format, has the violating initial state.
    record InitiationJson(
            String invariant,
            @SerializedName("answer") String result,
            Optional<String> why,
            @Nullable Map<String, JsonElement> tuple,
            @Nullable JsonObject trace) {}

    /// Whether an action preserves an invariant.
    ///
    /// @param invariant This is the name of the invariant.
    /// @param action This is the name of the action.
    /// @param cases The action has this number of transitions from type-correct states.
    /// @param seconds The work took this number of seconds.
    record ConsecutionJson(
            String invariant, String action, ProofResult result, long cases, double seconds) {}

    /// Whether the invariants imply a property.
    ///
    /// @param property This is the name of the property.
    /// @param seconds The work took this number of seconds.
    record ImplicationJson(String property, ProofResult result, double seconds) {}

    /// Whether the invariants imply a refinement.
    ///
    /// @param refinement This is the name of the refinement.
    record RefinementJson(String refinement, ProofResult result) {}

    /// @param label The answer is `holds`, `broken` or `unknown`.
    /// @param counterexample If the answer is `broken`, this is the counterexample.
    /// @param why If the answer is `unknown`, this is the reason.
    record ProofResult(
            @SerializedName("answer") String label,
            Optional<CounterexampleToInduction> counterexample,
            Optional<String> why)
            implements Json.InlinedSection {}

    /// A counterexample to induction.
    ///
    /// @param reachability The counterexample is `reachable` or `unreachable`, or that is
    ///     `unknown`.
    /// @param tuple These are the components for which the claim is false, by name. Hosts
    ///     appear as their names, and bounds and ghost variables are omitted.
    /// @param explanation If the failure is not the violation of a claim, this text describes
    ///     it.
    /// @param trace This trace, in the Informal Trace Format, has the state and any step from
    ///     it.
    /// @param relevantParts These parts of the first state cause the failure.
    /// @param skeleton This Java source suggests an invariant that excludes the
    ///     counterexample. It is empty if none was found.
    /// @param execution If the counterexample is reachable, this trace leads to it from an
    ///     initial state.
    /// @param why If it is unknown whether the counterexample is reachable, this is the
    ///     reason.
    record CounterexampleToInduction(
            @SerializedName("reach") String reachability,
            @Nullable Map<String, JsonElement> tuple,
            @Nullable String explanation,
            JsonObject trace,
            @SerializedName("matters") List<RelevantPart> relevantParts,
            String skeleton,
            @Nullable JsonObject execution,
            Optional<String> why) {}

    sealed interface RelevantPart {}

    /// A host's state, or variables, that a counterexample needs.
    ///
    /// @param part This names the host or the variables.
    /// @param value This is the value, in the Informal Trace Format.
    /// @param any These fields may have any value.
    record RelevantValue(String part, JsonElement value, List<String> any)
            implements RelevantPart {}

    /// A packet that a counterexample needs.
    ///
    /// @param packet This is the packet, in the Informal Trace Format.
    /// @param any These fields of its message may have any value.
    record RelevantPacket(JsonElement packet, List<String> any) implements RelevantPart {}

    /// The packets whose absence a counterexample needs.
    ///
    /// @param missing This number of packets would each prevent the counterexample.
    record MissingPackets(long missing) implements RelevantPart {}

    /// The bound on identical packets of one message type.
    ///
    /// @param message This is the name of the message type.
    /// @param copies The bound is `one`, `one-explored` if that is assumed from the explored
    ///     states, or `any`.
    /// @param why If the bound is `any`, this is the reason.
    record PacketCopyBoundJson(String message, String copies, Optional<String> why) {}

    /// The values that a field may have.
    ///
    /// @param field This is the name of the field.
    /// @param values This text describes the values.
    /// @param restricted This is true if the domain was restricted rather than derived.
    record FieldDomainJson(String field, String values, boolean restricted) {
        static FieldDomainJson of(FieldDomain domain) {
            return new FieldDomainJson(
                    domain.fieldName(), domain.valuesDescription(), domain.isRestricted());
        }
    }

    public static InductionJson of(String modelName, InductionReport report) {
        return new ReportConverter(modelName, report).convert(Optional.empty());
    }

    public static InductionJson of(
            String modelName, InductionReport report, List<DoubtJson> doubts) {
        return new ReportConverter(modelName, report).convert(Optional.of(doubts));
    }

    /// Returns the output of a command that stopped before it had loaded the model. In this
    /// output, `needs` follows `refinements`.
    public static InductionJson ofUndecided(String modelName, String reason, Duration elapsedTime) {
        return new InductionJson(
                modelName,
                new JsonObject(),
                "unknown",
                /* complete= */ false,
                Optional.of(reason),
                /* sizes= */ Map.of(),
                /* typeCorrectStates= */ "0",
                /* initiation= */ List.of(),
                /* matrix= */ List.of(),
                /* implications= */ List.of(),
                /* copies= */ List.of(),
                /* domains= */ List.of(),
                /* needs= */ Optional.empty(),
                /* refinements= */ List.of(),
                Optional.of(Map.of()),
                /* solverCalls= */ 0,
                /* doubts= */ Optional.of(List.of()),
                Json.toSeconds(elapsedTime));
    }

    private record ReportConverter(String modelName, InductionReport report) {
        InductionJson convert(Optional<List<DoubtJson>> doubts) {
            return new InductionJson(
                    modelName,
                    ModelJsonEncoder.encodeBounds(report.instance()),
                    DoubtJson.areAccepted(doubts.orElse(List.of()))
                            ? report.verdict()
                            : DoubtJson.VERDICT,
                    !report.verdict().equals("unknown") && !report.cancelled(),
                    /* why= */ Optional.empty(),
                    Json.toOrderedMap(
                            report.domainSizes(),
                            size -> size.subjectName(),
                            size -> size.valueCount()),
                    report.stateCount().toString(),
                    Json.mapToList(report.initiationResults(), this::initiationJson),
                    Json.mapToList(report.consecutionResults(), this::consecutionJson),
                    Json.mapToList(report.implications(), this::implicationJson),
                    Json.mapToList(report.packetCopyBounds(), ReportConverter::copyBoundJson),
                    Json.mapToList(report.fieldDomains(), FieldDomainJson::of),
                    Optional.of(report.dependencies()),
                    Json.mapToList(report.refinementOutcomes().entrySet(), this::refinementJson),
                    /* emptyNeeds= */ Optional.empty(),
                    report.solverCallCount(),
                    doubts,
                    Json.toSeconds(report.elapsed()));
        }

        private InitiationJson initiationJson(InductionReport.Initiation initiationCheck) {
            return new InitiationJson(
                    initiationCheck.invariantName(),
                    initiationCheck.label(),
                    initiationCheck.undecidedReason(),
                    initiationCheck
                            .failure()
                            .map(it -> bindingJson(it.violatedClaim()))
                            .orElse(null),
                    initiationCheck
                            .failure()
                            .map(it ->
                                    traceJson(
                                            new Trace(it.state(), List.of()),
                                            initiationCheck.invariantName()))
                            .orElse(null));
        }

        private ConsecutionJson consecutionJson(InductionReport.Consecution consecutionCheck) {
            return new ConsecutionJson(
                    consecutionCheck.invariantName(),
                    consecutionCheck.actionName(),
                    proofResult(consecutionCheck.outcome(), consecutionCheck.invariantName()),
                    consecutionCheck.transitionCount(),
                    Json.toSeconds(consecutionCheck.timeSpent()));
        }

        private ImplicationJson implicationJson(InductionReport.Implication implicationCheck) {
            return new ImplicationJson(
                    implicationCheck.propertyName(),
                    proofResult(implicationCheck.outcome(), implicationCheck.propertyName()),
                    Json.toSeconds(implicationCheck.timeSpent()));
        }

        private RefinementJson refinementJson(
                Map.Entry<String, ObligationOutcome> refinementEntry) {
            return new RefinementJson(
                    refinementEntry.getKey(),
                    proofResult(refinementEntry.getValue(), refinementEntry.getKey()));
        }

        private ProofResult proofResult(ObligationOutcome result, String claimName) {
            return new ProofResult(
                    result.label(),
                    result instanceof ObligationOutcome.Broken(var foundCounterexample)
                            ? Optional.of(counterexampleJson(foundCounterexample, claimName))
                            : Optional.empty(),
                    result instanceof ObligationOutcome.Unknown(var reason)
                            ? Optional.of(reason)
                            : Optional.empty());
        }

        private CounterexampleToInduction counterexampleJson(
                Counterexample foundCounterexample, String claimName) {
            return new CounterexampleToInduction(
                    foundCounterexample.reachability().label(),
                    foundCounterexample.violatedClaim().map(this::bindingJson).orElse(null),
                    foundCounterexample.explanation().orElse(null),
                    traceJson(foundCounterexample.trace(), claimName),
                    Json.mapToList(
                            foundCounterexample.relevantParts(), ReportConverter::relevantPartJson),
                    foundCounterexample.suggestedLemma(),
                    foundCounterexample.reachability()
                                    instanceof ReachabilityResult.Reachable(var reachingTrace)
                            ? traceJson(reachingTrace, claimName)
                            : null,
                    foundCounterexample.reachability()
                                    instanceof ReachabilityResult.Unknown(var reason)
                            ? Optional.of(reason)
                            : Optional.empty());
        }

        private static RelevantPart relevantPartJson(RelevantStatePart part) {
            return switch (part) {
                case RelevantStatePart.RequiredValue(var name, var value, var irrelevantFields) ->
                        new RelevantValue(
                                name,
                                ModelJsonEncoder.encodeValue(value),
                                irrelevantFields.stream().sorted().toList());
                case RelevantStatePart.RequiredPacket(var packet, var irrelevantFields) ->
                        new RelevantPacket(
                                ModelJsonEncoder.encodeValue(packet),
                                irrelevantFields.stream().sorted().toList());
                case RelevantStatePart.AbsentPackets(long candidateCount) ->
                        new MissingPackets(candidateCount);
            };
        }

        private static PacketCopyBoundJson copyBoundJson(PacketCopyBound bound) {
            return new PacketCopyBoundJson(
                    bound.messageTypeName(),
                    bound.label(),
                    bound.maxCopies() instanceof PacketCopyBound.MaxCopies.Unbounded(var reason)
                            ? Optional.of(reason)
                            : Optional.empty());
        }

        private Map<String, JsonElement> bindingJson(Claim claim) {
            return ModelJsonEncoder.encodeBinding(claim, report.instance());
        }

        private JsonObject traceJson(Trace trace, String claimName) {
            return ModelJsonEncoder.encodeTrace(
                    modelName, report.instance(), report.verdict(), trace, claimName);
        }
    }
}
