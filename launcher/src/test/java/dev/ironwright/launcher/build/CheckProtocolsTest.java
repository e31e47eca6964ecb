package dev.ironwright.launcher.build;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.launcher.Main;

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
class CheckProtocolsTest {

    private static final Path TEMPLATE =
            Path.of(
                    "../protocols/generator/src/main/resources/dev/ironwright/protocols/generator/project/messages");

    @TempDir Path folder;

    @Test
    void theSummaryShowsTheTraceOfWhatFails() throws Exception {
        assertEquals(1, check(TEMPLATE.toString(), TEMPLATE + "/Ticket.java:keeps-it"));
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

    private int check(String... protocols) throws IOException, InterruptedException {
        var ironwright = folder.resolve("ironwright");
        Files.writeString(
                ironwright,
                """
                #!/bin/sh
                exec '%s/bin/java' -XX:TieredStopAtLevel=1 -cp '%s' %s "$@"
                """
                        .formatted(
                                System.getProperty("java.home"),
                                System.getProperty("java.class.path"),
                                Main.class.getName()));
        assertTrue(ironwright.toFile().setExecutable(true));
        var words =
                Stream.concat(
                        Stream.of(
                                "../.ci/check-protocols",
                                folder.resolve("reports").toString(),
                                "junit",
                                "--workers 1"),
                        Stream.of(protocols));
        var process = new ProcessBuilder(words.toList()).redirectErrorStream(true);
        process.redirectOutput(folder.resolve("log").toFile());
        process.environment().put("IRONWRIGHT", ironwright.toString());
        process.environment().put("GITHUB_STEP_SUMMARY", folder.resolve("summary.md").toString());
        return process.start().waitFor();
    }
}
