package dev.ironwright.explorer;

import java.util.List;
import java.util.Optional;

/// An estimate of the size of the state space, extrapolated from the breadth-first levels
/// explored so far.
///
/// Level sizes typically rise and then fall. The estimate fits a line to the logarithm of the
/// recent growth rates, and follows it until a level has less than one state. The interval
/// contained the true size in 90% of measurements on known protocols (see docs/decisions/0018),
/// and widens with the length of the extrapolation.
///
/// @param states the estimate; infinite if the extrapolation does not converge
/// @param low the lower end of the interval
/// @param high the upper end of the interval
/// @param share the fraction of the estimated states found so far
/// @param growing the fields, such as `Worker.sent`, that grow without bound
public record Forecast(double states, double low, double high, double share, List<String> growing) {

    /// The maximum number of growth rates in the fit.
    private static final int MAX_FITTED_RATES = 6;

    private static final int MIN_LEVELS = 6;
    private static final int MAX_LEVELS = 100_000;
    private static final double MAX_STATES = 1e18;

    /// The empirically calibrated width of the interval.
    private static final double WIDTH = 0.82;

    private static final double MIN_WIDTH = 0.6;

    public Forecast {
        growing = List.copyOf(growing);
    }

    /// Creates an estimate without unbounded fields.
    public Forecast(double states, double low, double high, double share) {
        this(states, low, high, share, List.of());
    }

    /// Returns the estimate for a state space that is infinite because the given fields are
    /// unbounded.
    public static Forecast endless(long statesFound, List<String> growing) {
        return new Forecast(
                Double.POSITIVE_INFINITY,
                (double) statesFound,
                Double.POSITIVE_INFINITY,
                0,
                growing);
    }

    /// Estimates the size from the cumulative number of states at each level.
    public static Optional<Forecast> ofTotals(List<Long> totals) {
        var levels = new long[totals.size()];
        for (int i = 0; i < levels.length; i++) {
            levels[i] = totals.get(i) - (i == 0 ? 0 : totals.get(i - 1));
        }
        return of(levels);
    }

    /// Estimates the size from the sizes of the complete levels. Returns empty if there are
    /// fewer than six.
    public static Optional<Forecast> of(long[] levels) {
        if (levels.length < MIN_LEVELS) {
            return Optional.empty();
        }
        double statesFound = 0;
        for (long level : levels) {
            statesFound += level;
        }
        double states = statesFound + extrapolateRemaining(levels);
        if (Double.isInfinite(states)) {
            return Optional.of(new Forecast(states, statesFound, states, 0));
        }
        double errorFactor = Math.exp(WIDTH * (MIN_WIDTH + Math.log(states / statesFound)));
        return Optional.of(
                new Forecast(
                        states,
                        Math.max(statesFound, states / errorFactor),
                        states * errorFactor,
                        statesFound / states));
    }

    /// Returns a clause that explains why the state space is infinite, if the cause is known.
    public Optional<String> whyEndless() {
        return growing.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        ("the state space is infinite because nothing bounds %s; add a"
                                        + " guard or a Constraint")
                                .formatted(String.join(" and ", growing)));
    }

    /// Returns this estimate raised to at least the number of states already found.
    public Forecast atLeast(long statesFound) {
        double estimate = Math.max(states, (double) statesFound);
        return new Forecast(
                estimate,
                Math.max(low, (double) statesFound),
                Math.max(high, (double) statesFound),
                Double.isInfinite(estimate) ? 0 : (double) statesFound / estimate,
                growing);
    }

    private static double extrapolateRemaining(long[] levels) {
        int count = Math.min(MAX_FITTED_RATES, levels.length - 1);
        int first = levels.length - count;
        double meanLevel = first + (count - 1) / 2.0;
        double meanGrowth = 0;
        double slope = 0;
        double sumOfSquares = 0;
        for (int i = first; i < levels.length; i++) {
            double growth = Math.log((double) levels[i] / levels[i - 1]);
            meanGrowth += growth / count;
            slope += growth * (i - meanLevel);
            sumOfSquares += (i - meanLevel) * (i - meanLevel);
        }
        slope /= sumOfSquares;
        double remainingStates = 0;
        double level = levels[levels.length - 1];
        for (int i = levels.length; level >= 1; i++) {
            level *= Math.exp(meanGrowth + slope * (i - meanLevel));
            remainingStates += level;
            if (remainingStates > MAX_STATES || i > MAX_LEVELS) {
                return Double.POSITIVE_INFINITY;
            }
        }
        return remainingStates;
    }
}
