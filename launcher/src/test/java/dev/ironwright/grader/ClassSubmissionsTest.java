package dev.ironwright.grader;

import static dev.ironwright.grader.Zips.zip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.util.Map.entry;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Tests how the files of an export are assigned to students.
class ClassSubmissionsTest {

    private static final String CODE = "public interface Rules {}";
    private static final String NEWER = "public interface Rules { int VERSION = 2; }";

    @TempDir private Path folder;

    private static CourseLab lab(String name) throws IOException {
        return CourseLab.read(Path.of("../course", name));
    }

    private ClassSubmissions read(String lab, Map<String, ?> files) throws IOException {
        return ClassSubmissions.read(Zips.write(folder.resolve("class"), files), lab(lab));
    }

    private ClassSubmissions readZip(byte[] zip) throws IOException {
        return ClassSubmissions.read(Files.write(folder.resolve("class.zip"), zip), lab("paxos"));
    }

    private static List<String> ids(ClassSubmissions export) {
        return export.submissions().stream().map(each -> each.author().id()).toList();
    }

    private static List<String> texts(ClassSubmissions export) {
        return export.submissions().stream()
                .map(each -> each.textsByFileName().getOrDefault("Rules.java", ""))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    alphaann_17_901_Rules.java                            | 17    | alphaann  | false
                    alphaann_LATE_17_901_Rules-1.java                     | 17    | alphaann  | true
                    alpha--ann_late_17_901_Rules.java                     | 17    | alpha--ann | true
                    team_2a_17_901_lab_5_6_Rules.java                     | 17    | team_2a   | false
                    anon_x7Kp2_901_Rules.java                             | x7Kp2 | ''        | false
                    LATE_anon_x7Kp2_901_Rules.java                        | x7Kp2 | ''        | true
                    alpha_ann17_question_44_901_Rules.java                | 17    | alpha_ann | false
                    Ann Alpha_17_assignsubmission_file/Rules.java         | 17    | Ann Alpha | false
                    Ann Alpha_17_assignsubmission_file_/src/Rules.java    | 17    | Ann Alpha | false
                    Ann Alpha_17_assignsubmission_file_Rules.java         | 17    | Ann Alpha | false
                    Default group_assignsubmission_file/Rules.java        | ''    | Default group | false
                    s1234/Rules.java                                      | s1234 | s1234     | false
                    anna.java.txt                                         | anna  | anna      | false
                    """)
    void studentIsIdentifiedFromTheUploadName(String path, String id, String name, boolean late)
            throws IOException {
        for (var export :
                List.of(read("paxos", Map.of(path, CODE)), readZip(zip(Map.of(path, CODE))))) {
            assertEquals(List.of(CODE), texts(export));
            assertEquals(new Student(id, name, late), export.submissions().getFirst().author());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyUploadedFileIsReportedOnceAsGradedIgnoredOrRejected(boolean zipped)
            throws IOException {
        Map<String, Object> files =
                Map.ofEntries(
                        entry("a_1_11_Rules.java", CODE),
                        entry("a_1_12_report.pdf", "%PDF"),
                        entry("b_2_13_lab.ZIP", zip(Map.of("x/rules.java", CODE, "x/a.txt", "a"))),
                        entry("c_3_text.html", "<p>See my email</p>"),
                        entry("d_4_14_lab.rar", "Rar!"),
                        entry("e_5_15_lab.zip", "not a zip"),
                        entry("grades.csv", "name,points"),
                        entry(".DS_Store", "x"),
                        entry("__MACOSX/._a_1_11_Rules.java", "x"));
        var export = zipped ? readZip(zip(files)) : read("paxos", files);
        assertEquals(List.of("1", "2", "3", "4", "5"), ids(export));
        assertEquals(
                List.of(
                        ".DS_Store IGNORED",
                        "__MACOSX/._a_1_11_Rules.java IGNORED",
                        "a_1_11_Rules.java GRADED",
                        "a_1_12_report.pdf IGNORED",
                        "b_2_13_lab.ZIP/x/a.txt IGNORED",
                        "b_2_13_lab.ZIP/x/rules.java GRADED",
                        "c_3_text.html IGNORED",
                        "d_4_14_lab.rar REJECTED",
                        "e_5_15_lab.zip REJECTED",
                        "grades.csv REJECTED"),
                Stream.concat(
                                export.unassignedFiles().stream(),
                                export.submissions().stream()
                                        .flatMap(each -> each.uploadReports().stream()))
                        .map(report -> report.path() + " " + report.status())
                        .sorted()
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({
        "a_1_11_ViewChange.java, a_1_12_apples-and-bread.scenario, a_1",
        "A_1_assignsubmission_file_ViewChange.java, A_1_assignsubmission_file_answers.scenario,"
                + " A_1",
        "anna_ViewChange.java, anna_apples-and-bread.scenario, anna",
        "anna.java, anna.scenario, anna"
    })
    void filesOfTheSameStudentAreCombinedIntoOneSubmission(
            String java, String scenario, String name) throws IOException {
        var code = "interface ViewChange {}";
        var export = read("view-changes", Map.of(java, code, scenario, "Answers"));
        assertEquals(List.of(name), export.submissions().stream().map(Submission::name).toList());
        assertEquals(
                Map.of("ViewChange.java", code, "apples-and-bread.scenario", "Answers"),
                export.submissions().getFirst().textsByFileName());
    }

    @Test
    void separatesStudentsWithTheSameName() throws IOException {
        var export = read("paxos", Map.of("li_1_11_Rules.java", CODE, "li_2_12_Rules.java", NEWER));
        assertEquals(List.of("1", "2"), ids(export));
        assertEquals(List.of(CODE, NEWER), texts(export));
    }

    @ParameterizedTest
    @ValueSource(strings = {".java", "/Rules.java", ".zip"})
    void fileNamesThatMerelyResembleCanvasUploadsAreNotMerged(String suffix) throws IOException {
        var isZip = suffix.equals(".zip");
        var export =
                read(
                        "paxos",
                        Map.of(
                                "cs_101_7_anna" + suffix,
                                isZip ? zip(Map.of("Rules.java", CODE)) : CODE,
                                "cs_101_8_ben" + suffix,
                                isZip ? zip(Map.of("Rules.java", NEWER)) : NEWER));
        assertEquals(List.of("cs_101_7_anna", "cs_101_8_ben"), ids(export));
        assertEquals(List.of(CODE, NEWER), texts(export));
    }

    @Test
    void gradesTheLatestCanvasUploadAndReportsTheEarlierOne() throws IOException {
        var export =
                read("paxos", Map.of("a_1_99_Rules.java", CODE, "a_1_100_Rules-1.java", NEWER));
        assertEquals(List.of(NEWER), texts(export));
        assertTrue(
                UploadReport.summaryLines(export.submissions().getFirst().uploadReports())
                        .contains(
                                "Not graded: a_1_99_Rules.java (differs from a_1_100_Rules-1.java,"
                                        + " which was graded)"));
    }

    @ParameterizedTest
    @CsvSource({
        "a_1_99_Rules.java, a_LATE_1_100_Rules-1.java",
        "anon_x7Kp2_99_Rules.java, LATE_anon_x7Kp2_100_Rules-1.java"
    })
    void aLateUploadReplacesAnEarlierOne(String early, String late) throws IOException {
        var export = read("paxos", Map.of(early, CODE, late, NEWER));
        assertEquals(List.of(NEWER), texts(export));
        assertTrue(export.submissions().getFirst().author().submittedLate());
    }

    @Test
    void submissionsAreFoundInsideAnEnclosingFolderOrArchive() throws IOException {
        var canvas = zip(Map.of("a_1_11_Rules.java", CODE, "b_2_12_Rules.java", NEWER));
        assertEquals(List.of("1", "2"), ids(read("paxos", Map.of("submissions.zip", canvas))));
        var plain = zip(Map.of("week5/anna/Rules.java", CODE, "week5/ben.java", NEWER));
        assertEquals(List.of("anna", "ben"), ids(readZip(plain)));
    }

    @Test
    void exportArchiveIsSkippedIfItsFilesAreAlreadyExtracted() throws IOException {
        var files = Map.of("a_1_11_Rules.java", CODE, "b_2_12_Rules.java", NEWER);
        Zips.write(folder.resolve("class"), files);
        var export = read("paxos", Map.of("submissions.zip", zip(files)));
        assertEquals(List.of("1", "2"), ids(export));
        assertEquals(
                List.of(
                        "Not graded: submissions.zip (holds an export of several students;"
                                + " pass it to --all)"),
                export.unassignedLines());
    }

    @Test
    void zipEntryNamesMayUseLegacyEncodingsAndBackslashes() throws IOException {
        var path = "Jürgen_7_assignsubmission_file\\src\\Rules.java";
        var export = readZip(zip(Map.of(path, CODE), Charset.forName("IBM437")));
        assertEquals(List.of(CODE), texts(export));
        assertEquals("Jürgen", export.submissions().getFirst().author().name());
    }

    @ParameterizedTest
    @ValueSource(strings = {"17", "Ann Alpha", "Ann Alpha_17_assignsubmission_file"})
    void modelAssignedToAStudentIsFoundByStudentIdOrName(String jar) throws IOException {
        var definition =
                """
                {"title": "Own", "files": ["found.scenario"], "levels": [{"name": "Break it",
                 "points": 1, "execution": "found.scenario", "model": "broken/*.jar"}]}
                """;
        var files = Map.of("lab.json", definition, "broken/" + jar + ".jar", "");
        var lab = CourseLab.read(Zips.write(folder.resolve("lab"), files));
        var uploads = Map.of("Ann Alpha_17_assignsubmission_file/found.scenario", "Found");
        var export = ClassSubmissions.read(Zips.write(folder.resolve("class"), uploads), lab);
        assertEquals(jar, export.submissions().getFirst().modelOwnerNameIn(lab));
    }
}
