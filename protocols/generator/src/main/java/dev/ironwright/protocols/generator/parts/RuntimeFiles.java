package dev.ironwright.protocols.generator.parts;

import com.google.common.collect.ImmutableMap;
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
                    "ByteWriter",
                    "ByteReader",
                    "ByteStrings",
                    "MalformedMessageException",
                    "SeededChoice",
                    "AbstractHost",
                    "Parameters",
                    "Received",
                    "Conversation",
                    "ConversationSession",
                    "Clock");

    private static final String TEMPLATES = "/dev/ironwright/protocols/generator/runtime/";
    private static final String API = "/META-INF/ironwright/sources/dev/ironwright/protocols/";
    private static final String COLLECTIONS = "/dev/ironwright/protocols/internal/collect/";

    /// The classes that the checker runs too, each with the resource folder of its source.
    private static final Map<String, String> SHARED =
            ImmutableMap.of(
                    "Exact", API + "model/",
                    "KeyValueRequest", API,
                    "SessionTable", API,
                    "ValueOrder", COLLECTIONS,
                    "SortingIterator", COLLECTIONS,
                    "StableSet", COLLECTIONS,
                    "StableMap", COLLECTIONS,
                    "StableHashSet", COLLECTIONS,
                    "StableHashMap", COLLECTIONS);

    /// The source of each file by the name of its class.
    private final Map<String, String> sources = new LinkedHashMap<>();

    RuntimeFiles(Layout layout) {
        var names = Iterables.concat(NAMES, SHARED.keySet());
        for (var name : names) {
            var text = read(name);
            for (var otherName : names) {
                if (layout.model().type(otherName).isPresent()) {
                    text = text.replaceAll("\\b" + otherName + "\\b", "Host" + otherName);
                }
            }
            var generatedName = layout.model().type(name).isPresent() ? "Host" + name : name;
            sources.put(generatedName, "package " + layout.runtime() + ";\n\n" + text);
        }
    }

    private static String read(String name) {
        var folder = SHARED.get(name);
        if (folder == null) {
            return resource(TEMPLATES + name + ".java");
        }
        return resource(folder + name + ".java")
                // Generated projects do not depend on JSpecify.
                .replaceAll("(?m)^(package |import org\\.jspecify\\.).*\\R+|@Nullable\\s+", "")
                // This comment starts a class's last members, which servers must not have.
                .replaceFirst("(?s)\\s+// Checker only:.*", "\n}\n");
    }

    private static String resource(String path) {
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
        var requiredFiles = new LinkedHashMap<String, String>();
        var referencedNames = new TreeSet<>(identifiers);
        boolean addedFile = true;
        while (addedFile) {
            addedFile = false;
            for (var each : sources.entrySet()) {
                if (referencedNames.contains(each.getKey())
                        && !requiredFiles.containsKey(each.getKey())) {
                    requiredFiles.put(each.getKey(), each.getValue());
                    referencedNames.addAll(Tokens.of(each.getValue()));
                    addedFile = true;
                }
            }
        }
        return requiredFiles;
    }
}
