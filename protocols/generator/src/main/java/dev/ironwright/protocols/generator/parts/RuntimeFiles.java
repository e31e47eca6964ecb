package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.generator.internal.tokens.Tokens;
import dev.ironwright.protocols.generator.source.SharedSources;
import dev.ironwright.protocols.generator.source.SupportTypes;
import dev.ironwright.protocols.generator.steps.TypeNames;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Supplies the sources of the support classes, such as `Packet`, that generated hosts use.
final class RuntimeFiles {

    private static final String TEMPLATE_FOLDER = "/dev/ironwright/protocols/generator/runtime/";
    private static final Pattern SIMPLE_NAME = Pattern.compile("\\b[A-Z]\\w*");

    /// The source of each file by the name of its class.
    private final Map<String, String> sourcesByClassName;

    RuntimeFiles(ProjectLayout layout, TypeNames types) {
        var names = new LinkedHashSet<>(SupportTypes.STANDARD);
        types.table()
                .usedSymbols()
                .forEach(symbol -> SupportTypes.replacing(symbol).ifPresent(names::add));
        sourcesByClassName = sources(names, layout.runtimePackage(), types::runtime);
    }

    /// Returns the sources of these support classes, by their names in a project.
    ///
    /// @param nameInProject maps the name of a support class to its name in the project
    static Map<String, String> sources(
            Set<String> names, String packageName, UnaryOperator<String> nameInProject) {
        var sources = new LinkedHashMap<String, String>();
        var hasClashes = names.stream().anyMatch(name -> !nameInProject.apply(name).equals(name));
        for (var name : names) {
            // An example in a doc comment may import the class.
            var text = readSource(name).replace("dev.ironwright.protocols.", packageName + ".");
            if (hasClashes) {
                text =
                        SIMPLE_NAME
                                .matcher(text)
                                .replaceAll(match ->
                                        names.contains(match.group())
                                                ? nameInProject.apply(match.group())
                                                : match.group());
            }
            sources.put(nameInProject.apply(name), "package " + packageName + ";\n\n" + text);
        }
        return sources;
    }

    private static String readSource(String className) {
        var sharedSource = SharedSources.BY_CLASS_NAME.get(className);
        if (sharedSource != null) {
            return sharedSource;
        }
        return SupportTypes.ENUMS.stream()
                .filter(type -> type.getSimpleName().equals(className))
                .findFirst()
                .map(RuntimeFiles::enumText)
                .orElseGet(() -> SharedSources.readResource(TEMPLATE_FOLDER + className + ".java"));
    }

    private static String enumText(Class<?> type) {
        var constants =
                Arrays.stream(type.getEnumConstants()).map(constant -> ((Enum<?>) constant).name());
        return "/// The constants of the modelling API's enum.\npublic enum %s {\n    %s\n}\n"
                .formatted(type.getSimpleName(), constants.collect(Collectors.joining(",\n    ")));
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
                    referencedNames.addAll(namesIn(sourceEntry.getValue()));
                    hasAddedFile = true;
                }
            }
        }
        return requiredFiles;
    }

    /// Skips the package declaration, so that all projects share the cached tokens of the rest.
    private static Set<String> namesIn(String source) {
        return Tokens.unqualifiedNames(source.substring(source.indexOf(';') + 1));
    }
}
