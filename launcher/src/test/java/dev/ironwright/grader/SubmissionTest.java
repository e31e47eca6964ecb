package dev.ironwright.grader;

import static dev.ironwright.grader.Zips.zip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Tests how the required files are found in one student's uploads.
class SubmissionTest {

    private static final Path LAB = Path.of("../course/paxos");
    private static final String FILE = "Rules.java";
    private static final String CODE = "public interface Rules {}\n";
    private static final String OTHER = "public interface Rules { int VERSION = 2; }\n";

    @TempDir private Path folder;

    private Submission read(Map<String, ?> files) throws IOException {
        return Submission.read(Zips.write(folder.resolve("anna"), files), CourseLab.read(LAB));
    }

    private static String notes(Submission submission) {
        return String.join("\n", UploadReport.summaryLines(submission.uploadReports()));
    }

    private static void assertRejected(Submission submission, String reason) {
        assertEquals(Map.of(), submission.textsByFileName());
        assertTrue(notes(submission).contains(reason), notes(submission));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rules.java",
                "RULES.JAVA",
                "Rules (1).java",
                "Rules(2).java",
                "Rules-1.java",
                "Rules-1 (1).java",
                "Rules 2.java",
                "Rules - Copy.java",
                "Copy of Rules.java",
                "Rules.java.txt",
                "Rules.java-1.txt",
                "Rules.java.java",
                "Rules.txt",
                "anna_Rules.java",
                "Solution.java"
            })
    void renamedSolutionFileIsGradedWithANoteAboutItsName(String name) throws IOException {
        var submission = read(Map.of(name, CODE, "RulesTest.java", "class RulesTest {}"));
        assertEquals(Map.of(FILE, CODE), submission.textsByFileName());
        assertEquals(
                "Graded: anna/%s (read as Rules.java)\nIgnored: anna/RulesTest.java"
                        .formatted(name),
                notes(submission));
    }

    @Test
    void fileProvidedByTheLabIsNotGradedAsTheSolution() throws IOException {
        var submission = read(Map.of("PaxosLab.java", "class PaxosLab {}"));
        assertEquals(Map.of(FILE, "Rules.java is missing"), submission.problemsByFileName());
        assertEquals("Ignored: anna/PaxosLab.java", notes(submission));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16"})
    void decodesSourceFilesInCommonEncodings(String charset) throws IOException {
        var text = "// Jürgen’s solution\r\n" + CODE;
        var submission = read(Map.of(FILE, text.getBytes(Charset.forName(charset))));
        assertEquals(Map.of(FILE, text), submission.textsByFileName());
    }

    @ParameterizedTest
    @ValueSource(strings = {"windows-1252", "IBM850"})
    void replacesInvalidBytesAndKeepsTheCodeAroundThem(String charset) throws IOException {
        var text = "\n// café\n/* é*/ interface Rules { int größe = 'é'; }";
        var submission = read(Map.of(FILE, text.getBytes(Charset.forName(charset))));
        assertEquals(
                Map.of(FILE, "\n// caf_\n/* _*/ interface Rules { int gr__e = '_'; }"),
                submission.textsByFileName());
        assertEquals(
                "Graded: anna/Rules.java (bytes that are not UTF-8 replaced with _ from line 2)",
                notes(submission));
    }

    @Test
    void copiesInTwoEncodingsAreOneVersion() throws IOException {
        var text = "// Jürgen\n" + CODE;
        var submission = read(Map.of("a/" + FILE, text, "b/" + FILE, text.getBytes(ISO_8859_1)));
        assertEquals(Map.of(), submission.problemsByFileName());
    }

    @Test
    void rejectsUtf16WithoutByteOrderMark() throws IOException {
        var bytes = CODE.getBytes(Charset.forName("UTF-16LE"));
        assertRejected(read(Map.of(FILE, bytes)), "UTF-16 without a byte-order mark");
    }

    @Test
    void rejectsABinaryFile() throws IOException {
        assertRejected(read(Map.of(FILE, zip(Map.of("document.xml", CODE)))), "cannot be read");
    }

    @Test
    void removesThePackageDeclarationAndKeepsLineNumbers() throws IOException {
        var comments = "/* package a; */\n// package b;\n";
        var submission = read(Map.of(FILE, comments + "package edu.\n  week5;\n" + CODE));
        assertEquals(Map.of(FILE, comments + "\n\n" + CODE), submission.textsByFileName());
        assertEquals("Graded: anna/Rules.java (package declaration ignored)", notes(submission));
    }

    @Test
    void submittedSourceIsMovedIntoThePackageOfTheStarterFile() {
        for (var text : List.of(CODE, "package mine;" + CODE, "package lab;" + CODE)) {
            var repackaged =
                    new SubmittedText(text, List.of()).inPackageOf("package lab;\n" + OTHER);
            assertEquals("package lab;" + CODE, repackaged.text());
        }
    }

    @Test
    void fileWithTheExactNameIsPreferredAndOtherVersionsAreReported() throws IOException {
        var submission = read(Map.of(FILE, CODE, "Rules (1).java", OTHER, "old/Rules.java", CODE));
        assertEquals(Map.of(FILE, CODE), submission.textsByFileName());
        assertEquals(
                """
                Not graded: anna/Rules (1).java (differs from anna/Rules.java, which was graded)
                Ignored: anna/old/Rules.java\
                """,
                notes(submission));
    }

    @Test
    void editedCopyIsGradedInsteadOfTheUnchangedStarterFile() throws IOException {
        var starter = Files.readString(LAB.resolve("handout").resolve(FILE)).replace("\n", "\r\n");
        assertEquals(
                Map.of(FILE, CODE),
                read(Map.of(FILE, starter, "Rules-1.java", CODE)).textsByFileName());
    }

    @Test
    void conflictingFilesWithTheSameNameAreReportedAsAmbiguous() throws IOException {
        var submission = read(Map.of("a/Rules.java", CODE, "b/Rules.java", OTHER));
        assertEquals(
                Map.of(
                        FILE,
                        "Rules.java was found 2 times; submit only one copy: anna/a/Rules.java,"
                                + " anna/b/Rules.java"),
                submission.problemsByFileName());
    }

    @Test
    void readsNestedArchivesWithoutTheirMetadata() throws IOException {
        var inner =
                zip(
                        Map.of(
                                "./src/Rules.java",
                                CODE,
                                "__MACOSX/src/Rules.java",
                                OTHER,
                                ".history/Rules.java",
                                OTHER));
        var outer = Files.write(folder.resolve("anna.zip"), zip(Map.of("inner.zip", inner)));
        assertEquals(
                Map.of(FILE, CODE), Submission.read(outer, CourseLab.read(LAB)).textsByFileName());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"../Rules.java", "a\\..\\..\\Rules.java", "/Rules.java", "C:\\Rules.java"})
    void rejectsAPathOutsideTheArchive(String path) throws IOException {
        assertRejected(read(Map.of("a.zip", zip(Map.of(path, CODE)))), "outside the archive");
        assertFalse(Files.exists(folder.resolve(FILE)));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void symbolicLinksInASubmissionAreNotFollowed() throws IOException {
        var otherStudentsFile = Files.writeString(folder.resolve("ben.java"), CODE);
        Files.createSymbolicLink(
                Files.createDirectory(folder.resolve("anna")).resolve(FILE), otherStudentsFile);
        assertRejected(read(Map.of()), "links and special files are not read");
    }

    @Test
    void fileLargerThanOneMebibyteIsRejected() throws IOException {
        var submission = read(Map.of("a.zip", zip(Map.of(FILE, CODE + " ".repeat(1 << 20)))));
        assertEquals(
                Map.of(FILE, "Rules.java exceeds the size limit of 1 MiB"),
                submission.problemsByFileName());
    }

    @Test
    void archiveLargerThan256MebibytesIsRejected() throws IOException {
        var archive = Files.createDirectory(folder.resolve("anna")).resolve("a.zip");
        try (var file = new RandomAccessFile(archive.toFile(), "rw")) {
            file.setLength(257L << 20);
        }
        assertRejected(read(Map.of()), "archives exceed 256 MiB");
    }

    @Test
    void archiveWithTooManyEntriesIsRejected() throws IOException {
        var files = new HashMap<String, String>();
        for (int i = 0; i <= 10_000; i++) {
            files.put(i + ".txt", "");
        }
        assertRejected(read(Map.of("a.zip", zip(files))), "the limit of 10000 files");
    }

    @Test
    void moreThanSixteenNestedArchivesAreRejected() throws IOException {
        var archive = zip(Map.of(FILE, CODE));
        for (int i = 0; i < 16; i++) {
            archive = zip(Map.of("a.zip", archive));
        }
        assertRejected(read(Map.of("a.zip", archive)), "more than 16 archives");
    }

    @Test
    void archiveWithADuplicateEntryNameIsRejected() throws IOException {
        var archive = new String(zip(Map.of(FILE, CODE, "Rulez.java", OTHER)), ISO_8859_1);
        var archiveWithDuplicate = archive.replace("Rulez", "Rules").getBytes(ISO_8859_1);
        assertRejected(read(Map.of("a.zip", archiveWithDuplicate)), "repeats this name");
    }

    @Test
    void archiveWithAWrongChecksumIsRejected() throws IOException {
        var archive = zip(Map.of(FILE, CODE));
        // The checksum is at offset 16 of the entry's central directory header.
        archive[new String(archive, ISO_8859_1).indexOf("PK\1\2") + 16] ^= 1;
        assertRejected(read(Map.of("a.zip", archive)), "wrong checksum");
    }
}
