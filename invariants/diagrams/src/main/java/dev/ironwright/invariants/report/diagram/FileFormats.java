package dev.ironwright.invariants.report.diagram;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;

import dev.ironwright.invariants.report.machine.StateMachine;
import dev.ironwright.invariants.report.machine.TracePath;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The export formats available for one type of content.
public record FileFormats<T>(List<FileFormat<T>> all) {

    private static final String MERMAID = "%%%% %s";
    private static final String PLANT_UML = "' %s";

    private static final FileFormat<Drawing> SVG =
            FileFormat.text("SVG image", "<!-- %s -->", it -> List.of(SvgPen.svg(it)), "svg");
    private static final FileFormat<List<Drawing>> PNG =
            new FileFormat<>("PNG image", PngFile::of, List.of("png"));
    private static final FileFormat<List<Drawing>> PDF =
            new FileFormat<>("PDF", PdfFile::of, List.of("pdf"));

    /// The formats of a drawing.
    public static final FileFormats<Drawing> DRAWING =
            new FileFormats<>(List.of(SVG, PNG.of(List::of), PDF.of(List::of)));

    /// The formats of a trace: an interactive page, or its sequence diagram.
    public static final FileFormats<Execution> EXECUTION =
            new FileFormats<>(
                    List.of(
                            FileFormat.text(
                                    "HTML page",
                                    "<!-- %s -->",
                                    it -> List.of(TracePage.of(it)),
                                    "html",
                                    "htm"),
                            SVG.of(it -> SequenceDrawing.whole(it.layout())),
                            PNG.of(it -> pages(it.layout(), PngFile::pageHeight)),
                            PDF.of(it -> pages(it.layout(), PdfFile::pageHeight)),
                            mermaid(it -> DiagramText.mermaid(it.visible())),
                            plantUml(it -> DiagramText.plantUml(it.visible()))));

    /// The formats of a timeline of client operations.
    public static final FileFormats<HistoryDiagram> HISTORY =
            new FileFormats<>(
                    imageAndTextFormats(
                            history -> new HistoryDrawing(history, PictureColours.LIGHT),
                            HistoryText::mermaid,
                            HistoryText::plantUml));

    /// The formats of a state machine. Images highlight the path of a trace.
    public static final FileFormats<WalkedMachine> MACHINE =
            new FileFormats<>(
                    imageAndTextFormats(
                            it -> new StateDrawing(StateDiagram.of(it.machine()), it.path()),
                            it -> StateMachineSource.mermaid(it.machine()),
                            it -> StateMachineSource.plantUml(it.machine())));

    /// A state machine and the path of a trace through it.
    public record WalkedMachine(StateMachine machine, TracePath path) {}

    public FileFormats {
        all = ImmutableList.copyOf(all);
    }

    private static <T> List<FileFormat<T>> imageAndTextFormats(
            Function<T, Drawing> drawing,
            Function<T, String> mermaid,
            Function<T, String> plantUml) {
        return ImmutableList.<FileFormat<T>>builder()
                .addAll(DRAWING.all.stream().map(format -> format.of(drawing)).toList())
                .add(mermaid(mermaid.andThen(List::of)))
                .add(plantUml(plantUml))
                .build();
    }

    private static <T> FileFormat<T> mermaid(Function<T, List<String>> files) {
        return FileFormat.text("Mermaid", MERMAID, files, "mmd", "mermaid");
    }

    private static <T> FileFormat<T> plantUml(Function<T, String> text) {
        return FileFormat.text("PlantUML", PLANT_UML, text.andThen(List::of), "puml", "plantuml");
    }

    private static List<Drawing> pages(SequenceLayout layout, DoubleUnaryOperator heightForWidth) {
        return SequenceDrawing.pages(layout, heightForWidth.applyAsDouble(layout.width()));
    }

    /// Returns the format that a file name's extension selects.
    public Optional<FileFormat<T>> of(Path file) {
        var name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
        return all.stream()
                .filter(format ->
                        Iterables.any(format.endings(), ending -> name.endsWith("." + ending)))
                .findFirst();
    }

    /// Returns all supported extensions: `.svg, .png` and so on.
    public String allEndings() {
        return all.stream()
                .flatMap(format -> format.endings().stream())
                .map(ending -> "." + ending)
                .collect(Collectors.joining(", "));
    }
}
