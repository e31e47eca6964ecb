package dev.ironwright.launcher.json;

import dev.ironwright.explorer.Forecast;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// The `forecast` entry: the estimated number of states, with null for an unbounded estimate.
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
