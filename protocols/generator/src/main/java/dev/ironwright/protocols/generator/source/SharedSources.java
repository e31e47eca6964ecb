package dev.ironwright.protocols.generator.source;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Reads the sources of the classes that both the checker and generated projects run.
public final class SharedSources {

    private static final String API_FOLDER =
            "/META-INF/ironwright/sources/dev/ironwright/protocols/";

    private static final String COLLECTIONS_FOLDER = "/dev/ironwright/protocols/internal/collect/";

    private static final List<String> API_CLASSES =
            List.of(
                    "model/Exact",
                    "KeyValueRequest",
                    "KeyValueTransaction",
                    "KeyValueCommands",
                    "KeyValueQuota",
                    "KeyValueTable",
                    "SessionTable",
                    "Network",
                    "Values");

    /// The collection classes that generated code names. Those that they or the API classes use
    /// are found automatically.
    private static final List<String> COLLECTION_CLASSES =
            List.of(
                    "ValueOrder",
                    "SortingIterator",
                    "StableSet",
                    "StableMap",
                    "StableHashSet",
                    "StableHashMap",
                    "ValueEquality",
                    "ValueHash");

    private static final Pattern CLASS_NAME = Pattern.compile("\\b[A-Z][a-z]\\w*");

    /// The source of each class, without its package declaration, by simple name.
    public static final Map<String, String> BY_CLASS_NAME = readAll();

    private SharedSources() {}

    private static Map<String, String> readAll() {
        var sources = new LinkedHashMap<String, String>();
        for (var path : API_CLASSES) {
            sources.put(path.substring(path.indexOf('/') + 1), readSource(API_FOLDER + path));
        }
        COLLECTION_CLASSES.forEach(
                name -> sources.put(name, readSource(COLLECTIONS_FOLDER + name)));
        var visitedNames = new HashSet<>(sources.keySet());
        var pendingSources = new ArrayDeque<>(sources.values());
        while (!pendingSources.isEmpty()) {
            CLASS_NAME
                    .matcher(pendingSources.remove().replaceAll("//.*", ""))
                    .results()
                    .map(MatchResult::group)
                    .filter(name -> visitedNames.add(name) && isCollectionClass(name))
                    .forEach(name -> {
                        var source = readSource(COLLECTIONS_FOLDER + name);
                        sources.put(name, source);
                        pendingSources.add(source);
                    });
        }
        return Collections.unmodifiableMap(sources);
    }

    private static boolean isCollectionClass(String name) {
        return SharedSources.class.getResource(COLLECTIONS_FOLDER + name + ".java") != null;
    }

    private static String readSource(String classPath) {
        return readResource(classPath + ".java")
                // The copies share one package, which does not depend on JSpecify.
                .replaceAll(
                        "(?m)^(package |import (org\\.jspecify|dev\\.ironwright)\\.).*\\R+"
                                + "|@(Nullable|Opaque)\\s+",
                        "")
                .replace("boolean IN_SERVER = false", "boolean IN_SERVER = true")
                // This comment starts a class's last members, which servers must not have.
                .replaceFirst("(?s)\\s+// Checker only:.*", "\n}\n");
    }

    /// Returns the text of a resource that is part of the installation.
    public static String readResource(String path) {
        try (var stream = SharedSources.class.getResourceAsStream(path)) {
            if (stream == null) {
                throw new IllegalStateException(
                        "a generator resource is missing; reinstall Ironwright to restore " + path);
            }
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
