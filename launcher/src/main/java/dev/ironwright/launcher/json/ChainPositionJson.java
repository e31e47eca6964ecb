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
///
/// @param model This is the name of the model, as it was given on the command line.
/// @param bounds The keys are the model's bounds, and each has its typed value.
/// @param chains There is one element for each tuple of each chain.
public record ChainPositionJson(String model, JsonObject bounds, List<ChainBindingJson> chains) {

    /// The progress of a trace through one chain.
    ///
    /// @param claim This is the name of the chain.
    /// @param tuple These are the components of the chain, by name.
    /// @param links These are the names of the chain's links, in order.
    /// @param states There is one element for each requested state of the trace.
    record ChainBindingJson(
            String claim,
            Map<String, JsonElement> tuple,
            List<String> links,
            List<StatePositionJson> states) {}

    /// The position of a state in a chain.
    ///
    /// @param state This is the number of the state in the trace.
    /// @param position The state is `outside` the chain, is in a `link`, or has `reached` the
    ///     conclusion.
    /// @param link If the state is in a link, this is the link's number, counted from 1.
    /// @param name If the state is in a link, this is the link's name.
    /// @param waitsFor If the state is in a link, this is the step that must make progress.
    record StatePositionJson(
            int state,
            @SerializedName("where") String position,
            @Nullable Integer link,
            @Nullable String name,
            @Nullable HelpfulStepJson waitsFor) {}

    /// The step for which a link waits.
    ///
    /// @param step This text names the action and its host.
    /// @param fairness This fairness condition covers the step. It is null if none does.
    /// @param enabled This is true if the step is enabled in the state.
    /// @param reasons These are the reasons why the step is disabled.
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
