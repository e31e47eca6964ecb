package dev.ironwright.launcher.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;

import dev.ironwright.invariants.liveness.HelpfulStepStatus;
import dev.ironwright.invariants.liveness.ProofChainHistory;
import dev.ironwright.invariants.liveness.ProofChainPosition;
import dev.ironwright.protocols.model.Instance;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// The output of `liveness --at TRACE --format json`.
public record ChainPositionJson(String model, JsonObject bounds, List<ChainBindingJson> chains) {

    record ChainBindingJson(
            String claim,
            Map<String, JsonElement> tuple,
            List<String> links,
            List<StatePositionJson> states) {}

    record StatePositionJson(
            int state,
            @SerializedName("where") String position,
            @Nullable Integer link,
            @Nullable String name,
            @Nullable HelpfulStepJson waitsFor) {}

    record HelpfulStepJson(
            String step, @Nullable String fairness, boolean enabled, List<String> reasons) {}

    /// Returns the position of each state on each tuple of the chains.
    ///
    /// @param firstStateNumber the number of the first state in the trace
    public static ChainPositionJson of(
            String modelName,
            Instance instance,
            List<ProofChainHistory> histories,
            int firstStateNumber) {
        return new ChainPositionJson(
                modelName,
                ModelJsonEncoder.encodeBounds(instance),
                Json.mapToList(
                        histories,
                        history -> chainBindingJson(history, instance, firstStateNumber)));
    }

    private static ChainBindingJson chainBindingJson(
            ProofChainHistory history, Instance instance, int firstStateNumber) {
        return new ChainBindingJson(
                history.chainName(),
                ModelJsonEncoder.encodeBinding(history.chainInstance(), instance),
                history.linkNames(),
                IntStream.range(0, history.positions().size())
                        .mapToObj(i ->
                                statePositionJson(history.positions().get(i), firstStateNumber + i))
                        .toList());
    }

    private static StatePositionJson statePositionJson(
            ProofChainPosition position, int stateNumber) {
        return switch (position) {
            case ProofChainPosition.InLink(var linkIndex, var linkName, var status) ->
                    new StatePositionJson(
                            stateNumber,
                            position.label(),
                            linkIndex + 1,
                            linkName,
                            helpfulStepJson(status));
            case ProofChainPosition.OutsideChain _, ProofChainPosition.GoalReached _ ->
                    new StatePositionJson(stateNumber, position.label(), null, null, null);
        };
    }

    private static HelpfulStepJson helpfulStepJson(HelpfulStepStatus status) {
        return new HelpfulStepJson(
                status.stepDescription(),
                status.coveringFairness().orElse(null),
                status.isEnabled(),
                status.disabledReasons());
    }
}
