package dev.ironwright.testing;

import static dev.ironwright.testing.ScriptProject.artifact;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Tests `config/long-tests` in a project with three long test classes.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
class LongShardsTest {
    private static final String LONG_TAG = "@Tag(\"long\")\n";
    private static final String TIMES = "500 9 p.LargeTest\n100 1 p.MediumTest\n5 2 p.SmallTest\n";

    @TempDir private Path root;
    private ScriptProject project;

    @BeforeEach
    void createProject() throws Exception {
        project = ScriptProject.create(root, "config/long-tests", "config/test-inputs");
        project.write("pom.xml", "<module>a</module>\n<module>a/b</module>\n<module>c</module>\n");
        project.write("a/pom.xml", artifact("a"));
        project.write("a/b/pom.xml", artifact("b"));
        project.write("c/pom.xml", artifact("c") + artifact("b"));
        project.write("a/src/test/java/p/LargeTest.java", LONG_TAG);
        project.write("a/b/src/test/java/p/MediumTest.java", LONG_TAG);
        project.write("c/src/test/java/p/SmallTest.java", LONG_TAG);
    }

    @Test
    void onlyTheNightlyRunSpendsShardsOnAllSeeds() throws Exception {
        var times = TIMES.replace("LargeTest", "LargeTest 25");
        project.write("config/resume-tests", "echo $*");
        project.run(0, "chmod +x config/resume-tests");

        assertEquals("0 1/1 p.MediumTest,p.LargeTest,p.SmallTest", listShard(times, 1, 0));
        assertTrue(project.run(0, "config/long-tests 1 240").contains("-Dtests.share=1 "));
        var nightly = project.run(0, "config/long-tests 1");
        assertTrue(nightly.contains("-Dtests.part=2/3") && !nightly.contains("share"), nightly);
    }

    @Test
    void rotationReachesEveryPartOfEveryClass() throws Exception {
        var shards = new ArrayList<String>();
        for (int build = 100; build < 104; build++) {
            shards.add(listShard(TIMES, build, 0));
        }
        assertEquals(
                List.of(
                        "0 1/3 p.LargeTest",
                        "1 2/3 p.LargeTest",
                        "2 3/3 p.LargeTest",
                        "3 1/1 p.MediumTest,p.SmallTest"),
                shards);
    }

    @Test
    void missingAndObsoleteDurationsAreErrors() throws Exception {
        var output = listShard(TIMES.replace("Small", "Deleted"), 0, 1);
        assertTrue(output.contains("p.SmallTest has no duration"), output);
        assertTrue(output.contains("p.DeletedTest has no long tests"), output);
    }

    @Test
    void changesSelectTheClassesThatTestThem() throws Exception {
        project.write("config/long-test-times.txt", TIMES);
        project.commit();
        var list = "config/long-tests --list --since HEAD 1 240";
        project.write("README.md", "");
        assertEquals("1 2/3 p.LargeTest", project.run(0, list));
        project.write("a/b/src/test/java/p/Fixture.java", "");
        assertEquals("0 1/1 p.MediumTest", project.run(0, list));
        project.write("a/b/src/main/java/p/New.java", "");
        assertEquals("0 1/1 p.MediumTest,p.SmallTest", project.run(0, list));
        assertTrue(project.run(0, list.replace("HEAD", "HEAD~9")).endsWith("1 2/3 p.LargeTest"));
    }

    private String listShard(String times, int build, int expectedStatus) throws Exception {
        project.write("config/long-test-times.txt", times);
        return project.run(expectedStatus, "config/long-tests --list " + build + " 240");
    }
}
