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
    sealed interface Part {

        /// A binding to a constant.
        record Value(Object value) implements Part {}

        /// A binding to a part of the state, such as a host, whose value varies between states.
        record Observed(ObservedPart observed) implements Part {}

        /// A binding to one packet, which is in flight in some states and absent in others.
        record InFlight(ObservedPart observed, int element) implements Part {}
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

    private final Tables tables;
    private final ClaimEvaluator evaluator;
    private final List<Part> bindings;
    private final List<ObservedPart> observedParts = new ArrayList<>();
    private final Asked evaluation;
    private final PairMap prefixIds = new PairMap();
    private final PairMap cachedResults = new PairMap();

    FixedTuple(Tables tables, ClaimEvaluator evaluator, List<Part> bindings, Asked evaluation) {
        this.tables = tables;
        this.evaluator = evaluator;
        this.bindings = List.copyOf(bindings);
        this.evaluation = evaluation;
        for (var binding : bindings) {
            switch (binding) {
                case Part.Value _ -> {}
                case Part.Observed(var observed) -> observedParts.add(observed);
                case Part.InFlight(var observed, int _) -> observedParts.add(observed);
            }
        }
    }

    /// Returns the result of the [Asked] function in a state.
    public int answer(int[] state) {
        if (!tables.optimizations().enabled()) {
            return evaluate(state);
        }
        int prefixId = 0;
        for (var observed : observedParts) {
            prefixId = extendPrefix(prefixId, observed.view(state, state));
        }
        int cachedValue = cachedResults.get(prefixId, 0);
        return cachedValue != PairMap.ABSENT ? cachedValue : evaluateAndCache(prefixId, state);
    }

    private int evaluateAndCache(int prefixId, int[] state) {
        synchronized (tables) {
            int cachedValue = cachedResults.get(prefixId, 0);
            if (cachedValue != PairMap.ABSENT) {
                return cachedValue;
            }
            int result = evaluate(state);
            cachedResults.put(prefixId, 0, result);
            return result;
        }
    }

    private int evaluate(int[] state) {
        synchronized (tables) {
            var claim = at(state);
            boolean packetsInFlight = allPacketsInFlight(state);
            return evaluator.invoke(claim, "", () -> evaluation.answer(claim, packetsInFlight));
        }
    }

    private int extendPrefix(int prefixId, int contentId) {
        int cachedValue = prefixIds.get(prefixId, contentId);
        if (cachedValue != PairMap.ABSENT) {
            return cachedValue;
        }
        synchronized (tables) {
            cachedValue = prefixIds.get(prefixId, contentId);
            if (cachedValue == PairMap.ABSENT) {
                cachedValue = prefixIds.size() + 1;
                prefixIds.put(prefixId, contentId, cachedValue);
            }
            return cachedValue;
        }
    }

    /// Instantiates the claim's record with the values of a state.
    public Claim at(int[] state) {
        var values = new ArrayList<Object>();
        for (var binding : bindings) {
            values.add(
                    switch (binding) {
                        case Part.Value(var value) -> value;
                        case Part.Observed(var observed) ->
                                observed.value(observed.view(state, state));
                        case Part.InFlight(var observed, int element) -> observed.value(element);
                    });
        }
        return evaluator.claim(values);
    }

    private boolean allPacketsInFlight(int[] state) {
        for (var binding : bindings) {
            if (binding instanceof Part.InFlight(var observed, int element)
                    && !observed.elements(observed.view(state, state)).contains(element)) {
                return false;
            }
        }
        return true;
    }
}
