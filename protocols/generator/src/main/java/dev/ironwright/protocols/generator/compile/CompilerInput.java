package dev.ironwright.protocols.generator.compile;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.collect.Maps;

import dev.ironwright.runtime.internal.host.Refactorings;
import dev.ironwright.runtime.internal.schema.ExportedSchema;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// The files of a project, with class files from the [SupportArchive] in place of the support
/// classes' sources, which are most of a small export.
///
/// The archive is used only if javac would write the same class files. If any file in the support
/// package was edited, added or deleted, all sources remain.
///
/// @param sources the files to compile, by path
/// @param classes the class files, by binary name
record CompilerInput(Map<String, String> sources, Map<String, byte[]> classes) {

    /// Every project has this support class.
    private static final Pattern OUTBOX_PATH =
            Pattern.compile("src/main/java/(.+/runtime)/\\w*Outbox\\.java");

    /// The classes of the support package that depend on the model. No support class uses them.
    private static final Set<String> MODEL_CLASSES =
            Set.of(ExportedSchema.CLASS_NAME, Refactorings.CLASS_NAME);

    /// Matches a binary or internal name in the archive, up to the end of the top-level class.
    private static final Pattern QUALIFIED_CLASS =
            Pattern.compile(SupportArchive.PACKAGE + "[./](\\w+)");

    static CompilerInput of(Map<String, String> sources) {
        for (var path : sources.keySet()) {
            var outbox = OUTBOX_PATH.matcher(path);
            if (outbox.matches()) {
                var input = withArchivedClasses(sources, outbox.group(1).replace('/', '.'));
                if (input.isPresent()) {
                    return input.get();
                }
            }
        }
        return new CompilerInput(sources, Map.of());
    }

    private static Optional<CompilerInput> withArchivedClasses(
            Map<String, String> sources, String packageName) {
        var folder = "src/main/java/" + packageName.replace('.', '/') + "/";
        var declaration = "package " + packageName + ";";
        var supportFiles = new HashMap<String, String>();
        sources.forEach((path, text) -> {
            if (path.startsWith(folder) || text.contains(declaration)) {
                supportFiles.put(path, text);
            }
        });
        MODEL_CLASSES.forEach(name -> supportFiles.remove(folder + name + ".java"));

        var archive = SupportArchive.INSTALLED.get();
        var names = SupportNames.in(packageName, supportFiles.values());
        var unchanged = new HashSet<String>();
        archive.sources()
                .forEach((className, template) -> {
                    var text = supportFiles.get(folder + names.fill(className) + ".java");
                    if (text != null && text.equals(names.fill(template))) {
                        unchanged.add(className);
                    }
                });
        var otherSources = Maps.filterKeys(sources, path -> !supportFiles.containsKey(path));
        if (unchanged.size() < supportFiles.size() || otherSources.isEmpty()) {
            return Optional.empty();
        }
        return classesOf(unchanged, archive, names)
                .map(classes -> new CompilerInput(new LinkedHashMap<>(otherSources), classes));
    }

    /// Returns the class files of these top-level classes, unless they need another one.
    private static Optional<Map<String, byte[]>> classesOf(
            Set<String> topLevelNames, SupportArchive archive, SupportNames names) {
        var classes = new HashMap<String, byte[]>();
        for (var entry : archive.classes().entrySet()) {
            if (namesOnly(topLevelNames, entry.getKey())) {
                if (!namesOnly(topLevelNames, new String(entry.getValue(), ISO_8859_1))) {
                    return Optional.empty();
                }
                classes.put(names.fill(entry.getKey()), names.fill(entry.getValue()));
            }
        }
        return Optional.of(classes);
    }

    private static boolean namesOnly(Set<String> topLevelNames, String text) {
        return QUALIFIED_CLASS
                .matcher(text)
                .results()
                .allMatch(match -> topLevelNames.contains(match.group(1)));
    }
}
