package dev.ironwright.launcher.json;

import dev.ironwright.explorer.Forecast;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// An estimate of the total number of states.
///
/// @param states This is the estimate. It is null if the state space seems unbounded.
/// @param low This is the lower end of the estimate's interval, or null if it is unbounded.
/// @param high This is the upper end of the estimate's interval, or null if it is unbounded.
/// @param share The search has explored this fraction of the estimated states.
/// @param growing These fields seem to grow without limit.
record ForecastJson(
        @Nullable Long states,
        @Nullable Long low,
        @Nullable Long high,
        double share,
        List<String> growing) {

    static ForecastJson of(Forecast forecast) {
        return new ForecastJson(
                roundIfFinite(forecast.states()),
                roundIfFinite(forecast.low()),
                roundIfFinite(forecast.high()),
                forecast.share(),
                forecast.growing());
    }

    private static @Nullable Long roundIfFinite(double stateEstimate) {
        return Double.isInfinite(stateEstimate) ? null : Math.round(stateEstimate);
    }
}
