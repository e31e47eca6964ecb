package dev.ironwright.launcher.cli.trace;

import dev.ironwright.explorer.Trace;
import dev.ironwright.invariants.itf.ItfFile;
import dev.ironwright.invariants.options.OptionException;
import dev.ironwright.invariants.report.diagram.Execution;
import dev.ironwright.invariants.report.diagram.Export;
import dev.ironwright.invariants.report.diagram.FileFormats;
import dev.ironwright.invariants.report.diagram.HistoryDiagram;
import dev.ironwright.invariants.report.diagram.PictureColours;
import dev.ironwright.invariants.report.diagram.PictureDiagram;
import dev.ironwright.invariants.report.diagram.PictureDrawing;
import dev.ironwright.invariants.report.picture.StatePictures;
import dev.ironwright.launcher.cli.common.Failure;
import dev.ironwright.launcher.cli.common.Options;
import dev.ironwright.launcher.cli.common.OutputFile;
import dev.ironwright.launcher.cli.common.ParsedOptions;
import dev.ironwright.launcher.console.Console;
import dev.ironwright.protocols.model.Instance;

import picocli.CommandLine.Model.OptionSpec;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// Implements `trace --save-as`, which exports a trace in the format given by the file
/// extension.
///
/// @param picture the number of the state to draw, if `--picture` was given
record SaveAs(OutputFile file, SaveAs.Part part, Optional<Integer> picture) {

    private static final String OPTION = "--save-as";
    private static final String PICTURE = "--picture";
    private static final String HISTORY = "--history";

    /// The content to export: the whole trace, a picture of one state, or the client history.
    enum Part {
        ALL,
        PICTURE,
        HISTORY;

        private FileFormats<?> formats() {
            return switch (this) {
                case ALL -> FileFormats.EXECUTION;
                case PICTURE -> FileFormats.DRAWING;
                case HISTORY -> FileFormats.HISTORY;
            };
        }
    }

    static OptionSpec option() {
        return Options.value(
                OPTION,
                "FILE",
                "exports the trace as a web page (.html), an image (.svg, .png,"
                        + " .pdf), Mermaid (.mmd) or PlantUML (.puml)");
    }

    static OptionSpec pictureOption() {
        return Options.value(
                PICTURE,
                "N",
                "with --save-as: exports the model's picture of state N (.svg, .png, .pdf)");
    }

    static OptionSpec historyOption() {
        return Options.flag(
                HISTORY,
                "with --save-as: exports a timeline of client calls and responses"
                        + " (.svg, .png, .pdf, .mmd, .puml)");
    }

    static Optional<SaveAs> of(ParsedOptions options) {
        if (options.text(OPTION).isPresent() && options.has("--no-replay")) {
            throw Failure.refused(
                    "%s cannot be combined with --no-replay".formatted(OPTION),
                    "Omit --no-replay.");
        }
        return options.text(OPTION).map(name -> of(name, options));
    }

    private static SaveAs of(String name, ParsedOptions options) {
        var picture = options.number(PICTURE, Integer.MAX_VALUE);
        boolean history = options.has(HISTORY);
        if (history && picture.isPresent()) {
            throw Failure.refused(
                    "%s cannot be combined with %s; specify only one".formatted(PICTURE, HISTORY));
        }
        var diagramPart = history ? Part.HISTORY : picture.isPresent() ? Part.PICTURE : Part.ALL;
        var formats = diagramPart.formats();
        if (formats.of(Path.of(name)).isEmpty()) {
            throw OptionException.noSuchValue(
                    OPTION, name, "a name that ends with one of " + formats.allEndings());
        }
        return new SaveAs(OutputFile.of(OPTION, name, options), diagramPart, picture);
    }

    /// Writes the files, and prints a confirmation and any warnings.
    void write(ItfFile itfFile, Trace trace, Instance instance, Console console)
            throws IOException {
        var export =
                switch (part) {
                    case PICTURE -> picture(picture.orElseThrow(), trace, instance);
                    case HISTORY -> history(trace, instance);
                    case ALL ->
                            FileFormats.EXECUTION
                                    .of(file.path())
                                    .orElseThrow()
                                    .export(execution(itfFile, trace, instance));
                };
        file.writeAll(export.files(file.path()));
        console.print("Saved to " + export.destination(file.path()) + ".");
        console.printErr(export.warnings());
    }

    private Export history(Trace trace, Instance instance) {
        var history =
                HistoryDiagram.of(trace.last(), instance)
                        .orElseThrow(() ->
                                Failure.refused(
                                        "no client history is recorded by the model "
                                                + instance.model().name(),
                                        "Record a History in a Ghost; see"
                                                + " docs/language-advanced.md."));
        return FileFormats.HISTORY.of(file.path()).orElseThrow().export(history);
    }

    private Export picture(int number, Trace trace, Instance instance) {
        if (number > trace.length()) {
            throw Failure.refused(
                    "the trace has no state %d; choose a state from 1 to %d"
                            .formatted(number, trace.length()));
        }
        if (!StatePictures.isDrawn(instance)) {
            throw Failure.refused(
                    "no state picture is defined by the model " + instance.model().name(),
                    "Add `record …(At<…> host) implements Picture`; see"
                            + " docs/language-advanced.md.");
        }
        // As in the window, the picture depends on the other states of the trace.
        var diagram = PictureDiagram.of(StatePictures.of(instance, trace.states())).get(number - 1);
        return FileFormats.DRAWING
                .of(file.path())
                .orElseThrow()
                .export(new PictureDrawing(diagram, PictureColours.LIGHT));
    }

    private static Execution execution(ItfFile itfFile, Trace trace, Instance instance) {
        var model = itfFile.model().orElse(instance.model().name());
        var title = itfFile.verdict().map(verdict -> model + " – " + verdict).orElse(model);
        var settings = new ArrayList<String>();
        itfFile.settings().forEach((name, value) -> settings.add(name + "=" + value));
        var execution =
                Execution.of(
                        title,
                        settings.isEmpty() ? List.of() : List.of(String.join("  ", settings)),
                        trace,
                        instance,
                        itfFile.loop().map(OptionalInt::of).orElseGet(OptionalInt::empty));
        return execution
                .withNotes(itfFile.notes())
                .showing(execution.visible().withFailing(endsInError(itfFile)));
    }

    private static boolean endsInError(ItfFile itfFile) {
        return switch (itfFile.verdict().orElse("").split(" ", 2)[0]) {
            case "violated", "not-inductive", "deadlock", "error" -> true;
            case "liveness" ->
                    itfFile.loop().stream().allMatch(it -> it == itfFile.story().length() - 1);
            default -> false;
        };
    }
}
