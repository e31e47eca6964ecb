package dev.ironwright.protocols.internal;

/// Tests the extensions of file names. Letter case is ignored in every locale, because Windows
/// and macOS users do not distinguish `Lock.java` from `Lock.JAVA`.
public final class FileNames {

    private FileNames() {}

    /// Returns whether a name or path ends with an extension, which includes its dot.
    public static boolean hasExtension(String name, String extension) {
        int start = name.length() - extension.length();
        return name.regionMatches(true, start, extension, 0, extension.length());
    }

    /// Removes an extension from a name, or returns the name unchanged if it has another one.
    public static String withoutExtension(String name, String extension) {
        return hasExtension(name, extension)
                ? name.substring(0, name.length() - extension.length())
                : name;
    }

    /// Returns whether a file name, without its folder, is that of a top-level type's source.
    public static boolean isSourceOf(String fileName, String simpleTypeName) {
        return hasExtension(fileName, ".java")
                && withoutExtension(fileName, ".java").equals(simpleTypeName);
    }
}
