package dev.ironwright.protocols.loader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.internal.bytecode.ClassFiles;
import dev.ironwright.protocols.loader.internal.source.ClassPath;
import dev.ironwright.protocols.model.MistakeException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import javax.tools.ToolProvider;

/// Tests how the loader rewrites and checks calls of `Copyable.with`.
@Tag("integration")
class CopyableLoadingTest {

    private static final String IMPORTS = "import java.util.*; import java.util.stream.*;";

    private static final String RECORDS =
            """
            sealed interface Shape {}
            record Dot() implements Shape {}
            record Line() implements Shape {}
            interface Counted { int count(); }
            record Box<T>(T content) implements Copyable<Box<T>> {}
            record R(int count, long time, byte flags, List<Integer> log, Optional<Shape> shape,
                    Map<Integer, Set<Shape>> groups) implements Copyable<R>, Counted {
                R { log = log.stream().sorted().toList(); }
                @Override public long time() { return -time; }
                int next() { return count + 1; }
                R reset() { return with(R::count, 0); }
            }
            static R start() { return new R(1, 2, (byte) 3, List.of(4), Optional.empty(), Map.of()); }
            """;

    /// An expression, and a part of the text of its value.
    private record Example(String expression, String expectedText) {}

    private static final List<Example> DIRECT_COPIES =
            List.of(
                    new Example("r.with(R::count, 7)", "count=7, time=2,"),
                    new Example("r.reset()", "count=0,"),
                    new Example("r.with(Counted::count, 'a')", "count=97,"),
                    new Example("r.with(R::time, r.count).with(R::flags, 9)", "time=1, flags=9"),
                    new Example("r.with(R::count, r.log.getFirst())", "count=4,"),
                    new Example("r.with(R::time, r.count > 0 ? 5 : 6L)", "time=5,"),
                    new Example("r.with(R::log, List.of(9, 8))", "log=[8, 9]"),
                    new Example("r.with(R::log, List.of())", "log=[]"),
                    new Example("r.with(R::log, new ArrayList<>())", "log=[]"),
                    new Example("r.with(R::log, r.count > 0 ? List.of() : r.log)", "log=[]"),
                    new Example("r.with(R::shape, Optional.of(new Dot()))", "Optional[Dot[]]"),
                    new Example("r.with(R::log, Values.append(List.of(), 6))", "log=[6]"),
                    new Example("r.with(R::log, Values.map(r.log, n -> n + 1))", "log=[5]"),
                    new Example(
                            "r.with(R::groups, Values.put(r.groups, 1, Set.of(new Dot())))",
                            "{1=[Dot[]]}"),
                    new Example("r.with(R::groups, Values.mapOf(r.log, n -> Set.of()))", "{4=[]}"),
                    new Example(
                            "r.with(R::shape, r.log.stream().findAny().map(n -> new Dot()))",
                            "Optional[Dot[]]"),
                    new Example("r.with(R::shape, Optional.empty())", "Optional.empty"),
                    new Example("r.with(R::groups, Map.of(1, Set.of()))", "{1=[]}"),
                    new Example(
                            "r.with(R::groups, Map.of(1, Stream.of(new"
                                    + " Dot()).collect(Collectors.toSet())))",
                            "{1=[Dot[]]}"),
                    new Example("r.with(R::count, r.with(R::count, 5).next())", "count=6,"),
                    new Example(
                            "r.with(R::count, switch (r.count) { case 1 -> 8; default -> throw new"
                                    + " Error(); })",
                            "count=8,"),
                    new Example(
                            "r.with(R::log, switch (r.count) { case 0 -> List.of(); default -> {"
                                    + " int n = 0; while (n < 3) n++; yield List.of(n); } })",
                            "log=[3]"),
                    new Example(
                            "r.with(R::count, r.shape.orElse(new Dot()) instanceof Dot() ? 3 : 4)",
                            "count=3,"),
                    new Example(
                            "r.with(R::count, (r = r.with(R::time, 9)).count + 1)",
                            "count=2, time=2,"),
                    new Example("new Box<>(r.with(R::count, r.count > 0 ? 5 : 6))", "count=5,"),
                    new Example("Stream.of(r).map(e -> e.with(R::count, 5)).toList()", "count=5,"),
                    new Example("new Box<>(\"a\").with(Box::content, \"b\")", "content=b"));

