package dev.ironwright.testing;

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
        project = ScriptProject.create(root, "config/long-tests");
        project.write("a/src/test/java/p/LargeTest.java", LONG_TAG);
        project.write("a/b/src/test/java/p/MediumTest.java", LONG_TAG);
        project.write("c/src/test/java/p/SmallTest.java", LONG_TAG);
    }

    @Test
    void nightlyJobRunsItsPartWithAllSeeds() throws Exception {
        project.write("config/long-test-times.txt", TIMES);
        project.write("config/resume-tests", "echo $*");
        project.run(0, "chmod +x config/resume-tests");

        var nightly = project.run(0, "config/long-tests 1");
        assertTrue(nightly.contains("-Dtests.part=2/3") && !nightly.contains("share"), nightly);
    }

    @Test
    void jobsReachEveryPartOfEveryClass() throws Exception {
        var shards = new ArrayList<String>();
        for (int job = 100; job < 104; job++) {
            shards.add(listShard(TIMES, job, 0));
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

    private String listShard(String times, int job, int expectedStatus) throws Exception {
        project.write("config/long-test-times.txt", times);
        return project.run(expectedStatus, "config/long-tests --list " + job);
    }
}
