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
            case InParts parts -> new Why.ByParts(verdicts(parts.parts()));
            case Witnessed<?> witnessed -> explainWitness(witnessed, candidates);
            case Linearizable linearizable ->
                    explainNonLinearizable(
                            linearizable.history(),
                            new Linearization(
                                    linearizable.specification(), linearizable.executions()));
            default -> new Why.Plainly();
        };
    }

    private static List<Why.PartVerdict> verdicts(List<Part> parts) {
        var verdicts = new ArrayList<Why.PartVerdict>();
        boolean earlierPartsHold = true;
        for (var part : parts) {
            var answer = earlierPartsHold ? evaluatePart(part) : evaluateGuardedPart(part);
            earlierPartsHold &= answer != Why.Answer.FALSE;
            verdicts.add(new Why.PartVerdict(part.name(), answer));
        }
        return List.copyOf(verdicts);
    }

    private static Why.Answer evaluatePart(Part part) {
        if (!part.applies()) {
            return Why.Answer.SAYS_NOTHING;
        }
        return part.conclusion().getAsBoolean() ? Why.Answer.TRUE : Why.Answer.FALSE;
    }

    /// Evaluates a conjunct that may throw because an earlier one, which guards it, is false.
    private static Why.Answer evaluateGuardedPart(Part part) {
        try {
            return evaluatePart(part);
        } catch (RuntimeException | AssertionError _) {
            return Why.Answer.NOT_ASKED;
        }
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Why explainWitness(Witnessed claim, List<?> candidates) {
        var chosen = (Optional<Object>) claim.witness(candidates);
        for (var other : candidates) {
            boolean isSelectable = claim.witness(List.of(other)).equals(Optional.of(other));
            if (isSelectable && claim.accepts(other)) {
                return new Why.WrongWitness(chosen, other);
            }
        }
        return new Why.NoWitness(chosen, candidates.size());
    }

    private static Why explainNonLinearizable(History history, Linearization linearization) {
        var events = history.events();
        var explained = History.of(history.clients().size());
        var order = List.<Linearization.Execution>of();
        int count = 0;
        for (var event : events) {
            var extended =
                    switch (event) {
                        case History.Event.Invoked(int client, var call) ->
                                explained.invoked(client, call);
                        case History.Event.Returned(int client, var _, var result) ->
                                explained.returned(client, result);
                    };
            var linearized = linearization.order(extended);
            if (linearized.isEmpty()) {
                break;
            }
            explained = extended;
            order = linearized.get();
            count++;
        }
        if (count == events.size()) {
            return new Why.Plainly();
        }
        return new Why.NoOrder(
                history.clients().size(),
                events,
                count,
                order,
                stateAfter(linearization.specification(), order),
                sortedByText(linearization.results(explained, events.get(count).client())));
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
