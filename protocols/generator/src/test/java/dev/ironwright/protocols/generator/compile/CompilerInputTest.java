package dev.ironwright.protocols.generator.compile;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSet;

import dev.ironwright.protocols.generator.Generator;
import dev.ironwright.protocols.generator.source.SupportTypes;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Compares the archived support classes with what javac writes for their sources.
class CompilerInputTest {

    private static final String FOLDER = "src/main/java/p/runtime/";
    private static final String USER_FILE = "src/main/java/User.java";

    /// Returns a project with all support classes, and one other.
    private static Map<String, String> project(String packageName, Set<String> prefixed) {
        var names = new SupportNames(packageName, prefixed);
        var folder = "src/main/java/" + packageName.replace('.', '/') + "/";
        var files = new HashMap<>(Map.of(USER_FILE, "class User {}"));
        SupportArchive.INSTALLED
                .get()
                .sources()
                .forEach((name, text) ->
                        files.put(folder + names.fill(name) + ".java", names.fill(text)));
        return files;
    }

    @Tag("integration")
    @ParameterizedTest
    @CsvSource({"p.runtime, 0", "org.example.ü𝒜.runtime, 1", "a$b.runtime.runtime, 0.5"})
    void archivedClassesEqualCompiledOnes(String packageName, double prefixedShare) {
        var random = Seeds.random(1);
        var prefixed =
                SupportTypes.STANDARD.stream()
                        .filter(_ -> random.nextDouble() < prefixedShare)
                        .collect(ImmutableSet.toImmutableSet());
        var files = project(packageName, prefixed);
        assertEquals(Set.of(USER_FILE), CompilerInput.of(files).sources().keySet());
        assertSameClassesAsFromSource(files);
    }

    private static void assertSameClassesAsFromSource(Map<String, String> files) {
        var expected = InMemory.compile(files, Classpath.options());
        assertEquals(List.of(), expected.errors());
        assertEquals(List.of(), expected.warnings());
        var actual = InMemory.compile(files).classes();
        assertEquals(expected.classes().keySet(), actual.keySet());
        expected.classes()
                .forEach((name, bytes) -> assertArrayEquals(bytes, actual.get(name), name));
    }

    /// The second name clashes with that of a support class.
    @Tag("integration")
    @ParameterizedTest
    @CsvSource({"Node, Step", "Step, HostStep"})
    void generatedProjectUsesTheArchive(String stateName, String supportName) {
        var source =
                """
                import dev.ironwright.protocols.*;
                public class Echo implements Protocol<Echo.Bounds> {
                    record Bounds(@Default("1") int hosts) {}
                    record Node(int count) {}
                    record Ping() implements Message {}
                    public Setup setup(Bounds bounds) {
                        return new Setup().hosts(Node.class, bounds.hosts, _ -> Outcome.to(new Node(0)));
                    }
                    record Send() implements HostAction<Node> {
                        public Outcome<Node> step(Node self, Local at) {
                            return to(new Node(self.count + 1)).send(at.self(), new Ping());
                        }
                    }
                }
                """;
        var file = new SourceFile("Echo.java", source.replace("Node", stateName));
        var files = Generator.generate(Loader.compile(List.of(file))).sources();
        assertTrue(CompilerInput.of(files).classes().containsKey("echo.runtime." + supportName));
        assertSameClassesAsFromSource(files);
    }

    @Test
    void classesOfTheModelAreCompiledInTheSupportPackage() {
        var files = project("p.runtime", Set.of());
        files.put(FOLDER + "ModelSchema.java", "package p.runtime; class ModelSchema {}");
        var compiledPaths = CompilerInput.of(files).sources().keySet();
        assertEquals(Set.of(USER_FILE, FOLDER + "ModelSchema.java"), compiledPaths);
        assertTrue(InMemory.compile(files).classes().containsKey("p.runtime.Outbox"));
    }

    @Test
    void editedSupportClassIsCompiled() {
        var files = project("p.runtime", Set.of());
        files.merge(FOLDER + "Packet.java", "class Edit extends Missing {}", String::concat);
        assertEquals(files, CompilerInput.of(files).sources());
        assertEquals(FOLDER + "Packet.java", InMemory.compile(files).errors().getFirst().path());
    }

    @Test
    void deletedSupportClassIsMissed() {
        var files = project("p.runtime", Set.of());
        assertTrue(files.keySet().remove(FOLDER + "ValueOrder.java"));
        assertEquals(files, CompilerInput.of(files).sources());
    }

    /// Such a class can hide one of `java.lang` from the support classes.
    @ParameterizedTest
    @CsvSource({FOLDER + "Math.java", "src/main/java/Elsewhere.java"})
    void addedClassInTheSupportPackageDisablesTheArchive(String path) {
        var files = project("p.runtime", Set.of());
        assertFalse(CompilerInput.of(files).classes().isEmpty());
        files.put(path, "package p.runtime; class Math {}");
        assertEquals(files, CompilerInput.of(files).sources());
    }
}
