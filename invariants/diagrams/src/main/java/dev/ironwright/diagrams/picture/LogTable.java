package dev.ironwright.diagrams.picture;

import com.google.common.collect.Lists;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Shape;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.reports.ValueText;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The logs of all hosts in one state, to be aligned by index.
///
/// In a host's picture, the log is a line that is a row of the text `log` and boxes, or the text
/// `log empty`. If the host has a list named `log`, a row with one box for each entry also counts.
/// A host without a picture shows that list itself. Entries are numbered from 1, unless their
/// labels begin with an index, as in `7: RED`.
///
/// @param logs the entries of each host that has a log
public record LogTable(Map<HostId, List<Entry>> logs) {
    public static final LogTable EMPTY = new LogTable(Map.of());

    /// With more hosts, the rows of the strip are too thin for text, and logs stay in the cards.
    public static final int MAX_HOSTS = 10;

    private static final int MAX_DESCRIBED_ENTRIES = 30;
    private static final String LOG = "log";
    private static final Set<String> EMPTY_LOG_LABELS = Set.of("log empty", "empty log");
    private static final Pattern INDEXED_LABEL = Pattern.compile("(?s)(\\d{1,18}): (.+)");

    /// An entry of a log.
    ///
    /// @param text the shape's label without the index
    public record Entry(long index, String text, Shape shape) {}

    /// Returns the table of each state. Runs the model's pictures now, and builds a table on access.
    public static List<LogTable> ofStates(Instance instance, List<GlobalState> states) {
        var pictures = StatePictures.drawHosts(instance, states);
        var indexes = IntStream.range(0, states.size()).boxed().toList();
        return Lists.transform(indexes, i -> of(states.get(i), pictures.get(i)));
    }

    private static LogTable of(GlobalState state, Map<HostId, Shape> pictures) {
        if (state.hosts().size() > MAX_HOSTS) {
            return EMPTY;
        }
        var logs = new LinkedHashMap<HostId, List<Entry>>();
        for (var host : state.hosts()) {
            var picture = pictures.get(host.id());
            var boxes =
                    picture == null
                            ? logField(host).map(LogTable::drawEntries)
                            : findLog(host, picture).map(LogTable::boxesIn);
            boxes.ifPresent(it -> logs.put(host.id(), entriesOf(it)));
        }
        return new LogTable(logs);
    }

    private static List<Shape> drawEntries(List<?> log) {
        return log.stream().map(it -> Shape.of(Shape.Form.BOX, describe(it), List.of())).toList();
    }

    /// Omits the names of a record's fields, which would be the same in every cell.
    private static String describe(Object entry) {
        var values = RoleFields.fieldsOf(entry).values();
        return values.isEmpty() || entry.getClass().getInterfaces().length > 0
                ? ValueText.of(entry)
                : values.stream().map(ValueText::of).collect(Collectors.joining(" "));
    }

    private static List<Entry> entriesOf(List<Shape> boxes) {
        var entries = new ArrayList<Entry>();
        for (var box : boxes) {
            var label = INDEXED_LABEL.matcher(box.label());
            entries.add(
                    label.matches()
                            ? new Entry(Long.parseLong(label.group(1)), label.group(2), box)
                            : new Entry(entries.size() + 1L, box.label(), box));
        }
        return entries;
    }

    private static Optional<List<?>> logField(At<?> host) {
        return RoleFields.fieldsOf(host.state()).get(LOG) instanceof List<?> log
                ? Optional.of(log)
                : Optional.empty();
    }

    private static List<Shape> linesOf(Shape picture) {
        return picture.form() == Shape.Form.COLUMN
                ? picture.parts().stream().flatMap(it -> linesOf(it).stream()).toList()
                : List.of(picture);
    }

    private static Optional<Shape> findLog(At<?> host, Shape picture) {
        int entryCount = logField(host).map(List::size).orElse(0);
        // A nested row may belong to a heading of its own, which must not be left behind.
        var ownLines = picture.form() == Shape.Form.COLUMN ? picture.parts() : List.of(picture);
        return linesOf(picture).stream()
                .filter(LogTable::isLabelledLog)
                .findFirst()
                .or(() ->
                        ownLines.stream()
                                .filter(it -> it.form() == Shape.Form.ROW && entryCount > 0)
                                .filter(it -> it.parts().size() == entryCount)
                                .filter(it -> boxesIn(it).size() == entryCount)
                                .findFirst());
    }

    static boolean isLabelledLog(Shape shape) {
        return shape.form() == Shape.Form.ROW
                ? !shape.parts().isEmpty() && shape.parts().getFirst().label().equals(LOG)
                : shape.form() == Shape.Form.TEXT && EMPTY_LOG_LABELS.contains(shape.label());
    }

    private static List<Shape> boxesIn(Shape row) {
        return Values.filter(row.parts(), it -> it.form() == Shape.Form.BOX);
    }

    /// Returns a host's picture without the log that the table shows.
    public static Shape withoutLog(GlobalState state, At<?> host, Shape picture) {
        return findLog(host, picture)
                .filter(_ -> state.hosts().size() <= MAX_HOSTS)
                .map(log -> without(log, picture))
                .orElse(picture);
    }

    private static Shape without(Shape log, Shape shape) {
        if (shape.equals(log)) {
            return Shape.of(Shape.Form.NOTHING, "", List.of());
        }
        var parts = new ArrayList<>(shape.parts());
        if (!parts.remove(log)) {
            parts.replaceAll(it -> it.form() == Shape.Form.COLUMN ? without(log, it) : it);
        }
        return new Shape(
                shape.form(), shape.label(), parts, shape.colour(), shape.filled(), shape.place());
    }

    /// Returns true if the table shows this field of a host that has no picture.
    public static boolean showsField(GlobalState state, At<?> host, String fieldName) {
        return fieldName.equals(LOG)
                && state.hosts().size() <= MAX_HOSTS
                && logField(host).isPresent();
    }

    /// Returns the indexes at which any host has an entry, in order.
    public List<Long> indexes() {
        return logs.values().stream()
                .flatMap(List::stream)
                .map(Entry::index)
                .distinct()
                .sorted()
                .toList();
    }

    /// Returns a text such as `log 1: RED, 2: BLUE`, or an empty string for a host without a log.
    public String describe(HostId host) {
        var entries = logs.get(host);
        if (entries == null) {
            return "";
        }
        int omittedCount = Math.max(0, entries.size() - MAX_DESCRIBED_ENTRIES);
        return entries.isEmpty()
                ? "log empty"
                : entries.stream()
                        .skip(omittedCount)
                        .map(it -> it.index + ": " + it.text)
                        .collect(
                                Collectors.joining(
                                        ", ", omittedCount > 0 ? "log …, " : "log ", ""));
    }
}
