package dev.ironwright.invariants.mutation;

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
/// @param cells a hash of each evaluated action and its outcome, independent of class identity
record StateSpaceSignature(long distinct, long generated, Set<Long> cells) {

    StateSpaceSignature {
        cells = Set.copyOf(cells);
    }

    static StateSpaceSignature of(Report report) {
        var network = report.instance().setup().network();
        var evaluationHashes = new HashSet<Long>();
        report.cells()
                .forEach(evaluatedStep ->
                        evaluationHashes.add(StableHash.of(Evaluation.of(evaluatedStep, network))));
        return new StateSpaceSignature(
                report.census().distinct(), report.census().generated(), evaluationHashes);
    }

    /// The inputs and outcomes of one action evaluation, ignoring why a disabled action is
    /// disabled.
    private record Evaluation(
            Optional<HostId> host,
            Object action,
            Object state,
            Optional<Object> read,
            List<Effect> effects) {

        static Evaluation of(Cell evaluatedStep, Network network) {
            var effects =
                    switch (evaluatedStep.outcome()) {
                        case Outcome.Skip<?> _ -> List.<Effect>of();
                        case Outcome.Stay<?> _ ->
                                List.of(
                                        new Effect(
                                                evaluatedStep.state(),
                                                List.of(),
                                                Optional.empty()));
                        case Outcome.Move<?> move -> List.of(Effect.of(move, network));
                        case Outcome.OneOf<?>(var moves) ->
                                moves.stream().map(move -> Effect.of(move, network)).toList();
                    };
            return new Evaluation(
                    evaluatedStep.host(),
                    evaluatedStep.action(),
                    evaluatedStep.state(),
                    evaluatedStep.read(),
                    effects);
        }
    }

    private record Effect(Object next, List<Outcome.Send> sent, Optional<Object> shared) {

        /// On a duplicating network, sending a packet twice is the same as sending it once.
        static Effect of(Outcome.Move<?> move, Network network) {
            var sent =
                    network == Network.UNORDERED_DUPLICATING
                            ? move.sent().stream().distinct().toList()
                            : move.sent();
            return new Effect(move.next(), List.copyOf(sent), move.shared());
        }
    }
}
