package dev.ironwright.launcher.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.source.util.JavacTask;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.ToolProvider;

/// A dead reference in a library's Javadoc fails the release build. The lint tier cannot find it,
/// because javac ignores the references in Markdown comments when it runs inside Maven.
@Tag("extended")
class JavadocTest {

    private static final List<String> LIBRARY_FOLDERS =
            List.of("explorer", "invariants", "protocols", "samples");

    @Test
    void referencesOfTheLibrariesResolve() throws IOException {
        var sources = new ArrayList<Path>();
        for (var folder : LIBRARY_FOLDERS) {
            try (var files = Files.walk(Path.of("..", folder))) {
                files.filter(JavadocTest::isMainSource).forEach(sources::add);
            }
        }

        assertTrue(sources.size() > 1000, sources::toString);
        assertEquals(List.of(), errorsIn(sources));
    }

    @Test
    void deadMarkdownReferenceIsFound(@TempDir Path folder) throws IOException {
        var source = Files.writeString(folder.resolve("A.java"), "/// See [B].\npublic class A {}");

        assertEquals(1, errorsIn(List.of(source)).size());
    }

    private static boolean isMainSource(Path file) {
        var path = file.toString().replace('\\', '/');
        return path.contains("/src/main/java/")
                && path.endsWith(".java")
                && !path.contains("/target/");
    }

    private static List<String> errorsIn(List<Path> sources) throws IOException {
        var compiler = ToolProvider.getSystemJavaCompiler();
        var diagnostics = new DiagnosticCollector<JavaFileObject>();
        try (var files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            var options = List.of("-proc:none", "-Xdoclint:reference/protected");
            var units = files.getJavaFileObjectsFromPaths(sources);
            var task = (JavacTask) compiler.getTask(null, files, diagnostics, options, null, units);
            task.analyze();
        }
        return diagnostics.getDiagnostics().stream()
                .filter(it -> it.getKind() == Diagnostic.Kind.ERROR)
                .map(Object::toString)
                .toList();
    }
}
