package dev.ironwright.reports;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Labels;

import java.util.List;

/// Formats actions and claims as calls, such as `Propose(value=A)` or `Grant`.
///
/// @param argumentLabels selects the arguments to show, omitting the model's bounds
public record CallFormatter(Labels argumentLabels) {

    public static CallFormatter of(Instance instance) {
        return new CallFormatter(new Labels(instance.bounds().getClass()));
    }

    /// Returns the record's name, followed by its arguments in parentheses.
    public String formatCall(Object record) {
        var arguments = formatArguments(record);
        var name = record.getClass().getSimpleName();
        return arguments.isEmpty() ? name : name + "(" + String.join(", ", arguments) + ")";
    }

    /// Returns the arguments in short form: hosts by name only, and no collections.
    public List<String> shortArguments(Object record) {
        return argumentLabels.arguments(record).stream()
                .filter(argument -> !(argument.value() instanceof Iterable<?>))
                .map(argument ->
                        argument.value() instanceof At<?> hostState
                                ? hostState.id().toString()
                                : argument.name() + "=" + ValueText.of(argument.value()))
                .toList();
    }

    /// Returns each argument as `name=value`.
    public List<String> formatArguments(Object record) {
        return argumentLabels.arguments(record).stream()
                .map(argument -> argument.name() + "=" + ValueText.of(argument.value()))
                .toList();
    }
}
