package dev.ironwright.diagrams.picture;

import com.google.common.collect.Lists;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Shape;
import dev.ironwright.reports.intervention.HostStatus;
import dev.ironwright.reports.overview.TraceOverview;
import dev.ironwright.reports.overview.TraceOverview.Detail;
import dev.ironwright.reports.overview.TraceOverview.Row;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// An overview as a table, with a column for each host and one for any shared variables. A cell is
/// the model's picture of the host, or else the fields that the step changed.
///
/// @param pictures for each state, the pictures by column
public record OverviewTable(
        TraceOverview.Subject subject,
        TraceOverview overview,
        List<String> columns,
        List<Map<String, Shape>> pictures) {

    /// Longer runs of folded steps are divided, so that expanding one stays fast.
    private static final int MAX_FOLD_SIZE = 100;

    private static final int MAX_TITLES = 8;

    /// A column's state after a step.
    ///
    /// @param changes the step's changes, if there is no picture
    /// @param isActive whether the column's owner took the step or was changed by it
    public record Cell(
            HostStatus status, Optional<Shape> picture, List<Detail> changes, boolean isActive) {}

    /// A key step, or consecutive steps between two key steps.
    ///
    /// @param heading the group that begins here, or the empty string
    public record Section(String heading, List<Row> rows) {
        public boolean isFolded() {
            return !rows.getFirst().isKey();
        }

        /// Returns a text such as `5–6  server0 Timeout, server1 OnVote`.
        public String summary() {
            var range =
                    rows.getFirst().number()
                            + (rows.size() > 1 ? "–" + rows.getLast().number() : "");
            if (rows.size() > 1 && rows.stream().allMatch(Row::isTick)) {
                return range + "  " + rows.size() + " ticks";
            }
            var titles = rows.stream().map(Row::title).limit(MAX_TITLES).toList();
            return range
                    + "  "
                    + String.join(", ", titles)
                    + (rows.size() > MAX_TITLES ? ", …" : "");
        }
    }

    /// Creates the table of a trace. Runs model code.
    public static OverviewTable of(TraceOverview.Subject subject, Optional<String> groupField) {
        var columns = new ArrayList<String>();
        subject.instance().hosts().forEach(host -> columns.add(host.toString()));
        if (subject.trace().initial().shared().isPresent()) {
            columns.add(TraceOverview.SHARED);
        }
        var pictures =
                StatePictures.drawHosts(subject.instance(), subject.trace().states()).stream()
                        .map(OverviewTable::byColumn)
                        .toList();
        return new OverviewTable(
                subject, TraceOverview.of(subject, groupField), List.copyOf(columns), pictures);
    }

    private static Map<String, Shape> byColumn(Map<HostId, Shape> shapes) {
        return shapes.entrySet().stream()
                .filter(it -> it.getValue().form() != Shape.Form.NOTHING)
                .collect(Collectors.toMap(it -> it.getKey().toString(), Map.Entry::getValue));
    }

    public List<Cell> cellsOf(Row row) {
        var cells = new ArrayList<Cell>();
        var hosts = subject.instance().hosts();
        for (var column : columns) {
            int index = cells.size();
            var status =
                    index < hosts.size()
                            ? subject.statusOf(hosts.get(index), row.stateIndex())
                            : HostStatus.NONE;
            var picture = Optional.ofNullable(pictures.get(row.stateIndex()).get(column));
            var changes = row.details().stream().filter(it -> it.owner().equals(column)).toList();
            boolean isActive =
                    row.stateIndex() == 0 || row.host().equals(column) || !changes.isEmpty();
            cells.add(
                    new Cell(status, picture, picture.isPresent() ? List.of() : changes, isActive));
        }
        return cells;
    }

    /// Returns the details that none of the row's cells lists. A folded step also names its
    /// group, because only key steps determine the headings.
    public List<Detail> captionOf(Row row) {
        var drawn = pictures.get(row.stateIndex()).keySet();
        var caption = new ArrayList<Detail>();
        if (!row.isKey() && !row.group().isEmpty()) {
            caption.add(new Detail("", "in " + row.group(), false));
        }
        row.details().stream()
                .filter(it -> it.owner().isEmpty() || drawn.contains(it.owner()))
                .forEach(caption::add);
        return caption;
    }

    /// Returns all rows in order. Folded steps that lead up to a key step share its heading.
    public List<Section> sections() {
        var sections = new ArrayList<Section>();
        var rows = overview.rows();
        var group = "";
        int next = 0;
        for (var key : overview.keyRows()) {
            int groupStart = key.stateIndex();
            boolean isNewGroup = !key.group().equals(group);
            while (isNewGroup
                    && groupStart > next
                    && rows.get(groupStart - 1).group().equals(key.group())) {
                groupStart--;
            }
            addFolds(sections, rows.subList(next, groupStart));
            int first = sections.size();
            addFolds(sections, rows.subList(groupStart, key.stateIndex()));
            sections.add(new Section("", List.of(key)));
            if (isNewGroup) {
                sections.set(first, new Section(key.group(), sections.get(first).rows()));
            }
            group = key.group();
            next = key.stateIndex() + 1;
        }
        addFolds(sections, rows.subList(next, rows.size()));
        return sections;
    }

    private static void addFolds(List<Section> sections, List<Row> rows) {
        Lists.partition(rows, MAX_FOLD_SIZE).forEach(it -> sections.add(new Section("", it)));
    }
}
