package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.tables.StateVectorCodec;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.FixedTuple;
import dev.ironwright.invariants.FixedTuples;
import dev.ironwright.protocols.Chain;
import dev.ironwright.protocols.Claim;
import dev.ironwright.protocols.Link;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Determines which link of each liveness proof chain a state satisfies, and which step it is
/// waiting for. Evaluates individual states, without a search. Not thread-safe.
public final class ProofChainProgress {

    private final Tables transitionTables;
    private final StateVectorCodec stateCodec;
    private final HelpfulStepQuery helpfulStepQuery;
    private final List<ClaimType> chainTypes;

    /// A proof chain and the link that a state currently satisfies.
    ///
    /// @param chainInstance the chain's record, instantiated in that state
    public record CurrentLink(Claim chainInstance, ProofChainPosition.InLink linkPosition) {}

    public ProofChainProgress(Instance modelInstance) {
        transitionTables = new Tables(modelInstance);
        stateCodec = new StateVectorCodec(transitionTables);
        helpfulStepQuery = new HelpfulStepQuery(transitionTables);
        chainTypes =
                modelInstance.model().claims().stream()
                        .filter(claimType -> claimType.is(Chain.class))
                        .toList();
    }

    /// Returns the link that a state satisfies, for each binding of a chain in which the
    /// state is neither outside the chain nor at its goal.
    ///
    /// @throws MistakeException if a chain is malformed
    public List<CurrentLink> currentLinksIn(GlobalState state) {
        return historiesAlong(List.of(state)).stream()
                .flatMap(history ->
                        history.positions().getFirst()
                                        instanceof ProofChainPosition.InLink linkPosition
                                ? Stream.of(new CurrentLink(history.chainInstance(), linkPosition))
                                : Stream.empty())
                .toList();
    }

    /// Returns the positions of a sequence of states in each chain, for each binding. Packet
    /// variables range over the packets that are in flight in any of the states.
    ///
    /// @throws MistakeException if a chain is malformed
    public List<ProofChainHistory> historiesAlong(List<GlobalState> states) {
        var stateVectors = states.stream().map(stateCodec::encode).toList();
        var histories = new ArrayList<ProofChainHistory>();
        for (var chainType : chainTypes) {
            for (var boundChain :
                    new FixedTuples(transitionTables).of(chainType, ProofChainRanker::new)) {
                histories.add(historyOf(boundChain, stateVectors));
            }
        }
        return histories;
    }

    private ProofChainHistory historyOf(FixedTuple boundChain, List<int[]> states) {
        var initialChain = boundChain.at(states.getFirst());
        var proofLinks = ((Chain) initialChain).links();
        var positions =
                IntStream.range(0, states.size())
                        .mapToObj(i -> positionOf(boundChain, proofLinks, states.get(i)))
                        .toList();
        return new ProofChainHistory(
                initialChain, proofLinks.stream().map(Link::name).toList(), positions);
    }

    private ProofChainPosition positionOf(
            FixedTuple boundChain, List<Link> proofLinks, int[] state) {
        int rank = boundChain.answer(state) - 1;
        if (rank == ProofChainRanker.OUTSIDE_CHAIN) {
            return new ProofChainPosition.OutsideChain();
        }
        if (rank == proofLinks.size()) {
            return new ProofChainPosition.GoalReached();
        }
        var currentLink = proofLinks.get(rank);
        return new ProofChainPosition.InLink(
                rank, currentLink.name(), helpfulStepQuery.statusOf(currentLink.helper(), state));
    }
}
