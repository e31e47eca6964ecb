package dev.ironwright.launcher.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;

/// Compares a rebuild without Maven with a compilation of all files, in a small checkout.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "its Maven is a shell script")
class PatchTest {

    /// Each line is a module, a class and its source. The edit NAME replaces the first text of
    /// `«NAME|before|after»` with the second. A file without text does not exist.
    private static final String SOURCES =
            """
            explorer Body public class Body { public int f() { return «body|1|g(() -> 2)»; } \
            «body||private int g(java.util.function.IntSupplier s) { new Object() {}; return 3; }» }
            explorer Limits public class Limits { public static final int MAX = «constant|1|5»; }
            explorer Derived public class Derived { public static final int N = Limits.MAX + 1; }
            launcher Label class Label { int f(int n) { switch (n) { \
            case dev.ironwright.explorer\\n.Derived.N: return 1; default: return 2; } } }
            explorer Base public class Base { public void put(long n) {} \
            «overload||public void put(int n) {}» «nested|public static class Part {}|» }
            explorer Part «nested||public class Part {}»
            explorer Sub public class Sub extends Base { public Part part() { return null; } }
            explorer Maker public class Maker { public static Sub sub() { return null; } \
            public static java.util.List<Item> items() { return null; } }
            launcher Caller import dev.ironwright.explorer.Maker; class Caller { \
            void f() { Maker.sub().put(1); } «nested||int g() { return Maker.sub().part().hashCode(); }» }
            explorer Item public class Item «supertype||extends Exception» {}
            launcher Chooser import dev.ironwright.explorer.*; class Chooser { void g(Object o) {} \
            void g(Exception e) {} void f() { g(Maker.items().get(0)); } }
            explorer Process «shadow||class Process {}»
            explorer Runner class Runner { private Process process; }
            explorer Kind public enum Kind { A, B «enum||, C» }
            launcher Cases import dev.ironwright.explorer.Kind; class Cases { int f(Kind k) { \
            return switch (k) { case A -> 1; case B -> 2; «default||default -> 3;» }; } }
            explorer Unused «deleted|public class Unused {}|»
            launcher Importer «import|import dev.ironwright.explorer.Unused;|» class Importer {}
            explorer Typo class Typo { int f() { return «typo|1|one»; } }
            explorer Shared public class Shared { «shared||public int count;» }
            samples Sample class Sample { dev.ironwright.explorer.Shared shared; int n = «sample|1|2»; }
            """;

    private static final Pattern EDIT = Pattern.compile("«(\\w+)\\|([^|]*)\\|([^»]*)»");
    private static final List<String> MODULES = List.of("explorer", "launcher", "samples");
    private static final List<String> EDITS =
            EDIT.matcher(SOURCES).results().map(it -> it.group(1)).distinct().toList();

    private static final String MAVEN =
            """
            #!/bin/sh
            echo run >>runs
            cp -R expected launcher/target/ironwright/lib && mkdir launcher/target/ironwright/javafx
            """;

    @TempDir Path root;

    private final Set<String> edits = new HashSet<>();

    @BeforeEach
    void checkOut() throws Exception {
        write("mvnw", MAVEN);
        assertTrue(root.resolve("mvnw").toFile().setExecutable(true));
        write("pom.xml", "<project/>");
        for (var module : MODULES) {
            write(module + "/pom.xml", "<project/>");
        }
        toggleAndCompare();
    }

    @Test
    void editOfCodeAndPrivateMembersCompilesOneFile() throws Exception {
        assertEquals("Rebuilt 1 file of Ironwright.\n", toggleAndCompare("body"));
        assertEquals("Rebuilt 1 file of Ironwright.\n", toggleAndCompare("body"));
    }

    @Test
    void changedConstantReachesALabelThroughAnotherConstant() throws Exception {
        assertEquals("Rebuilt 3 files of Ironwright.\n", toggleAndCompare("constant"));
    }

    @Test
    void errorIsReportedUntilItIsCorrectedAndNeverStartsMaven() throws Exception {
        assertTrue(toggleAndCompare("typo").contains("Typo.java:1: error: cannot find symbol"));
        assertTrue(toggleAndCompare().contains("Typo.java:1: error: cannot find symbol"));
        assertEquals("", toggleAndCompare("typo"));
        assertEquals(1, mavenRuns());
    }

    @Test
    void resourcesAreAddedChangedAndDeleted() throws Exception {
        for (var text : List.of("first", "second", "")) {
            write("explorer/src/main/resources/new/words.txt", text);
            assertEquals("Rebuilt 1 file of Ironwright.\n", toggleAndCompare());
        }
    }

    @Tag("integration")
    @ParameterizedTest
    @ValueSource(strings = {"overload", "nested", "supertype", "shadow", "enum", "deleted"})
    void changedSignatureReachesFilesThatDoNotShowIt(String edit) throws Exception {
        toggleAndCompare(edit);
        toggleAndCompare(edit);
        assertEquals(1, mavenRuns());
    }

