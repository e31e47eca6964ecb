package dev.ironwright.invariants.report;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Labels;

import java.util.List;

/// Formats actions and claims as calls, such as `Propose(value=A)` or `Grant`.
///
/// @param labels selects the arguments to show, omitting the model's bounds
public record Calls(Labels labels) {

    public static Calls of(Instance instance) {
        return new Calls(new Labels(instance.bounds().getClass()));
    }

    /// Returns the record's name, followed by its arguments in parentheses.
    public String text(Object record) {
        var arguments = arguments(record);
        var name = record.getClass().getSimpleName();
        return arguments.isEmpty() ? name : name + "(" + String.join(", ", arguments) + ")";
    }

    /// Returns the arguments in short form: hosts by name only, and no collections.
    public List<String> names(Object record) {
        return labels.arguments(record).stream()
                .filter(each -> !(each.value() instanceof Iterable<?>))
                .map(each ->
                        each.value() instanceof At<?> at
                                ? at.id().toString()
                                : each.name() + "=" + ValueText.of(each.value()))
                .toList();
    }

    /// Returns each argument as `name=value`.
    public List<String> arguments(Object record) {
        return labels.arguments(record).stream()
                .map(each -> each.name() + "=" + ValueText.of(each.value()))
                .toList();
    }
}
