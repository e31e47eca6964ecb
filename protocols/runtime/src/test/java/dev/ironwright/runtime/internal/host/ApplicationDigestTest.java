package dev.ironwright.runtime.internal.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.spi.ToolProvider;

/// The code digest covers the application code that a state machine can run, and no other.
class ApplicationDigestTest {

    private static final String SOURCE =
            """
            import java.util.*;
            import java.util.function.*;

            interface Machine { Object apply(String request) throws Exception; }
            class Server { Object start() { return ServiceLoader.load(Machine.class); } }
            class Base { static String inherited() { return "inherited"; } }
            class App extends Base {
                static final String CONSTANT = "constant";
                static final List<String> NAMES = List.of("initializer");
                static final Map<String, Supplier<String>> RULES = new HashMap<>();
                static Supplier<String> rule;

                public static void main(String[] args) {
                    /*main*/ System.out.println("label" + NAMES + Tally.EMPTY.apply("request") + helper());
                }
                static void assign() { rule = () -> "assigned"; }
                static void register(Supplier<String> it) { RULES.put("", it); }
                static void configure() { register(() -> "registered"); }
                static Object create() { return new Typed(() -> "argument"); }
                static String helper() { Supplier<String> it = () -> "lambda"; return "helper" + it.get(); }
                static String referenced() { return "reference"; }
                String show() { return "instance"; }

                record Sibling() { public String toString() { return "sibling"; } }
                record Printed() { public String toString() { return "callback"; } }
                interface Defaults { default String text() { return "default"; } }
                record Tally() implements Machine, Defaults {
                    static final Tally EMPTY = new Tally();
                    static String unused() { return "unused"; }
                    public Object apply(String request) {
                        assert request != null;
                        Supplier<String> it = App::referenced;
                        return List.of("own", CONSTANT, NAMES, RULES, rule, helper(), inherited(), it, text(), new Printed(), EMPTY);
                    }
                }

                record Typed(Supplier<String> rule) {}
                sealed interface Command {}
                record Add(List<Item> items) implements Command { Add { Objects.requireNonNull(items, "case"); } }
                record Item(String name) { Item { Objects.requireNonNull(name, "component"); } }
            }
            class Plugin { static String run() { return "reflected"; } }
            class Reflective {
                Object apply() throws Exception { return Class.forName("Plugin").getMethod("run").invoke(null); }
            }
            """;

    @TempDir private static Path folder;

    private static final Map<String, Path> CLASSES_BY_SOURCE = new HashMap<>();

    private static URLClassLoader load(String source) throws IOException {
        var classes = CLASSES_BY_SOURCE.get(source);
        if (classes == null) {
            classes = Files.createTempDirectory(folder, "classes");
            var file = Files.writeString(classes.resolve("App.java"), source);
            var javac = ToolProvider.findFirst("javac").orElseThrow();
            assertEquals(
                    0,
                    javac.run(
                            System.out,
                            System.err,
                            "-proc:none",
                            "-cp",
                            classes.toString(),
                            file.toString()));
            var services = Files.createDirectories(classes.resolve("META-INF/services"));
            Files.writeString(services.resolve("Machine"), "App$Tally");
            CLASSES_BY_SOURCE.put(source, classes);
        }
        return new URLClassLoader(new URL[] {classes.toUri().toURL()});
    }

    private static String digest(String source, String... rootNames) throws Exception {
        try (var loader = load(source)) {
            var roots = new ArrayList<Class<?>>();
            for (var name : rootNames) {
                roots.add(loader.loadClass(name));
            }
            return ReleasedDigest.of(loader.loadClass("Server"), roots);
        }
    }

    private static String edit(String literals) {
        var edited = SOURCE.replaceAll("\"(" + literals + ")\"", "\"edited\"");
        assertNotEquals(SOURCE, edited);
        return edited;
    }

    @Test
    void unrelatedEditsKeepTheDigest() throws Exception {
        var edited =
                edit("label|request|instance|sibling|unused")
                        .replace("/*main*/", "Runnable added = () -> {};");
        assertEquals(digest(SOURCE), digest(edited));
        assertEquals(
                digest(SOURCE, "App$Command", "java.lang.Long"),
                digest(edited, "App$Command", "java.lang.Long"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "own",
                "constant",
                "initializer",
                "helper",
                "lambda",
                "reference",
                "inherited",
                "default",
                "callback",
                "assigned",
                "registered"
            })
    void editOfCodeThatTheMachineRunsChangesTheDigest(String literal) throws Exception {
        assertNotEquals(digest(SOURCE), digest(edit(literal)));
    }

    @ParameterizedTest
    @CsvSource({
        "App$Command, case",
        "App$Command, component",
        "App$Typed, argument",
        "Reflective, reflected"
    })
    void furtherRootsCount(String root, String literal) throws Exception {
        assertEquals(digest(SOURCE), digest(edit(literal)));
        assertNotEquals(digest(SOURCE, root), digest(edit(literal), root));
    }

    /// Release 7e07c72c computed the expected value.
    @Test
    void digestOfEarlierReleasesIsReproduced() throws Exception {
        try (var loader = load(SOURCE)) {
            assertEquals(
                    "ad77d681f21e72e4", ReleasedDigest.ofWholeClasses(loader.loadClass("Server")));
        }
    }
}
