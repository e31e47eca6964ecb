package dev.ironwright.protocols.generator;

import dev.ironwright.protocols.generator.internal.export.Export;
import dev.ironwright.protocols.generator.internal.tokens.SyntaxTrees;
import dev.ironwright.protocols.generator.internal.tokens.Tokens;
import dev.ironwright.protocols.loader.TextFile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Renames the generated classes whose names a user's classes have taken in an earlier export.
/// The model's own types keep their names, because stored data refers to them.
/// For internal use; this type is not public API.
public final class TakenClassNames {

    private static final Pattern CLASS_FILE = Pattern.compile("src/(?:main|test)/java/(.+)\\.java");

    private final String protocolName;
    private final Set<String> earlierClasses = new HashSet<>();
    private final Set<String> userClasses = new HashSet<>();
    private final Map<String, String> replacements = new TreeMap<>();

    /// Reads the classes of the export in a folder, if there is one.
    ///
    /// @throws GenerationException if a file cannot be read
    public TakenClassNames(Path folder, Class<?> protocol) {
        protocolName = protocol.getSimpleName();
        try {
            var generatedPaths = new ProjectWriter(folder).generatedPaths();
            earlierClasses.addAll(classesAt(generatedPaths.stream()));
            if (generatedPaths.isEmpty()) {
                return;
            }
            for (var path : HandWritten.javaFilePaths(folder, "src")) {
                if (!generatedPaths.contains(path) && CLASS_FILE.matcher(path).matches()) {
                    var text =
                            TextFile.decodeWithReplacement(
                                    Files.readAllBytes(folder.resolve(path)));
                    userClasses.addAll(classesAt(Stream.of(path)));
                    userClasses.addAll(classesDeclaredIn(text));
                }
            }
        } catch (IOException e) {
            throw new GenerationException(
                    "cannot read the generated project in %s: %s".formatted(folder, e.getMessage()),
                    e);
        }
    }

    /// Returns the qualified names of a file's top-level classes, unless it has a syntax error.
    private static List<String> classesDeclaredIn(String text) {
        return SyntaxTrees.parse(text).stream()
                .flatMap(file -> file.getTypes().stream())
                .flatMap(type -> type.getFullyQualifiedName().stream())
                .toList();
    }

    private static List<String> classesAt(Stream<String> paths) {
        return paths.map(CLASS_FILE::matcher)
                .filter(Matcher::matches)
                .map(match -> match.group(1).replace('/', '.'))
                .toList();
    }

    /// Returns the new simple name of each class that [#avoidIn] has renamed, by its usual one.
    public Map<String, String> replacements() {
        return replacements;
    }

    /// Returns the project without the taken names. A class that an earlier export renamed keeps
    /// that name, because the user's code may refer to it.
    public GeneratedProject avoidIn(GeneratedProject project) {
        var classes = classesAt(project.files().stream().map(GeneratedFile::path));
        var hostClass = project.hosts().values().iterator().next();
        var prefix = hostClass.substring(0, hostClass.lastIndexOf('.') + 1);
        var result = project;
        for (var className : classes) {
            var name = className.substring(className.lastIndexOf('.') + 1);
            if (!className.equals(prefix + name)
                    || earlierClasses.contains(className)
                    || name.equals(protocolName)
                    || declaresModelType(className, project)) {
                continue;
            }
            var freeNames =
                    Stream.iterate(secondName(name), "Generated"::concat)
                            .filter(it ->
                                    !userClasses.contains(prefix + it)
                                            && !classes.contains(prefix + it))
                            .limit(earlierClasses.size() + 1L)
                            .toList();
            var earlierName =
                    freeNames.stream()
                            .filter(it -> earlierClasses.contains(prefix + it))
                            .findFirst();
            if (earlierName.isPresent() || userClasses.contains(className)) {
                var newName = earlierName.orElse(freeNames.getFirst());
                replacements.put(name, newName);
                result = renamed(result, name, newName);
            }
        }
        return result;
    }

    private static boolean declaresModelType(String className, GeneratedProject project) {
        return Stream.concat(project.hosts().values().stream(), project.types().values().stream())
                .anyMatch(type -> (type + "$").startsWith(className + "$"));
    }

    /// Clients and nodes have the same second name as after a clash with a type of the model.
    private static String secondName(String name) {
        var specificName =
                name.replaceFirst("Client$", "ServiceClient").replaceFirst("Node$", "EmbeddedNode");
        return specificName.equals(name) ? "Generated" + name : specificName;
    }

    /// Returns a text about the project with the new names.
    public String renameIn(String text) {
        var result = text;
        for (var replacement : replacements.entrySet()) {
            result = renaming(replacement.getKey(), replacement.getValue()).apply(result);
        }
        return result;
    }

    private static UnaryOperator<String> renaming(String name, String newName) {
        var word =
                Pattern.compile(
                        "\\b" + Pattern.quote(name) + "\\b", Pattern.UNICODE_CHARACTER_CLASS);
        return text -> word.matcher(text).replaceAll(Matcher.quoteReplacement(newName));
    }

    private static GeneratedProject renamed(GeneratedProject project, String name, String newName) {
        var rename = renaming(name, newName);
        var files = project.files().stream().map(file -> renamed(file, rename)).toList();
        return new GeneratedProject(
                project.name(), files, project.actions(), project.hosts(), project.types());
    }

    private static GeneratedFile renamed(GeneratedFile file, UnaryOperator<String> rename) {
        if (file.path().equals(Export.FILE)) {
            return new GeneratedFile(file.path(), Export.parse(file.text()).renamed(rename).json());
        }
        var text = rename.apply(file.text());
        if (file.path().endsWith(".java") && !text.equals(file.text())) {
            if (!CLASS_FILE.matcher(file.path()).matches()) {
                return file; // The copies of the model and the runtime use no generated class.
            }
            text =
                    Tokens.all(file.text()).stream()
                            .map(token ->
                                    token.category().isLiteral()
                                            ? token.text()
                                            : rename.apply(token.text()))
                            .collect(Collectors.joining());
        }
        return new GeneratedFile(rename.apply(file.path()), text);
    }
}
