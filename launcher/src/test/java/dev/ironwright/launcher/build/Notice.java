package dev.ironwright.launcher.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The jar names in the first column of `NOTICE`'s tables, where `*` matches any text.
record Notice(List<String> patterns) {

    static Notice shipped() throws IOException {
        return between("Included in the packages", "Used only to test");
    }

    static Notice shippedOrTested() throws IOException {
        return between("Included in the packages", "Used only to build");
    }

    private static Notice between(String start, String end) throws IOException {
        var text = Files.readString(Path.of(System.getProperty("tests.root"), "NOTICE"));
        return new Notice(
                text.substring(text.indexOf(start), text.indexOf(end))
                        .lines()
                        .filter(line -> line.startsWith("  "))
                        .map(line -> line.strip().split(" ", 2)[0])
                        .toList());
    }

    /// Returns the third-party jars that have no entry.
    List<String> missing(List<String> jars) {
        return jars.stream()
                .filter(jar -> !jar.startsWith("ironwright"))
                .filter(jar -> patterns.stream().noneMatch(pattern -> matches(pattern, jar)))
                .toList();
    }

    /// Returns the entries that match none of the jars.
    List<String> unused(List<String> jars) {
        return patterns.stream()
                .filter(pattern -> jars.stream().noneMatch(jar -> matches(pattern, jar)))
                .toList();
    }

    private static boolean matches(String pattern, String jar) {
        return jar.matches(pattern.replace(".", "\\.").replace("*", ".*") + "-\\d.*\\.jar");
    }
}
