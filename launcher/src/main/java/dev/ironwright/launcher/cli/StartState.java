package dev.ironwright.launcher.cli;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.itf.ItfFile;
import dev.ironwright.invariants.itf.Replay;
import dev.ironwright.invariants.report.TraceTree;
import dev.ironwright.protocols.model.Instance;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/// The start state of a search that goes on from a stored trace.
///
/// @param number its place in the trace, from 1; its last when empty
record StartState(String file, OptionalInt number) {

    private static final Pattern PLACE = Pattern.compile("(.+):(\\d{1,9})");

    /// Looks like a number, and is none that a state can have.
    private static final Pattern NO_PLACE = Pattern.compile(".+:(-\\d+|\\d{10,})");

    static Optional<StartState> of(ParsedOptions options) {
        return options.text("--from").map(StartState::parse);
    }

    static StartState parse(String text) {
        if (NO_PLACE.matcher(text).matches()) {
            throw Failure.refused("the states of a trace are numbered from 1: state=" + text)
                    .asException();
        }
        var match = PLACE.matcher(text);
        return match.matches()
                ? new StartState(match.group(1), OptionalInt.of(Integer.parseInt(match.group(2))))
                : new StartState(text, OptionalInt.empty());
    }

    /// The execution to that state, which the model must accept.
    Trace execution(Instance instance) {
        var answer = new Replay(instance).follow(stored().story());
        return switch (answer) {
            case Replay.Answer.Accepted(var trace) -> upTo(trace);
            case Replay.Answer.NoSuchStart _ -> throw refused("it starts differently");
            case Replay.Answer.Refused(var sofar, var _, var _) ->
                    throw refused("it cannot take step " + TraceTree.number(sofar.length()));
        };
    }

    /// What the file says.
    ItfFile stored() {
        return ItfFile.read(TraceCommand.read(file));
    }

    private FailureException refused(String why) {
        return Failure.refused(
                        "the model does not accept the trace to begin from, since %s: file=%s"
                                .formatted(why, file),
                        "./ironwright trace " + file + " MODEL says why.")
                .asException();
    }

    private Trace upTo(Trace trace) {
        int wanted = number.orElse(trace.length());
        if (wanted < 1 || wanted > trace.length()) {
            throw Failure.refused(
                            "the trace has no such state: state=%d states=%d file=%s"
                                    .formatted(wanted, trace.length(), file))
                    .asException();
        }
        return new Trace(trace.initial(), trace.transitions().subList(0, wanted - 1));
    }
}
