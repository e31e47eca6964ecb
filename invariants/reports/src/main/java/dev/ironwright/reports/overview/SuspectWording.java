package dev.ironwright.reports.overview;

import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.suspects.Suspect;
import dev.ironwright.reports.suspects.Suspects;

/// The sentences about suspects that the terminal, the window and the HTML page share. An
/// experiment is seldom the real correction, so none of them calls a suspect the cause or the fix.
public final class SuspectWording {

    private SuspectWording() {}

    /// Returns a text such as `Synod.java:81: No violation remains if …`.
    public static String describe(Suspect suspect) {
        return suspect.line().map(it -> it.fileName() + ":" + it.number() + ": ").orElse("")
                + suspect.experiment().sentence()
                + ".";
    }

    private static String describeBasis(Suspects suspects) {
        var states = TextFormat.formatCount(suspects.stateCount(), "state");
        boolean isEmpty = suspects.ranked().isEmpty();
        var text =
                switch (suspects.basis()) {
                    case COMPLETE ->
                            isEmpty
                                    ? "No suspects: no experiment removes every violation."
                                    : "The experiments ran on the complete graph of states.";
                    case PARTIAL ->
                            isEmpty
                                    ? "No suspects: no experiment removes every violation from a"
                                            + " partial graph of %s."
                                    : "The experiments ran on a partial graph of %s, so a"
                                            + " violation may remain outside it.";
                    case TOO_THIN ->
                            "No suspects: a partial graph of %s is too small a sample of this"
                                    + " model. Try smaller bounds.";
                    case UNAVAILABLE -> "No suspects: the experiments cannot run on this trace.";
                    case CANCELLED -> "No suspects: the experiments were stopped.";
                };
        return text.formatted(states);
    }

    /// Returns the states in which the experiments hold and a caution, or else why there are no suspects.
    public static String describeLimits(Suspects suspects) {
        return describeBasis(suspects)
                + (suspects.ranked().isEmpty()
                        ? ""
                        : " A suspect is a step to examine, and may be correct.");
    }
}
