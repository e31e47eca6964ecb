package dev.ironwright.protocols.loader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.loader.internal.source.SourceReader;
import dev.ironwright.protocols.model.Mistake;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

class MistakeScanTest {

    private static final Path MODELS = Path.of("src/test/resources/models");

    /// These models mark the lines where a mistake is to be found with `// ! KIND`.
    @Tag("integration")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "PartsThatChange",
                "EqualityByIdentity",
                "StaticFields",
                "ImpureSteps",
                "ChangedState"
            })
    void scanReportsErrorsOnExactlyTheLinesMarkedInEachFaultyModel(String name) {
        var file = SourceReader.read(MODELS.resolve("mistaken/" + name + ".java"));
        var actualErrors =
                ModelText.mistakesIn(file).stream()
                        .map(error -> describe(error.site().line(), error.kind()))
                        .toList();
        assertEquals(String.join("\n", expectedErrors(file)), String.join("\n", actualErrors));
    }

    private static List<String> expectedErrors(SourceFile file) {
        var marks = new ArrayList<String>();
        for (int line = 1; line <= file.lines().size(); line++) {
            var parts = file.lineText(line).split("// ! ", -1);
            for (int i = 1; i < parts.length; i++) {
                marks.add(describe(line, Mistake.Kind.valueOf(parts[i].strip())));
            }
        }
        return marks;
    }

    private static String describe(int line, Mistake.Kind kind) {
        return line + " " + kind;
    }

    @Test
    void validModelHasNoErrors() {
        var file = SourceReader.read(MODELS.resolve("healthy/Healthy.java"));
        assertEquals(List.of(), ModelText.mistakesIn(file));
    }

    @Test
    void errorIncludesRuleLocationAndRemedy() {
        var model = ModelText.with("", "record Note(int[] cells) implements Message {}");
        var error = ModelText.mistakesIn(model).getFirst();
        assertEquals(
                "states and messages must be immutable, but found int[] in Note.cells",
                error.what());
        assertEquals("toys.Toy$Note", error.site().type());
        assertEquals("cells", error.site().member());
        assertTrue(error.usualCause().contains("List.copyOf"), error::usualCause);
    }

    @Test
    void errorsInSecondFileAreLocatedInThatFile() {
        var model = ModelText.with("", "record Note(Extra extra) implements Message {}");
        var extra =
                new SourceFile(
                        "Extra.java",
                        """
                        package toys;
                        import java.util.Random;
                        record Extra(int[] cells) {
                            static final double LUCK = new Random().nextDouble();
                        }
                        """);
        var random = new SourceFile("Random.java", "package toys;\nclass Random {}\n");
        var mistakes = ModelText.mistakesIn(model, extra, random);
        assertEquals(2, mistakes.size(), mistakes::toString);
        assertEquals("toys.Extra", mistakes.get(0).site().type());
        assertEquals(Mistake.Kind.MUTABLE_STATE, mistakes.get(0).kind());
        assertEquals(Mistake.Kind.IMPURE, mistakes.get(1).kind());
        assertEquals(4, mistakes.get(1).site().line());
    }

    @Test
    void modelClassNamedRandomIsNotMistakenForJavaUtilRandom() {
        var members =
                """
                record Roll(Random die) implements Message {
                    int n() { return new Random().n(); }
                }
                """;
        var random = "package toys;\nrecord Random(int n) { Random() { this(1); } }\n";
        assertEquals(
                List.of(),
                ModelText.mistakesIn(
                        ModelText.with("import java.util.*;", members),
                        new SourceFile("Random.java", random)));
    }

    @Test
    void readingTheSystemClockThroughAModuleImportIsReportedAsImpure() {
        var model =
                ModelText.with(
                        "import module java.base;", "static final Instant START = Instant.now();");
        assertEquals(Mistake.Kind.IMPURE, ModelText.mistakesIn(model).getFirst().kind());
    }

    @Test
    void malformedActionIsReportedTogetherWithOtherErrors() {
        var model =
                ModelText.with(
                        "",
                        """
                            static int calls;
                            static class Stray implements HostAction<Host> {
                                public Outcome<Host> step(Host self, Local at) { return stay(); }
                            }
                        """);
        var mistakes = ModelText.mistakesIn(model);
        assertEquals(
                List.of(
                        Mistake.Kind.STATIC_MUTABLE,
                        Mistake.Kind.MALFORMED,
                        Mistake.Kind.IDENTITY_EQUALS),
                mistakes.stream().map(Mistake::kind).toList());
        assertTrue(mistakes.stream().allMatch(error -> error.site().line() > 0));
    }

    @Test
    void syntaxUnsupportedByScannerCausesOnlyWarning() {
        var model =
                ModelText.with(
                        "", "static int f() { int non = 2, sealed = 1; return non-sealed; }");
        var warning = Loader.compile(List.of(model)).warnings().getFirst();
        assertTrue(warning.message().contains("not scanned"), warning::render);
        assertEquals("Toy.java", warning.file());
    }
}
