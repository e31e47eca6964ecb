package dev.ironwright.invariants.report.machine;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.invariants.report.Tree;
import dev.ironwright.invariants.report.Trees;
import dev.ironwright.invariants.report.ValueText;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Flattens a state into a map from field paths, such as `replica.ballot`, to values.
final class StateFields {

    /// The pseudo-field that holds a record's class if its type has several cases.
    static final String KIND = "kind";

    /// The pseudo-field that holds a state that is not a record.
    private static final String VALUE = "value";

    private StateFields() {}

    static Map<String, Tree> of(Object state) {
        var valuesByPath = new LinkedHashMap<String, Tree>();
        if (state instanceof GlobalState globalState) {
            globalState
                    .hosts()
                    .forEach(at -> valuesByPath.put(at.id().toString(), Trees.of(at.state())));
            globalState.shared().ifPresent(it -> valuesByPath.put("shared", Trees.of(it)));
            valuesByPath.put("network", packets(globalState));
            globalState
                    .environment()
                    .ifPresent(it -> valuesByPath.put("environment", Trees.of(it)));
            globalState.ghost().ifPresent(it -> valuesByPath.put("ghost", Trees.of(it)));
            return valuesByPath;
        }
        var tree = Trees.of(state);
        if (tree instanceof Tree.Fields(var fields, var _)) {
            // The fields are used even if the record has a custom `toString`.
            fields.forEach((name, value) -> add(name, value, valuesByPath));
        } else {
            add("", tree, valuesByPath);
        }
        return valuesByPath;
    }

    /// Returns the packets of a state as text, one element per copy, in the order of the
    /// state's network.
    private static Tree packets(GlobalState state) {
        return new Tree.Sequence(
                state.network().stream()
                        .<Tree>map(packet ->
                                new Tree.Text(
                                        "%s→%s %s"
                                                .formatted(
                                                        packet.source(),
                                                        packet.destination(),
                                                        ValueText.call(packet.message()))))
                        .toList());
    }

    private static void add(String name, Tree value, Map<String, Tree> values) {
        var prefix = name.isEmpty() ? "" : name + ".";
        switch (value) {
            case Tree.Fields(var fields, Optional<String> customText)
                    when customText.isEmpty() && !fields.isEmpty() ->
                    fields.forEach((each, fieldValue) -> add(prefix + each, fieldValue, values));
            case Tree.Variant(var tag, Tree.Fields(var fields, var _)) when !tag.equals("Some") -> {
                values.put(prefix + KIND, new Tree.Text(tag));
                fields.forEach((each, fieldValue) -> add(prefix + each, fieldValue, values));
            }
            default -> values.put(name.isEmpty() ? VALUE : name, value);
        }
    }
}
