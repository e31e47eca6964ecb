package dev.ironwright.prover.liveness;

import dev.ironwright.protocols.Deadline;
import dev.ironwright.protocols.LimitedSkew;
import dev.ironwright.protocols.Timely;
import dev.ironwright.protocols.model.ClaimType;
import dev.ironwright.prover.source.Methods;
import dev.ironwright.prover.system.SynchronyStart;

import java.util.Optional;

/// States time bounds and time limits with the model's own expressions.
public record TimeBoundText(Methods methods) {
    /// Returns the sentence that a claim states, if it is a [Deadline].
    public Optional<String> boundOf(ClaimType claim) {
        if (!claim.is(Deadline.class)) {
            return Optional.empty();
        }
        var clock = methods.resultTextOf(claim.record(), Deadline.class, "clock");
        var due = methods.resultTextOf(claim.record(), Deadline.class, "due");
        return Optional.of(
                "While `pending()` is true, the clock of `%s` reads at most `%s`."
                        .formatted(clock, due));
    }

    /// Returns the sentence that a [Timely] assumption states.
    public String limitsOf(ClaimType assumption) {
        var period = methods.resultTextOf(assumption.record(), Timely.class, "period");
        var delay = methods.resultTextOf(assumption.record(), Timely.class, "delay");
        var text =
                "Under %s, the longest wait, in ticks of any clock, is `%s` for an enabled fair action and `%s` for a fair delivery."
                        .formatted(assumption.name(), period, delay);
        if (!SynchronyStart.isDeclaredBy(assumption.record())) {
            return text;
        }
        return text
                + " These limits start when a clock reaches `%s`. A packet that is sent before then need not arrive%s."
                        .formatted(
                                methods.resultTextOf(assumption.record(), Timely.class, "start"),
                                SynchronyStart.namesSurvivors(assumption.record())
                                        ? ", unless it `survives`"
                                        : "");
    }

    /// Returns the sentence that a [LimitedSkew] assumption states.
    public String skewOf(ClaimType assumption) {
        var skew = methods.resultTextOf(assumption.record(), LimitedSkew.class, "skew");
        return "Under %s, the clocks of the hosts that keep running differ by at most `%s` ticks."
                .formatted(assumption.name(), skew);
    }
}