    private static final List<Example> REFLECTIVE_COPIES =
            List.of(
                    new Example(
                            "r.with(R::time, switch (r.count) { case 1 -> 8; default -> 9L; })",
                            "time=8,"),
                    new Example(
                            "r.with(R::count, switch (r.count) { default -> { try { yield 1 /"
                                + " (r.count - 1); } catch (ArithmeticException e) { yield 5; } }"
                                + " })",
                            "count=5,"));

    private static SourceFile modelWith(List<String> expressions) {
        return ModelText.with(
                IMPORTS,
                RECORDS
                        + IntStream.range(0, expressions.size())
                                .mapToObj(i ->
                                        "public Object example%d() { var r = start(); return %s; }\n"
                                                .formatted(i, expressions.get(i)))
                                .collect(Collectors.joining()));
    }

    private static Class<?> assertResults(List<Example> examples)
            throws ReflectiveOperationException {
        var loaded =
                Loader.compile(
                        List.of(modelWith(examples.stream().map(Example::expression).toList())));
        assertEquals(List.of(), loaded.warnings());
        var type = loaded.model().type();
        for (int i = 0; i < examples.size(); i++) {
            var text =
                    type.getMethod("example" + i)
                            .invoke(type.getConstructor().newInstance())
                            .toString();
            assertTrue(text.contains(examples.get(i).expectedText), examples.get(i) + ": " + text);
        }
        return type;
    }

    @Test
    void analysesSeeOnlyCallsOfCopyMethods() throws ReflectiveOperationException {
        var type = assertResults(DIRECT_COPIES);

        var classText =
                new String(
                        ClassFiles.read(type.getClassLoader(), "toys/Toy").orElseThrow(),
                        StandardCharsets.ISO_8859_1);
        assertTrue(classText.contains("with$count"));
        for (var leftover : List.of("altMetafactory", "SerializedLambda", "RecordCopier")) {
            assertFalse(classText.contains(leftover), leftover);
        }
    }

    @Test
    void callsThatCannotBeRewrittenStillCopy() throws ReflectiveOperationException {
        assertResults(REFLECTIVE_COPIES);
    }

    @Test
    void invalidArgumentsAreCompilerErrorsOnTheirLines() {
        var calls =
                List.of(
                        "r.with(R::count, \"x\")",
                        "r.with(R::count, 1L)",
                        "r.with(R::count, null)",
                        "r.with(R::shape, null)",
                        "r.with(R::shape, (r.count > 0 ? r.shape : null))",
                        "r.with(R::flags, 128)",
                        "r.with(R::flags, r.count)",
                        "r.with(R::log, List.of(\"x\"))",
                        "r.with(R::log, List.of(1, new Dot()))",
                        "r.with(R::log, Values.map(r.log, n -> new Dot()))",
                        "r.with(R::log, Values.map(r.log, n -> (Number) n))",
                        "r.with(R::log, Values.append(List.of(), 1L))",
                        "r.with(R::log, Set.of())",
                        "r.with(R::log, new ArrayList<Object>())",
                        "r.with(R::log, List.copyOf(new ArrayList<Object>()))",
                        "r.with(R::log, r.count > 0 ? List.of() : List.of(1L))",
                        "r.with(R::log, switch (r.count) { case 0 -> List.of(); default -> { yield"
                                + " 1; } })",
                        "r.with(R::shape, new Dot())",
                        "r.with(R::groups, Map.of(1, Set.of(2)))",
                        "new Box<>(\"a\").with(Box::content, 1)",
                        "r.with(e -> e.count, 1)",
                        "r.with(R::next, 1)",
                        "r.with(r.count > 0 ? R::count : R::time, 1)",
                        "Stream.<Copyable.Accessor<R, Integer>>of(R::count).map(a -> r.with(a,"
                                + " 1))");
        var source = modelWith(calls);

        var errors =
                assertThrows(LoadException.class, () -> Loader.compile(List.of(source)))
                        .diagnostics();

        assertEquals(
                calls.stream().map(call -> lineOf(source, call)).toList(),
                errors.stream().map(Diagnostic::line).toList());
        assertTrue(
                errors.getFirst()
                        .message()
                        .startsWith(
                                "R.count has type int, but with is given a value of type String"));
        var messages = errors.stream().map(Diagnostic::message).toList().toString();
        assertTrue(messages.contains("R.count has type int, but with is given null;"), messages);
        assertTrue(messages.contains("a value that may have another type"), messages);
        assertFalse(messages.contains("capture#"), messages);
    }

