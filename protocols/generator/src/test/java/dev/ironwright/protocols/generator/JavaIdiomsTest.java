package dev.ironwright.protocols.generator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.generator.compile.InMemory;
import dev.ironwright.protocols.generator.internal.coverage.BranchCoverage;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Generates code for models whose names and tokens are easy to misread. Each resource in
/// `idioms` holds the files of one model, and each file starts with a comment that names it.
@Tag("integration")
class JavaIdiomsTest {

    private static final Pattern FILE =
            Pattern.compile("(?ms)^// (\\S+\\.java)\\R(.*?)(?=^// \\S+\\.java$|\\z)");

    @Tag("extended")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "same-named-types",
                "inheritance",
                "setup-statements",
                "setup-methods",
                "api-enums",
                "subset-parameters",
                "tokens",
                "library-containers",
                "generics",
                "generic-sealed-types",
                "nested-messages",
                "nested-roles",
                "generated-names",
                "local-classes",
                "local-enums"
            })
    void generatedServerOfAFurtherIdiomMatchesModel(String idiom) {
        generatedServerCompilesAndMatchesModel(idiom);
    }

    @ParameterizedTest
    @ValueSource(strings = {"overloads", "shadowing", "evaluation-order"})
    void generatedServerCompilesAndMatchesModel(String idiom) {
        var model = load(text(idiom));
        assertConforms(model, Map.of());
        var project = Generator.generate(model);
        assertTrue(project.server().isPresent(), "no server was generated");
        project.sources()
                .forEach((path, source) ->
                        assertFalse(source.contains("dev.ironwright.protocols"), path));
        var tests =
                project.files().stream()
                        .filter(file -> file.path().startsWith("src/test/java/"))
                        .collect(Collectors.toMap(GeneratedFile::path, GeneratedFile::text));
        var classes = InMemory.compile(project.sources()).classes();
        assertEquals(List.of(), InMemory.compile(tests, List.of("-proc:none"), classes).errors());
    }

    @Test
    void recordCopiesBecomeAssignmentsAndPlainMethods() {
        generatedServerCompilesAndMatchesModel("record-copies");
        var code = generatedCode("record-copies");
        assertContains(
                code,
                "commit = log.size(); log = append(log, view);",
                "int nextCommit = view; nextView(); commit = nextCommit;",
                "lease = lease.withTerm(3).withLevel(1).withExpiry(5);",
                "public Lease copyWithTerm(int term) {",
                "become(snapshot().withLow(Math.addExact(in.message().value(), 1)).withLow(0));");
        for (var absentText : List.of("Copyable", "::log", "withRenewed", "withHops", ".step(")) {
            assertFalse(code.contains(absentText), absentText);
        }
    }

    @Test
    void localCopiesOfTheStateAreUpdatedInPlaceOnlyIfTheOldStateIsNotNeeded() {
        generatedServerCompilesAndMatchesModel("local-copies");
        assertContains(
                generatedCode("local-copies"),
                "first = second; if (third == 0) { third = first; } out.send(",
                "private void rotated() { int nextFirst = second;",
                "if (third == 2) { third = 0; } }",
                "var skipped = snapshot().withFirst(2);",
                "var stale = snapshot().withFirst(1);",
                "var looped = snapshot();",
                "var lazy = snapshot().withThird(1);");
    }

    @Test
    void variableOfTypeCopyableIsRejectedWithItsLine() {
        var model =
                text("local-copies")
                        .replace(
                                "var looped = self;",
                                "Copyable<Host> copyable = self; var looped = self;");
        assertRejected(model, "Locals.java:70: generated code cannot use Copyable");
    }

    @Test
    void valueOperationsAreImportedUnlessAGeneratedMethodHidesThem() {
        generatedServerCompilesAndMatchesModel("value-operations");
        assertContains(
                generatedCode("value-operations"),
                "import static store.runtime.Values.append;",
                "queue = append(queue, 3);",
                "table = Values.remove(table, 1);");
    }

    /// Returns the sources outside the support package, with each run of whitespace as one space.
    private static String generatedCode(String idiom) {
        return Generator.generate(load(text(idiom))).sources().entrySet().stream()
                .filter(file -> !file.getKey().contains("/runtime/"))
                .map(file -> file.getValue().replaceAll("\\s+", " "))
                .collect(Collectors.joining("\n"));
    }

    private static void assertContains(String code, String... fragments) {
        for (var fragment : fragments) {
            assertTrue(code.contains(fragment), () -> fragment + " is missing from " + code);
        }
    }

    @Test
    void generatedCodeMatchesModelWhenInitialStateDependsOnAConditionalInSetup() {
        var model = load(text("setup-methods"));
        assertConforms(model, Map.of("eager", "true", "mode", "SLOW"));
        assertConforms(model, Map.of("mode", "IDLE"));
    }

    @Test
    void windowsLineEndingsDoNotChangeGeneratedCode() {
        assertEquals(
                Generator.generate(load(text("tokens"))).files(),
                Generator.generate(load(text("tokens").replace("\n", "\r\n"))).files());
    }

    @Test
    void initialStateThatDependsOnSearchBoundsIsRejectedWithItsLine() {
        var model = text("setup-statements").replace("fill(all, 7)", "fill(all, bounds.stock())");
        assertRejected(model, "Filled.java:39: the initial state of Shop depends on search bounds");
    }

    @Test
    void actionThatUsesCheckerApiIsRejectedWithItsLine() {
        var model = text("overloads").replace("Host.snapshot()", "count(null)");
        assertRejected(
                model,
                "Overloads.java:42: generated code cannot use count, because the type Packets");
    }

    @Test
    void messageWhoseTypeArgumentsGrowWithoutLimitIsRejected() {
        var model =
                text("generic-sealed-types")
                        .replace(
                                "record Nil<T>()",
                                "record Nested<T>(Log<List<T>> inner) implements Log<T> {} record"
                                        + " Nil<T>()");
        assertRejected(model, "its type arguments grow without limit");
    }

    private static void assertRejected(String model, String expectedMessage) {
        var rejection =
                assertThrows(GenerationException.class, () -> Generator.generate(load(model)));
        assertTrue(
                String.valueOf(rejection.getMessage()).contains(expectedMessage),
                rejection::getMessage);
    }

    private static void assertConforms(Loaded model, Map<String, String> settings) {
        var instance = model.model().within(settings, Optional.empty());
        var cells = ReachableCells.cells(instance, 2_000);
        var project = Generator.generate(model);
        var result = Conformance.check(model, project, cells, instance);
        var coverage =
                new BranchCoverage(
                        project,
                        InMemory.compile(project.sources()).classes(),
                        model.model().type().getClassLoader());
        var reached = List.of(new Conformance.Reached(instance, cells));
        assertEquals(result, Conformance.check(model, coverage.target(), reached), "with probes");
        var counts = assertInstanceOf(Conformance.Same.class, result, result::toString).counts();
        assertEquals(instance.hosts().size(), counts.starts());
        assertTrue(counts.messages() > 0);
    }

    private static String text(String idiom) {
        return Models.text("idioms/" + idiom + ".txt");
    }

    private static Loaded load(String files) {
        return Loader.compile(
                FILE.matcher(files)
                        .results()
                        .map(match -> new SourceFile(match.group(1), match.group(2)))
                        .toList());
    }
}
