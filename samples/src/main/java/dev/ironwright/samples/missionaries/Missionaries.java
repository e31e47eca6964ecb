package dev.ironwright.samples.missionaries;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.List;

/// The missionaries and cannibals river-crossing puzzle.
///
/// The boat cannot cross empty, and missionaries must never be outnumbered on either bank. An
/// invariant states that the puzzle is never solved, so the shortest counterexample is the
/// shortest solution.
public final class Missionaries implements Protocol<Missionaries.Bounds> {

    /// The numbers of missionaries and cannibals, and the boat's capacity.
    public record Bounds(
            @Default("3") @Range(min = 0, max = 1000) int missionaries,
            @Default("3") @Range(min = 0, max = 1000) int cannibals,
            @Default("2") @Range(min = 1, max = 1000) int boat) {

        /// How many of a kind may go aboard.
        public List<Integer> passengerCounts() {
            return range(0, boat);
        }
    }

    /// A bank of the river.
    public enum Bank {
        FIRST,
        SECOND;

        Bank opposite() {
            return this == FIRST ? SECOND : FIRST;
        }
    }

    /// The number of people of each kind on the first bank, and the position of the boat.
    public record River(int missionaries, int cannibals, Bank boat) {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup().shared(new River(bounds.missionaries, bounds.cannibals, Bank.FIRST));
    }

    private static boolean areOutnumbered(int missionaries, int cannibals) {
        return missionaries > 0 && missionaries < cannibals;
    }

    /// The boat carries some people to the other bank.
    public record Cross(
            @In("passengerCounts") int missionaries,
            @In("passengerCounts") int cannibals,
            Bounds bounds)
            implements SharedAction<River> {
        @Override
        public Outcome<River> step(River river) {
            if (missionaries + cannibals == 0) return skip("the boat is empty");
            if (missionaries + cannibals > bounds.boat) return skip("the boat is too small");
            int direction = river.boat == Bank.FIRST ? 1 : -1;
            int firstBankMissionaries = river.missionaries - direction * missionaries;
            int firstBankCannibals = river.cannibals - direction * cannibals;
            if (firstBankMissionaries < 0 || firstBankMissionaries > bounds.missionaries) {
                return skip("too few missionaries to board");
            }
            if (firstBankCannibals < 0 || firstBankCannibals > bounds.cannibals) {
                return skip("too few cannibals to board");
            }
            if (areOutnumbered(firstBankMissionaries, firstBankCannibals)) {
                return skip("missionaries would be eaten on the first bank");
            }
            if (areOutnumbered(
                    bounds.missionaries - firstBankMissionaries,
                    bounds.cannibals - firstBankCannibals)) {
                return skip("missionaries would be eaten on the second bank");
            }
            return to(new River(firstBankMissionaries, firstBankCannibals, river.boat.opposite()));
        }
    }

    /// At least one person is on the first bank. A counterexample solves the puzzle.
    public record NotSolved(River river) implements Invariant {
        @Override
        public boolean holds() {
            return river.missionaries > 0 || river.cannibals > 0;
        }
    }

    /// A state with no legal crossing is not reported as a deadlock.
    public record MayStop() implements Final {
        @Override
        public boolean holds() {
            return true;
        }
    }
}
