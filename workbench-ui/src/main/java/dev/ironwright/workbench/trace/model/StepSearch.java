package dev.ironwright.workbench.trace.model;

import dev.ironwright.explorer.GlobalState;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Filters a trace's steps by action, host, message or changed field.
public final class StepSearch {

    private final List<StepRow> rows;
    private final List<GlobalState> states;

    /// The searchable text of each step, computed on the first search.
    private List<String> texts = List.of();

    public StepSearch(List<StepRow> rows, List<GlobalState> states) {
        this.rows = List.copyOf(rows);
        this.states = List.copyOf(states);
    }

    /// The steps in which each of these words occurs: in the action, the host, a packet, or the name of a
    /// field that changes. All of them when there are no words.
    public List<StepRow> matching(String searchText) {
        var query = searchText.toLowerCase(Locale.ROOT).strip();
        if (query.isEmpty()) {
            return rows;
        }
        if (texts.isEmpty()) {
            texts = IntStream.range(0, rows.size()).mapToObj(this::text).toList();
        }
        var terms = query.split("\\s+", -1);
        return rows.stream()
                .filter(row -> Stream.of(terms).allMatch(texts.get(row.index())::contains))
                .toList();
    }

    private String text(int index) {
        var row = rows.get(index);
        var text = new StringBuilder().append(row.title()).append(' ').append(row.host());
        text.append(' ').append(row.detail());
        if (index > 0) {
            for (var card : StateCard.of(Optional.of(states.get(index - 1)), states.get(index))) {
                card.fields().stream()
                        .filter(field -> field.kind() != Field.Kind.SAME)
                        .forEach(field ->
                                text.append(' ')
                                        .append(card.name())
                                        .append('.')
                                        .append(field.name()));
            }
        }
        return text.toString().toLowerCase(Locale.ROOT);
    }
}
