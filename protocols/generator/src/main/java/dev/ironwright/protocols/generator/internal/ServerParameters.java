package dev.ironwright.protocols.generator.internal;

import dev.ironwright.protocols.generator.GeneratedFile;
import dev.ironwright.protocols.generator.GeneratedProject;
import dev.ironwright.protocols.generator.parts.ServerDefaultsText;
import dev.ironwright.protocols.internal.Spaces;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads and sets the parameter values with which a generated project's servers start.
public final class ServerParameters {

    private static final Pattern CONFIGURATION_SETTING =
            Pattern.compile("(?m)^\\h*set\\.([^\\s=]+)\\h*=\\h*\"?(.*?)\"?(?:\\h+#.*)?\\h*$");

    private ServerParameters() {}

    /// Returns the server class's defaults, overridden by the project's `cluster.conf`.
    public static Map<String, String> startValuesOf(GeneratedProject project) {
        var valuesByParameter = new LinkedHashMap<String, String>();
        serverFile(project)
                .ifPresent(file ->
                        valuesByParameter.putAll(ServerDefaultsText.defaultsOf(file.text())));
        project.file("cluster.conf").stream()
                .flatMap(file -> file.text().lines().map(Spaces::strip))
                .flatMap(line -> CONFIGURATION_SETTING.matcher(line).results())
                .forEach(match ->
                        valuesByParameter.replace(
                                Spaces.strip(match.group(1)), Spaces.strip(match.group(2))));
        return valuesByParameter;
    }

    /// Returns the project with other defaults. Ignores names that are not server parameters.
    public static GeneratedProject withDefaults(
            GeneratedProject project, Map<String, String> valuesByParameter) {
        var files = new ArrayList<>(project.files());
        serverFile(project)
                .ifPresent(file -> {
                    var updatedSource =
                            ServerDefaultsText.withDefaults(file.text(), valuesByParameter);
                    files.set(files.indexOf(file), new GeneratedFile(file.path(), updatedSource));
                });
        return new GeneratedProject(
                project.name(), files, project.actions(), project.hosts(), project.types());
    }

    static Optional<GeneratedFile> serverFile(GeneratedProject project) {
        return project.server()
                .flatMap(serverClassName ->
                        project.file(
                                "src/main/java/" + serverClassName.replace('.', '/') + ".java"));
    }
}
