package dev.ironwright.diagrams;

import com.google.common.base.Splitter;

import dev.ironwright.diagrams.page.EmbeddedScenario;
import dev.ironwright.diagrams.page.Html;
import dev.ironwright.diagrams.page.ModelPage;
import dev.ironwright.diagrams.page.StepCodeHtml;
import dev.ironwright.diagrams.picture.OverviewTable;
import dev.ironwright.diagrams.picture.Strip;
import dev.ironwright.reports.LocalPaths;
import dev.ironwright.reports.PacketEnvelope;
import dev.ironwright.reports.StateSnapshot;
import dev.ironwright.reports.TextFormat;
import dev.ironwright.reports.ValueText;
import dev.ironwright.reports.ValueTree;
import dev.ironwright.reports.document.ModelSummary;
import dev.ironwright.reports.itf.TraceNote;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Exports a trace as a self-contained HTML page with its strip, steps, notes, diagrams and states.
/// The same parts of each branch are in a template.
final class TraceHtmlExporter {

    /// The room for the diagram between the steps and the code, on a laptop's screen.
    private static final double DIAGRAM_WIDTH = 540;

    private static final double STRIP_WIDTH = 1200;
    private static final int MAX_INLINE_FIELDS = 3;

    private final ExportableTrace exportableTrace;
    private final SequenceLayout layout;

    private TraceHtmlExporter(ExportableTrace exportableTrace) {
        this.exportableTrace = exportableTrace;
        layout = SequenceLayout.atNaturalWidth(exportableTrace.visibleSequence(), DIAGRAM_WIDTH);
    }

    static String renderHtml(ExportableTrace exportableTrace) {
        return new TraceHtmlExporter(exportableTrace).render();
    }

    private String render() {
        var summary = exportableTrace.summary().map(Supplier::get);
        var scenario = exportableTrace.scenario().map(Supplier::get);
        var branches =
                scenario.map(it -> it.branchesBeside(exportableTrace.subject()))
                        .orElse(new PageScenario.Branches(List.of(), 0));
        var htmlByPlaceholder =
                Map.of(
                        "about", descriptionHtml(),
                        "choice", choiceHtml(branches),
                        "viewer", viewerHtml(summary),
                        "branches", Html.join(branches.shown(), TraceHtmlExporter::branchHtml));
        return ModelPage.render(
                exportableTrace.title(),
                Html.fill("trace.html", htmlByPlaceholder),
                scenario.map(it -> EmbeddedScenario.render(it.scenario(), it.file())),
                summary);
    }

    private String choiceHtml(PageScenario.Branches branches) {
        if (branches.shown().isEmpty() && branches.omittedCount() == 0) {
            return "";
        }
        var stateCount =
                TextFormat.formatCount(exportableTrace.subject().trace().length(), "state");
        return "<label>Branch <select id=\"branch\">\n"
                + Html.element("option", "Main path (" + stateCount + ")")
                + Html.join(branches.shown(), it -> Html.element("option", it.title()))
                + (branches.omittedCount() == 0
                        ? ""
                        : "<option disabled>%s more: open this page in Ironwright</option>\n"
                                .formatted(branches.omittedCount()))
                + "</select></label>\n";
    }

    /// Returns the verdicts and the viewer of a branch, which replace the main ones on request.
    private static String branchHtml(ExportableTrace branch) {
        var summary = branch.summary().map(Supplier::get);
        return "<template><div id=\"verdicts\">%s</div>%s</template>\n"
                .formatted(
                        ModelPage.verdictsHtml(summary),
                        new TraceHtmlExporter(branch).viewerHtml(summary));
    }

    private String viewerHtml(Optional<ModelSummary> summary) {
        var overview =
                new OverviewHtml(OverviewTable.of(exportableTrace.subject(), Optional.empty()));
        return Html.fill(
                "viewer.html",
                Map.of(
                        "strip",
                        stripHtml(),
                        "code",
                        summary.map(StepCodeHtml::render).orElse(""),
                        "overview",
                        overview.render(),
                        "suspects",
                        overview.renderSuspects(),
                        "steps",
                        stepsHtml(),
                        "diagram",
                        SvgPen.renderSvg(SequenceDrawing.ofWholeDiagram(layout)),
                        "states",
                        statesHtml(),
                        "pictures",
                        picturesHtml(),
                        "header",
                        SvgPen.renderSvg(SequenceDrawing.ofHeaderOnly(layout)),
                        "notes",
                        notesHtml()));
    }

