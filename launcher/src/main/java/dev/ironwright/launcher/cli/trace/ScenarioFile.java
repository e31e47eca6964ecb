package dev.ironwright.launcher.cli.trace;

import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.liveness.Stall;
import dev.ironwright.invariants.scenario.Assertion;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.invariants.scenario.ScenarioLine;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.protocols.internal.Shell;
import dev.ironwright.reports.FileChecksum;
import dev.ironwright.reports.LocalPaths;
import dev.ironwright.reports.itf.StoredPaths;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;

/// Implements `--scenario`, which saves an execution as an editable scenario file.
public record ScenarioFile(Optional<OutputFile> outputFile) {

    /// Reads `--scenario`, and validates the path before a long search starts.
    public static ScenarioFile of(ParsedOptions options) {
        return new ScenarioFile(
                options.stringValue("--scenario")
                        .map(fileName -> OutputFile.of("--scenario", fileName, options)));
    }

    /// Writes the scenario if `--scenario` was given and there is one.
    public ExitCode write(Supplier<Optional<Scenario>> scenarioSupplier, Console console) {
        if (outputFile.isEmpty()) {
            return ExitCode.OK;
        }
        var file = outputFile.get().path();
        var paths = new StoredPaths(file);
        var scenarioText =
                scenarioSupplier
                        .get()
                        .map(it -> it.withModelName(paths.nameInScenario(it.modelName())).toText());
        if (scenarioText.isEmpty()) {
            console.printErr("There is no scenario to write, so %s is unchanged.".formatted(file));
            return ExitCode.OK;
        }
        try {
            outputFile.get().write(FileChecksum.appendAsHashComment(scenarioText.get()));
        } catch (IOException e) {
            console.printErr(
                    "The scenario could not be written to %s: %s"
                            .formatted(file, CommandFailure.messageOf(e)));
            return ExitCode.SYSTEM;
        }
        console.printErr(
                "The scenario is in %s; ./ironwright scenario %s replays it."
                        .formatted(file, Shell.current().quote(file)));
        return ExitCode.OK;
    }

    /// Converts a verdict's counterexample to a scenario that ends by stating the violation.
    ///
    /// @param rerunCommand a command line that reproduces the counterexample
    public static Optional<Scenario> counterexampleScenario(
            LoadedModel loadedModel, Verdict verdict, String rerunCommand) {
        return switch (verdict) {
            case Verdict.Violated violation ->
                    Optional.of(
                            buildScenario(
                                    loadedModel,
                                    violation.trace(),
                                    "Counterexample to %s".formatted(violation.property()),
                                    rerunCommand,
                                    new ScenarioLine.CheckLine(
                                            0, new Assertion.ViolatesClaim(violation.property()))));
            case Verdict.Deadlock(var trace) ->
                    Optional.of(
                            buildScenario(
                                    loadedModel,
                                    trace,
                                    "An execution that ends in deadlock",
                                    rerunCommand,
                                    new ScenarioLine.CheckLine(0, new Assertion.Deadlocked())));
            case Verdict.NotLive(var claimName, var _, var lasso) ->
                    Optional.of(
                            buildScenario(
                                    loadedModel,
                                    new Trace(
                                            lasso.trace().initial(),
                                            lasso.trace().transitions().subList(0, lasso.loop())),
                                    "Counterexample to " + claimName,
                                    rerunCommand,
                                    violationNote(claimName)));
            case Verdict.Failed _,
                    Verdict.Holds _,
                    Verdict.HoldsWithin _,
                    Verdict.BrokenLink _,
                    Verdict.Unreached _ ->
                    Optional.empty();
        };
    }

    static Scenario stallScenario(LoadedModel loadedModel, Stall stall, String rerunCommand) {
        boolean isConfirmed = stall.lasso().isPresent();
        var note =
                isConfirmed
                        ? violationNote(stall.claimName())
                        : new ScenarioLine.NoteLine(
                                0, "No fair run recovered from here. This is not a verdict.");
        var title = (isConfirmed ? "A stall of " : "A suspected stall of ") + stall.claimName();
        return buildScenario(loadedModel, stall.prefix(), title, rerunCommand, note);
    }

    private static ScenarioLine violationNote(String claimName) {
        return new ScenarioLine.NoteLine(
                0, "A fair behaviour that continues from here violates " + claimName + ".");
    }

    private static Scenario buildScenario(
            LoadedModel loadedModel,
            Trace trace,
            String title,
            String rerunCommand,
            ScenarioLine lastLine) {
        var description = "Found by " + LocalPaths.removeFromCommands(rerunCommand);
        return Scenario.fromTrace(
                        title, description, loadedModel.modelName(), loadedModel.instance(), trace)
                .withLineAppended(lastLine)
                .withModelName(loadedModel.modelName());
    }
}
