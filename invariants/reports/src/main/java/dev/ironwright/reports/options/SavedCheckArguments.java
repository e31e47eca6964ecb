package dev.ironwright.reports.options;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The arguments of the `check` command that created a checkpoint, stored so that `resume` can
/// reuse them.
///
/// @param arguments the model, followed by the options and their values
public record SavedCheckArguments(List<String> arguments) {

    /// Adds the unit to a `--max-time` value that an earlier version saved without one.
    public SavedCheckArguments {
        var normalizedArguments = new ArrayList<>(arguments);
        for (int i = 1; i < normalizedArguments.size(); i++) {
            if (normalizedArguments.get(i - 1).equals("--max-time")
                    && normalizedArguments.get(i).matches("\\d+")) {
                normalizedArguments.set(i, normalizedArguments.get(i) + "s");
            }
        }
        arguments = List.copyOf(normalizedArguments);
    }

    /// Returns whether both have the same model and options, in any order.
    public boolean matches(SavedCheckArguments otherArguments) {
        return arguments.getFirst().equals(otherArguments.arguments.getFirst())
                && valuesByOption().equals(otherArguments.valuesByOption());
    }

    private Map<String, List<String>> valuesByOption() {
        var valuesByOption = new HashMap<String, List<String>>();
        var optionValues = new ArrayList<String>();
        for (var argument : arguments.subList(1, arguments.size())) {
            if (argument.startsWith("--")) {
                optionValues = new ArrayList<>(valuesByOption.getOrDefault(argument, List.of()));
                valuesByOption.put(argument, optionValues);
            } else {
                optionValues.add(argument);
            }
        }
        return valuesByOption;
    }
}
