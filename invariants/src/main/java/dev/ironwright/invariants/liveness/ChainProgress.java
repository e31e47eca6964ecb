package dev.ironwright.invariants.liveness;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.explorer.tables.Values;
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
public final class ChainProgress {

    private final Tables tables;
    private final Values values;
    private final HelpfulStepQuery helpfulSteps;
    private final List<ClaimType> chains;

    /// A proof chain and the link that a state currently satisfies.
    ///
    /// @param tuple the chain's record, instantiated in that state
    public record Place(Claim tuple, ChainPosition.InLink at) {}

    public ChainProgress(Instance instance) {
        tables = new Tables(instance);
        values = new Values(tables);
        helpfulSteps = new HelpfulStepQuery(tables);
        chains = instance.model().claims().stream().filter(c -> c.is(Chain.class)).toList();
    }

    /// Returns the link that a state satisfies, for each binding of a chain in which the
    /// state is neither outside the chain nor at its goal.
    ///
    /// @throws MistakeException if a chain is malformed
    public List<Place> of(GlobalState state) {
        return along(List.of(state)).stream()
                .flatMap(history ->
                        history.states().getFirst() instanceof ChainPosition.InLink at
                                ? Stream.of(new Place(history.tuple(), at))
                                : Stream.empty())
                .toList();
    }

    /// Returns the positions of a sequence of states in each chain, for each binding. Packet
    /// variables range over the packets that are in flight in any of the states.
    ///
    /// @throws MistakeException if a chain is malformed
    public List<ChainHistory> along(List<GlobalState> states) {
        var stateVectors = states.stream().map(values::idsOf).toList();
        var histories = new ArrayList<ChainHistory>();
        for (var type : chains) {
            for (var boundChain : new FixedTuples(tables).of(type, ChainRanks::new)) {
                histories.add(history(boundChain, stateVectors));
            }
        }
        return histories;
    }

    private ChainHistory history(FixedTuple boundChain, List<int[]> states) {
        var initialChain = boundChain.at(states.getFirst());
        var links = ((Chain) initialChain).links();
        var positions =
                IntStream.range(0, states.size())
                        .mapToObj(i -> position(boundChain, links, states.get(i)))
                        .toList();
        return new ChainHistory(initialChain, links.stream().map(Link::name).toList(), positions);
    }

    private ChainPosition position(FixedTuple boundChain, List<Link> links, int[] state) {
        int rank = boundChain.answer(state) - 1;
        if (rank == ChainRanks.OUTSIDE_CHAIN) {
            return new ChainPosition.Outside();
        }
        if (rank == links.size()) {
            return new ChainPosition.Reached();
        }
        var link = links.get(rank);
        return new ChainPosition.InLink(rank, link.name(), helpfulSteps.of(link.helper(), state));
    }
}
