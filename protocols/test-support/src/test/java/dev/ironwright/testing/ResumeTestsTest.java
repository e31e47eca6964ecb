package dev.ironwright.testing;

import static dev.ironwright.testing.ScriptProject.artifact;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/// Tests `.ci/run` and the scripts around it with a stand-in for Maven. Module `b` depends on
/// `a`, and `c` on the test jar of `b`.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
@Tag("extended")
class ResumeTestsTest {
    private static final String MAVEN =
            """
            #!/bin/sh
            case "$*" in
            *-Dlint.options*) echo "$*" >target/linted; echo "$FINDING"; exit ;;
            *-DskipTests*) exit "${BUILD_STATUS:-0}" ;;
            *verify*) ;;
            *) exit ;;
            esac
            options="$*"
            for m in a b c; do
              grep -qx "p/${m}Test.java" "${options##*excludesFile=}" && continue
              echo $m >>target/tested
              mkdir -p $m/target/surefire-reports
              echo "Tests run: 1, Failures: $(echo "$FAILING" | grep -c $m), Errors: 0, Skipped: 0" \\
                "-- in p.${m}Test" | tee $m/target/surefire-reports/p.${m}Test.txt
              echo 2400 >$m/target/surefire-reports/p.${m}Test.cpu
              eval "$AFTER_CLASS"
            done
            eval "$FINALLY"
            """;
    private static final String VERIFY = "config/resume-tests ./mvnw verify";

    private ScriptProject project;

    @BeforeEach
    void createProject(@TempDir Path root) throws Exception {
        project =
                ScriptProject.create(
                        root,
                        ".ci/run",
                        "config/cpu-times",
                        "config/lint",
                        "config/release-tests",
                        "config/resume-tests",
                        "config/test-inputs",
                        "config/test-times");
        project.write("pom.xml", "<module>a</module>\n<module>b</module>\n<module>c</module>\n");
        project.write("a/pom.xml", artifact("a"));
        project.write(
                "b/pom.xml",
                artifact("b") + artifact("a") + "<tests.inputs>course</tests.inputs>\n");
        project.write("c/pom.xml", artifact("c") + artifact("b") + "<type>test-jar</type>\n");
        project.write("a/src/test/java/p/aTest.java", "reads nothing");
        project.write("b/src/test/java/p/bTest.java", "reads docs/page.md");
        project.write("c/src/test/java/p/cTest.java", "reads nothing");
        project.write("mvnw", MAVEN);
        project.write("config/long-tests", "");
        project.write("config/cpu-times.txt", "1 1 p.aTest a push\n9 1 p.bTest b push\n");
        // With these on the path, the scripts install nothing.
        project.run(
                0,
                "mkdir bin && touch bin/bwrap bin/cvc5 bin/chromium && chmod +x mvnw bin/*"
                        + " config/*");
        project.commit();
    }

    @ParameterizedTest
    @CsvSource({
        "a/src/main/A.java, abc",
        "a/src/test/ATest.java, a",
        "b/src/test/Fixture.java, bc",
        "docs/a page.md, b",
        ".mvn/jvm.config, abc",
        "course/lab.md, b",
        "NOTICE, ''"
    })
    void changeRepeatsOnlyTheTestsThatDependOnIt(String file, String modules) throws Exception {
        project.write(file, "old");
        assertEquals("abc", testedBy(0, VERIFY));
        project.write(file, "new");
        assertEquals(modules, testedBy(0, VERIFY));
    }

    @ParameterizedTest
    @CsvSource({"reads nothing, b", "extends bTest, bc", "calls Files.walk, bc"})
    void editedTestRepeatsOnlyTheClassesThatCanReadIt(String use, String modules) throws Exception {
        project.write("b/src/test/java/p/bTest.java", "class bTest");
        project.write("c/src/test/java/p/cTest.java", "class cTest " + use);
        assertEquals("abc", testedBy(0, VERIFY));
        project.write("b/src/test/java/p/bTest.java", "final class bTest");
        assertEquals(modules, testedBy(0, VERIFY));
    }

    @Test
    void failedTestsAndOtherTiersAreNotSkipped() throws Exception {
        assertEquals("abc", testedBy(1, "FAILING=ac " + VERIFY));
        assertEquals("ac", testedBy(0, VERIFY));
        assertEquals("abc", testedBy(0, VERIFY + " -Pintegration"));
        assertEquals("", testedBy(3, "FINALLY='exit 3' " + VERIFY));
    }

