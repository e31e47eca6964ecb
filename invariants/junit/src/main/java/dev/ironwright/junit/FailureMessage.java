package dev.ironwright.junit;

import dev.ironwright.explorer.Report;
import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.ProtocolClass;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.reports.ExpectedVerdict;
import dev.ironwright.reports.ModelDescriptions;
import dev.ironwright.reports.VerdictSentence;
import dev.ironwright.reports.document.CounterexampleWriter;
import dev.ironwright.reports.itf.ItfWriter;
import dev.ironwright.reports.text.AnsiStyle;
import dev.ironwright.reports.text.DocumentTextRenderer;
import dev.ironwright.reports.text.ModelErrorText;

import java.util.ArrayList;
import java.util.List;

/// Builds the assertion message of a failed check: the verdict, the counterexample and the path
/// of the trace file. The verdict comes first because test reports often show only one line.
///
/// @param modelName the model's command-line name, including its variant
record FailureMessage(String modelName, Loaded loadedModel, Report report) {

    String text(ExpectedVerdict expectation) {
        var lines = new ArrayList<String>();
        lines.add(new VerdictSentence(report).fullSentence().toString());
        if (!expectation.verdictLabel().equals("holds")) {
            lines.add(
                    "Expected the verdict %s, but found %s."
                            .formatted(
                                    expectation, ExpectedVerdict.formatVerdict(report.verdict())));
        }
        lines.add("");
        var boundsText =
                ModelDescriptions.formatBounds(ModelDescriptions.boundValues(report.instance()));
        lines.add(modelName + (boundsText.isEmpty() ? "" : "  " + boundsText));
        lines.add("");
        lines.addAll(
                DocumentTextRenderer.UNCOLOURED.renderLines(
                        CounterexampleWriter.toDocument(report, loadedModel.sources())));
        lines.addAll(saveTrace());
        return String.join("\n", lines).stripTrailing();
    }

    /// Writes the counterexample to a file, and returns the lines that give its location.
    private List<String> saveTrace() {
        var name = loadedModel.name() + "-" + ExpectedVerdict.formatVerdict(report.verdict());
        return ItfWriter.counterexampleJson(
                        modelName, loadedModel, report.instance(), report.verdict())
                .map(trace -> new SavedTrace(modelName, trace).save(name))
                .orElse(List.of());
    }

    /// Returns the message for an error that prevents a protocol from being checked.
    static String forModelError(ProtocolClass protocol, RuntimeException exception) {
        var lines = new ArrayList<String>();
        switch (exception) {
            case LoadException loadException -> {
                lines.add(String.valueOf(loadException.getMessage()));
                loadException.diagnostics().stream().map(Diagnostic::render).forEach(lines::add);
            }
            case MistakeException modelError -> {
                lines.add("The protocol cannot be checked: " + modelError.mistake().what());
                var errorText = new ModelErrorText(protocol.sources(), AnsiStyle.NONE);
                Loader.mistakes(modelError)
                        .forEach(error -> lines.addAll(errorText.formatLines(error)));
            }
            default -> lines.add(String.valueOf(exception.getMessage()));
        }
        return String.join("\n", lines);
    }
}
