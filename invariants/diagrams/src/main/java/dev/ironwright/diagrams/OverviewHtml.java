package dev.ironwright.diagrams;

import dev.ironwright.diagrams.page.Html;
import dev.ironwright.diagrams.picture.OverviewTable;
import dev.ironwright.protocols.Shape;
import dev.ironwright.reports.intervention.HostStatus;
import dev.ironwright.reports.overview.SuspectWording;
import dev.ironwright.reports.overview.TraceOverview;
import dev.ironwright.reports.suspects.Suspect;

import java.util.Locale;

/// Renders the overview of a trace for the exported page.
record OverviewHtml(OverviewTable table) {

    String render() {
        boolean isPreferred = table.overview().rows().size() > TraceOverview.MIN_PREFERRED_STEPS;
        var header = Html.join(table.columns(), it -> Html.element("b", it));
        return "<div id=\"overview\" style=\"--columns: %s\"%s><div class=\"cells\">%s</div>%s</div>"
                .formatted(
                        table.columns().size(),
                        isPreferred ? "" : " hidden",
                        header,
                        Html.join(table.sections(), this::sectionHtml));
    }

    /// Returns the list of suspects, which is visible with either diagram.
    String renderSuspects() {
        return table.subject()
                .suspects()
                .map(it ->
                        "<div id=\"suspects\">%s%s</div>"
                                .formatted(
                                        Html.join(it.ranked(), this::suspectHtml),
                                        Html.element("small", SuspectWording.describeLimits(it))))
                .orElse("");
    }

    private String suspectHtml(Suspect suspect) {
        var row = table.overview().rows().get(suspect.stateIndex());
        return "<p><a href=\"#%1$s\">* Step %1$s, %2$s</a> %3$s</p>"
                .formatted(
                        row.number(),
                        Html.escape(row.title()),
                        Html.escape(SuspectWording.describe(suspect)));
    }

    private String sectionHtml(OverviewTable.Section section) {
        var heading = section.heading().isEmpty() ? "" : Html.element("h4", section.heading());
        var rows = Html.join(section.rows(), this::rowHtml);
        return heading
                + (section.isFolded()
                        ? "<details>"
                                + Html.element("summary", section.summary())
                                + rows
                                + "</details>"
                        : rows);
    }

    private String rowHtml(TraceOverview.Row row) {
        var title = Html.element("b", row.number() + " " + row.title());
        var caption = Html.join(table.captionOf(row), OverviewHtml::detailHtml);
        var cells = Html.join(table.cellsOf(row), OverviewHtml::cellHtml);
        var suspect =
                row.suspect()
                        .map(it -> Html.escape("* " + SuspectWording.describe(it)))
                        .map(it -> "<p class=\"suspect\">" + it + "</p>");
        return "<div class=\"step%s\"><p>%s%s</p>%s<div class=\"cells\">%s</div></div>\n"
                .formatted(row.hasLoss() ? " loss" : "", title, caption, suspect.orElse(""), cells);
    }

    private static String detailHtml(TraceOverview.Detail detail) {
        return detail.isLoss()
                ? Html.element("mark", "! " + detail.text())
                : Html.element("small", detail.text());
    }

    private static String cellHtml(OverviewTable.Cell cell) {
        var content =
                cell.picture()
                        .map(OverviewHtml::shapeHtml)
                        .orElseGet(() -> Html.join(cell.changes(), OverviewHtml::detailHtml));
        var status =
                Html.join(
                        cell.status().labels(),
                        it ->
                                "<i class=\"%s\">%s</i>"
                                        .formatted(it.kind().styleClass(), Html.escape(it.text())));
        boolean isIdle = !cell.isActive() || cell.status().has(HostStatus.Kind.DOWN);
        return "<div>"
                + status
                + (isIdle ? "<div class=\"idle\">" : "<div>")
                + content
                + "</div></div>";
    }

    private static String shapeHtml(Shape shape) {
        var styleClass =
                "shape-"
                        + shape.form().name().toLowerCase(Locale.ROOT)
                        + (shape.filled() ? " filled" : "");
        var style =
                shape.colour()
                        .map(PictureColours.LIGHT.shadesByColour()::get)
                        .map(it ->
                                String.format(
                                        Locale.ROOT,
                                        " style=\"--shape: #%06x\"",
                                        it.strongColour().getRGB() & 0xffffff))
                        .orElse("");
        return "<span class=\"%s\"%s>%s%s</span>"
                .formatted(
                        styleClass,
                        style,
                        Html.escape(shape.label()),
                        Html.join(shape.parts(), OverviewHtml::shapeHtml));
    }
}
