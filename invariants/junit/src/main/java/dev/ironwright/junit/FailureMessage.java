package dev.ironwright.junit;

import dev.ironwright.explorer.Report;
import dev.ironwright.invariants.itf.ItfTrace;
import dev.ironwright.invariants.report.Expectation;
import dev.ironwright.invariants.report.ModelWords;
import dev.ironwright.invariants.report.VerdictSentence;
import dev.ironwright.invariants.report.document.Counterexamples;
import dev.ironwright.invariants.report.text.AnsiStyle;
import dev.ironwright.invariants.report.text.DocumentText;
import dev.ironwright.invariants.report.text.MistakeText;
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
record FailureMessage(String modelName, Loaded loaded, Report report) {

    private static final Path FOLDER = Path.of("target", "ironwright");

    /// The number of traces written under each name. Two tests may violate the same claim
    /// with different bounds.
    private static final Map<String, Integer> TRACES_WRITTEN = new ConcurrentHashMap<>();

    String text(Expectation expected) {
        var lines = new ArrayList<String>();
        lines.add(new VerdictSentence(report).all().toString());
        if (!expected.label().equals("holds")) {
            lines.add(
                    "Expected the verdict %s, but found %s."
                            .formatted(expected, Expectation.found(report.verdict())));
        }
        lines.add("");
        var bounds = ModelWords.settings(ModelWords.bounds(report.instance()));
        lines.add(modelName + (bounds.isEmpty() ? "" : "  " + bounds));
        lines.add("");
        lines.addAll(DocumentText.PLAIN.lines(Counterexamples.of(report, loaded.sources())));
        lines.addAll(saveTrace());
        return String.join("\n", lines).stripTrailing();
    }

    /// Writes the counterexample to a file, and returns the lines that give its location.
    private List<String> saveTrace() {
        return ItfTrace.counterexample(modelName, loaded, report.instance(), report.verdict())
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
        var name = (loaded.name() + "-" + Expectation.found(report.verdict())).replace(':', '-');
        int number = TRACES_WRITTEN.merge(name, 1, Integer::sum);
        return FOLDER.resolve(name + (number == 1 ? "" : "-" + number) + ".itf.json");
    }

    /// Returns the message for an error that prevents a protocol from being checked.
    static String of(ProtocolClass protocol, RuntimeException thrown) {
        var lines = new ArrayList<String>();
        switch (thrown) {
            case LoadException load -> {
                lines.add(String.valueOf(load.getMessage()));
                load.diagnostics().stream().map(Diagnostic::render).forEach(lines::add);
            }
            case MistakeException modelError -> {
                lines.add("The protocol cannot be checked: " + modelError.mistake().what());
                var text = new MistakeText(protocol.sources(), AnsiStyle.NONE);
                Loader.mistakes(modelError).forEach(each -> lines.addAll(text.lines(each)));
            }
            default -> lines.add(String.valueOf(thrown.getMessage()));
        }
        return String.join("\n", lines);
    }
}
