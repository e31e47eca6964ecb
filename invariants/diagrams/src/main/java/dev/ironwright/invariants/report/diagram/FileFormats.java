package dev.ironwright.invariants.report.diagram;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;

import dev.ironwright.invariants.report.machine.StateMachine;
import dev.ironwright.invariants.report.machine.TracePath;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The export formats available for one type of content.
public record FileFormats<T>(List<FileFormat<T>> all) {

    private static final String MERMAID = "%%%% %s";
    private static final String PLANT_UML = "' %s";

    /// Those of a drawing.
    public static final FileFormats<Drawing> DRAWING =
            new FileFormats<>(
                    List.of(
                            FileFormat.text("SVG image", "<!-- %s -->", SvgPen::svg, "svg"),
                            new FileFormat<>("PNG image", PngFile::of, List.of("png")),
                            new FileFormat<>("PDF", PdfFile::of, List.of("pdf"))));

    /// Those of an execution: the sequence diagram, or a page that a browser shows and that needs nothing
    /// else, where arrow keys walk through the steps.
    public static final FileFormats<Execution> EXECUTION =
            new FileFormats<>(
                    ImmutableList.<FileFormat<Execution>>builder()
                            .add(
                                    FileFormat.text(
                                            "HTML page",
                                            "<!-- %s -->",
                                            TracePage::of,
                                            "html",
                                            "htm"))
                            .addAll(
                                    drawn(
                                            execution -> new SequenceDrawing(execution.sequence()),
                                            execution -> DiagramText.mermaid(execution.sequence()),
                                            execution ->
                                                    DiagramText.plantUml(execution.sequence())))
                            .build());

    /// Those of the operations of clients.
    public static final FileFormats<HistoryDiagram> HISTORY =
            new FileFormats<>(
                    drawn(
                            history -> new HistoryDrawing(history, PictureColours.LIGHT),
                            HistoryText::mermaid,
                            HistoryText::plantUml));

    /// Those of a state machine; its pictures have the way of an execution.
    public static final FileFormats<WalkedMachine> MACHINE =
            new FileFormats<>(
                    drawn(
                            it -> new StateDrawing(StateDiagram.of(it.machine()), it.path()),
                            it -> StateText.mermaid(it.machine()),
                            it -> StateText.plantUml(it.machine())));

    /// A state machine and the path of a trace through it.
    public record WalkedMachine(StateMachine machine, TracePath path) {}

    public FileFormats {
        all = ImmutableList.copyOf(all);
    }

    private static <T> List<FileFormat<T>> drawn(
            Function<T, Drawing> drawing,
            Function<T, String> mermaid,
            Function<T, String> plantUml) {
        return ImmutableList.<FileFormat<T>>builder()
                .addAll(DRAWING.all.stream().map(format -> format.of(drawing)).toList())
                .add(FileFormat.text("Mermaid", MERMAID, mermaid, "mmd", "mermaid"))
                .add(FileFormat.text("PlantUML", PLANT_UML, plantUml, "puml", "plantuml"))
                .build();
    }

    /// The one that a name says.
    public Optional<FileFormat<T>> of(Path file) {
        var name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
        return all.stream()
                .filter(format ->
                        Iterables.any(format.endings(), ending -> name.endsWith("." + ending)))
                .findFirst();
    }

    /// How the names of all of them end: `.svg, .png` and so on.
    public String allEndings() {
        return all.stream()
                .flatMap(format -> format.endings().stream())
                .map(ending -> "." + ending)
                .collect(Collectors.joining(", "));
    }
}