    /// Returns the strip. Its attributes are the edges of its states, as fractions of its width.
    private String stripHtml() {
        var strip = Strip.of(exportableTrace.subject());
        var drawing = new StripDrawing(strip, STRIP_WIDTH, PictureColours.LIGHT);
        return """
        <div id="strip"%s><div role="slider" tabindex="0" aria-label="State" aria-valuemin="1" \
        aria-valuemax="%s" data-left="%s" data-right="%s">%s<div id="cursor"></div></div></div>
        """
                .formatted(
                        strip.isBlank() ? " hidden" : "",
                        strip.stateCount(),
                        drawing.leftOf(0) / STRIP_WIDTH,
                        drawing.leftOf(strip.stateCount()) / STRIP_WIDTH,
                        SvgPen.renderSvg(drawing));
    }

    private String descriptionHtml() {
        return exportableTrace.descriptionLines().stream()
                .map(LocalPaths::removeFromCommands)
                .map(line -> "<p>" + Html.escape(line) + "</p>\n")
                .collect(Collectors.joining());
    }

    private String stepsHtml() {
        var annotatedStates =
                exportableTrace.notes().stream()
                        .map(TraceNote::stateIndex)
                        .collect(Collectors.toSet());
        return exportableTrace.fullSequence().rows().stream()
                .map(row -> stepHtml(row, annotatedStates.contains(row.index())))
                .collect(Collectors.joining());
    }

    /// Returns the HTML list item for a step. Its attributes locate the step in the sequence
    /// diagram.
    private String stepHtml(SequenceDiagram.DiagramRow row, boolean hasNote) {
        var rowLayout =
                layout.rowLayouts()
                        .get(exportableTrace.visibleSequence().nearestRowOfStep(row.index()));
        var hostName =
                row.laneIndex() < 0
                        ? ""
                        : exportableTrace.fullSequence().lanes().get(row.laneIndex()).name();
        return "<li data-x=\"%s\" data-top=\"%s\" data-height=\"%s\"%s><b>%s</b> %s</li>\n"
                .formatted(
                        Math.round(rowLayout.titleBounds().getCenterX()),
                        Math.round(SequenceLayout.HEADER_HEIGHT + rowLayout.topY()),
                        Math.round(rowLayout.bottomY() - rowLayout.topY()),
                        hasNote ? " class=\"annotated\"" : "",
                        Html.escape(hostName),
                        Html.escape(row.title())
                                + exportableTrace.fullSequence().events().notes().stream()
                                        .filter(note -> note.rowIndex() == row.index())
                                        .map(note -> "<br><i>" + Html.escape(note.text()) + "</i>")
                                        .collect(Collectors.joining()));
    }

    private String notesHtml() {
        var html = new StringBuilder();
        for (var note : exportableTrace.notes()) {
            for (var paragraph :
                    Splitter.onPattern("\\R\\s*\\R")
                            .split(LocalPaths.removeFromCommands(note.text()))) {
                html.append(
                        "<p data-state=\"%s\">%s</p>\n"
                                .formatted(note.stateIndex(), Html.escape(paragraph)));
            }
        }
        return html.toString();
    }

    private String picturesHtml() {
        return exportableTrace.pictures().stream()
                        .map(picture ->
                                SvgPen.renderSvg(new PictureDrawing(picture, PictureColours.LIGHT)))
                        .collect(Collectors.joining())
                + IntStream.range(0, exportableTrace.pictures().size())
                        .mapToObj(this::faultsHtml)
                        .collect(Collectors.joining());
    }

    /// Names the faults below a model's picture, which draws a stopped host like a working one.
    private String faultsHtml(int stateIndex) {
        var subject = exportableTrace.subject();
        var faults = new ArrayList<String>();
        for (var host : subject.instance().hosts()) {
            subject.statusOf(host, stateIndex).faults().stream()
                    .findFirst()
                    .ifPresent(it -> faults.add(host + ": " + it.text()));
        }
        return Html.element("p", String.join("; ", faults));
    }

