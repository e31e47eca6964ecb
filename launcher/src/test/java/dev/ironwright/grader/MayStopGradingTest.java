package dev.ironwright.grader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.ironwright.explorer.Plan;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/// Grades a lab in which students edit the setup.
@Tag("integration")
class MayStopGradingTest {

    private static final String LAB =
            """
            {"title": "Stuck", "files": ["Stuck.java"], "levels": [{"name": "Runs", "points": 1}]}
            """;

    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;

            public class Stuck implements Protocol<Stuck.Bounds> {
                record Bounds() {}
                record Node() {}

                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Node.class, 1, at -> Outcome.to(new Node()))%s;
                }

                record Wait() implements HostAction<Node> {
                    public Outcome<Node> step(Node self, Local at) { return skip("waits"); }
                }
            }
            """;

    @ParameterizedTest
    @CsvSource({"'', deadlock", ".mayStop(), holds"})
    void mayStopCountsOnlyIfTheHandoutDeclaresIt(
            String handoutCall, String verdict, @TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("lab.json"), LAB);
        Files.writeString(folder.resolve("lab.md"), "# Stuck\n");
        var handout = Files.createDirectory(folder.resolve("handout"));
        Files.writeString(handout.resolve("Stuck.java"), MODEL.formatted(handoutCall));
        var lab = CourseLab.read(folder);
        var model = GradedModel.compile(lab, Map.of("Stuck.java", MODEL.formatted(".mayStop()")));

        var outcome = model.checkLevel(lab.levels().getFirst(), Plan.DEFAULT).outcome();

        assertEquals(verdict, outcome.verdict(), outcome.message());
        assertFalse(outcome.message().contains("mayStop"), outcome.message());
    }
}
