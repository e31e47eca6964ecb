package dev.ironwright.diagrams;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;

import dev.ironwright.diagrams.machine.StateMachine;
import dev.ironwright.diagrams.machine.TracePath;
import dev.ironwright.diagrams.page.ModelPage;
import dev.ironwright.reports.document.ModelSummary;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The export formats available for one type of content.
public record FileFormats<T>(List<FileFormat<T>> formats) {

    private static final String MERMAID_COMMENT_SYNTAX = "%%%% %s";
    private static final String PLANT_UML_COMMENT_SYNTAX = "' %s";

    private static final FileFormat<Drawing> SVG =
            FileFormat.textFormat(
                    "SVG image", "<!-- %s -->", it -> List.of(SvgPen.renderSvg(it)), "svg");
    private static final FileFormat<List<Drawing>> PNG =
            new FileFormat<>("PNG image", PngExporter::export, List.of("png"));
    private static final FileFormat<List<Drawing>> PDF =
            new FileFormat<>("PDF", PdfExporter::export, List.of("pdf"));

    private static final FileFormat<String> HTML =
            FileFormat.textFormat("HTML page", "<!-- %s -->", List::of, "html", "htm");

    /// The formats of a model's results without a trace.
    public static final FileFormats<ModelSummary> SUMMARY_FORMATS =
            new FileFormats<>(List.of(HTML.adaptedFrom(ModelPage::render)));

    /// The formats of a drawing.
    public static final FileFormats<Drawing> DRAWING_FORMATS =
            new FileFormats<>(List.of(SVG, PNG.adaptedFrom(List::of), PDF.adaptedFrom(List::of)));

    /// The formats of a trace: an interactive page, or its sequence diagram.
    public static final FileFormats<ExportableTrace> TRACE_FORMATS =
            new FileFormats<>(
                    List.of(
                            HTML.adaptedFrom(TraceHtmlExporter::renderHtml),
                            SVG.adaptedFrom(it -> SequenceDrawing.ofWholeDiagram(it.layout())),
                            PNG.adaptedFrom(
                                    it -> splitIntoPages(it.layout(), PngExporter::pageHeight)),
                            PDF.adaptedFrom(
                                    it -> splitIntoPages(it.layout(), PdfExporter::pageHeight)),
                            mermaidFormat(
                                    it -> SequenceSourceExporter.toMermaid(it.visibleSequence())),
                            plantUmlFormat(it ->
                                    SequenceSourceExporter.toPlantUml(it.visibleSequence()))));

    /// The formats of a timeline of client operations.
    public static final FileFormats<HistoryDiagram> HISTORY_FORMATS =
            new FileFormats<>(
                    imageAndTextFormats(
                            history -> new HistoryDrawing(history, PictureColours.LIGHT),
                            HistorySourceExporter::toMermaid,
                            HistorySourceExporter::toPlantUml));

    /// The formats of a state machine. Images highlight the path of a trace.
    public static final FileFormats<MachineWithTracePath> STATE_MACHINE_FORMATS =
            new FileFormats<>(
                    imageAndTextFormats(
                            it -> new StateMachineDrawing(StateDiagram.of(it.machine()), it.path()),
                            it -> StateMachineSource.toMermaid(it.machine()),
                            it -> StateMachineSource.toPlantUml(it.machine())));

    /// A state machine and the path of a trace through it.
    public record MachineWithTracePath(StateMachine machine, TracePath path) {}

    public FileFormats {
        formats = ImmutableList.copyOf(formats);
    }

    private static <T> List<FileFormat<T>> imageAndTextFormats(
            Function<T, Drawing> toDrawing,
            Function<T, String> toMermaid,
            Function<T, String> toPlantUml) {
        return ImmutableList.<FileFormat<T>>builder()
                .addAll(
                        DRAWING_FORMATS.formats.stream()
                                .map(format -> format.adaptedFrom(toDrawing))
                                .toList())
                .add(mermaidFormat(toMermaid.andThen(List::of)))
                .add(plantUmlFormat(toPlantUml))
                .build();
    }

    private static <T> FileFormat<T> mermaidFormat(Function<T, List<String>> toFileTexts) {
        return FileFormat.textFormat(
                "Mermaid", MERMAID_COMMENT_SYNTAX, toFileTexts, "mmd", "mermaid");
    }

    private static <T> FileFormat<T> plantUmlFormat(Function<T, String> toSourceText) {
        return FileFormat.textFormat(
                "PlantUML",
                PLANT_UML_COMMENT_SYNTAX,
                toSourceText.andThen(List::of),
                "puml",
                "plantuml");
    }

    private static List<Drawing> splitIntoPages(
            SequenceLayout layout, DoubleUnaryOperator heightForWidth) {
        return SequenceDrawing.splitIntoPages(layout, heightForWidth.applyAsDouble(layout.width()));
    }

    /// Returns the format that a file name's extension selects.
    public Optional<FileFormat<T>> findForFile(Path file) {
        var fileName = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
        return formats.stream()
                .filter(format ->
                        Iterables.any(
                                format.extensions(),
                                extension -> fileName.endsWith("." + extension)))
                .findFirst();
    }

    /// Returns all supported extensions: `.svg, .png` and so on.
    public String describeExtensions() {
        return formats.stream()
                .flatMap(format -> format.extensions().stream())
                .map(extension -> "." + extension)
                .collect(Collectors.joining(", "));
    }
}
