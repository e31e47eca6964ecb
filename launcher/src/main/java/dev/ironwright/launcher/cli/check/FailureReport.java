package dev.ironwright.launcher.cli.check;

import dev.ironwright.invariants.report.text.LineWrapper;
import dev.ironwright.invariants.report.text.MistakeText;
import dev.ironwright.launcher.ci.CheckSubject;
import dev.ironwright.launcher.ci.Finding;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.Format;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.launcher.json.CheckJson;
import dev.ironwright.launcher.json.Json;
import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Span;

import java.util.List;
import java.util.Optional;

/// Prints a command's failure to standard error and, if requested, as JSON or a CI report.
public record FailureReport(Failure failure) {

    /// Prints the failure in the requested format.
    ///
    /// @param model the model named on the command line, if any
    /// @param arguments the command line
    public void report(
            Format format, Optional<String> model, List<String> arguments, Console console) {
        print(console);
        if (format == Format.JSON) {
            console.print(Json.write(json(model)));
        } else if (format.isReport()) {
            var subject = new CheckSubject(model.orElse("ironwright"), arguments);
            CheckReportOutput.fail(format, subject, findings(), console);
        }
    }

    private void print(Console console) {
        var style = console.errStyle();
        var summary = LineWrapper.fold(style.bad("ironwright: ") + Failure.message(failure), "  ");
        switch (failure.detail()) {
            case Failure.General(var _, var advice) -> {
                console.printErr(summary);
                advice.ifPresent(text -> console.printErr(LineWrapper.fold("  " + text, "  ")));
            }
            case Failure.Uncompiled(var diagnostics) -> {
                diagnostics.forEach(each -> console.printErr(each.render()));
                console.printErr(summary);
            }
            case Failure.Mistaken(var errors, var sources) -> {
                var text = new MistakeText(sources, style);
                errors.forEach(error -> console.printErr(text.lines(error)));
                console.printErr(summary);
            }
        }
    }

    private List<Finding> findings() {
        return switch (failure.detail()) {
            case Failure.Uncompiled(var diagnostics) ->
                    diagnostics.stream()
                            .map(each ->
                                    error("compiler", each.message(), each.render(), spanOf(each)))
                            .toList();
            case Failure.Mistaken(var errors, var sources) ->
                    errors.stream()
                            .map(each -> {
                                var location = sources.flatMap(it -> it.locate(each.site()));
                                return error("model", each.what(), each.usualCause(), location);
                            })
                            .toList();
            case Failure.General _ ->
                    List.of(Finding.of("check", Finding.Outcome.ERROR, Failure.message(failure)));
        };
    }

    private static Finding error(
            String name, String message, String detail, Optional<Span> location) {
        return new Finding(
                name, Finding.Outcome.ERROR, "", message, List.of(detail), location, List.of());
    }

    private static Optional<Span> spanOf(Diagnostic diagnostic) {
        var file = new SourceFile(diagnostic.file(), "");
        return diagnostic.line() == 0
                ? Optional.empty()
                : Optional.of(new Span(file, diagnostic.line(), diagnostic.line()));
    }

    private CheckJson json(Optional<String> model) {
        return switch (failure.detail()) {
            case Failure.General(var kind, var _) ->
                    CheckJson.failed(model, kind, Failure.message(failure));
            case Failure.Uncompiled(var diagnostics) -> CheckJson.uncompilable(model, diagnostics);
            case Failure.Mistaken(var errors, var sources) ->
                    CheckJson.malformed(model, errors, sources);
        };
    }
}