    @Test
    void editDuringARunDiscardsTheAffectedResults() throws Exception {
        project.write("docs/page.md", "old");
        project.run(0, "FINALLY='echo new >docs/page.md' " + VERIFY);
        project.write("docs/page.md", "old");
        assertEquals("b", testedBy(0, VERIFY));
    }

    @Test
    void oneRunListsTheFailuresOfAllStages() throws Exception {
        var run = "TESTS_ROTATION=0 .ci/run verify lint";
        var output = project.run(1, "FAILING=ac FINDING='[WARNING] A.java:[1,2] unused' " + run);
        var summary =
                """
                verify: failed; see target/ci/verify.log
                  a p.aTest
                  c p.cTest
                lint: failed; see target/ci/lint.log
                  A.java:[1,2] unused\
                """;
        assertTrue(output.replaceAll(" in \\d+ s", "").endsWith(summary), output);
        assertEquals("ac", testedBy(0, run));
    }

    @Test
    void summaryNamesAModuleThatFailedWithoutATestReport() throws Exception {
        var error = "[ERROR] Failed to execute goal surefire:test on project b: The VM terminated";
        var crash = "FINALLY='case $* in *-pl?b*) echo \"" + error + "\"; exit 1; esac' ";
        var output = project.run(1, crash + "TESTS_ROTATION=0 .ci/run verify");
        assertTrue(output.contains("target/ci/verify.log\n  b: The VM terminated"), output);
    }

    @Test
    void runOfBothTiersRefreshesTheRecordInUnitsEvenIfItWasResumed() throws Exception {
        // The machine is twice as fast as the record, and bTest has become three times as slow.
        var record = "6 1 p.aTest a push\n6 1 p.bTest b push\n6 1 p.cTest c push\n";
        var old = record + "7 1 p.aTest a extended\n9 1 p.DeletedTest a extended\n";
        project.write("config/cpu-times.txt", old);
        project.commit();
        var times =
                "AFTER_CLASS='cd $m/target/surefire-reports; echo 9000 >p.Nested.cpu;"
                        + " echo $([ $m = b ] && echo 9 || echo 3)000 >p.${m}Test.cpu; cd -' ";
        var output = project.run(1, times + "FAILING=c .ci/run verify");
        assertTrue(output.contains("took 15 CPU s, or 30 units at the speed factor 0.50."), output);
        project.run(0, times + ".ci/run extended");
        assertEquals(old.strip(), project.run(0, "cat config/cpu-times.txt"));

        assertEquals("c", testedBy(0, times + ".ci/run verify"));
        assertEquals(
                """
                21 1 p.bTest b extended
                18 1 p.bTest b push
                7 1 p.aTest a extended
                7 1 p.cTest c extended
                6 1 p.aTest a push
                6 1 p.cTest c push\
                """,
                project.run(0, "sed 1d config/cpu-times.txt"));
    }

    @Test
    void measuredTimeFailsNoRunUntilItIsRecorded() throws Exception {
        var slow = "AFTER_CLASS='echo 9000000 >a/target/surefire-reports/p.aTest.cpu' ";
        var output = project.run(0, slow + ".ci/run budget verify extended");
        assertTrue(output.contains("The next check will fail: The tier push exceeds"), output);
        project.run(1, ".ci/run budget");
    }

    @Test
    void releaseRunHasEveryTierAndThePushRunOnlyItsOwn() throws Exception {
        var profiles = "FINALLY='echo $*' %s | grep -oE -- '-P(integration|extended|long)' | uniq";
        assertEquals("-Pintegration", project.run(0, profiles.formatted(".ci/run")));
        assertEquals(
                "-Pintegration\n-Pextended\n-Plong",
                project.run(0, profiles.formatted("config/release-tests")));
    }

    @Test
    void lanesShareTheModulesByTheirRecordedTimes() throws Exception {
        var inLanes = "TESTS_LANES=2 TESTS_TIER=push FINALLY='echo $* >>target/lanes' " + VERIFY;
        assertEquals("abc", testedBy(1, "FAILING=c " + inLanes));
        assertEquals(
                "-pl a,c\n-pl b", project.run(0, "grep -o -- '-pl [^ ]*' target/lanes | sort"));
        assertEquals("2", project.run(0, "grep -c -- ' -Plane ' target/lanes"));
        assertEquals("c", testedBy(0, inLanes));
    }

