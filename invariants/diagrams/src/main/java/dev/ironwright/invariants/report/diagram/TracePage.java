package dev.ironwright.invariants.report.diagram;

import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import com.google.common.xml.XmlEscapers;

import dev.ironwright.invariants.itf.TraceNote;
import dev.ironwright.invariants.report.Envelope;
import dev.ironwright.invariants.report.Snapshot;
import dev.ironwright.invariants.report.Tree;
import dev.ironwright.invariants.report.ValueText;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Exports a trace as a self-contained HTML page with its steps, notes, diagrams and states.
final class TracePage {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{(\\w+)}}");

    /// The room for the diagram between the steps and the state, on a laptop's screen.
    private static final double DIAGRAM_WIDTH = 760;

    private final Execution execution;
    private final SequenceLayout layout;

    private TracePage(Execution execution) {
        this.execution = execution;
        layout = SequenceLayout.natural(execution.visible(), DIAGRAM_WIDTH);
    }

    static String of(Execution execution) {
        return new TracePage(execution).render();
    }

    /// Fills in the page template in a single pass, so that text from the model is never
    /// treated as a placeholder.
    private String render() {
        var htmlByPlaceholder =
                Map.of(
                        "title",
                        escaped(execution.title()),
                        "about",
                        descriptionHtml(),
                        "steps",
                        stepsHtml(),
                        "diagram",
                        SvgPen.svg(SequenceDrawing.whole(layout)),
                        "states",
                        statesHtml(),
                        "pictures",
                        picturesHtml(),
                        "header",
                        SvgPen.svg(SequenceDrawing.header(layout)),
                        "notes",
                        notesHtml());
        return PLACEHOLDER
                .matcher(template())
                .replaceAll(
                        match -> Matcher.quoteReplacement(htmlByPlaceholder.get(match.group(1))));
    }

    private static String template() {
        try {
            return Resources.toString(
                    Resources.getResource(TracePage.class, "trace-page.html"),
                    StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String descriptionHtml() {
        return execution.about().stream()
                .map(line -> "<p>" + escaped(line) + "</p>\n")
                .collect(Collectors.joining());
    }

    private String stepsHtml() {
        var annotated =
                execution.notes().stream().map(TraceNote::state).collect(Collectors.toSet());
        return execution.sequence().rows().stream()
                .map(row -> stepHtml(row, annotated.contains(row.index())))
                .collect(Collectors.joining());
    }

    /// Returns the HTML list item for a step. Its attributes locate the step in the sequence
    /// diagram.
    private String stepHtml(Sequence.Row row, boolean annotated) {
        var band = layout.bands().get(execution.visible().near(row.index()));
        var host = row.lane() < 0 ? "" : execution.sequence().lanes().get(row.lane()).name();
        return "<li data-x=\"%s\" data-top=\"%s\" data-height=\"%s\"%s><b>%s</b> %s</li>\n"
                .formatted(
                        Math.round(band.box().getCenterX()),
                        Math.round(SequenceLayout.HEADER + band.top()),
                        Math.round(band.bottom() - band.top()),
                        annotated ? " class=\"annotated\"" : "",
                        escaped(host),
                        escaped(row.title()));
    }

    private String notesHtml() {
        var html = new StringBuilder();
        for (var note : execution.notes()) {
            for (var paragraph : Splitter.onPattern("\\R\\s*\\R").split(note.text())) {
                html.append(
                        "<p data-state=\"%s\">%s</p>\n"
                                .formatted(note.state(), escaped(paragraph)));
            }
        }
        return html.toString();
    }

    private String picturesHtml() {
        return execution.pictures().stream()
                .map(picture -> SvgPen.svg(new PictureDrawing(picture, PictureColours.LIGHT)))
                .collect(Collectors.joining());
    }

    private String statesHtml() {
        return IntStream.range(0, execution.states().length())
                .mapToObj(index ->
                        stateHtml(
                                index == 0
                                        ? Optional.empty()
                                        : Optional.of(execution.states().before(index - 1)),
                                execution.states().before(index)))
                .collect(Collectors.joining());
    }

    private static String stateHtml(Optional<Snapshot> before, Snapshot current) {
        var text = new StringBuilder("<section hidden>\n");
        var oldVariables =
                before.map(TracePage::variablesByName).orElseGet(() -> variablesByName(current));
        variablesByName(current)
                .forEach((name, value) ->
                        appendVariableTable(name, oldVariables.get(name), value, text));
        text.append("<h3>network</h3>\n<ul>\n");
        var packets = current.packets();
        var earlierPackets = new ArrayList<>(before.map(Snapshot::packets).orElse(packets));
        for (var packet : packets) {
            var openingTag = earlierPackets.remove(packet) ? "<li>" : "<li class=\"new\">";
            for (var packetGroup : Envelope.letters(List.of(packet))) {
                text.append(openingTag).append(escaped(packetGroup.toString())).append("</li>\n");
            }
        }
        return text.append("</ul>\n</section>\n").toString();
    }

    private static void appendVariableTable(
            String name, @Nullable Tree before, Tree current, StringBuilder text) {
        text.append("<h3>").append(escaped(name)).append("</h3>\n<table>\n");
        Map<String, Tree> oldFields = before == null ? Map.of() : fields(before);
        fields(current)
                .forEach((field, value) ->
                        text.append(fieldRowHtml(field, oldFields.get(field), value)));
        text.append("</table>\n");
    }

    private static String fieldRowHtml(String field, @Nullable Tree before, Tree current) {
        var name = escaped(field);
        var valueHtml = escaped(ValueText.shown(current));
        if (current.equals(before)) {
            return "<tr><th>%s</th><td>%s</td></tr>\n".formatted(name, valueHtml);
        }
        var oldValue =
                before == null ? "" : "<del>%s</del> ".formatted(escaped(ValueText.shown(before)));
        return "<tr class=\"new\"><th>%s</th><td>%s%s</td></tr>\n"
                .formatted(name, oldValue, valueHtml);
    }

    /// Returns each host's state, and the shared, ghost and environment variables, keyed by
    /// display name.
    private static Map<String, Tree> variablesByName(Snapshot state) {
        var variables = new LinkedHashMap<>(state.hosts());
        state.shared().ifPresent(it -> variables.put("shared variables", it));
        state.ghost().ifPresent(it -> variables.put("ghost variables", it));
        state.environment().ifPresent(it -> variables.put("environment", it));
        return variables;
    }

    private static Map<String, Tree> fields(Tree value) {
        return switch (value) {
            case Tree.Fields(var fields, var _) -> fields;
            case Tree.Variant(var tag, Tree.Fields(var fields, var _)) when !fields.isEmpty() -> {
                var fieldsWithTag = new LinkedHashMap<String, Tree>();
                fieldsWithTag.put("", new Tree.Text(tag));
                fieldsWithTag.putAll(fields);
                yield fieldsWithTag;
            }
            default -> Map.of("", value);
        };
    }

    private static String escaped(String text) {
        return XmlEscapers.xmlContentEscaper().escape(text);
    }
}