    @Tag("integration")
    @ParameterizedTest
    @ValueSource(strings = {"sample", "shared"})
    void editThatReachesAModuleWithOtherBuildStepsRunsMaven(String edit) throws Exception {
        toggleAndCompare(edit);
        assertEquals(2, mavenRuns());
    }

    @Tag("integration")
    @Test
    void randomEditsGiveTheJarsOfAFullBuild() throws Exception {
        var random = Seeds.random(1);
        for (int round = 0; round < 25; round++) {
            var chosen = random.ints(1 + random.nextInt(3), 0, EDITS.size()).mapToObj(EDITS::get);
            var toggled = chosen.toArray(String[]::new);
            if (toggleAndCompare(toggled).contains("failed")) {
                toggleAndCompare(toggled);
            }
        }
    }

    /// Makes or undoes edits, rebuilds, compares the result with a full build, and returns the
    /// output of the rebuild.
    private String toggleAndCompare(String... names) throws Exception {
        for (var name : names) {
            if (!edits.remove(name)) {
                edits.add(name);
            }
        }
        boolean compiles = buildInFull(writeSources());
        var bytes = new ByteArrayOutputStream();
        var err = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int status = new Build(root, err, false).run();
        var output = bytes.toString(StandardCharsets.UTF_8);
        assertEquals(compiles ? 0 : 1, status, edits + " " + output);
        if (compiles) {
            assertEquals(
                    entries(root.resolve("expected")),
                    entries(root.resolve("launcher/target/ironwright/lib")),
                    edits::toString);
        }
        return output;
    }

    /// Returns the paths of the files that exist.
    private List<String> writeSources() throws IOException {
        var edited =
                EDIT.matcher(SOURCES)
                        .replaceAll(it ->
                                Matcher.quoteReplacement(
                                        it.group(edits.contains(it.group(1)) ? 3 : 2)));
        var files = new ArrayList<String>();
        for (var line : edited.lines().toList()) {
            var parts = line.split(" ", 3);
            var file =
                    "%1$s/src/main/java/dev/ironwright/%1$s/%2$s.java"
                            .formatted(parts[0], parts[1]);
            if (parts[2].isEmpty()) {
                write(file, "");
            } else {
                write(
                        file,
                        "package dev.ironwright." + parts[0] + "; " + parts[2].translateEscapes());
                files.add(root.resolve(file).toString());
            }
        }
        return files;
    }

    /// Writes the jars to the folder `expected`, unless the sources have errors.
    private boolean buildInFull(List<String> files) throws IOException {
        var classes = root.resolve("classes");
        Build.deleteRecursively(classes);
        Build.deleteRecursively(root.resolve("expected"));
        var arguments = new ArrayList<>(List.of("-g", "-proc:none", "-d", classes.toString()));
        arguments.addAll(List.of("--class-path", classes.toString()));
        arguments.addAll(files);
        if (!run("javac", arguments)) {
            return false;
        }
        for (var module : MODULES) {
            var jar = Files.createDirectories(root.resolve("expected")) + "/ironwright-" + module;
            arguments = new ArrayList<>(List.of("-cf", jar + "-1.jar"));
            arguments.addAll(List.of("-C", classes.toString(), "dev/ironwright/" + module));
            var resources = root.resolve(module + "/src/main/resources");
            if (Files.exists(resources)) {
                arguments.addAll(List.of("-C", resources.toString(), "."));
            }
            assertTrue(run("jar", arguments));
        }
        return true;
    }

    private static boolean run(String tool, List<String> arguments) {
        var silent = new PrintStream(OutputStream.nullOutputStream());
        var provider = ToolProvider.findFirst(tool).orElseThrow();
        return provider.run(silent, silent, arguments.toArray(String[]::new)) == 0;
    }

    /// Returns a hash of each file in the jars of a folder.
    private static Map<String, Integer> entries(Path folder) throws IOException {
        var entries = new TreeMap<String, Integer>();
        for (var name : Processes.fileNames(folder)) {
            try (var jar = FileSystems.newFileSystem(folder.resolve(name));
                    var files = Files.walk(jar.getPath("/"))) {
                for (var file : files.filter(Files::isRegularFile).toList()) {
                    entries.put(name + file, Arrays.hashCode(Files.readAllBytes(file)));
                }
            }
        }
        return entries;
    }

    private int mavenRuns() throws IOException {
        return Files.readAllLines(root.resolve("runs")).size();
    }

    /// Deletes the file if the text is empty.
    private void write(String name, String text) throws IOException {
        var file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.deleteIfExists(file);
        if (!text.isEmpty()) {
            Files.writeString(file, text);
        }
    }
}
