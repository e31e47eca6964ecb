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
record ClaimFailureJson(String property, long count, List<FailingTuple> tuples) {

    record FailingTuple(Map<String, JsonElement> tuple, Optional<Json.Section> explanation) {}

    record Parts(List<Part> parts) implements Json.Section {}

    record Part(String name, @SerializedName("answer") String result) {}

    record WrongWitness(Optional<JsonElement> chosen, JsonElement witness)
            implements Json.Section {}

    record NoWitness(Optional<JsonElement> chosen, int candidates) implements Json.Section {}

    record NotLinearizable(ClientHistory history) implements Json.Section {}

    record ClientHistory(
            int clients,
            List<Operation> events,
            int explained,
            List<Operation> order,
            JsonElement state,
            List<JsonElement> possible) {}

    /// @param result empty for the event that invokes the operation
    record Operation(int client, JsonElement call, Optional<JsonElement> result) {}

    static ClaimFailureJson of(BrokenClaim claim, Instance instance) {
        return new ClaimFailureJson(
                claim.property(),
                claim.count(),
                Json.list(claim.tuples(), failing -> failingTuple(failing, instance)));
    }

    private static FailingTuple failingTuple(BrokenClaim.FailingTuple failing, Instance instance) {
        return new FailingTuple(
                ModelValues.tuple(failing.tuple(), instance),
                Optional.ofNullable(explanation(failing.why())));
    }

    private static Json.@Nullable Section explanation(Why why) {
        return switch (why) {
            case Why.Plainly() -> null;
            case Why.ByParts(var parts) ->
                    new Parts(Json.list(parts, it -> new Part(it.name(), Json.label(it.answer()))));
            case Why.WrongWitness(var chosen, var valid) ->
                    new WrongWitness(chosen.map(ModelValues::value), ModelValues.value(valid));
            case Why.NoWitness(var chosen, var candidates) ->
                    new NoWitness(chosen.map(ModelValues::value), candidates);
            case Why.NoOrder history -> new NotLinearizable(clientHistory(history));
        };
    }

    private static ClientHistory clientHistory(Why.NoOrder history) {
        return new ClientHistory(
                history.clients(),
                Json.list(history.events(), ClaimFailureJson::event),
                history.explained(),
                Json.list(
                        history.order(),
                        it -> completedOperation(it.client(), it.call(), it.result())),
                ModelValues.value(history.state()),
                Json.list(history.possible(), ModelValues::value));
    }

    private static Operation event(Event event) {
        return event instanceof Event.Returned(var client, var call, var result)
                ? completedOperation(client, call, result)
                : new Operation(event.client(), ModelValues.value(event.call()), Optional.empty());
    }

    private static Operation completedOperation(int client, Object call, Object result) {
        return new Operation(
                client, ModelValues.value(call), Optional.of(ModelValues.value(result)));
    }
}
