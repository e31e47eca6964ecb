package dev.ironwright.explorer.partialorder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.util.stream.Collectors.toSet;

import com.google.common.primitives.ImmutableIntArray;

import dev.ironwright.explorer.reference.RandomErrands;
import dev.ironwright.explorer.tables.StateVectors;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/// Compares the states that stubborn sets reach with the full state space.
class TransitionSelectorTest {
    private static final Model FULL_MODEL = Model.of(RandomErrands.class);

    /// No transition is visible to a claim, so every transition may be postponed.
    private record NoClaims() implements ClaimVisibility {
        @Override
        public List<ClaimType> claims() {
            return List.of();
        }

        @Override
        public boolean keeps(int host, int before, int after) {
            return true;
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"UNORDERED", "UNORDERED_LOSSY", "ORDERED", "ORDERED_LOSSY"})
    void selectedTransitionsReachEveryTerminalState(Network network) {
        // The first seeds are always included, because the reduction is known to prune them.
        var seeds = LongStream.range(0, 20).flatMap(n -> LongStream.of(n, Seeds.of(n))).distinct();

        long reduced = seeds.filter(seed -> assertSameTerminalStates(seed, network)).count();

        assertTrue(reduced >= 3, () -> "reduced=" + reduced);
    }

    /// Asserts that the reduced and the full search reach the same terminal states. Returns
    /// true if there are terminal states and the reduced search visited fewer states.
    private static boolean assertSameTerminalStates(long seed, Network network) {
        var model =
                new Model(FULL_MODEL.type(), FULL_MODEL.bounds(), FULL_MODEL.actions(), List.of());
        var bounds = Map.of("seed", "" + seed, "runners", "1", "breath", "1", "watched", "false");
        var tables = new Tables(model.within(bounds, Optional.of(network)));
        var all =
                StateVectors.reachable(
                        tables, Integer.MAX_VALUE, state -> StateVectors.successors(tables, state));
        var reduction =
                new PartialOrderReducer(
                        tables, PartialOrderReducer.AnalysisLimits.DEFAULT, _ -> new NoClaims());
        reduction.extendLocalGraphs();
        var selector = reduction.createSelector();

        var selected =
                StateVectors.reachable(
                        tables,
                        Integer.MAX_VALUE,
                        state ->
                                selector.selectStubbornSet(state)
                                        ? StateVectors.successors(
                                                tables, state, selector::isSelected)
                                        : StateVectors.successors(tables, state));

        var expected = terminalStates(tables, all);
        assertEquals(expected, terminalStates(tables, selected), () -> "seed=" + seed);
        return !expected.isEmpty() && selected.size() < all.size();
    }

    private static Set<ImmutableIntArray> terminalStates(Tables tables, List<int[]> states) {
        return states.stream()
                .filter(state -> StateVectors.successors(tables, state).isEmpty())
                .map(ImmutableIntArray::copyOf)
                .collect(toSet());
    }
}
