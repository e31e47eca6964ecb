package dev.ironwright.launcher.cli.trace;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.itf.ItfFile;
import dev.ironwright.invariants.itf.ItfReplay;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.protocols.model.Instance;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/// A state of a saved trace, written `FILE[:N]`, from which a search starts.
///
/// @param number the 1-based state number; empty for the last state
public record StartState(String file, OptionalInt number) {

    private static final Pattern FILE_AND_NUMBER = Pattern.compile("(.+):(\\d{1,9})");

    /// Matches a state number that is negative or too large.
    private static final Pattern INVALID_NUMBER = Pattern.compile(".+:(-\\d+|\\d{10,})");

    public static Optional<StartState> of(ParsedOptions options) {
        return options.text("--from").map(StartState::parse);
    }

    public static StartState parse(String text) {
        if (INVALID_NUMBER.matcher(text).matches()) {
            throw Failure.refused(
                    "states are numbered from 1; correct the state number in " + text);
        }
        var match = FILE_AND_NUMBER.matcher(text);
        return match.matches()
                ? new StartState(match.group(1), OptionalInt.of(Integer.parseInt(match.group(2))))
                : new StartState(text, OptionalInt.empty());
    }

    /// Replays the stored trace against the model, and returns its prefix up to this state.
    public Trace execution(Instance instance) {
        var result = new ItfReplay(instance).follow(readTraceFile().story());
        return switch (result) {
            case ItfReplay.Answer.Accepted(var trace) -> upTo(trace);
            case ItfReplay.Answer.NoSuchStart _ -> throw cannotStart("the initial state differs");
            case ItfReplay.Answer.Refused(var prefix, var _, var _) ->
                    throw cannotStart(
                            "the model cannot take step " + TraceTree.number(prefix.length()));
        };
    }

    public ItfFile readTraceFile() {
        return ItfFile.read(TraceCommand.read(file));
    }

    private Failure cannotStart(String reason) {
        return Failure.refused(
                "cannot start from the trace, because %s: %s".formatted(reason, file),
                "Run ./ironwright trace " + file + " MODEL for details.");
    }

    private Trace upTo(Trace trace) {
        int stateNumber = number.orElse(trace.length());
        if (stateNumber < 1 || stateNumber > trace.length()) {
            throw Failure.refused(
                    "the trace has no state %d; choose a state from 1 to %d of %s"
                            .formatted(stateNumber, trace.length(), file));
        }
        return new Trace(trace.initial(), trace.transitions().subList(0, stateNumber - 1));
    }
}