    @Test
    void failureOfTheBuildOrOfOneLaneFailsTheRun() throws Exception {
        assertEquals("", testedBy(3, "TESTS_LANES=2 BUILD_STATUS=3 " + VERIFY));
        var crash = "FINALLY='case $* in *-pl?b*) exit 3; esac' ";
        assertEquals("abc", testedBy(3, "TESTS_LANES=2 " + crash + VERIFY));
    }

    @Test
    void helpersOfOtherModulesDoNotStartSurefire() throws Exception {
        project.write("a/src/test/java/p/TestModels.java", "");
        project.run(0, "TESTS_MODULES=b " + VERIFY);
        assertTrue(project.run(0, "cat target/passed/excludes.*").contains("p/TestModels.java"));
    }

    @Test
    void unknownModuleIsRejected() throws Exception {
        assertEquals("", testedBy(2, "TESTS_MODULES=b/ " + VERIFY));
    }

    @Test
    void killedRunKeepsItsResults() throws Exception {
        var awaitRecord =
                "for i in $(seq 600); do grep -qsx p.aTest target/passed/* && break; sleep 0.1;"
                        + " done";
        var kill = "AFTER_CLASS='" + awaitRecord + "; kill -9 $PPID $$' ";
        assertEquals("a", testedBy(137, kill + VERIFY));
        assertEquals("bc", testedBy(0, VERIFY));
    }

    @Test
    void releaseRunOfOneModuleCountsTowardsTheWholeRun() throws Exception {
        assertEquals("b", testedBy(0, "config/release-tests b/"));
        assertEquals("ac", testedBy(0, "config/release-tests"));
        assertTrue(project.run(2, "config/release-tests d").startsWith("d is not a module"));
    }

    @Test
    void releaseRunKeepsItsShareUntilItPasses() throws Exception {
        var release = "FINALLY='echo $*' config/release-tests";
        assertTrue(project.run(1, "FAILING=c " + release).contains("-Dtests.share=1 "));
        project.write("c/src/main/Fix.java", "");
        project.commit();
        assertTrue(project.run(0, release + " c").contains("-Dtests.share=1 "));
        assertEquals("", testedBy(0, release));
        assertTrue(project.run(0, release).contains("-Dtests.share=2 "));
    }

    @Test
    void lintChecksEveryFileThatChangedSinceTheRecordedBase() throws Exception {
        project.write("c/src/main/java/q/Marked.java", "");
        project.commit();
        project.run(0, "git rev-parse HEAD >config/lint-base.txt");
        project.write("a/src/main/java/p/Committed.java", "");
        project.commit();
        project.write("c/src/main/java/q/package-info.java", "");

        var sources = lintOptions(".ci/run lint").replaceAll(".*-Dlint.sources=(\\S+).*", "$1");
        assertEquals(
                Set.of("p/Committed.java", "q/Marked.java", "q/package-info.java"),
                Set.copyOf(List.of(sources.split(","))));
    }

    @Test
    void lintChecksAllFilesIfTheBaseIsUnknownOrARuleChanged() throws Exception {
        var allFiles = lintOptions("config/lint");
        assertFalse(allFiles.contains("-Dlint.sources"), allFiles);
        assertEquals(allFiles, lintOptions(".ci/run lint"));
        assertEquals(allFiles, lintOptions("CI_BASE=" + "0".repeat(40) + " .ci/run lint"));
        project.run(0, "echo -Xep:NewCheck:ERROR >>a/pom.xml");
        assertEquals(allFiles, lintOptions("CI_BASE=HEAD .ci/run lint"));
    }

    private String lintOptions(String command) throws Exception {
        project.run(0, "rm -f target/linted && " + command);
        return project.run(0, "cat target/linted");
    }

    private String testedBy(int expectedStatus, String command) throws Exception {
        project.run(expectedStatus, "mkdir -p target && : >target/tested; " + command);
        return project.run(0, "sort -u target/tested | tr -d '\\n'");
    }
}
