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
        record Shown(ObservedPart place) implements Part {}

        /// A binding to one packet, which is in flight in some states and absent in others.
        record InFlight(ObservedPart place, int element) implements Part {}
    }

    /// A function that evaluates the claim's predicates and encodes the results as an integer.
    @FunctionalInterface
    public interface Asked {

        /// Evaluates one instance of the claim's record.
        ///
        /// @param present whether all packets of the tuple are in flight
        /// @return a non-negative result
        int answer(Claim claim, boolean present);
    }

    private final Tables tables;
    private final ClaimEvaluator evaluator;
    private final List<Part> parts;
    private final List<ObservedPart> places = new ArrayList<>();
    private final Asked asked;
    private final PairMap folds = new PairMap();
    private final PairMap answers = new PairMap();

    FixedTuple(Tables tables, ClaimEvaluator evaluator, List<Part> parts, Asked asked) {
        this.tables = tables;
        this.evaluator = evaluator;
        this.parts = List.copyOf(parts);
        this.asked = asked;
        for (var part : parts) {
            switch (part) {
                case Part.Value _ -> {}
                case Part.Shown(var place) -> places.add(place);
                case Part.InFlight(var place, int _) -> places.add(place);
            }
        }
    }

    /// Returns the result of the [Asked] function in a state.
    public int answer(int[] state) {
        if (!tables.optimizations().enabled()) {
            return evaluate(state);
        }
        int folded = 0;
        for (var place : places) {
            folded = fold(folded, place.view(state, state));
        }
        int known = answers.get(folded, 0);
        return known != PairMap.ABSENT ? known : ask(folded, state);
    }

    private int ask(int folded, int[] state) {
        synchronized (tables) {
            int known = answers.get(folded, 0);
            if (known != PairMap.ABSENT) {
                return known;
            }
            int found = evaluate(state);
            answers.put(folded, 0, found);
            return found;
        }
    }

    private int evaluate(int[] state) {
        synchronized (tables) {
            var claim = at(state);
            boolean present = present(state);
            return evaluator.answer(claim, "", () -> asked.answer(claim, present));
        }
    }

    private int fold(int folded, int view) {
        int known = folds.get(folded, view);
        if (known != PairMap.ABSENT) {
            return known;
        }
        synchronized (tables) {
            known = folds.get(folded, view);
            if (known == PairMap.ABSENT) {
                known = folds.size() + 1;
                folds.put(folded, view, known);
            }
            return known;
        }
    }

    /// Instantiates the claim's record with the values of a state.
    public Claim at(int[] state) {
        var values = new ArrayList<Object>();
        for (var part : parts) {
            values.add(
                    switch (part) {
                        case Part.Value(var value) -> value;
                        case Part.Shown(var place) -> place.value(place.view(state, state));
                        case Part.InFlight(var place, int element) -> place.value(element);
                    });
        }
        return evaluator.claim(values);
    }

    private boolean present(int[] state) {
        for (var part : parts) {
            if (part instanceof Part.InFlight(var place, int element)
                    && !place.elements(place.view(state, state)).contains(element)) {
                return false;
            }
        }
        return true;
    }
}
