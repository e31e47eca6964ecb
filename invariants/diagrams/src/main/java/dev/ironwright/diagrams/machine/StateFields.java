package dev.ironwright.diagrams.machine;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.reports.ValueText;
import dev.ironwright.reports.ValueTree;
import dev.ironwright.reports.ValueTrees;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Flattens a state into a map from field paths, such as `replica.ballot`, to values.
final class StateFields {

    /// The pseudo-field that holds a record's class if its type has several cases.
    static final String VARIANT_FIELD_NAME = "kind";

    /// The pseudo-field that holds a state that is not a record.
    private static final String SCALAR_FIELD_NAME = "value";

    private StateFields() {}

    static Map<String, ValueTree> flatten(Object state) {
        var valuesByPath = new LinkedHashMap<String, ValueTree>();
        if (state instanceof GlobalState globalState) {
            globalState
                    .hosts()
                    .forEach(host ->
                            valuesByPath.put(host.id().toString(), ValueTrees.of(host.state())));
            globalState.shared().ifPresent(it -> valuesByPath.put("shared", ValueTrees.of(it)));
            valuesByPath.put("network", packetsAsTree(globalState));
            globalState
                    .environment()
                    .ifPresent(it -> valuesByPath.put("environment", ValueTrees.of(it)));
            globalState.ghost().ifPresent(it -> valuesByPath.put("ghost", ValueTrees.of(it)));
            return valuesByPath;
        }
        var tree = ValueTrees.of(state);
        if (tree instanceof ValueTree.RecordFields(var fields, var _)) {
            // The fields are used even if the record has a custom `toString`.
            fields.forEach((name, value) -> addFlattened(name, value, valuesByPath));
        } else {
            addFlattened("", tree, valuesByPath);
        }
        return valuesByPath;
    }

    /// Returns the packets in flight in a state as a list of strings, in their stored order. A
    /// duplicated packet appears once per copy.
    private static ValueTree packetsAsTree(GlobalState state) {
        return new ValueTree.Sequence(
                state.network().stream()
                        .<ValueTree>map(packet ->
                                new ValueTree.Text(
                                        "%s→%s %s"
                                                .formatted(
                                                        packet.source(),
                                                        packet.destination(),
                                                        ValueText.formatAsCall(packet.message()))))
                        .toList());
    }

    private static void addFlattened(
            String fieldPath, ValueTree value, Map<String, ValueTree> valuesByPath) {
        var prefix = fieldPath.isEmpty() ? "" : fieldPath + ".";
        switch (value) {
            case ValueTree.RecordFields(var fields, Optional<String> customText)
                    when customText.isEmpty() && !fields.isEmpty() ->
                    fields.forEach((fieldName, fieldValue) ->
                            addFlattened(prefix + fieldName, fieldValue, valuesByPath));
            case ValueTree.Variant(var variantName, ValueTree.RecordFields(var fields, var _))
                    when !variantName.equals("Some") -> {
                valuesByPath.put(prefix + VARIANT_FIELD_NAME, new ValueTree.Text(variantName));
                fields.forEach((fieldName, fieldValue) ->
                        addFlattened(prefix + fieldName, fieldValue, valuesByPath));
            }
            default -> valuesByPath.put(fieldPath.isEmpty() ? SCALAR_FIELD_NAME : fieldPath, value);
        }
    }
}