    @Test
    void discardedResultAndForeignTypeArgumentAreErrors() {
        var source =
                ModelText.with(
                        IMPORTS,
                        RECORDS
                                + """
                                record Other(int count) implements Copyable<R> {}
                                public void discard(R r) { r.with(R::count, 1); }
                                """);

        assertEquals(
                List.of(lineOf(source, "record Other"), lineOf(source, "void discard")),
                ModelText.mistakesIn(source).stream().map(error -> error.site().line()).toList());
    }

    @Test
    void invalidArgumentsInAJarAreFoundInTheBytecode(@TempDir Path folder) throws IOException {
        var invalidCalls =
                List.of(
                        "r.with(R::count, \"x\")",
                        "r.with(R::count, 1L)",
                        "r.with(R::log, Set.of())",
                        "r.with(R::shape, new Dot())",
                        "r.with(R::next, 1)",
                        "r.with(e -> e.count, 1)",
                        "r.with(r.count > 0 ? R::count : R::time, 1)");
        var source = modelWith(invalidCalls);
        var sourceFile = Files.writeString(folder.resolve("Toy.java"), source.text());
        var classPath =
                ClassPath.modelLibraries().stream()
                        .map(Path::toString)
                        .collect(Collectors.joining(File.pathSeparator));
        assertEquals(
                0,
                ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                classPath,
                                "-d",
                                folder.toString(),
                                sourceFile.toString()));
        var jar = folder.resolve("toy.jar");
        try (var out = new JarOutputStream(Files.newOutputStream(jar));
                var classFiles = Files.newDirectoryStream(folder.resolve("toys"))) {
            for (var classFile : classFiles) {
                out.putNextEntry(new JarEntry("toys/" + classFile.getFileName()));
                Files.copy(classFile, out);
            }
        }

        var errors =
                Loader.mistakes(
                        assertThrows(MistakeException.class, () -> Loader.load(jar.toString())));

        assertEquals(
                invalidCalls.stream().map(call -> lineOf(source, call)).toList(),
                errors.stream().map(error -> error.site().line()).toList());
    }

    @Test
    void stateExpressionsCanUseWithAndValues() {
        var model = Loader.compile(List.of(modelWith(List.of())));

        var expression =
                StateExpression.compile(
                        model, "start().with(R::count, n).next()", Map.of("n", "Integer"));

        assertEquals(8, expression.valueOf(List.of(7)));
        assertEquals(
                List.of(1, 4),
                StateExpression.compile(
                                model, "start().with(R::log, append(start().log, 1)).log", Map.of())
                        .valueOf(List.of()));
        assertThrows(
                LoadException.class,
                () -> StateExpression.compile(model, "start().with(R::count, true)", Map.of()));
    }

    private static int lineOf(SourceFile source, String text) {
        return (int) source.text().substring(0, source.text().indexOf(text) + 1).lines().count();
    }
}
