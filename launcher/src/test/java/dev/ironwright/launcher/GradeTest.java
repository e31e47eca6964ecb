package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Tests the `grade` command, which runs each submission in a separate process.
class GradeTest {

    private static final String LAB = "../course/lock";
    private static final String SOLUTION = "src/test/resources/course/lock";

    @TempDir private Path folder;

    @Test
    void aSolutionHasAllPoints() {
        var run = Run.of("grade", LAB, SOLUTION);
        assertEquals(0, run.exit(), run.err());
        assertTrue(run.out().contains("  30 of  30   Three hosts"), run.out());
        assertEquals("100 of 100 points.", run.verdict());
    }

    @Test
    void aSubmissionThatNeverEndsIsEnded() throws IOException {
        var endless =
                Files.readString(Path.of(SOLUTION, "HandOver.java"))
                        .replace(
                                "if (!self.holds())",
                                "while (self.turn() == 0) {} if (!self.holds())");
        var file = Files.writeString(folder.resolve("mine.java"), endless);
        var run = Run.of("grade", LAB, file.toString(), "--max-time", "3s", "--format", "json");
        assertEquals(0, run.exit(), run.err());
        assertEquals(0, run.json().get("points").getAsInt());
        var last = run.json().getAsJsonArray("levels").get(3).getAsJsonObject();
        assertEquals("ended", last.get("verdict").getAsString());
        assertEquals(
                "The submission exceeded the time limit of 3 s (--max-time).",
                last.get("message").getAsString());
        assertTrue(
                ProcessHandle.current()
                        .descendants()
                        .flatMap(each -> each.info().commandLine().stream())
                        .noneMatch(line -> line.contains("GradedProcess")));
    }

    @Test
    void whatIsMissingIsNamed() {
        var run = Run.of("grade", LAB, folder.toString());
        assertEquals(0, run.exit(), run.err());
        assertTrue(run.out().contains("HandOver.java is missing"), run.out());
        assertEquals("0 of 100 points.", run.verdict());
    }

    @Test
    void aWrongLabIsNoFaultOfTheSubmission() throws IOException {
        Files.writeString(
                folder.resolve("lab.json"),
                "{\"title\": \"Lab\", \"files\": [\"A.java\"], \"levels\": [{\"name\": \"one\"}]}");
        var run = Run.of("grade", folder.toString(), SOLUTION);
        assertEquals(151, run.exit());
        assertTrue(run.err().replaceAll("\\s+", " ").contains("points must be given"), run.err());
    }

    @Test
    void aLevelWithABoundThatThereIsNotIsAFaultOfTheLab() throws IOException {
        var lab = Files.readString(Path.of(LAB, "lab.json")).replace("lastTurn", "lastTurm");
        Files.writeString(folder.resolve("lab.json"), lab);
        var handout = Files.createDirectory(folder.resolve("handout"));
        for (var name : List.of("LockLab.java", "HandOver.java", "GradedClaims.java")) {
            Files.copy(Path.of(LAB, "handout", name), handout.resolve(name));
        }
        var run = Run.of("grade", folder.toString(), SOLUTION);
        assertEquals(151, run.exit());
        assertTrue(run.err().contains("lastTurm"), run.err());
    }

    @Test
    void eachOfManyIsGradedWhateverTheOthersAre() throws IOException {
        var all = Files.createDirectory(folder.resolve("all"));
        Files.createDirectory(all.resolve("anna"));
        Files.writeString(all.resolve("ben.java"), "public interface HandOver { void }");
        var carol = Files.createDirectories(all.resolve("carol/src"));
        Files.copy(Path.of(SOLUTION, "HandOver.java"), carol.resolve("HandOver.java"));
        var csv = folder.resolve("points.csv");
        var junit = folder.resolve("points.xml");
        var gradescope = folder.resolve("results.json");
        var run =
                Run.of(
                        "grade",
                        LAB,
                        "--all",
                        all.toString(),
                        "--csv",
                        csv.toString(),
                        "--junit",
                        junit.toString(),
                        "--gradescope",
                        gradescope.toString());
        assertEquals(0, run.exit(), run.err());
        assertEquals("3 submissions, on average 33.3 of 100 points.", run.verdict());
        var rows = Files.readAllLines(csv);
        assertEquals("anna,0,0,0,0,0,0.0,HandOver.java is missing", rows.get(1));
        assertTrue(rows.get(2).startsWith("ben.java,0,0,0,0,0,"), rows.get(2));
        assertTrue(rows.get(3).startsWith("carol,100,20,30,20,30,"), rows.get(3));
        var xml = Files.readString(junit);
        assertTrue(xml.contains("<testsuite name=\"carol\" tests=\"4\" failures=\"0\""), xml);
        var results = Files.readString(folder.resolve("results-carol.json"));
        assertTrue(results.startsWith("{\"score\":100,"), results);
    }

    @Test
    void aFileOfSomebodyElseIsKept() throws IOException {
        var csv = Files.writeString(folder.resolve("points.csv"), "mine");
        var run = Run.of("grade", LAB, SOLUTION, "--csv", csv.toString());
        assertEquals(151, run.exit());
        assertEquals("mine", Files.readString(csv));
    }
}
