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
    private List<String> searchableTexts = List.of();

    public StepSearch(List<StepRow> rows, List<GlobalState> states) {
        this.rows = List.copyOf(rows);
        this.states = List.copyOf(states);
    }

    /// The steps in which each of these words occurs: in the action, the host, a packet, or the
    /// name of a field that changes. All of them when there are no words.
    public List<StepRow> matchingSteps(String searchText) {
        var query = searchText.toLowerCase(Locale.ROOT).strip();
        if (query.isEmpty()) {
            return rows;
        }
        if (searchableTexts.isEmpty()) {
            searchableTexts =
                    IntStream.range(0, rows.size()).mapToObj(this::searchableText).toList();
        }
        var searchTerms = query.split("\\s+", -1);
        return rows.stream()
                .filter(row ->
                        Stream.of(searchTerms)
                                .allMatch(searchableTexts.get(row.stateIndex())::contains))
                .toList();
    }

    private String searchableText(int stepIndex) {
        var row = rows.get(stepIndex);
        var text = new StringBuilder().append(row.title()).append(' ').append(row.hostName());
        text.append(' ').append(row.messageDetail());
        if (stepIndex > 0) {
            for (var card :
                    StateCard.cardsFor(
                            Optional.of(states.get(stepIndex - 1)), states.get(stepIndex))) {
                card.fieldDiffs().stream()
                        .filter(field -> field.changeKind() != FieldDiff.ChangeKind.SAME)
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
