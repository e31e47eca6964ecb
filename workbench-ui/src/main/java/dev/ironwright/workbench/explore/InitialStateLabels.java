package dev.ironwright.workbench.explore;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.workbench.trace.model.Field;
import dev.ironwright.workbench.trace.model.StateCard;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Labels each initial state with its differences from the first one.
final class InitialStateLabels {

    private static final int MAX_LENGTH = 140;

    private InitialStateLabels() {}

    /// Returns one label for each state.
    static List<String> lines(List<GlobalState> states) {
        var lines = new ArrayList<String>();
        for (int i = 0; i < states.size(); i++) {
            lines.add(i == 0 ? "1" : "%d  %s".formatted(i + 1, truncate(difference(states, i))));
        }
        return lines;
    }

    private static String difference(List<GlobalState> states, int index) {
        return StateCard.of(Optional.of(states.getFirst()), states.get(index)).stream()
                .filter(StateCard::changed)
                .map(InitialStateLabels::describeChanges)
                .collect(Collectors.joining(", "));
    }

    private static String describeChanges(StateCard card) {
        return card.fields().stream()
                .filter(field -> field.kind() != Field.Kind.SAME && !field.value().isEmpty())
                .map(field -> (card.name() + "." + field.name() + " = " + field.value()))
                .collect(Collectors.joining(", "));
    }

    private static String truncate(String text) {
        return text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH) + "…";
    }
}
