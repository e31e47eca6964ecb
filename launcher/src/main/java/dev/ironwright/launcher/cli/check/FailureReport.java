package dev.ironwright.launcher.cli.check;

import dev.ironwright.launcher.ci.CheckSubject;
import dev.ironwright.launcher.ci.CiFinding;
import dev.ironwright.launcher.cli.common.CommandFailure;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.OutputFormat;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.CheckJson;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Span;
import dev.ironwright.reports.ExpectedVerdict;
import dev.ironwright.reports.text.LineWrapper;
import dev.ironwright.reports.text.ModelErrorText;

import java.util.List;
import java.util.Optional;

/// Prints a command's failure to standard error and, if requested, as JSON or a CI report.
public record FailureReport(CommandFailure failure) {

    /// Prints the failure in the requested format.
    ///
    /// @param modelName the model named on the command line, if any
    /// @param arguments the command line
    public void printInFormat(
            OutputFormat format,
            Optional<String> modelName,
            List<String> arguments,
            Console console) {
        printToStderr(console);
        if (format == OutputFormat.JSON) {
            console.print(Json.serialize(toJson(modelName)));
        } else if (format.isCiReport()) {
            var subject = new CheckSubject(modelName.orElse("ironwright"), arguments);
            CiReportOutput.printFailureReport(format, subject, findings(), console);
        }
    }

    /// Prints an invalid model's errors and returns true, if `--expect error` was given.
    public static boolean printIfExpected(
            RuntimeException exception,
            Optional<ExpectedVerdict> expected,
            ParsedOptions options,
            Console console) {
        var failure = CommandFailure.of(exception);
        boolean isExpected =
                failure.exitCode() == ExitCode.MODEL
                        && expected.filter(it -> it.verdictLabel().equals("error")).isPresent();
        if (isExpected) {
            new FailureReport(failure)
                    .printInFormat(
                            options.outputFormat(),
                            options.positionalArgument(0),
                            options.commandLine(),
                            console);
        }
        return isExpected;
    }

    private void printToStderr(Console console) {
        var style = console.errStyle();
        var summary =
                LineWrapper.wrap(
                        style.styleError("ironwright: ") + CommandFailure.messageOf(failure), "  ");
        switch (failure.detail()) {
            case CommandFailure.GeneralError(var _, var advice) -> {
                console.printErr(summary);
                advice.ifPresent(failureText ->
                        console.printErr(LineWrapper.wrap("  " + failureText, "  ")));
            }
            case CommandFailure.CompileErrors(var diagnostics) -> {
                diagnostics.forEach(diagnostic -> console.printErr(diagnostic.render()));
                console.printErr(summary);
            }
            case CommandFailure.ModelErrors(var errors, var sources) -> {
                var failureText = new ModelErrorText(sources, style);
                errors.forEach(error -> console.printErr(failureText.formatLines(error)));
                console.printErr(summary);
            }
        }
    }

    private List<CiFinding> findings() {
        return switch (failure.detail()) {
            case CommandFailure.CompileErrors(var diagnostics) ->
                    diagnostics.stream()
                            .map(problem ->
                                    errorFinding(
                                            "compiler",
                                            problem.message(),
                                            problem.render(),
                                            spanOf(problem)))
                            .toList();
            case CommandFailure.ModelErrors(var errors, var sources) ->
                    errors.stream()
                            .map(problem -> {
                                var location = sources.flatMap(it -> it.locate(problem.site()));
                                return errorFinding(
                                        "model", problem.what(), problem.usualCause(), location);
                            })
                            .toList();
            case CommandFailure.GeneralError _ ->
                    List.of(
                            CiFinding.of(
                                    "check",
                                    CiFinding.Outcome.ERROR,
                                    CommandFailure.messageOf(failure)));
        };
    }

    private static CiFinding errorFinding(
            String name, String message, String detail, Optional<Span> location) {
        return new CiFinding(
                name, CiFinding.Outcome.ERROR, "", message, List.of(detail), location, List.of());
    }

    private static Optional<Span> spanOf(Diagnostic diagnostic) {
        var file = new SourceFile(diagnostic.file(), "");
        return diagnostic.line() == 0
                ? Optional.empty()
                : Optional.of(new Span(file, diagnostic.line(), diagnostic.line()));
    }

    private CheckJson toJson(Optional<String> modelName) {
        return switch (failure.detail()) {
            case CommandFailure.GeneralError(var failureKind, var _) ->
                    CheckJson.ofFailure(modelName, failureKind, CommandFailure.messageOf(failure));
            case CommandFailure.CompileErrors(var diagnostics) ->
                    CheckJson.ofCompileErrors(modelName, diagnostics);
            case CommandFailure.ModelErrors(var errors, var sources) ->
                    CheckJson.ofModelErrors(modelName, errors, sources);
        };
    }
}
