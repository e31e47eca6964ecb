package dev.ironwright.invariants;

import dev.ironwright.explorer.ids.PairMap;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.claims.ClaimEvaluator;
import dev.ironwright.invariants.claims.ObservedPart;
import dev.ironwright.protocols.Claim;

import java.util.ArrayList;
import java.util.List;

/// A temporal claim with its quantified variables bound to particular hosts, packets and
/// values.
///
/// Evaluates the claim's predicates in any state, and caches the results by the parts of the
/// state that the claim observes.
public final class FixedTuple {

    /// The binding of one quantified variable of the claim.
    sealed interface VariableValue {

        /// A binding to a constant.
        record ConstantValue(Object value) implements VariableValue {}

        /// A binding to a part of the state, such as a host, whose value varies between states.
        record StateDependentValue(ObservedPart observedPart) implements VariableValue {}

        /// A binding to one packet, which is in flight in some states and absent in others.
        record PacketValue(ObservedPart observedPart, int packetId) implements VariableValue {}
    }

    /// A function that evaluates the claim's predicates and encodes the results as an integer.
    @FunctionalInterface
    public interface Asked {

        /// Evaluates one instance of the claim's record.
        ///
        /// @param packetsInFlight whether all packets of the tuple are in flight
        /// @return a non-negative result
        int answer(Claim claim, boolean packetsInFlight);
    }

    private final Tables transitionTables;
    private final ClaimEvaluator evaluator;
    private final List<VariableValue> bindings;
    private final List<ObservedPart> observedParts = new ArrayList<>();
    private final Asked predicateEvaluation;
    private final PairMap prefixIds = new PairMap();
    private final PairMap cachedResults = new PairMap();

    FixedTuple(
            Tables transitionTables,
            ClaimEvaluator evaluator,
            List<VariableValue> bindings,
            Asked predicateEvaluation) {
        this.transitionTables = transitionTables;
        this.evaluator = evaluator;
        this.bindings = List.copyOf(bindings);
        this.predicateEvaluation = predicateEvaluation;
        for (var binding : bindings) {
            switch (binding) {
                case VariableValue.ConstantValue _ -> {}
                case VariableValue.StateDependentValue(var observedPart) ->
                        observedParts.add(observedPart);
                case VariableValue.PacketValue(var observedPart, int _) ->
                        observedParts.add(observedPart);
            }
        }
    }

    /// Returns the result of the [Asked] function in a state.
    public int answer(int[] stateVector) {
        if (!transitionTables.optimizations().enabled()) {
            return evaluate(stateVector);
        }
        int prefixId = 0;
        for (var observedPart : observedParts) {
            prefixId = extendPrefix(prefixId, observedPart.valueId(stateVector, stateVector));
        }
        int cachedValue = cachedResults.get(prefixId, 0);
        return cachedValue != PairMap.ABSENT
                ? cachedValue
                : evaluateAndCache(prefixId, stateVector);
    }

    /// Returns true if [#answerWithoutCache] is supported and the cache has rarely been useful.
    ///
    /// @param answerCount the number of calls of [#answer] so far
    public boolean shouldBypassCache(int answerCount) {
        return bindings.stream().noneMatch(VariableValue.PacketValue.class::isInstance)
                && (transitionTables.optimizations().isEager()
                        || 2 * cachedResults.size() > answerCount);
    }

    /// Like [#answer], but neither stores the result nor locks the tables.
    public int answerWithoutCache(int[] stateVector) {
        var componentValues = new ArrayList<Object>(bindings.size());
        for (var binding : bindings) {
            componentValues.add(
                    switch (binding) {
                        case VariableValue.ConstantValue(var value) -> value;
                        case VariableValue.StateDependentValue(var observedPart) ->
                                observedPart.valueInState(
                                        stateVector, stateVector, transitionTables);
                        case VariableValue.PacketValue _ ->
                                throw new IllegalStateException(
                                        "a tuple with packets needs the cache");
                    });
        }
        var claim = evaluator.instantiateClaim(componentValues);
        return evaluator.invokeClaimMethod(
                claim, "", () -> predicateEvaluation.answer(claim, true));
    }

    private int evaluateAndCache(int prefixId, int[] stateVector) {
        synchronized (transitionTables) {
            int cachedValue = cachedResults.get(prefixId, 0);
            if (cachedValue != PairMap.ABSENT) {
                return cachedValue;
            }
            int encodedResult = evaluate(stateVector);
            cachedResults.put(prefixId, 0, encodedResult);
            return encodedResult;
        }
    }

    private int evaluate(int[] stateVector) {
        synchronized (transitionTables) {
            var claim = at(stateVector);
            boolean packetsInFlight = allPacketsInFlight(stateVector);
            return evaluator.invokeClaimMethod(
                    claim, "", () -> predicateEvaluation.answer(claim, packetsInFlight));
        }
    }

    private int extendPrefix(int prefixId, int contentId) {
        int cachedValue = prefixIds.get(prefixId, contentId);
        if (cachedValue != PairMap.ABSENT) {
            return cachedValue;
        }
        synchronized (transitionTables) {
            cachedValue = prefixIds.get(prefixId, contentId);
            if (cachedValue == PairMap.ABSENT) {
                cachedValue = prefixIds.size() + 1;
                prefixIds.put(prefixId, contentId, cachedValue);
            }
            return cachedValue;
        }
    }

    /// Instantiates the claim's record with the values of a state.
    public Claim at(int[] stateVector) {
        var componentValues = new ArrayList<Object>();
        for (var binding : bindings) {
            componentValues.add(
                    switch (binding) {
                        case VariableValue.ConstantValue(var value) -> value;
                        case VariableValue.StateDependentValue(var observedPart) ->
                                observedPart.elementValue(
                                        observedPart.valueId(stateVector, stateVector));
                        case VariableValue.PacketValue(var observedPart, int packetId) ->
                                observedPart.elementValue(packetId);
                    });
        }
        return evaluator.instantiateClaim(componentValues);
    }

    private boolean allPacketsInFlight(int[] stateVector) {
        for (var binding : bindings) {
            if (binding instanceof VariableValue.PacketValue(var observedPart, int packetId)
                    && !observedPart
                            .elementIds(observedPart.valueId(stateVector, stateVector))
                            .contains(packetId)) {
                return false;
            }
        }
        return true;
    }
}
