package dev.ironwright.invariants.options;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The arguments of the `check` command that created a checkpoint, stored so that `resume` can
/// reuse them.
///
/// @param words the model, followed by the options and their values
public record SavedCheckArguments(List<String> words) {

    /// Adds the unit to a `--max-time` value that an earlier version saved without one.
    public SavedCheckArguments {
        var normalized = new ArrayList<>(words);
        for (int i = 1; i < normalized.size(); i++) {
            if (normalized.get(i - 1).equals("--max-time") && normalized.get(i).matches("\\d+")) {
                normalized.set(i, normalized.get(i) + "s");
            }
        }
        words = List.copyOf(normalized);
    }

    /// Returns whether both have the same model and options, in any order.
    public boolean matches(SavedCheckArguments other) {
        return words.getFirst().equals(other.words.getFirst()) && options().equals(other.options());
    }

    private Map<String, List<String>> options() {
        var options = new HashMap<String, List<String>>();
        var values = new ArrayList<String>();
        for (var argument : words.subList(1, words.size())) {
            if (argument.startsWith("--")) {
                values = new ArrayList<>(options.getOrDefault(argument, List.of()));
                options.put(argument, values);
            } else {
                values.add(argument);
            }
        }
        return options;
    }
}
