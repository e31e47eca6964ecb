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
final class Explanation {

    private Explanation() {}

    /// @param candidates the possible witnesses, if the claim is existential
    static Why of(Claim claim, List<?> candidates) {
        return switch (claim) {
            case InParts parts -> new Why.ByParts(evaluateConjuncts(parts.parts()));
            case Witnessed<?> witnessed -> explainWitness(witnessed, candidates);
            case Linearizable linearizable ->
                    explainNonLinearizable(
                            linearizable.history(),
                            new Linearization(
                                    linearizable.specification(), linearizable.executions()));
            default -> new Why.Plainly();
        };
    }

    private static List<Why.PartVerdict> evaluateConjuncts(List<Part> parts) {
        var verdicts = new ArrayList<Why.PartVerdict>();
        boolean earlierPartsHold = true;
        for (var conjunct : parts) {
            var conjunctResult =
                    earlierPartsHold
                            ? evaluateConjunct(conjunct)
                            : evaluateGuardedConjunct(conjunct);
            earlierPartsHold &= conjunctResult != Why.Answer.FALSE;
            verdicts.add(new Why.PartVerdict(conjunct.name(), conjunctResult));
        }
        return List.copyOf(verdicts);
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
    private static Why explainWitness(Witnessed claim, List<?> candidates) {
        var chosenWitness = (Optional<Object>) claim.witness(candidates);
        for (var candidate : candidates) {
            boolean isSelectable = claim.witness(List.of(candidate)).equals(Optional.of(candidate));
            if (isSelectable && claim.accepts(candidate)) {
                return new Why.WrongWitness(chosenWitness, candidate);
            }
        }
        return new Why.NoWitness(chosenWitness, candidates.size());
    }

    private static Why explainNonLinearizable(History history, Linearization linearization) {
        var events = history.events();
        var linearizablePrefix = History.of(history.clients().size());
        var order = List.<Linearization.Execution>of();
        int prefixLength = 0;
        for (var event : events) {
            var extendedPrefix =
                    switch (event) {
                        case History.Event.Invoked(int client, var call) ->
                                linearizablePrefix.invoked(client, call);
                        case History.Event.Returned(int client, var _, var result) ->
                                linearizablePrefix.returned(client, result);
                    };
            var sequentialOrder = linearization.order(extendedPrefix);
            if (sequentialOrder.isEmpty()) {
                break;
            }
            linearizablePrefix = extendedPrefix;
            order = sequentialOrder.get();
            prefixLength++;
        }
        if (prefixLength == events.size()) {
            return new Why.Plainly();
        }
        return new Why.NoOrder(
                history.clients().size(),
                events,
                prefixLength,
                order,
                stateAfter(linearization.specification(), order),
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
            Sequential specification, List<Linearization.Execution> order) {
        var state = specification.initial();
        for (var each : order) {
            state = specification.execute(state, each.call()).state();
        }
        return state;
    }
}
