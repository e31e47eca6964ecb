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

    private static final List<String> TEMPLATE_CLASS_NAMES =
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

    private static final String TEMPLATE_FOLDER = "/dev/ironwright/protocols/generator/runtime/";
    private static final String API_SOURCE_FOLDER =
            "/META-INF/ironwright/sources/dev/ironwright/protocols/";
    private static final String COLLECTIONS_SOURCE_FOLDER =
            "/dev/ironwright/protocols/internal/collect/";

    /// The classes that the checker runs too, each with the resource folder of its source.
    private static final Map<String, String> FOLDER_BY_SHARED_CLASS =
            ImmutableMap.of(
                    "Exact", API_SOURCE_FOLDER + "model/",
                    "KeyValueRequest", API_SOURCE_FOLDER,
                    "SessionTable", API_SOURCE_FOLDER,
                    "ValueOrder", COLLECTIONS_SOURCE_FOLDER,
                    "SortingIterator", COLLECTIONS_SOURCE_FOLDER,
                    "StableSet", COLLECTIONS_SOURCE_FOLDER,
                    "StableMap", COLLECTIONS_SOURCE_FOLDER,
                    "StableHashSet", COLLECTIONS_SOURCE_FOLDER,
                    "StableHashMap", COLLECTIONS_SOURCE_FOLDER);

    /// The source of each file by the name of its class.
    private final Map<String, String> sourcesByClassName = new LinkedHashMap<>();

    RuntimeFiles(ProjectLayout layout) {
        var classNames = Iterables.concat(TEMPLATE_CLASS_NAMES, FOLDER_BY_SHARED_CLASS.keySet());
        for (var className : classNames) {
            var sourceText = readSource(className);
            for (var referencedClassName : classNames) {
                if (layout.modelSource().type(referencedClassName).isPresent()) {
                    sourceText =
                            sourceText.replaceAll(
                                    "\\b" + referencedClassName + "\\b",
                                    "Host" + referencedClassName);
                }
            }
            var generatedName =
                    layout.modelSource().type(className).isPresent()
                            ? "Host" + className
                            : className;
            sourcesByClassName.put(
                    generatedName, "package " + layout.runtimePackage() + ";\n\n" + sourceText);
        }
    }

    private static String readSource(String className) {
        var resourceFolder = FOLDER_BY_SHARED_CLASS.get(className);
        if (resourceFolder == null) {
            return readResource(TEMPLATE_FOLDER + className + ".java");
        }
        return readResource(resourceFolder + className + ".java")
                // Generated projects do not depend on JSpecify.
                .replaceAll("(?m)^(package |import org\\.jspecify\\.).*\\R+|@Nullable\\s+", "")
                // This comment starts a class's last members, which servers must not have.
                .replaceFirst("(?s)\\s+// Checker only:.*", "\n}\n");
    }

    private static String readResource(String path) {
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

    Set<String> classNames() {
        return sourcesByClassName.keySet();
    }

    /// Returns the support classes that the identifiers refer to, directly or transitively.
    Map<String, String> sourcesReferencedBy(Set<String> identifiers) {
        var requiredFiles = new LinkedHashMap<String, String>();
        var referencedNames = new TreeSet<>(identifiers);
        boolean hasAddedFile = true;
        while (hasAddedFile) {
            hasAddedFile = false;
            for (var sourceEntry : sourcesByClassName.entrySet()) {
                if (referencedNames.contains(sourceEntry.getKey())
                        && !requiredFiles.containsKey(sourceEntry.getKey())) {
                    requiredFiles.put(sourceEntry.getKey(), sourceEntry.getValue());
                    referencedNames.addAll(IdentifierScanner.identifiersIn(sourceEntry.getValue()));
                    hasAddedFile = true;
                }
            }
        }
        return requiredFiles;
    }
}
