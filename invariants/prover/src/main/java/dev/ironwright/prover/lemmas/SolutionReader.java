package dev.ironwright.prover.lemmas;

import dev.ironwright.invariants.induction.learner.Datum;
import dev.ironwright.invariants.induction.learner.State;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.prover.lemmas.ProofGraph.Obligation;
import dev.ironwright.prover.logic.Interpretation;
import dev.ironwright.prover.system.Property;
import dev.ironwright.prover.validation.CounterexampleReader;
import dev.ironwright.prover.validation.ModelSizes.SizedInstance;
import dev.ironwright.prover.validation.OpaqueResults;

import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/// Presents the solver's counterexamples to the learner, and to the report of a failure.
record SolutionReader(CounterexampleReader reader, StateTable table) {
    Optional<SizedInstance> sizeOf(Interpretation solution) {
        return reader.sizeOf(solution);
    }

    /// Returns the state of a solution, unless the compiled model rejects it.
    Optional<State> decode(SizedInstance size, Interpretation solution) {
        try {
            return Optional.of(table.encode(size, reader.stateOf(solution)));
        } catch (IllegalArgumentException | MistakeException _) {
            return Optional.empty(); // A constructor rejects one of its values.
        }
    }

    /// A lemma can exclude a solution only if it sees the solver's results of opaque code.
    State withResultsOf(Interpretation solution, State state) {
        if (reader.model().system().opaqueNames().isEmpty()) {
            return state;
        }
        var results = new OpaqueResults(reader.model().system(), solution);
        var known = new HashMap<List<Object>, Optional<Datum>>();
        return state.assuming((helper, operands) ->
                known.computeIfAbsent(
                        List.of(helper, operands),
                        _ ->
                                results.resultOf(
                                                helper.method(),
                                                operands.getFirst().object(),
                                                helper.argumentsOf(operands))
                                        .map(table::datumOf)));
    }

    /// Replays a solution of an obligation for the report.
    Obstacle obstacleOf(Obligation obligation, Interpretation solution) {
        var step = Optional.of(obligation.step).filter(_ -> !obligation.isInitiation());
        var open = new ObligationName(obligation.node.property.map(Property::name), step);
        var counterexample =
                step.flatMap(_ -> reader.sizeOf(solution))
                        .flatMap(it ->
                                reader.replay(solution, it, obligation.step, open.claimName()))
                        .map(it ->
                                reader.withUnrealCalls(
                                        it,
                                        solution,
                                        List.of(obligation.violation(), obligation.node.formula)));
        return new Obstacle(open, counterexample);
    }
}
