package dev.ironwright.launcher.json;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;

import dev.ironwright.invariants.liveness.ChainHistory;
import dev.ironwright.invariants.liveness.ChainPosition;
import dev.ironwright.invariants.liveness.HelpfulStepStatus;
import dev.ironwright.protocols.model.Instance;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// The output of `liveness --at TRACE --format json`.
public record ChainPositionJson(String model, JsonObject bounds, List<ChainTuple> chains) {

    record ChainTuple(
            String claim, Map<String, JsonElement> tuple, List<String> links, List<State> states) {}

    record State(
            int state,
            @SerializedName("where") String position,
            @Nullable Integer link,
            @Nullable String name,
            @Nullable HelpfulStep waitsFor) {}

    record HelpfulStep(
            String step, @Nullable String fairness, boolean enabled, List<String> reasons) {}

    /// Returns the position of each state on each tuple of the chains.
    ///
    /// @param first the number of the first state in the trace
    public static ChainPositionJson of(
            String model, Instance instance, List<ChainHistory> histories, int first) {
        return new ChainPositionJson(
                model,
                ModelValues.bounds(instance),
                Json.list(histories, history -> chainTuple(history, instance, first)));
    }

    private static ChainTuple chainTuple(ChainHistory history, Instance instance, int first) {
        return new ChainTuple(
                history.claim(),
                ModelValues.tuple(history.tuple(), instance),
                history.links(),
                IntStream.range(0, history.states().size())
                        .mapToObj(i -> state(history.states().get(i), first + i))
                        .toList());
    }

    private static State state(ChainPosition position, int number) {
        return switch (position) {
            case ChainPosition.InLink(var link, var name, var status) ->
                    new State(number, position.label(), link + 1, name, helpfulStep(status));
            case ChainPosition.Outside _, ChainPosition.Reached _ ->
                    new State(number, position.label(), null, null, null);
        };
    }

    private static HelpfulStep helpfulStep(HelpfulStepStatus status) {
        return new HelpfulStep(
                status.step(), status.fairness().orElse(null), status.enabled(), status.reasons());
    }
}
