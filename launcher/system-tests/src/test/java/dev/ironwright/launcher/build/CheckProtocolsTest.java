package dev.ironwright.launcher.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.launcher.CachedJvm;
import dev.ironwright.launcher.Main;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Tests `.ci/check-protocols`, the script behind the GitHub Action.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "a shell script")
@Tag("extended")
class CheckProtocolsTest {

    private static final Path TEMPLATE =
            Path.of(
                    "../../protocols/generator/src/main/resources/dev/ironwright/protocols/generator/project/messages");

    @TempDir Path folder;

    @Test
    void summaryShowsTheTraceOfAFailingModel() throws Exception {
        assertEquals(1, check("", TEMPLATE.toString(), TEMPLATE + "/Ticket.java:keeps-it"));
        var summary = Files.readString(folder.resolve("summary.md"));
        assertTrue(summary.startsWith("- `" + TEMPLATE + "/Ticket.java` holds\n"), summary);
        assertTrue(summary.contains("Ticket.java:keeps-it` fails** (exit code 12)"), summary);
        assertTrue(summary.contains("   2  host0  HandOn  sent Pass to host1\n"), summary);
        try (var reports = Files.newDirectoryStream(folder.resolve("reports"), "*.xml")) {
            for (var report : reports) {
                assertTrue(Files.readString(report).contains("<testcase "), report::toString);
            }
        }
    }

    @Test
    void summaryNamesTheLimitThatStoppedTheSearch() throws Exception {
        assertEquals(1, check("--max-states 3", "lock"));
        assertTrue(summary().contains("`lock` is inconclusive** (exit code 78)"), summary());
        assertTrue(summary().contains("--max-states"), summary());
    }

    @Test
    void anExpectedViolationIsNotReportedAsHolding() throws Exception {
        assertEquals(0, check("--set hosts=3 --expect violated", "lock:forgets-the-epoch"));
        assertTrue(summary().contains("has the expected verdict `violated`"), summary());
        assertTrue(summary().contains("Violated: "), summary());
        assertFalse(summary().contains("` holds"), summary());
    }

    @Test
    void summaryNamesAnUnexpectedVerdict() throws Exception {
        assertEquals(1, check("--expect=deadlock", "lock"));
        assertTrue(summary().contains("Expected the verdict deadlock, but found holds"), summary());
    }

    @Test
    void summaryNamesTheExceptionThatAnActionThrows() throws Exception {
        var source =
                Files.readString(TEMPLATE.resolve("Ticket.java"))
                        .replace("return skip(", "throw new IllegalStateException(");
        var model = Files.writeString(folder.resolve("Ticket.java"), source);
        assertEquals(1, check("", model.toString()));
        assertTrue(summary().contains("has an error** (exit code 75)"), summary());
        assertTrue(summary().contains("IllegalStateException"), summary());
    }

    @Test
    void anEmptyFolderIsReportedInTheSummary() throws Exception {
        assertEquals(2, check("", Files.createDirectory(folder.resolve("empty")).toString()));
        assertTrue(summary().contains("no protocol found"), summary());
    }

    private String summary() throws IOException {
        return Files.readString(folder.resolve("summary.md"));
    }

    private int check(String options, String... protocols)
            throws IOException, InterruptedException {
        var ironwright = folder.resolve("ironwright");
        var java = String.join("' '", CachedJvm.command());
        var script = "#!/bin/sh\nexec '%s' %s \"$@\"\n".formatted(java, Main.class.getName());
        Files.writeString(ironwright, script);
        assertTrue(ironwright.toFile().setExecutable(true));
        var commandLine =
                Stream.concat(
                        Stream.of(
                                "../../.ci/check-protocols",
                                folder.resolve("reports").toString(),
                                "junit",
                                "--workers 1 " + options),
                        Stream.of(protocols));
        var process = new ProcessBuilder(commandLine.toList()).redirectErrorStream(true);
        process.redirectOutput(folder.resolve("log").toFile());
        process.environment().put("IRONWRIGHT", ironwright.toString());
        process.environment().put("GITHUB_STEP_SUMMARY", folder.resolve("summary.md").toString());
        return process.start().waitFor();
    }
}
