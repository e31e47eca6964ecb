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

    /// Earlier versions also kept a time without its unit.
    public SavedCheckArguments {
        var whole = new ArrayList<>(words);
        for (int i = 1; i < whole.size(); i++) {
            if (whole.get(i - 1).equals("--max-time") && whole.get(i).matches("\\d+")) {
                whole.set(i, whole.get(i) + "s");
            }
        }
        words = List.copyOf(whole);
    }

    /// True when both ask for the same, in whatever order.
    public boolean matches(SavedCheckArguments other) {
        return words.getFirst().equals(other.words.getFirst()) && options().equals(other.options());
    }

    private Map<String, List<String>> options() {
        var options = new HashMap<String, List<String>>();
        var values = new ArrayList<String>();
        for (var word : words.subList(1, words.size())) {
            if (word.startsWith("--")) {
                values = new ArrayList<>(options.getOrDefault(word, List.of()));
                options.put(word, values);
            } else {
                values.add(word);
            }
        }
        return options;
    }
}
