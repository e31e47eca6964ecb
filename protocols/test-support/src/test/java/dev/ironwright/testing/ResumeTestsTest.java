package dev.ironwright.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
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

/// Tests `.ci/run` and `config/resume-tests` with a stand-in for Maven. Module `b` depends on
/// `a`, and `c` on the test jar of `b`.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
@Tag("integration")
class ResumeTestsTest {
    private static final String MAVEN =
            """
            #!/bin/sh
            case "$*" in
            *test-compile*) echo "$FINDING"; exit ;;
            *verify*) : >target/tested ;;
            *) exit ;;
            esac
            for m in a b c; do
              grep -qx "p/$m.java" target/passed/excludes && continue
              printf $m >>target/tested
              mkdir -p $m/target/surefire-reports
              echo "Tests run: 1, Failures: $(echo "$FAILING" | grep -c $m), Errors: 0, Skipped: 0" \\
                >$m/target/surefire-reports/p.$m.txt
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
                        "config/resume-tests",
                        "config/test-inputs",
                        "config/test-times");
        project.write("pom.xml", "<module>a</module>\n<module>b</module>\n<module>c</module>\n");
        project.write("a/pom.xml", artifact("a"));
        project.write(
                "b/pom.xml", artifact("b") + artifact("a") + "<tests.inputs>docs</tests.inputs>\n");
        project.write("c/pom.xml", artifact("c") + artifact("b") + "<type>test-jar</type>\n");
        project.write("mvnw", MAVEN);
        project.run(0, "chmod +x mvnw");
    }

    private static String artifact(String module) {
        return "<artifactId>ironwright-" + module + "</artifactId>\n";
    }

    @ParameterizedTest
    @CsvSource({
        "a/src/main/A.java, abc",
        "a/src/test/ATest.java, a",
        "b/src/test/Fixture.java, bc",
        "docs/a page.md, b",
        ".mvn/jvm.config, abc",
        "README.md, ''"
    })
    void changeRepeatsOnlyTheTestsThatDependOnIt(String file, String modules) throws Exception {
        project.write(file, "old");
        assertEquals("abc", testedBy(0, VERIFY));
        project.write(file, "new");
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
        var run = "TESTS_ROTATION=0 .ci/run default lint";
        var output = project.run(1, "FAILING=ac FINDING='[WARNING] A.java:[1,2] unused' " + run);
        var summary =
                """
                default: failed; see target/ci/default.log
                  a p.a
                  c p.c
                lint: failed; see target/ci/lint.log
                  A.java:[1,2] unused\
                """;
        assertTrue(output.replaceAll(" in \\d+ s", "").endsWith(summary), output);
        assertEquals("ac", testedBy(0, run));
    }

    private String testedBy(int expectedStatus, String command) throws Exception {
        project.run(expectedStatus, command);
        return project.run(0, "cat target/tested");
    }
}
