package dev.ironwright.launcher.cli.trace;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioReplayer;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ModelChoice;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.protocols.internal.Shell;
import dev.ironwright.protocols.loader.UndecodableException;
import dev.ironwright.protocols.loader.internal.source.InputFileKind;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.TraceTree;
import dev.ironwright.reports.itf.ItfFile;
import dev.ironwright.reports.itf.ItfReplay;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/// A state of a trace or scenario, written `FILE[:N]`, from which a search starts.
///
/// @param stateNumber the 1-based state number; empty for the last state
public record StartState(String traceFileName, OptionalInt stateNumber) {

    private static final Pattern FILE_AND_NUMBER = Pattern.compile("(.+):(\\d{1,9})");

    /// Matches a state number that is negative or too large.
    private static final Pattern INVALID_NUMBER = Pattern.compile(".+:(-\\d+|\\d{10,})");

    public static Optional<StartState> of(ParsedOptions options) {
        return options.stringValue("--from").map(StartState::parse);
    }

    public static StartState parse(String text) {
        if (INVALID_NUMBER.matcher(text).matches()) {
            throw CommandFailure.usageError(
                    "states are numbered from 1; correct the state number in " + text);
        }
        var matcher = FILE_AND_NUMBER.matcher(text);
        return matcher.matches()
                ? new StartState(
                        matcher.group(1), OptionalInt.of(Integer.parseInt(matcher.group(2))))
                : new StartState(text, OptionalInt.empty());
    }

    /// Returns the selected model, with the bounds of the scenario that `--from` names, if any.
    public static ModelChoice modelChoice(ParsedOptions options) {
        var choice = ModelChoice.of(options);
        return of(options)
                .flatMap(StartState::readScenario)
                .map(choice::withDefaultsOf)
                .orElse(choice);
    }

    private Optional<Scenario> readScenario() {
        if (!FileNames.hasExtension(traceFileName, ".scenario")) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    Scenario.parse(
                            traceFileName, InputFileKind.SCENARIO.read(Path.of(traceFileName))));
        } catch (NoSuchFileException _) {
            throw CommandFailure.usageError(
                    "no such file: " + traceFileName,
                    "Create a scenario with --scenario FILE.scenario.");
        } catch (UndecodableException e) {
            throw CommandFailure.usageError(e.getMessage());
        } catch (IOException e) {
            throw CommandFailure.usageError(
                    "cannot read %s: %s".formatted(traceFileName, e.getMessage()));
        }
    }

    private Trace replay(Scenario scenario, Instance instance) {
        if (scenario.stepCountWithinBounds().isPresent()) {
            throw CommandFailure.usageError(
                    "cannot start from a scenario that lifts the bounds: " + traceFileName,
                    "Replace its `lift bounds` line with `set:` lines that raise the bounds.");
        }
        var result = new ScenarioReplayer(instance).replay(scenario);
        if (result.earlyStop().isPresent()) {
            throw CommandFailure.usageError(
                    "cannot start from the scenario: " + result.failureMessages().getLast());
        }
        if (result.firstUnsolvedQuestion().isPresent()) {
            throw CommandFailure.usageError(
                    "the scenario has open questions; answer them before searching from it");
        }
        return result.trace().orElseThrow();
    }

    /// Replays the stored trace against the model, and returns its prefix up to this state.
    public Trace replayPrefix(Instance instance) {
        var scenario = readScenario();
        if (scenario.isPresent()) {
            return prefixUpToState(replay(scenario.get(), instance));
        }
        var replayResult = new ItfReplay(instance).replay(readTraceFile().trace());
        return switch (replayResult) {
            case ItfReplay.ReplayResult.Accepted(var trace) -> prefixUpToState(trace);
            case ItfReplay.ReplayResult.NoMatchingInitialState _ ->
                    throw cannotStartError("the initial state differs");
            case ItfReplay.ReplayResult.Rejected(var acceptedPrefix, var _, var _) ->
                    throw cannotStartError(
                            "the model cannot take the step to state "
                                    + TraceTree.displayNumber(acceptedPrefix.length()));
        };
    }

    public ItfFile readTraceFile() {
        return ItfFile.read(TraceCommand.readTraceText(traceFileName), Path.of(traceFileName));
    }

    private CommandFailure cannotStartError(String reason) {
        return CommandFailure.usageError(
                "cannot start from the trace, because %s: %s".formatted(reason, traceFileName),
                "Run ./ironwright trace %s MODEL for details."
                        .formatted(Shell.current().quote(traceFileName)));
    }

    private Trace prefixUpToState(Trace trace) {
        int lastStateNumber = stateNumber.orElse(trace.length());
        if (lastStateNumber < 1 || lastStateNumber > trace.length()) {
            throw CommandFailure.usageError(
                    "the trace has no state %s; choose a state from 1 to %s of %s"
                            .formatted(lastStateNumber, trace.length(), traceFileName));
        }
        return new Trace(trace.initial(), trace.transitions().subList(0, lastStateNumber - 1));
    }
}
