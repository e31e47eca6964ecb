package dev.ironwright.protocols.generator.parts;

import java.util.List;
import java.util.Map;

/// The files of a generated project, before its README is rendered.
///
/// @param base the package
/// @param files the contents by path, in suggested reading order
/// @param methods the method of each action
/// @param hosts the generated class of each role, by the binary name of the role's state type
/// @param types the generated counterpart of each model type, both as binary names
public record Project(
        String base,
        Map<String, String> files,
        Map<String, Method> methods,
        Map<String, String> hosts,
        Map<String, String> types,
        Readme readme) {

    /// The source location of the method generated for an action.
    ///
    /// @param type the fully qualified class name
    public record Method(String type, String name, String path, int firstLine, int lastLine) {}

    /// Returns the paths of all Java files except tests.
    public List<String> sources() {
        return files.keySet().stream().filter(path -> path.startsWith("src/main/java/")).toList();
    }
}
