package dev.ironwright.invariants;

import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.InParts;
import dev.ironwright.protocols.Part;
import dev.ironwright.protocols.Witnessed;
import dev.ironwright.protocols.history.History;
import dev.ironwright.protocols.history.Linearizable;
import dev.ironwright.protocols.history.Linearization;
import dev.ironwright.protocols.history.Sequential;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Diagnoses a violated claim: finds the false conjuncts, the missing witness, or the operation
/// that cannot be linearized.
final class ViolationDiagnosis {

    private ViolationDiagnosis() {}

    /// @param witnessCandidates the possible witnesses, if the claim is existential
    static Why diagnose(Claim claim, List<?> witnessCandidates) {
        return switch (claim) {
            case InParts conjunction -> new Why.ByParts(evaluateConjuncts(conjunction.parts()));
            case Witnessed<?> existentialClaim ->
                    explainWitness(existentialClaim, witnessCandidates);
            case Linearizable linearizabilityClaim ->
                    explainNonLinearizable(
                            linearizabilityClaim.history(),
                            new Linearization(
                                    linearizabilityClaim.specification(),
                                    linearizabilityClaim.executions()));
            default -> new Why.Plainly();
        };
    }

    private static List<Why.PartVerdict> evaluateConjuncts(List<Part> conjuncts) {
        var conjunctResults = new ArrayList<Why.PartVerdict>();
        boolean earlierConjunctsHold = true;
        for (var conjunct : conjuncts) {
            var conjunctResult =
                    earlierConjunctsHold
                            ? evaluateConjunct(conjunct)
                            : evaluateGuardedConjunct(conjunct);
            earlierConjunctsHold &= conjunctResult != Why.Answer.FALSE;
            conjunctResults.add(new Why.PartVerdict(conjunct.name(), conjunctResult));
        }
        return List.copyOf(conjunctResults);
    }

    private static Why.Answer evaluateConjunct(Part conjunct) {
        if (!conjunct.applies()) {
            return Why.Answer.SAYS_NOTHING;
        }
        return conjunct.conclusion().getAsBoolean() ? Why.Answer.TRUE : Why.Answer.FALSE;
    }

    /// Evaluates a conjunct that follows a false one. The false conjunct may be its guard, so
    /// an exception is reported as "not evaluated" rather than as an error.
    private static Why.Answer evaluateGuardedConjunct(Part conjunct) {
        try {
            return evaluateConjunct(conjunct);
        } catch (RuntimeException | AssertionError _) {
            return Why.Answer.NOT_ASKED;
        }
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Why explainWitness(Witnessed claim, List<?> witnessCandidates) {
        var chosenWitness = (Optional<Object>) claim.witness(witnessCandidates);
        for (var candidate : witnessCandidates) {
            boolean isSelectable = claim.witness(List.of(candidate)).equals(Optional.of(candidate));
            if (isSelectable && claim.accepts(candidate)) {
                return new Why.WrongWitness(chosenWitness, candidate);
            }
        }
        return new Why.NoWitness(chosenWitness, witnessCandidates.size());
    }

    private static Why explainNonLinearizable(History history, Linearization linearization) {
        var events = history.events();
        var linearizablePrefix = History.of(history.clients().size());
        var linearizedOrder = List.<Linearization.Execution>of();
        int prefixLength = 0;
        for (var event : events) {
            var extendedPrefix =
                    switch (event) {
                        case History.Event.Invoked(int clientIndex, var call) ->
                                linearizablePrefix.invoked(clientIndex, call);
                        case History.Event.Returned(int clientIndex, var _, var result) ->
                                linearizablePrefix.returned(clientIndex, result);
                    };
            var sequentialOrder = linearization.order(extendedPrefix);
            if (sequentialOrder.isEmpty()) {
                break;
            }
            linearizablePrefix = extendedPrefix;
            linearizedOrder = sequentialOrder.get();
            prefixLength++;
        }
        if (prefixLength == events.size()) {
            return new Why.Plainly();
        }
        return new Why.NoOrder(
                history.clients().size(),
                events,
                prefixLength,
                linearizedOrder,
                stateAfter(linearization.specification(), linearizedOrder),
                sortedByText(
                        linearization.results(
                                linearizablePrefix, events.get(prefixLength).client())));
    }

    /// Sorts the results by their printed form, so that the output is deterministic.
    private static List<Object> sortedByText(Collection<Object> results) {
        return results.stream().sorted(Comparator.comparing(String::valueOf)).toList();
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Object stateAfter(
            Sequential specification, List<Linearization.Execution> linearizedOrder) {
        var state = specification.initial();
        for (var execution : linearizedOrder) {
            state = specification.execute(state, execution.call()).state();
        }
        return state;
    }
}
