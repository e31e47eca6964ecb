package dev.ironwright.protocols.loader;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

class CompilationTest {

    @Test
    void everyErrorOfEveryFileIsReported() {
        var one =
                """
                class One {
                    int a = "text";
                \tTwo two = unknown;
                    int late() {
                        int unset;
                        return unset;
                    }
                }
                """;
        var two =
                """
                class Two {
                    Missing missing;
                    void f() { g(); }
                }
                """;
        assertEquals(
                List.of(
                        "src/One.java:2:13: incompatible types: String cannot be converted to int",
                        "src/One.java:3:12: cannot find symbol",
                        "src/One.java:6:16: variable unset might not have been initialized",
                        "src/Two.java:2:5: cannot find symbol",
                        "src/Two.java:3:16: cannot find symbol"),
                errors(new SourceFile("src/One.java", one), new SourceFile("src/Two.java", two)));
    }

    @Test
    void everySyntaxErrorIsReported() {
        var text = "class One {\n    int a = ;\n    int b\n    int c = );\n}\n";
        assertEquals(
                List.of(
                        "One.java:2:13: illegal start of expression",
                        "One.java:3:10: ';' expected",
                        "One.java:4:13: illegal start of expression"),
                errors(new SourceFile("One.java", text)));
    }

    private static List<String> errors(SourceFile... files) {
        var thrown =
                assertThrows(
                        LoadException.class, () -> Compilation.compile(List.of(files), List.of()));
        return thrown.diagnostics().stream()
                .map(diagnostic -> diagnostic.render().lines().findFirst().orElseThrow())
                .sorted()
                .toList();
    }

    @Test
    void all150CompileErrorsOfAFileAreReported() {
        var text = "class One {" + "\n    static { missing(); }".repeat(150) + "\n}";
        assertEquals(150, errors(new SourceFile("One.java", text)).size());
    }

    @Test
    void compilerWarningDoesNotFailCompilation() {
        var text =
                """
                import java.util.*;
                class One {
                    List<String> raw() {
                        return new ArrayList();
                    }
                }
                """;
        var compilation = Compilation.compile(List.of(new SourceFile("One.java", text)), List.of());
        assertTrue(
                compilation.warnings().stream().anyMatch(w -> w.message().contains("unchecked")),
                compilation::toString);
    }

    @Test
    void modelCompilesAgainstGuavaButNotInternalDependencies() {
        var guava =
                new SourceFile("One.java", "class One { com.google.common.collect.Range<?> r; }");
        assertEquals(1, Compilation.compile(List.of(guava), List.of()).classFiles().size());
        var parser =
                new SourceFile("One.java", "class One { com.github.javaparser.JavaParser p; }");
        assertEquals(1, errors(parser).size());
    }

    @Test
    void severalErrorsOnOneLineAreAllReported() {
        var text = "class One { A a; B b; }";
        assertEquals(
                List.of("One.java:1:13: cannot find symbol", "One.java:1:18: cannot find symbol"),
                errors(new SourceFile("One.java", text)));
    }

    @Test
    void classFileRecordsSourceFileName() {
        var file = new SourceFile("models/100% mine.java", "class One {}");
        var code = Compilation.compile(List.of(file), List.of()).classFiles().get("One");
        var attribute =
                ClassFile.of().parse(code).findAttribute(Attributes.sourceFile()).orElseThrow();
        assertEquals("100% mine.java", attribute.sourceFile().stringValue());
    }

    private static Map<String, byte[]> compiled(String limit, String half) {
        var limits =
                "class Limits { static final int LIMIT = %s; static int half() { return %s; } }"
                        .formatted(limit, half);
        var user = "class User { int limit() { return Limits.LIMIT + Limits.half(); } }";
        var files =
                List.of(new SourceFile("Limits.java", limits), new SourceFile("User.java", user));
        return Compilation.compile(files, List.of()).classFiles();
    }

    @Test
    void changedMethodBodyDoesNotRecompileOtherFiles() {
        var before = compiled("8", "4");
        var after = compiled("8", "LIMIT / 2 - 1");
        assertSame(before.get("User"), after.get("User"));
        assertFalse(Arrays.equals(before.get("Limits"), after.get("Limits")));
    }

    @Test
    void changedConstantRecompilesFilesThatUseIt() {
        var before = compiled("10", "5");
        var after = compiled("12", "5");
        assertFalse(Arrays.equals(before.get("User"), after.get("User")));
        assertArrayEquals(before.get("User"), compiled("10", "5").get("User"));
    }

    @Test
    void forgottenCopyableAndValuesImportHaveHintsButOtherUnknownNamesDoNot() {
        var text =
                """
                record One(int aComponentWithALongName, java.util.Set<Integer> set) {
                    Object qualified() { return this.with(One::aComponentWithALongName, 1); }
                    Object unqualified() { return with(One::set, set); }
                    Object operation() { return plus(set, 1); }
                    Object methodOfSet() { return set.plus(1); }
                    Object variable() { return range; }
                    Object unknown() { return without(set, 1); }
                }
                """;
        var files = List.of(new SourceFile("One.java", text));
        var copyableHint =
                "hint: To call `with` on a record R, declare it with `implements Copyable<R>`.";
        var importHint = "hint: Add `import static dev.ironwright.protocols.Values.*;`.";

        var errors =
                assertThrows(LoadException.class, () -> Compilation.compile(files, List.of()))
                        .diagnostics();

        assertEquals(
                List.of(copyableHint, copyableHint, importHint, "", "", ""),
                errors.stream()
                        .map(error ->
                                error.render()
                                        .lines()
                                        .map(String::strip)
                                        .filter(line -> line.startsWith("hint:"))
                                        .findFirst()
                                        .orElse(""))
                        .toList());
    }

    @Test
    void overrideOfTheRemovedMethodLosesGetsAHint() {
        var text =
                "class One implements Cloneable { @Override public boolean loses(Object it) {"
                        + " return true; } }";
        var files = List.of(new SourceFile("One.java", text));

        var errors =
                assertThrows(LoadException.class, () -> Compilation.compile(files, List.of()))
                        .diagnostics();

        assertTrue(errors.getFirst().render().contains("hint: Timely no longer has `loses`"));
    }
}
