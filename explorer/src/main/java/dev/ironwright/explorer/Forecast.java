package dev.ironwright.explorer;

import java.util.List;
import java.util.Optional;

/// An estimate of the size of the state space, extrapolated from the breadth-first levels
/// explored so far.
///
/// Level sizes typically rise and then fall. The estimate fits a line to the logarithm of the
/// recent growth rates, and follows it until a level has less than one state. The interval
/// contained the true size in 90% of measurements on known protocols, to which it was fitted,
/// and it widens with the length of the extrapolation.
///
/// @param states the estimate; infinite if the extrapolation does not converge
/// @param low the lower end of the interval
/// @param high the upper end of the interval
/// @param share the fraction of the estimated states found so far
/// @param growing the fields, such as `Worker.sent`, that grow without bound
public record Forecast(double states, double low, double high, double share, List<String> growing) {

    /// The maximum number of growth rates in the fit.
    private static final int MAX_FITTED_GROWTH_RATES = 6;

    private static final int MIN_LEVELS = 6;
    private static final int MAX_LEVELS = 100_000;
    private static final double MAX_STATES = 1e18;

    /// The empirically calibrated width of the interval.
    private static final double ERROR_MARGIN_SCALE = 0.82;

    private static final double MIN_ERROR_MARGIN = 0.6;

    public Forecast {
        growing = List.copyOf(growing);
    }

    /// Creates an estimate without unbounded fields.
    public Forecast(
            double estimatedStates, double lowerBound, double upperBound, double exploredFraction) {
        this(estimatedStates, lowerBound, upperBound, exploredFraction, List.of());
    }

    /// Returns the estimate for a state space that is infinite because the given fields are
    /// unbounded.
    public static Forecast endless(long statesFound, List<String> unboundedFields) {
        return new Forecast(
                Double.POSITIVE_INFINITY,
                (double) statesFound,
                Double.POSITIVE_INFINITY,
                0,
                unboundedFields);
    }

    /// Estimates the size from the cumulative number of states at each level.
    public static Optional<Forecast> ofTotals(List<Long> cumulativeStateCounts) {
        var levelSizes = new long[cumulativeStateCounts.size()];
        for (int i = 0; i < levelSizes.length; i++) {
            levelSizes[i] =
                    cumulativeStateCounts.get(i) - (i == 0 ? 0 : cumulativeStateCounts.get(i - 1));
        }
        return of(levelSizes);
    }

    /// Estimates the size from the sizes of the complete levels. Returns empty if there are
    /// fewer than six.
    public static Optional<Forecast> of(long[] levelSizes) {
        if (levelSizes.length < MIN_LEVELS) {
            return Optional.empty();
        }
        double statesFound = 0;
        for (long levelSize : levelSizes) {
            statesFound += levelSize;
        }
        double estimatedStates = statesFound + estimateRemainingStates(levelSizes);
        if (Double.isInfinite(estimatedStates)) {
            return Optional.of(new Forecast(estimatedStates, statesFound, estimatedStates, 0));
        }
        double errorFactor =
                Math.exp(
                        ERROR_MARGIN_SCALE
                                * (MIN_ERROR_MARGIN + Math.log(estimatedStates / statesFound)));
        return Optional.of(
                new Forecast(
                        estimatedStates,
                        Math.max(statesFound, estimatedStates / errorFactor),
                        estimatedStates * errorFactor,
                        statesFound / estimatedStates));
    }

    /// Returns a clause that explains why the state space seems infinite, if the cause is known.
    public Optional<String> whyEndless() {
        return growing.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "nothing seems to bound %s; add a guard or a Constraint"
                                .formatted(String.join(" and ", growing)));
    }

    /// Returns this estimate raised to at least the number of states already found.
    public Forecast atLeast(long statesFound) {
        double estimatedStates = Math.max(states, (double) statesFound);
        return new Forecast(
                estimatedStates,
                Math.max(low, (double) statesFound),
                Math.max(high, (double) statesFound),
                Double.isInfinite(estimatedStates) ? 0 : (double) statesFound / estimatedStates,
                growing);
    }

    private static double estimateRemainingStates(long[] levelSizes) {
        int fittedRateCount = Math.min(MAX_FITTED_GROWTH_RATES, levelSizes.length - 1);
        int firstFittedLevel = levelSizes.length - fittedRateCount;
        double meanLevel = firstFittedLevel + (fittedRateCount - 1) / 2.0;
        double meanGrowth = 0;
        double growthSlope = 0;
        double sumOfSquares = 0;
        for (int i = firstFittedLevel; i < levelSizes.length; i++) {
            double logGrowthRate = Math.log((double) levelSizes[i] / levelSizes[i - 1]);
            meanGrowth += logGrowthRate / fittedRateCount;
            growthSlope += logGrowthRate * (i - meanLevel);
            sumOfSquares += (i - meanLevel) * (i - meanLevel);
        }
        growthSlope /= sumOfSquares;
        double remainingStates = 0;
        double levelSize = levelSizes[levelSizes.length - 1];
        for (int i = levelSizes.length; levelSize >= 1; i++) {
            levelSize *= Math.exp(meanGrowth + growthSlope * (i - meanLevel));
            remainingStates += levelSize;
            if (remainingStates > MAX_STATES || i > MAX_LEVELS) {
                return Double.POSITIVE_INFINITY;
            }
        }
        return remainingStates;
    }
}
