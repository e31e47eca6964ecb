package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ironwright.grader.Zips;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Tests the `grade` command, which runs each submission in a separate process.
class GradeTest {

    private static final String LAB = "../course/lock";
    private static final String SOLUTION = "src/test/resources/course/lock";

    @TempDir private Path folder;

    @Tag("integration")
    @Test
    void correctSolutionGetsFullMarks() {
        var run = Run.of("grade", LAB, SOLUTION);
        assertEquals(0, run.exit(), run.err());
        assertTrue(run.out().contains("  30 of  30   Three hosts"), run.out());
        assertEquals("100 of 100 points.", run.verdict());
    }

    @Tag("integration")
    @Test
    void nonTerminatingSubmissionIsStopped() throws IOException {
        var nonTerminatingSource =
                Files.readString(Path.of(SOLUTION, "HandOver.java"))
                        .replace(
                                "if (!self.holds())",
                                "while (self.turn() == 0) {} if (!self.holds())");
        var file = Files.writeString(folder.resolve("mine.java"), nonTerminatingSource);
        var csv = folder.resolve("points.csv");
        var run =
                Run.of(
                        "grade",
                        LAB,
                        file.toString(),
                        "--max-time",
                        "1s",
                        "--format",
                        "json",
                        "--csv",
                        csv.toString());
        assertEquals(78, run.exit(), run.err());
        assertTrue(run.json().get("points").isJsonNull(), run::out);
        var last = run.json().getAsJsonArray("levels").get(3).getAsJsonObject();
        assertEquals("ended", last.get("verdict").getAsString());
        assertTrue(last.get("timedOut").getAsBoolean());
        var row = Files.readAllLines(csv).getLast();
        assertTrue(row.matches("[^,]*,,,,,,.*") && row.contains("100 points not graded"), row);
        assertEquals(
                "The submission exceeded the time limit of 4 s (--max-time).",
                last.get("message").getAsString());
        assertTrue(
                ProcessHandle.current()
                        .descendants()
                        .flatMap(each -> each.info().commandLine().stream())
                        .noneMatch(line -> line.contains("GradingProcessMain")));
    }

    /// Writes a lab whose second level has the given time limit.
    private String labWithTimeLimit(String time) throws IOException {
        var handout = Files.createDirectories(folder.resolve("lab/handout"));
        for (var name : List.of("LockLab.java", "HandOver.java", "GradedClaims.java")) {
            Files.copy(Path.of(LAB, "handout", name), handout.resolve(name));
        }
        var definition =
                """
                {"title": "Lab", "files": ["HandOver.java"], "levels": [
                  {"name": "small", "points": 1, "bounds": {"hosts": 2, "lastTurn": 2}},
                  {"name": "large", "points": 2, "bounds": {"hosts": 3, "lastTurn": 5}, "time": "TIME"}]}
                """;
        Files.writeString(folder.resolve("lab/lab.json"), definition.replace("TIME", time));
        return folder.resolve("lab").toString();
    }

    @Tag("integration")
    @Test
    void timeFactorMultipliesTheLimitsOfTheSubmissionAndItsLevels() throws IOException {
        var lab = labWithTimeLimit("50ms");
        var run = Run.of("grade", lab, SOLUTION, "--max-time", "200ms", "--time-factor", "1000");
        assertEquals(0, run.exit(), run.err());
        assertEquals("3 of 3 points.", run.verdict());
    }

    @Tag("integration")
    @ParameterizedTest
    @CsvSource({"--max-time, 1ms, time ran out", "--memory, 256m, memory ran out"})
    void lackOfResourcesNeverBecomesAScore(String option, String value, String remark)
            throws IOException {
        var file = folder.resolve("results.json");
        var source =
                Files.readString(Path.of(SOLUTION, "HandOver.java"))
                        .replace(
                                "if (!self.holds())",
                                "if (new long[40_000_000].length > 0 && !self.holds())");
        var submission = Files.writeString(folder.resolve("HandOver.java"), source).toString();
        var run = Run.of("grade", LAB, submission, option, value, "--gradescope", file.toString());
        assertEquals(78, run.exit(), run.err());
        assertTrue(run.out().contains("No score: 100 points not graded"), run::out);
        var results = Files.readString(file);
        assertFalse(results.contains("\"score\""), results);
        assertTrue(results.contains("No score: 100 points not graded, because " + remark), results);
    }

    @Test
    void missingFileIsNamedInTheError() {
        var run = Run.of("grade", LAB, folder.toString());
        assertEquals(0, run.exit(), run.err());
        assertTrue(run.out().contains("HandOver.java is missing"), run.out());
        assertEquals("0 of 100 points.", run.verdict());
    }

    @Test
    void invalidLabIsNotBlamedOnTheSubmission() throws IOException {
        Files.writeString(
                folder.resolve("lab.json"),
                "{\"title\": \"Lab\", \"files\": [\"A.java\"], \"levels\": [{\"name\": \"one\"}]}");
        var run = Run.of("grade", folder.toString(), SOLUTION);
        assertEquals(151, run.exit());
        assertTrue(run.unwrappedErr().contains("points must be given"), run.err());
    }

