package dev.ironwright.junit;

import dev.ironwright.explorer.Report;
import dev.ironwright.invariants.itf.ItfWriter;
import dev.ironwright.invariants.report.ExpectedVerdict;
import dev.ironwright.invariants.report.ModelDescriptions;
import dev.ironwright.invariants.report.VerdictSentence;
import dev.ironwright.invariants.report.document.CounterexampleWriter;
import dev.ironwright.invariants.report.text.AnsiStyle;
import dev.ironwright.invariants.report.text.DocumentTextRenderer;
import dev.ironwright.invariants.report.text.ModelErrorText;
import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.ProtocolClass;
import dev.ironwright.protocols.model.MistakeException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Builds the assertion message of a failed check: the verdict, the counterexample and the path
/// of the trace file. The verdict comes first because test reports often show only one line.
///
/// @param modelName the model's command-line name, including its variant
record FailureMessage(String modelName, Loaded loadedModel, Report report) {

    private static final Path TRACE_FOLDER = Path.of("target", "ironwright");

    /// The number of traces written under each name. Two tests may violate the same claim
    /// with different bounds.
    private static final Map<String, Integer> TRACE_COUNTS_BY_NAME = new ConcurrentHashMap<>();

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
        return ItfWriter.counterexampleJson(
                        modelName, loadedModel, report.instance(), report.verdict())
                .map(trace -> {
                    var file = nextTraceFile();
                    try {
                        return new SavedTrace(modelName, trace).write(file);
                    } catch (IOException e) {
                        return List.of(
                                "The trace could not be written to %s: %s"
                                        .formatted(file, e.getMessage()));
                    }
                })
                .orElse(List.of());
    }

    private Path nextTraceFile() {
        var name =
                (loadedModel.name() + "-" + ExpectedVerdict.formatVerdict(report.verdict()))
                        .replace(':', '-');
        int traceNumber = TRACE_COUNTS_BY_NAME.merge(name, 1, Integer::sum);
        return TRACE_FOLDER.resolve(
                name + (traceNumber == 1 ? "" : "-" + traceNumber) + ".itf.json");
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
