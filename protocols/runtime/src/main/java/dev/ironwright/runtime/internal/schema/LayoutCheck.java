package dev.ironwright.runtime.internal.schema;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/// Checks data that has [TypeLayouts] instead of a schema. Its types may only have grown at their
/// ends.
///
/// @param schema the current schema
record LayoutCheck(Map<String, String> stored, Map<String, String> current, Schema schema) {

    /// @param allowsMissingTypes whether the code is declared to behave like the data's writer
    void requireOnlyAppended(boolean allowsMissingTypes) throws IOException {
        for (var layout : stored.entrySet()) {
            var currentLayout = current.get(layout.getKey());
            if (currentLayout == null
                    ? !allowsMissingTypes
                    : !currentLayout.startsWith(layout.getValue())) {
                throw error("its %s has changed".formatted(layout.getKey()));
            }
        }
    }

    /// Returns the current schema without the appended members.
    Schema writerSchema() throws IOException {
        if (stored.isEmpty()) {
            throw error("the code has changed");
        }
        if (!knowsMessageTags() && stored.values().stream().anyMatch(it -> it.contains("$Kept<"))) {
            throw error("the packets in its inbox may have other tags");
        }
        var result = schema;
        for (var layout : stored.entrySet()) {
            int storedCount = TypeLayouts.memberNames(layout.getValue()).size();
            var names = TypeLayouts.memberNames(current.getOrDefault(layout.getKey(), ""));
            for (var key : TypeLayouts.candidateKeys(schema, layout.getKey())) {
                if (simpleNames(key).equals(names)) {
                    var members = schema.members(key).subList(0, storedCount);
                    result = result.with(key, String.join(Schema.SEPARATOR, members));
                } else if (key.startsWith(Schema.SEALED) && simpleNames(key).containsAll(names)) {
                    throw error(
                            "the cases of %s may have other tags".formatted(Schema.nameOf(key)));
                }
            }
        }
        return result;
    }

    /// Unless one sealed type declares all messages, their tags follow the source, whereas the
    /// layouts group them by interface.
    boolean knowsMessageTags() {
        var messages = simpleNames(Schema.MESSAGES);
        boolean hasDeclaredRoot =
                schema.entries().keySet().stream()
                        .anyMatch(key ->
                                key.startsWith(Schema.SEALED) && simpleNames(key).equals(messages));
        var groups =
                stored.values().stream()
                        .map(TypeLayouts::memberNames)
                        .filter(names -> !names.isEmpty() && messages.containsAll(names))
                        .toList();
        return hasDeclaredRoot
                || groups.size() == 1
                        && Collections.indexOfSubList(messages, groups.getFirst()) == 0;
    }

    private List<String> simpleNames(String key) {
        return schema.memberNames(key).stream().map(Schema::simpleName).toList();
    }

    static IOException error(String reason) {
        return new IOException(
                "the stored data has no schema, and "
                        + reason
                        + ". The data is unchanged. Export the model that wrote it with this"
                        + " release, run that export on the data once, and then change the model.");
    }
}