    @Tag("integration")
    @Test
    void labDefinitionWithAMisspeltBoundNameIsRejected() throws IOException {
        var lab = Files.readString(Path.of(LAB, "lab.json")).replace("lastTurn", "lastTurm");
        Files.writeString(folder.resolve("lab.json"), lab);
        var handout = Files.createDirectory(folder.resolve("handout"));
        for (var name : List.of("LockLab.java", "HandOver.java", "GradedClaims.java")) {
            Files.copy(Path.of(LAB, "handout", name), handout.resolve(name));
        }
        var run = Run.of("grade", folder.toString(), SOLUTION);
        assertEquals(151, run.exit());
        assertTrue(run.unwrappedErr().contains("lastTurm"), run.err());
    }

    @Tag("integration")
    @Test
    void batchGradesEachSubmissionIndependently() throws IOException {
        var submissionsFolder = Files.createDirectory(folder.resolve("all"));
        Files.createDirectory(submissionsFolder.resolve("anna"));
        Files.writeString(
                submissionsFolder.resolve("ben.java"), "public interface HandOver { void }");
        var carol = Files.createDirectories(submissionsFolder.resolve("carol/src"));
        Files.copy(Path.of(SOLUTION, "HandOver.java"), carol.resolve("HandOver.java"));
        var csv = folder.resolve("points.csv");
        var junit = folder.resolve("points.xml");
        var gradescope = folder.resolve("results.json");
        var run =
                Run.of(
                        "grade",
                        LAB,
                        "--all",
                        submissionsFolder.toString(),
                        "--csv",
                        csv.toString(),
                        "--junit",
                        junit.toString(),
                        "--gradescope",
                        gradescope.toString());
        assertEquals(0, run.exit(), run.err());
        assertEquals("3 submissions, on average 33.3 of 100 points.", run.verdict());
        var rows = Files.readAllLines(csv);
        assertEquals("anna,0,0,0,0,0,0.0,HandOver.java is missing,anna,", rows.get(1));
        assertTrue(rows.get(2).startsWith("ben.java,0,0,0,0,0,"), rows.get(2));
        assertTrue(rows.get(3).startsWith("carol,100,20,30,20,30,"), rows.get(3));
        var xml = Files.readString(junit);
        assertTrue(xml.contains("<testsuite name=\"carol\" tests=\"4\" failures=\"0\""), xml);
        var results = Files.readString(folder.resolve("results-carol.json"));
        assertTrue(results.startsWith("{\"score\":100,"), results);
    }

    @Tag("integration")
    @Test
    void gradesAZippedCanvasExportAndReportsEveryFile() throws IOException {
        var source =
                "package week2; // Jürgen\n" + Files.readString(Path.of(SOLUTION, "HandOver.java"));
        var project = Map.of("src/handover (1).java.txt", source.getBytes(ISO_8859_1));
        var export =
                Map.of(
                        "alpha_LATE_17_901_lab.zip", Zips.zip(project),
                        "beta_18_text.html", "<p>Sorry</p>",
                        "roster.csv", "name");
        var zip = Files.write(folder.resolve("submissions.zip"), Zips.zip(export));
        var csv = folder.resolve("points.csv");
        var run = Run.of("grade", LAB, "--all", zip.toString(), "--csv", csv.toString());
        assertEquals(0, run.exit(), run.err());
        assertEquals("2 submissions, on average 50.0 of 100 points.", run.verdict());
        assertTrue(run.out().contains("Not graded: roster.csv"), run.out());
        assertTrue(run.out().contains("3 files: 1 graded, 1 not graded, 1 ignored."), run.out());
        var rows = Files.readAllLines(csv);
        assertTrue(rows.get(0).endsWith(",seconds,remark,student id,notes"), rows.get(0));
        assertTrue(
                rows.get(1)
                        .endsWith(
                                ",,17,Submitted late. Graded:"
                                    + " alpha_LATE_17_901_lab.zip/src/handover (1).java.txt (read"
                                    + " as HandOver.java; bytes that are not UTF-8 replaced with _"
                                    + " from line 1; package declaration ignored)"),
                rows.get(1));
        assertTrue(rows.get(2).endsWith("is missing,18,Ignored: beta_18_text.html"), rows.get(2));
    }

    @Test
    void jsonListsTheFilesOfEachStudentAndFilesThatBelongToNoStudent() throws IOException {
        Files.writeString(folder.resolve("beta_18_902_report.pdf"), "%PDF");
        Files.writeString(folder.resolve("roster.csv"), "name");
        var json = Run.of("grade", LAB, "--all", folder.toString(), "--format", "json").json();
        var student = json.getAsJsonArray("submissions").get(0).getAsJsonObject();
        assertEquals("18", student.get("studentId").getAsString());
        assertEquals(
                "[{'path':'beta_18_902_report.pdf','status':'ignored','note':'not required by the"
                        + " lab'}]",
                student.get("files").toString().replace('"', '\''));
        var unassignedFile = json.getAsJsonArray("unassigned").get(0).getAsJsonObject();
        assertEquals("roster.csv", unassignedFile.get("path").getAsString());
    }

    @Test
    void rejectsADamagedExport() throws IOException {
        var zip = Files.writeString(folder.resolve("submissions.zip"), "<html>Log in</html>");
        var run = Run.of("grade", LAB, "--all", zip.toString());
        assertEquals(151, run.exit());
        assertTrue(run.unwrappedErr().contains("not a zip file"), run.err());
    }

    @Test
    void outputFileFromAnotherProgramIsNotOverwritten() throws IOException {
        var csv = Files.writeString(folder.resolve("points.csv"), "mine");
        var run = Run.of("grade", LAB, SOLUTION, "--csv", csv.toString());
        assertEquals(151, run.exit());
        assertEquals("mine", Files.readString(csv));
    }
}
