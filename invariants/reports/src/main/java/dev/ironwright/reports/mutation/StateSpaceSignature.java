package dev.ironwright.reports.mutation;

import dev.ironwright.explorer.Report;
import dev.ironwright.explorer.ids.StableHash;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.model.Cell;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A signature of a model's explored state space, used to detect mutants that are equivalent to
/// the original model.
///
/// @param evaluationHashes a hash of each evaluated action and its outcome, independent of class
///     identity
record StateSpaceSignature(
        long distinctStateCount, long generatedStateCount, Set<Long> evaluationHashes) {

    StateSpaceSignature {
        evaluationHashes = Set.copyOf(evaluationHashes);
    }

    static StateSpaceSignature of(Report report) {
        var network = report.instance().setup().network();
        var evaluationHashes = new HashSet<Long>();
        report.cells()
                .forEach(evaluatedStep ->
                        evaluationHashes.add(
                                StableHash.of(ActionEvaluation.of(evaluatedStep, network))));
        return new StateSpaceSignature(
                report.census().distinct(), report.census().generated(), evaluationHashes);
    }

    /// The inputs and outcomes of one action evaluation, ignoring why a disabled action is
    /// disabled.
    private record ActionEvaluation(
            Optional<HostId> host,
            Object action,
            Object state,
            Optional<Object> actionInput,
            List<StepEffect> effects) {

        static ActionEvaluation of(Cell evaluatedStep, Network network) {
            var effects =
                    switch (evaluatedStep.outcome()) {
                        case Outcome.Skip<?> _ -> List.<StepEffect>of();
                        case Outcome.Stay<?> _ ->
                                List.of(
                                        new StepEffect(
                                                evaluatedStep.state(),
                                                List.of(),
                                                Optional.empty()));
                        case Outcome.Move<?> move -> List.of(StepEffect.of(move, network));
                        case Outcome.OneOf<?>(var alternatives) ->
                                alternatives.stream()
                                        .map(move -> StepEffect.of(move, network))
                                        .toList();
                    };
            return new ActionEvaluation(
                    evaluatedStep.host(),
                    evaluatedStep.action(),
                    evaluatedStep.state(),
                    evaluatedStep.read(),
                    effects);
        }
    }

    private record StepEffect(
            Object nextState, List<Outcome.Send> sentMessages, Optional<Object> sharedVariables) {

        /// On a duplicating network, sending a packet twice is the same as sending it once.
        static StepEffect of(Outcome.Move<?> move, Network network) {
            var sentMessages =
                    network == Network.UNORDERED_DUPLICATING
                            ? move.sent().stream().distinct().toList()
                            : move.sent();
            return new StepEffect(move.next(), List.copyOf(sentMessages), move.shared());
        }
    }
}
