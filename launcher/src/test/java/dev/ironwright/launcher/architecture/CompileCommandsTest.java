package dev.ironwright.launcher.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/// Checks the methods that `.mvn/java.options` excludes from inlining. The JVM ignores a
/// name that matches nothing, so a rename would otherwise slow down the search unnoticed.
class CompileCommandsTest {

    private static final String DONT_INLINE = "-XX:CompileCommand=dontinline,";

    @Test
    void everyMethodExcludedFromInliningExists() throws IOException {
        var patterns =
                Files.readAllLines(Path.of("..", ".mvn", "java.options")).stream()
                        .filter(line -> line.startsWith(DONT_INLINE))
                        .map(line -> line.substring(DONT_INLINE.length()))
                        .toList();

        assertFalse(patterns.isEmpty());
        assertEquals(List.of(), patterns.stream().filter(pattern -> !exists(pattern)).toList());
    }

    /// Returns true if a pattern of the form `Class::method` names an existing class and one
    /// of its declared methods. The method name must match exactly, or be `<init>` or `*`.
    private static boolean exists(String pattern) {
        int separator = pattern.indexOf("::");
        var method = pattern.substring(separator + 2);
        try {
            var type =
                    Class.forName(
                            pattern.substring(0, separator),
                            false,
                            CompileCommandsTest.class.getClassLoader());
            return method.equals("*")
                    || method.equals("<init>")
                    || Arrays.stream(type.getDeclaredMethods())
                            .anyMatch(declared -> declared.getName().equals(method));
        } catch (ClassNotFoundException _) {
            return false;
        }
    }
}
