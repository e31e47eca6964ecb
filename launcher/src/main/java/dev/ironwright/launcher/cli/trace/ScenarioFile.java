package dev.ironwright.launcher.cli.trace;

import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.report.FileChecksum;
import dev.ironwright.invariants.scenario.Assertion;
import dev.ironwright.invariants.scenario.Line;
import dev.ironwright.invariants.scenario.Scenario;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.ModelChoice.LoadedModel;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;

/// Implements `--scenario`, which saves an execution as an editable scenario file.
public record ScenarioFile(Optional<OutputFile> output) {

    /// Reads `--scenario`, and validates the path before a long search starts.
    public static ScenarioFile of(ParsedOptions options) {
        return new ScenarioFile(
                options.text("--scenario").map(name -> OutputFile.of("--scenario", name, options)));
    }

    /// Writes the scenario if `--scenario` was given and there is one.
    public ExitCode write(Supplier<Optional<Scenario>> scenario, Console console) {
        if (output.isEmpty()) {
            return ExitCode.OK;
        }
        var file = output.get().path();
        var text = scenario.get().map(Scenario::text);
        if (text.isEmpty()) {
            console.printErr("There is no scenario to write, so %s is unchanged.".formatted(file));
            return ExitCode.OK;
        }
        try {
            output.get().write(FileChecksum.inRemark(text.get()));
        } catch (IOException e) {
            console.printErr(
                    "The scenario could not be written to %s: %s"
                            .formatted(file, Failure.message(e)));
            return ExitCode.SYSTEM;
        }
        console.printErr(
                "The scenario is in %s; ./ironwright scenario %s replays it."
                        .formatted(file, file));
        return ExitCode.OK;
    }

    /// Converts a verdict's counterexample to a scenario that ends by asserting the violation.
    ///
    /// @param rerunCommand a command line that reproduces the counterexample
    public static Optional<Scenario> of(
            LoadedModel loadedModel, Verdict verdict, String rerunCommand) {
        return switch (verdict) {
            case Verdict.Violated violated ->
                    Optional.of(
                            scenario(
                                    loadedModel,
                                    violated.trace(),
                                    "Counterexample to %s".formatted(violated.property()),
                                    rerunCommand,
                                    new Assertion.Violates(violated.property())));
            case Verdict.Deadlock(var trace) ->
                    Optional.of(
                            scenario(
                                    loadedModel,
                                    trace,
                                    "An execution that ends in deadlock",
                                    rerunCommand,
                                    new Assertion.Stuck()));
            case Verdict.Failed _,
                    Verdict.Holds _,
                    Verdict.HoldsWithin _,
                    Verdict.NotLive _,
                    Verdict.BrokenLink _,
                    Verdict.Unreached _ ->
                    Optional.empty();
        };
    }

    private static Scenario scenario(
            LoadedModel loadedModel,
            Trace trace,
            String title,
            String rerunCommand,
            Assertion finalAssertion) {
        var description = "Found by " + rerunCommand;
        return Scenario.of(title, description, loadedModel.spec(), loadedModel.instance(), trace)
                .and(new Line.Check(0, finalAssertion));
    }
}
