package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.protocols.generator.Generator;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.ServerProcesses;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Follows the lease tutorial in `docs/advanced-proofs.md`, and runs its export as real processes.
class LeaseGuideTest {
    private static final Path GUIDE =
            Path.of(System.getProperty("tests.root"), "docs/advanced-proofs.md");
    private static final String MODEL = "AskedLease.java";
    private static final String PROJECT = "asked-lease";
    private static final Pattern EDIT =
            Pattern.compile("(?s)```java\\R(?<code>.*?)```|change `(?<from>.+?)` to `(?<to>.+?)`");
    private static final Pattern COMMAND =
            Pattern.compile("(?s)```\\R\\./ironwright (?<line>\\V+)\\R```\\s+```(?<output>.*?)```");

    @TempDir private Path folder;

    @Tag("extended")
    @Test
    void leaseIsCorrectedProvedAndHandedOver() throws Exception {
        var guide = readGuide();
        var exitCodes = new ArrayList<Integer>();
        for (var command : COMMAND.matcher(guide).results().toList()) {
            writeModel(guide.substring(0, command.start()));
            var run = run(command.group("line"));
            var output = unwrapped(run.out());
            for (var part : command.group("output").split("…", -1)) {
                assertTrue(output.contains(unwrapped(part)), () -> part + " is not in " + run);
            }
            exitCodes.add(run.exit());
        }
        assertEquals(List.of(12, 0, 0, 16, 0, 0), exitCodes);

        var generated = Generator.generate(Loader.load(folder.resolve(MODEL).toString()));
        var project = folder.resolve(PROJECT);
        for (var source : generated.sources().entrySet()) {
            assertEquals(source.getValue(), Files.readString(project.resolve(source.getKey())));
        }
        var servers = GeneratedServers.compile(generated, folder.resolve("classes"));
        assertTimeoutPreemptively(Duration.ofMinutes(15), () -> killTheHolder(servers));
    }

    @Tag("long")
    @Test
    void leaseIsProvedWithTwoMoreSolverSeeds() throws IOException {
        writeModel(readGuide());
        for (int seed : Seeds.share(1, 3).toArray()) {
            var run = run("prove " + MODEL + " --liveness --no-lemma-search --seed " + seed);
            assertEquals(0, run.exit(), run::toString);
        }
    }

    private static String readGuide() throws IOException {
        var page = Files.readString(GUIDE);
        return page.substring(page.indexOf("## Leases and deadlines"));
    }

    /// Writes the model that a reader has after following the text.
    private void writeModel(String text) throws IOException {
        var source = "";
        for (var edit : EDIT.matcher(text).results().toList()) {
            var code = edit.group("code");
            if (code == null) {
                source = source.replace(edit.group("from"), edit.group("to"));
            } else {
                source = source.isEmpty() ? code : source.replaceFirst("}\\s*$", "") + code + "}";
            }
        }
        Files.writeString(folder.resolve(MODEL), source);
    }

    private Run run(String commandLine) {
        var arguments = new ArrayList<>(List.of(commandLine.split(" ")));
        var paths = List.of(MODEL, PROJECT);
        arguments.replaceAll(it -> paths.contains(it) ? folder.resolve(it).toString() : it);
        return Run.of(arguments.toArray(String[]::new));
    }

    private static String unwrapped(String text) {
        return text.strip().replaceAll("\\s+", " ");
    }

    private void killTheHolder(GeneratedServers generated) throws Exception {
        var setting =
                new ServerProcesses.Setting(Map.of("arbiter", 1, "server", 2), Map.of(), true);
        try (var servers =
                ServerProcesses.start(generated.code(), generated.command(), folder, setting)) {
            var first = awaitLeaseBeyond(servers, 0);
            servers.kill(first.holder());
            var second = awaitLeaseBeyond(servers, first.stepDown());
            assertNotEquals(first.holder(), second.holder());
        }
    }

    private record Lease(HostName holder, int stepDown) {}

    private static Lease awaitLeaseBeyond(ServerProcesses servers, int tick)
            throws InterruptedException {
        while (true) {
            for (var server : servers.configuration().servers()) {
                var stepDown =
                        servers.status(server)
                                .map(it -> it.getAsJsonObject("state").get("stepDown"));
                if (stepDown.isPresent() && stepDown.get().getAsInt() > tick) {
                    return new Lease(server, stepDown.get().getAsInt());
                }
            }
            Thread.sleep(50);
        }
    }
}
