package dev.ironwright.explorer;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/// Supplementary results that accompany the verdict of a search.
///
/// @param shrunkFrom the original number of steps, if the counterexample was shortened
/// @param forecast the estimated size of the state space, if a limit stopped the search
/// @param edge where constraints and the clock bound truncated the state space
/// @param further the additional verdicts of a search that continued after the first violation
/// @param strayValues the values that contradict the model's declarations
/// @param uncheckedClaims the names of the liveness claims that the verdict does not cover
/// @param foundAtRandom whether a random search found the counterexample before the main search did
public record Remarks(
        OptionalInt shrunkFrom,
        Optional<Forecast> forecast,
        Edge edge,
        List<Verdict> further,
        StrayValues strayValues,
        List<String> uncheckedClaims,
        boolean foundAtRandom) {

    /// No supplementary results.
    public static final Remarks NONE =
            new Remarks(
                    OptionalInt.empty(),
                    Optional.empty(),
                    Edge.NONE,
                    List.of(),
                    StrayValues.NONE,
                    List.of(),
                    false);

    public Remarks {
        further = List.copyOf(further);
        uncheckedClaims = List.copyOf(uncheckedClaims);
    }

    /// Returns true if a keep-going search with this first verdict explored every state.
    boolean exploredAllStates(Verdict firstVerdict) {
        return Stream.concat(Stream.of(firstVerdict), further.stream())
                .noneMatch(it -> it instanceof Verdict.HoldsWithin || it instanceof Verdict.Failed);
    }

    /// Returns a copy with the given additional verdicts.
    public Remarks withFurther(List<Verdict> additionalVerdicts) {
        return new Remarks(
                shrunkFrom,
                forecast,
                edge,
                additionalVerdicts,
                strayValues,
                uncheckedClaims,
                foundAtRandom);
    }

    /// Returns a copy with the given unchecked claims.
    public Remarks withUncheckedClaims(List<String> names) {
        return new Remarks(shrunkFrom, forecast, edge, further, strayValues, names, foundAtRandom);
    }

    Remarks withForecast(Forecast newForecast) {
        return new Remarks(
                shrunkFrom,
                Optional.of(newForecast),
                edge,
                further,
                strayValues,
                uncheckedClaims,
                foundAtRandom);
    }
}
