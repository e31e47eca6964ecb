package dev.ironwright.protocols.generator.parts;

import com.google.common.collect.Iterables;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Supplies the sources of the support classes, such as `Packet`, that generated hosts use.
final class RuntimeFiles {

    private static final List<String> NAMES =
            List.of(
                    "HostId",
                    "Local",
                    "Message",
                    "Packet",
                    "Inbox",
                    "Outbox",
                    "Step",
                    "Choice",
                    "Outcome",
                    "Rule",
                    "Exact",
                    "ByteWriter",
                    "ByteReader",
                    "ByteStrings",
                    "KeyValueRequest",
                    "SessionTable",
                    "MalformedMessageException",
                    "SeededChoice",
                    "AbstractHost",
                    "Parameters",
                    "Received",
                    "Conversation",
                    "ConversationSession",
                    "Clock");

    /// The classes that the checker runs too.
    private static final List<String> SHARED =
            List.of(
                    "ValueOrder",
                    "SortingIterator",
                    "StableSet",
                    "StableMap",
                    "StableHashSet",
                    "StableHashMap");

    /// The source of each file by the name of its class.
    private final Map<String, String> sources = new LinkedHashMap<>();

    RuntimeFiles(Layout layout) {
        var names = Iterables.concat(NAMES, SHARED);
        for (var name : names) {
            var text = read(name);
            for (var other : names) {
                if (layout.model().type(other).isPresent()) {
                    text = text.replaceAll("\\b" + other + "\\b", "Host" + other);
                }
            }
            var generatedName = layout.model().type(name).isPresent() ? "Host" + name : name;
            sources.put(generatedName, "package " + layout.runtime() + ";\n\n" + text);
        }
    }

    private static String read(String name) {
        if (!SHARED.contains(name)) {
            return resource("generator/runtime/" + name);
        }
        // Generated projects do not depend on JSpecify.
        return resource("internal/collect/" + name)
                .replaceAll("(?m)^(package |import org\\.jspecify\\.).*\\R+|@Nullable\\s+", "");
    }

    private static String resource(String name) {
        var path = "/dev/ironwright/protocols/" + name + ".java";
        try (var stream = RuntimeFiles.class.getResourceAsStream(path)) {
            if (stream == null) {
                throw new IllegalStateException(
                        "a generator resource is missing; reinstall Ironwright to restore " + path);
            }
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Set<String> names() {
        return sources.keySet();
    }

    /// Returns the support classes that the identifiers refer to, directly or transitively.
    Map<String, String> referencedBy(Set<String> identifiers) {
        var needed = new LinkedHashMap<String, String>();
        var referenced = new TreeSet<>(identifiers);
        boolean grew = true;
        while (grew) {
            grew = false;
            for (var each : sources.entrySet()) {
                if (referenced.contains(each.getKey()) && !needed.containsKey(each.getKey())) {
                    needed.put(each.getKey(), each.getValue());
                    referenced.addAll(Tokens.of(each.getValue()));
                    grew = true;
                }
            }
        }
        return needed;
    }
}
