package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.generator.source.SharedSources;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/// The unmodified Apache Maven Wrapper, with which a new or exported project builds without an
/// installed Maven.
public final class MavenWrapper {

    private static final String RESOURCES = "/dev/ironwright/protocols/generator/project/wrapper/";
    private static final String SCRIPT = "mvnw";

    private MavenWrapper() {}

    /// Returns the text of each file, by its path in the project.
    public static Map<String, String> texts() {
        var textsByPath = new LinkedHashMap<String, String>();
        textsByPath.put(SCRIPT, read(SCRIPT));
        textsByPath.put("mvnw.cmd", read("mvnw.cmd"));
        textsByPath.put(".mvn/wrapper/maven-wrapper.properties", read("maven-wrapper.properties"));
        textsByPath.put(".gitattributes", read("gitattributes"));
        return textsByPath;
    }

    /// Makes the script of a written project executable, if its file system has permissions.
    public static void makeExecutable(Path projectFolder) {
        var _ = projectFolder.resolve(SCRIPT).toFile().setExecutable(true, false);
    }

    private static String read(String fileName) {
        return SharedSources.readResource(RESOURCES + fileName);
    }
}
