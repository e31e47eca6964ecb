package dev.ironwright.explorer.internal.algorithm;

import dev.ironwright.explorer.Census;
import dev.ironwright.explorer.search.SearchContext;
import dev.ironwright.explorer.symmetry.Symmetry;

import java.math.BigInteger;
import java.util.stream.LongStream;

/// The work that a search over sets may spend while it competes with others. One unit is about the
/// cost of generating one state in an explicit search.
///
/// It gets a small share of the others' work, which bounds the loss if it never gains. Each state
/// that it covers earns a fraction of what a state costs the best of them.
final class SearchAllowance {

    private static final int WORK_PER_STATE = 4;
    private static final int WORK_PER_CLAIM_TUPLE = 6;

    /// The first nodes have small sets, so a shorter trial would show no gain.
    private static final int MIN_WORK = 20_000;

    /// The terms on which one kind of search competes.
    ///
    /// @param share the fraction of the others' work that it gets in any case
    /// @param minGain the factor by which it must be cheaper than the best other one to keep running
    record Terms(double share, double minGain) {
        static final Terms HOST_SETS = new Terms(1.0 / 64, 3);

        /// Saturation starts slowly, and reports its states only at the end of a round.
        static final Terms SYMBOLIC = new Terms(1.0 / 8, 2);
    }

    private final long minStatesToCheck;
    private final double workPerUncheckedState;

    /// The number of states at which symmetry reduction takes over, and its largest gain.
    private final double statesBeforeSymmetry;

    private final double symmetryGain;
    private long totalWork;
    private double workPerState;

    /// Creates the allowance beside an explicit search with the given statistics.
    ///
    /// @param minStatesToCheck the number of states below which claims are not checked, and thus
    ///     earn nothing
    SearchAllowance(SearchContext context, Census explicit, long minStatesToCheck) {
        this.minStatesToCheck = minStatesToCheck;
        totalWork = workOf(context, explicit);
        workPerState = (double) totalWork / explicit.distinct();
        workPerUncheckedState = (double) workWithoutClaims(explicit) / explicit.distinct();
        statesBeforeSymmetry = (double) context.plan().maxStates();
        symmetryGain = Symmetry.groupOrder(context.transitionTables().instance().setup());
    }

    /// Returns the work of an explicit search.
    static long workOf(SearchContext context, Census explicit) {
        long tuples = LongStream.of(context.claimMonitor().tuples()).sum();
        return workWithoutClaims(explicit) + WORK_PER_CLAIM_TUPLE * tuples;
    }

    private static long workWithoutClaims(Census explicit) {
        return explicit.generated() + WORK_PER_STATE * explicit.distinct();
    }

    /// Adds a search that has checked some states with the given work.
    void addCompetitor(long work, Census statistics) {
        totalWork += work;
        workPerState = Math.min(workPerState, (work + 1.0) / statistics.states().doubleValue());
    }

    /// Returns the work of the other searches.
    long totalWork() {
        return totalWork;
    }

    /// Returns the work that a search may have spent when it has covered the given states.
    long maxWorkFor(Terms terms, BigInteger coveredStates) {
        double states = coveredStates.doubleValue();
        double earningStates =
                Math.min(states, Math.max(statesBeforeSymmetry, states / symmetryGain));
        double price =
                states < minStatesToCheck
                        ? Math.min(workPerUncheckedState, workPerState)
                        : workPerState;
        return (long) (MIN_WORK + terms.share * totalWork + earningStates * price / terms.minGain);
    }
}
