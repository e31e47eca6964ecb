package dev.ironwright.protocols.generator.internal;

import dev.ironwright.protocols.generator.GeneratedFile;
import dev.ironwright.protocols.generator.GeneratedProject;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads and sets the parameter values with which a generated project's servers start.
public final class ServerParameters {

    private static final Pattern DEFAULTS = Pattern.compile("(?s)\\bPARAMETERS\\s*=.*?\\);\\R");
    private static final Pattern DEFAULT = Pattern.compile("\"([^\"=]+)=([^\"]*)\"");
    private static final Pattern CONFIGURATION_SETTING =
            Pattern.compile("(?m)^\\h*set\\.([^\\s=]+)\\h*=\\h*\"?(.*?)\"?(?:\\h+#.*)?\\h*$");

    private ServerParameters() {}

    /// Returns the server class's defaults, overridden by the project's `cluster.conf`.
    public static Map<String, String> of(GeneratedProject project) {
        var values = new LinkedHashMap<String, String>();
        serverFile(project).stream()
                .flatMap(file -> DEFAULTS.matcher(file.text()).results())
                .flatMap(defaults -> DEFAULT.matcher(defaults.group()).results())
                .forEach(match -> values.put(match.group(1), match.group(2)));
        project.file("cluster.conf").stream()
                .flatMap(file -> CONFIGURATION_SETTING.matcher(file.text()).results())
                .forEach(match -> values.replace(match.group(1), match.group(2)));
        return values;
    }

    /// Returns the project with other defaults. Ignores names that are not server parameters.
    public static GeneratedProject withDefaults(
            GeneratedProject project, Map<String, String> values) {
        var files = new ArrayList<>(project.files());
        serverFile(project)
                .ifPresent(file -> {
                    var text =
                            DEFAULTS.matcher(file.text())
                                    .replaceFirst(match ->
                                            Matcher.quoteReplacement(
                                                    replace(match.group(), values)));
                    files.set(files.indexOf(file), new GeneratedFile(file.path(), text));
                });
        return new GeneratedProject(
                project.name(), files, project.actions(), project.hosts(), project.types());
    }

    private static String replace(String defaults, Map<String, String> values) {
        return DEFAULT.matcher(defaults)
                .replaceAll(match -> {
                    var value = values.get(match.group(1));
                    return Matcher.quoteReplacement(
                            value == null ? match.group() : literal(match.group(1) + "=" + value));
                });
    }

    private static String literal(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    private static Optional<GeneratedFile> serverFile(GeneratedProject project) {
        return project.server()
                .flatMap(name -> project.file("src/main/java/" + name.replace('.', '/') + ".java"));
    }
}
