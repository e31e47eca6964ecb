package dev.ironwright.prover.system;

import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.value.SymbolicClocks;

import java.util.Optional;

/// The limit that a proof assumes for the difference between any two clocks.
///
/// @param expression the limit in ticks, such as `2` or `skew + 1`, unless it has no short text. A
///     fixed bound appears as its value.
public record AssumedSkew(Optional<String> expression) {

    /// Returns empty if the setup has no clocks, or does not limit their skew.
    public static Optional<AssumedSkew> of(TransitionSystem system) {
        var printer = new BoundsConditions(system.model().bounds());
        Optional<Term> limit = system.layout().clocks().flatMap(SymbolicClocks.Limits::maxSkew);
        return limit.map(it -> new AssumedSkew(printer.describeNumber(it)));
    }

    /// Returns the assumption as a sentence.
    public String describe() {
        var limit = expression.map(it -> it.equals("1") ? "1 tick" : "`" + it + "` ticks");
        return "Any two clocks differ by at most %s, even during a crash."
                .formatted(limit.orElse("the skew of the setup"));
    }
}