    private String statesHtml() {
        return IntStream.range(0, exportableTrace.traceTree().stateCount())
                .mapToObj(stateIndex ->
                        stateHtml(
                                stateIndex == 0
                                        ? Optional.empty()
                                        : Optional.of(
                                                exportableTrace
                                                        .traceTree()
                                                        .stateBeforeStep(stateIndex - 1)),
                                exportableTrace.traceTree().stateBeforeStep(stateIndex)))
                .collect(Collectors.joining());
    }

    private static String stateHtml(
            Optional<StateSnapshot> previousState, StateSnapshot currentState) {
        var html = new StringBuilder("<section hidden>\n");
        var oldVariables =
                previousState
                        .map(TraceHtmlExporter::variablesByName)
                        .orElseGet(() -> variablesByName(currentState));
        variablesByName(currentState)
                .forEach((name, value) ->
                        appendVariableTable(name, oldVariables.get(name), value, html));
        html.append("<h3>network</h3>\n<ul>\n");
        var packets = currentState.packetsInFlight();
        var earlierPackets =
                new ArrayList<>(previousState.map(StateSnapshot::packetsInFlight).orElse(packets));
        for (var packet : packets) {
            var openingTag = earlierPackets.remove(packet) ? "<li>" : "<li class=\"new\">";
            for (var packetGroup : PacketEnvelope.groupBySourceAndMessage(List.of(packet))) {
                html.append(openingTag)
                        .append(Html.escape(packetGroup.toString()))
                        .append("</li>\n");
            }
        }
        return html.append("</ul>\n</section>\n").toString();
    }

    private static void appendVariableTable(
            String name,
            @Nullable ValueTree previousValue,
            ValueTree currentValue,
            StringBuilder html) {
        html.append("<h3>").append(Html.escape(name)).append("</h3>\n<table>\n");
        Map<String, ValueTree> oldFields =
                previousValue == null ? Map.of() : fieldsOf(previousValue);
        fieldsOf(currentValue)
                .forEach((fieldName, value) ->
                        html.append(fieldRowHtml(fieldName, oldFields.get(fieldName), value)));
        html.append("</table>\n");
    }

    private static String fieldRowHtml(
            String fieldName, @Nullable ValueTree previousValue, ValueTree currentValue) {
        var fieldNameHtml = Html.escape(fieldName);
        var valueHtml = Html.escape(ValueText.format(currentValue));
        if (currentValue.equals(previousValue)) {
            return "<tr><th>%s</th><td>%s</td></tr>\n".formatted(fieldNameHtml, valueHtml);
        }
        var oldValueHtml =
                previousValue == null
                        ? ""
                        : "<del>%s</del> ".formatted(Html.escape(ValueText.format(previousValue)));
        return "<tr class=\"new\"><th>%s</th><td>%s%s</td></tr>\n"
                .formatted(fieldNameHtml, oldValueHtml, valueHtml);
    }

    /// Returns the parts of a state, keyed by display name: each host's state, the shared
    /// variables, the ghost variables, and the state of the faults and clocks.
    private static Map<String, ValueTree> variablesByName(StateSnapshot state) {
        var variables = new LinkedHashMap<>(state.statesByHost());
        state.sharedVariables().ifPresent(it -> variables.put("shared variables", it));
        state.ghostVariables().ifPresent(it -> variables.put("ghost variables", it));
        state.environment().ifPresent(it -> variables.put("environment", it));
        return variables;
    }

    /// Gives each field of a large nested record its own row, so that a change stands out.
    private static Map<String, ValueTree> flatten(Map<String, ValueTree> fields) {
        var rows = new LinkedHashMap<String, ValueTree>();
        fields.forEach((name, value) -> {
            if (value instanceof ValueTree.RecordFields(var inner, var _)
                    && inner.size() > MAX_INLINE_FIELDS) {
                flatten(inner).forEach((innerName, it) -> rows.put(name + "." + innerName, it));
            } else {
                rows.put(name, value);
            }
        });
        return rows;
    }

    private static Map<String, ValueTree> fieldsOf(ValueTree value) {
        return switch (value) {
            case ValueTree.RecordFields(var fields, var _) -> flatten(fields);
            case ValueTree.Variant(var variantName, ValueTree.RecordFields(var fields, var _))
                    when !fields.isEmpty() -> {
                var fieldsWithTag = new LinkedHashMap<String, ValueTree>();
                fieldsWithTag.put("", new ValueTree.Text(variantName));
                fieldsWithTag.putAll(fields);
                yield fieldsWithTag;
            }
            default -> Map.of("", value);
        };
    }
}
