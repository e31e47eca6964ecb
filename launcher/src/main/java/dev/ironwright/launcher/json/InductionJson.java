package dev.ironwright.launcher.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.induction.InductionAnswer;
import dev.ironwright.invariants.induction.InductionReport;
import dev.ironwright.invariants.induction.PacketCopyBound;
import dev.ironwright.invariants.induction.counterexample.Counterexample;
import dev.ironwright.invariants.induction.counterexample.Reach;
import dev.ironwright.invariants.induction.counterexample.RelevantPart;
import dev.ironwright.invariants.induction.domain.FieldDomain;
import dev.ironwright.protocols.Claim;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The output of `induct --format json`.
///
/// @param why present only if the command stopped before it had loaded the model
public record InductionJson(
        String model,
        JsonObject bounds,
        String verdict,
        boolean complete,
        Optional<String> why,
        Map<String, Integer> sizes,
        String typeCorrectStates,
        List<Initiation> initiation,
        List<Consecution> matrix,
        List<Implication> implications,
        List<CopyBound> copies,
        List<Domain> domains,
        Optional<Map<String, List<String>>> needs,
        List<Refinement> refinements,
        @SerializedName("needs") Optional<Map<String, List<String>>> emptyNeeds,
        @SerializedName("problems") long solverCalls,
        double seconds) {

    record Initiation(
            String invariant,
            @SerializedName("answer") String result,
            Optional<String> why,
            @Nullable Map<String, JsonElement> tuple,
            @Nullable JsonObject trace) {}

    record Consecution(
            String invariant, String action, ProofResult result, long cases, double seconds) {}

    record Implication(String property, ProofResult result, double seconds) {}

    record Refinement(String refinement, ProofResult result) {}

    record ProofResult(
            @SerializedName("answer") String label,
            Optional<CounterexampleToInduction> counterexample,
            Optional<String> why)
            implements Json.Section {}

    record CounterexampleToInduction(
            @SerializedName("reach") String reachability,
            @Nullable Map<String, JsonElement> tuple,
            @Nullable String explanation,
            JsonObject trace,
            @SerializedName("matters") List<Record> relevantParts,
            String skeleton,
            @Nullable JsonObject execution,
            Optional<String> why) {}

    record RelevantValue(String part, JsonElement value, List<String> any) {}

    record RelevantPacket(JsonElement packet, List<String> any) {}

    record MissingPackets(long missing) {}

    record CopyBound(String message, String copies, Optional<String> why) {}

    record Domain(String field, String values, boolean restricted) {
        static Domain of(FieldDomain domain) {
            return new Domain(domain.field(), domain.values(), domain.restricted());
        }
    }

    public static InductionJson of(String model, InductionReport report) {
        return new Converter(model, report).convert();
    }

    /// Returns the output of a command that stopped before it had loaded the model. In this
    /// output, `needs` follows `refinements`.
    public static InductionJson undecided(String model, String why, Duration elapsed) {
        return new InductionJson(
                model,
                new JsonObject(),
                "unknown",
                /* complete= */ false,
                Optional.of(why),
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
                Json.seconds(elapsed));
    }

    private record Converter(String model, InductionReport report) {
        InductionJson convert() {
            return new InductionJson(
                    model,
                    ModelValues.bounds(report.instance()),
                    report.verdict(),
                    !report.verdict().equals("unknown") && !report.cancelled(),
                    /* why= */ Optional.empty(),
                    Json.map(report.sizes(), size -> size.what(), size -> size.values()),
                    report.states().toString(),
                    Json.list(report.initiation(), this::initiation),
                    Json.list(report.matrix(), this::consecution),
                    Json.list(report.implications(), this::implication),
                    Json.list(report.copies(), Converter::copyBound),
                    Json.list(report.domains(), Domain::of),
                    Optional.of(report.needs()),
                    Json.list(report.refinements().entrySet(), this::refinement),
                    /* emptyNeeds= */ Optional.empty(),
                    report.problems(),
                    Json.seconds(report.elapsed()));
        }

        private Initiation initiation(InductionReport.Initiation check) {
            return new Initiation(
                    check.invariant(),
                    check.label(),
                    check.undecided(),
                    check.failure().map(it -> tuple(it.tuple())).orElse(null),
                    check.failure()
                            .map(it -> trace(new Trace(it.state(), List.of()), check.invariant()))
                            .orElse(null));
        }

        private Consecution consecution(InductionReport.Consecution check) {
            return new Consecution(
                    check.invariant(),
                    check.action(),
                    proofResult(check.answer(), check.invariant()),
                    check.cases(),
                    Json.seconds(check.time()));
        }

        private Implication implication(InductionReport.Implication check) {
            return new Implication(
                    check.property(),
                    proofResult(check.answer(), check.property()),
                    Json.seconds(check.time()));
        }

        private Refinement refinement(Map.Entry<String, InductionAnswer> check) {
            return new Refinement(check.getKey(), proofResult(check.getValue(), check.getKey()));
        }

        private ProofResult proofResult(InductionAnswer result, String claim) {
            return new ProofResult(
                    result.label(),
                    result instanceof InductionAnswer.Broken(var found)
                            ? Optional.of(counterexample(found, claim))
                            : Optional.empty(),
                    result instanceof InductionAnswer.Unknown(var why)
                            ? Optional.of(why)
                            : Optional.empty());
        }

        private CounterexampleToInduction counterexample(Counterexample found, String claim) {
            return new CounterexampleToInduction(
                    found.reach().label(),
                    found.tuple().map(this::tuple).orElse(null),
                    found.explanation().orElse(null),
                    trace(found.trace(), claim),
                    Json.list(found.pattern(), Converter::relevantPart),
                    found.skeleton(),
                    found.reach() instanceof Reach.Reachable(var path) ? trace(path, claim) : null,
                    found.reach() instanceof Reach.Unknown(var why)
                            ? Optional.of(why)
                            : Optional.empty());
        }

        private static Record relevantPart(RelevantPart part) {
            return switch (part) {
                case RelevantPart.Part(var name, var value, var any) ->
                        new RelevantValue(
                                name, ModelValues.value(value), any.stream().sorted().toList());
                case RelevantPart.Present(var packet, var any) ->
                        new RelevantPacket(
                                ModelValues.value(packet), any.stream().sorted().toList());
                case RelevantPart.Missing(long candidates) -> new MissingPackets(candidates);
            };
        }

        private static CopyBound copyBound(PacketCopyBound bound) {
            return new CopyBound(
                    bound.message(),
                    bound.label(),
                    bound.most() instanceof PacketCopyBound.Most.Any(var why)
                            ? Optional.of(why)
                            : Optional.empty());
        }

        private Map<String, JsonElement> tuple(Claim claim) {
            return ModelValues.tuple(claim, report.instance());
        }

        private JsonObject trace(Trace trace, String claim) {
            return ModelValues.trace(model, report.instance(), report.verdict(), trace, claim);
        }
    }
}
