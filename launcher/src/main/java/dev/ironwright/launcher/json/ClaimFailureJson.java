package dev.ironwright.launcher.json;

import com.google.gson.JsonElement;
import com.google.gson.annotations.SerializedName;

import dev.ironwright.invariants.BrokenClaim;
import dev.ironwright.invariants.Why;
import dev.ironwright.protocols.history.History.Event;
import dev.ironwright.protocols.model.Instance;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// An element of `failures`: a claim that is violated at the end of a counterexample, with its
/// failing tuples and an explanation for each.
record ClaimFailureJson(String property, long count, List<FailingBinding> tuples) {

    record FailingBinding(
            Map<String, JsonElement> tuple, Optional<Json.InlinedSection> explanation) {}

    record SubconditionResults(List<SubconditionResult> parts) implements Json.InlinedSection {}

    record SubconditionResult(String name, @SerializedName("answer") String result) {}

    record WrongWitness(Optional<JsonElement> chosen, JsonElement witness)
            implements Json.InlinedSection {}

    record NoWitness(Optional<JsonElement> chosen, int candidates) implements Json.InlinedSection {}

    record NotLinearizable(ClientHistory history) implements Json.InlinedSection {}

    record ClientHistory(
            int clients,
            List<ClientOperation> events,
            int explained,
            List<ClientOperation> order,
            JsonElement state,
            List<JsonElement> possible) {}

    /// @param result empty for the event that invokes the operation
    record ClientOperation(int client, JsonElement call, Optional<JsonElement> result) {}

    static ClaimFailureJson of(BrokenClaim claim, Instance instance) {
        return new ClaimFailureJson(
                claim.property(),
                claim.count(),
                Json.mapToList(
                        claim.tuples(),
                        failingBinding -> failingBindingJson(failingBinding, instance)));
    }

    private static FailingBinding failingBindingJson(
            BrokenClaim.FailingTuple failingBinding, Instance instance) {
        return new FailingBinding(
                ModelJsonEncoder.encodeBinding(failingBinding.tuple(), instance),
                Optional.ofNullable(explanationJson(failingBinding.why())));
    }

    private static Json.@Nullable InlinedSection explanationJson(Why failureReason) {
        return switch (failureReason) {
            case Why.Plainly() -> null;
            case Why.ByParts(var subconditions) ->
                    new SubconditionResults(
                            Json.mapToList(
                                    subconditions,
                                    it ->
                                            new SubconditionResult(
                                                    it.name(), Json.kebabCaseName(it.answer()))));
            case Why.WrongWitness(var chosenWitness, var validWitness) ->
                    new WrongWitness(
                            chosenWitness.map(ModelJsonEncoder::encodeValue),
                            ModelJsonEncoder.encodeValue(validWitness));
            case Why.NoWitness(var chosenWitness, var candidateCount) ->
                    new NoWitness(chosenWitness.map(ModelJsonEncoder::encodeValue), candidateCount);
            case Why.NoOrder history -> new NotLinearizable(clientHistory(history));
        };
    }

    private static ClientHistory clientHistory(Why.NoOrder history) {
        return new ClientHistory(
                history.clients(),
                Json.mapToList(history.events(), ClaimFailureJson::operationOf),
                history.explained(),
                Json.mapToList(
                        history.order(),
                        it -> completedOperation(it.client(), it.call(), it.result())),
                ModelJsonEncoder.encodeValue(history.state()),
                Json.mapToList(history.possible(), ModelJsonEncoder::encodeValue));
    }

    private static ClientOperation operationOf(Event event) {
        return event instanceof Event.Returned(var clientIndex, var call, var result)
                ? completedOperation(clientIndex, call, result)
                : new ClientOperation(
                        event.client(),
                        ModelJsonEncoder.encodeValue(event.call()),
                        Optional.empty());
    }

    private static ClientOperation completedOperation(int clientIndex, Object call, Object result) {
        return new ClientOperation(
                clientIndex,
                ModelJsonEncoder.encodeValue(call),
                Optional.of(ModelJsonEncoder.encodeValue(result)));
    }
}
