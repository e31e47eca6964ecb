package dev.ironwright.testing;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;

/// Tests the check of the recorded times against the budgets of the tiers.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
class BudgetTest {
    private static final String RECORD =
            """
            # Units, tests, class, module and tier.
            2700 1 p.BothTest a push
            3000 1 p.BothTest a extended
            500 1 p.HeirTest a/b extended
            """;

    private ScriptProject project;

    @BeforeEach
    void createProject(@TempDir Path root) throws Exception {
        project = ScriptProject.create(root, "config/cpu-times");
        var extended = "@Tag(\"extended\")\n";
        project.write("a/src/test/java/p/BothTest.java", "@Tag(\"integration\")\n" + extended);
        project.write("a/src/test/java/p/UnrecordedDefaultTest.java", "");
        project.write("a/b/src/test/java/p/BaseTest.java", extended + "abstract class BaseTest {}");
        project.write("a/b/src/test/java/p/HeirTest.java", "class HeirTest extends BaseTest {}");
    }

    @Test
    void recordMayUseUpBothBudgets() throws Exception {
        assertTrue(check(0, RECORD).contains("The tier push is recorded with 2700 of its 2700"));
    }

    @ParameterizedTest
    @CsvSource({"push", "extended"})
    void oneMoreUnitFails(String tier) throws Exception {
        var output = check(1, RECORD + "1 1 p.OtherTest a " + tier + "\n");
        assertTrue(output.contains("FAILED: The tier " + tier + " exceeds its budget."), output);
    }

    @ParameterizedTest
    @CsvSource({"p.BothTest, push", "p.BothTest, extended", "p.HeirTest, extended"})
    void slowClassMustBeRecordedInEachOfItsTiers(String name, String tier) throws Exception {
        var output = check(1, RECORD.replaceAll(".* " + name + " .* " + tier + "\n", ""));
        assertTrue(output.contains(name + " has no line for the tier " + tier), output);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-9 1 p.OtherTest a push",
                "3,000 1 p.OtherTest a push",
                "9 1 p.OtherTest a Push",
                "9 p.OtherTest a push",
                "0 1 p.BothTest a push",
                "<<<<<<< HEAD"
            })
    void malformedOrRepeatedLineIsRejected(String line) throws Exception {
        var output = check(1, RECORD + line + "\n");
        assertTrue(output.startsWith("FAILED: config/cpu-times.txt:5 is malformed"), output);
    }

    private String check(int expectedStatus, String record) throws Exception {
        project.write("config/cpu-times.txt", record);
        return project.run(expectedStatus, "config/cpu-times --check");
    }
}
