package dev.ironwright.launcher.build;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Reduces the Z3 jar, which has native libraries for six platforms, to those of one.
final class Z3Libraries {

    private static final String JAR_NAME_GLOB = "z3-turnkey-*.jar";
    private static final String LIBRARY_ROOT = "/com/microsoft/z3";
    private static final List<String> OS_FOLDERS = List.of("linux", "osx", "windows");

    private Z3Libraries() {}

    /// Returns the folder of a platform's libraries in the jar, such as `linux/amd64`.
    ///
    /// @param osName the value of `os.name`
    /// @param architecture the value of `os.arch`
    static String platformFolder(String osName, String architecture) {
        var osFolder =
                switch (osName.split(" ", 2)[0]) {
                    case "Linux" -> "linux";
                    case "Mac" -> "osx";
                    case "Windows" -> "windows";
                    default -> osName;
                };
        return osFolder + "/" + (architecture.equals("x86_64") ? "amd64" : architecture);
    }

    /// Deletes the libraries of all other platforms from the Z3 jar in a folder.
    static void keepOnly(String platformFolder, Path jarFolder) throws IOException {
        try (var jars = Files.newDirectoryStream(jarFolder, JAR_NAME_GLOB)) {
            var jarIterator = jars.iterator();
            if (!jarIterator.hasNext()) {
                throw new IOException("cannot find " + JAR_NAME_GLOB + " in " + jarFolder);
            }
            deleteOtherPlatforms(platformFolder, jarIterator.next());
        }
    }

    private static void deleteOtherPlatforms(String platformFolder, Path jar) throws IOException {
        try (var jarFileSystem = FileSystems.newFileSystem(jar)) {
            var libraryRoot = jarFileSystem.getPath(LIBRARY_ROOT);
            for (var osFolder : OS_FOLDERS) {
                try (var files = Files.walk(libraryRoot.resolve(osFolder))) {
                    for (var file : files.filter(Files::isRegularFile).toList()) {
                        if (!file.startsWith(libraryRoot.resolve(platformFolder))) {
                            Files.delete(file);
                        }
                    }
                }
            }
        }
    }
}
