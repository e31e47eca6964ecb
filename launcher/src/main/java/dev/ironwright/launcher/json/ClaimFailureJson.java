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

/// A claim that is violated at the end of a counterexample.
///
/// @param property This is the name of the claim.
/// @param count The claim is false for this number of tuples.
/// @param tuples This lists up to 100 of those tuples.
record ClaimFailureJson(String property, long count, List<FailingBinding> tuples) {

    /// A tuple for which a claim is false. The kind of claim determines which keys explain it.
    ///
    /// @param tuple These are the components for which the claim is false, by name. Hosts
    ///     appear as their names, and bounds and ghost variables are omitted.
    record FailingBinding(Map<String, JsonElement> tuple, Optional<Explanation> explanation) {}

    sealed interface Explanation extends Json.InlinedSection {}

    /// @param parts If the claim has named parts, these are their results.
    record SubconditionResults(List<SubconditionResult> parts) implements Explanation {}

    /// One named part of a claim.
    ///
    /// @param name This is the name of the part.
    /// @param result The result is `true`, `false`, `says-nothing` if the part's premise is
    ///     false, or `not-asked` if the part depends on an earlier one that is false.
    record SubconditionResult(String name, @SerializedName("answer") String result) {}

    /// @param chosen If the claim is existential, this is the value that it selected.
    /// @param witness This value satisfies the existential claim, but was not selected.
    record WrongWitness(Optional<JsonElement> chosen, JsonElement witness) implements Explanation {}

    /// @param chosen If the claim is existential, this is the value that it selected.
    /// @param candidates If no value satisfies the existential claim, this many were tried.
    record NoWitness(Optional<JsonElement> chosen, int candidates) implements Explanation {}

    /// @param history If the claim is about linearizability, this is the history that violates
    ///     it.
    record NotLinearizable(ClientHistory history) implements Explanation {}

    /// A history that is not linearizable.
    ///
    /// @param clients This is the number of clients.
    /// @param events These are the invocations and responses, in an order that fits the
    ///     history.
    /// @param explained The longest linearizable prefix has this number of events.
    /// @param order These operations are a linearization of that prefix.
    /// @param state This is the state of the specification after that linearization.
    /// @param possible The linearizations of the prefix allow these results for the next
    ///     response.
    record ClientHistory(
            int clients,
            List<ClientOperation> events,
            int explained,
            List<ClientOperation> order,
            JsonElement state,
            List<JsonElement> possible) {}

    /// An invocation, or a completed operation.
    ///
    /// @param client This is the index of the client.
    /// @param call This is the operation that the client invoked.
    /// @param result This is the operation's result. The key is absent from an invocation.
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

    private static @Nullable Explanation explanationJson(Why failureReason) {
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
