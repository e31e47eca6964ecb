package dev.ironwright.launcher.cli.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.launcher.Main;
import dev.ironwright.launcher.cli.common.ExitCode;
import dev.ironwright.launcher.cli.common.TerminalRunner;
import dev.ironwright.launcher.cli.common.TimeLimit;
import dev.ironwright.protocols.loader.ModelFileChanges;
import dev.ironwright.protocols.loader.ModelJar;
import dev.ironwright.protocols.loader.SourceFile;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import javax.management.ObjectName;

class ModelWatcherTest {
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            public class Count implements Specification<Count.Bounds> {
              record Bounds() {}
              record State(long n) {}
              public Setup setup(Bounds bounds) { return new Setup().shared(new State(0)); }
              record Add() implements SharedAction<State> {
                public Outcome<State> step(State s) { return to(new State((s.n + 1) % Size.get())); }
              }
              record Natural(State s) implements Invariant {
                public boolean holds() { return s.n >= 0; }
              }
            }
            """;

    @TempDir Path folder;

    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    private final ExecutorService executor = Executors.newSingleThreadExecutor();

    private final PrintStream output =
            new PrintStream(OutputStream.nullOutputStream(), true, UTF_8) {
                @Override
                public void println(String line) {
                    lines.add(line);
                }
            };

    @AfterEach
    void stop() throws InterruptedException {
        executor.shutdownNow();
        assertTrue(executor.awaitTermination(1, TimeUnit.MINUTES));
    }

    /// Saves as many editors do: by renaming a new file.
    private void saveSize(String size) throws IOException {
        var draft =
                Files.writeString(
                        folder.resolve("draft"),
                        "class Size { static long get() { return " + size + "; } }");
        Files.move(draft, folder.resolve("Size.java"), StandardCopyOption.ATOMIC_MOVE);
    }

    private String saveModel() throws IOException {
        return Files.writeString(folder.resolve("Count.java"), MODEL).toString();
    }

    private void watch() throws IOException {
        String[] arguments = {"check", saveModel(), "--watch"};
        executor.execute(() -> Main.run(arguments, output, output));
    }

    private void await(String text) throws InterruptedException {
        var skipped = new ArrayList<String>();
        do {
            skipped.add(lines.poll(1, TimeUnit.MINUTES));
            assertNotNull(skipped.getLast(), () -> text + " is not in " + skipped);
        } while (!skipped.getLast().contains(text));
    }

    @Tag("extended")
    @Test
    void checksAgainAfterEachSaveAndSurvivesErrors() throws Exception {
        watch();
        await("cannot find symbol");
        saveSize("3");
        await("3 distinct states");
        saveSize("0");
        await("ArithmeticException");
        Files.delete(folder.resolve("Count.java"));
        await("such file");
        saveSize("5");
        saveModel();
        await("5 distinct states");
        await("Watching for changes");
    }

    @Tag("extended")
    @Test
    void saveCancelsARunningSearch() throws Exception {
        saveSize("Long.MAX_VALUE");
        watch();
        await("searching");
        saveSize("4");
        await("The check was cancelled.");
        await("4 distinct states");
        await("Watching for changes");
    }

    @Tag("extended")
    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "replaces an open jar")
    void checksAgainWhenAJarIsAddedOrReplaced() throws Exception {
        var libraries = Files.createDirectory(folder.resolve("jars"));
        saveSize("lib.Limit.get()");
        String[] arguments = {"check", saveModel(), "--watch", "--class-path", libraries + "/*"};
        executor.execute(() -> Main.run(arguments, output, output));
        await("package lib does not exist");
        for (int size : List.of(3, 4)) {
            var source =
                    "package lib; public class Limit { public static int get() { return %d; } }"
                            .formatted(size);
            var jar = new ByteArrayOutputStream();
            ModelJar.write(List.of(new SourceFile("Limit.java", source)), jar);
            Files.write(libraries.resolve("limit.jar"), jar.toByteArray());
            await(size + " distinct states");
        }
        await("Watching for changes");
    }

    @Tag("extended")
    @Test
    void provesAgainAfterEachSaveAndSurvivesErrors() throws Exception {
        var source =
                """
                import dev.ironwright.protocols.*;
                public class Grow implements Protocol<Grow.Bounds> {
                  record Bounds(@Default("2") int hosts) {}
                  record Host(int n) {}
                  public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Host.class, bounds.hosts(), _ -> Outcome.to(new Host(0)));
                  }
                  record Set() implements HostAction<Host> {
                    public Outcome<Host> step(Host self, Local at) { return to(new Host(VALUE)); }
                  }
                  record Natural(At<Host> host) implements Invariant {
                    public boolean holds() { return host.state().n() >= 0; }
                  }
                }
                """;
        var file = Files.writeString(folder.resolve("Grow.java"), source);
        String[] arguments = {"prove", file.toString(), "--watch"};
        executor.execute(() -> Main.run(arguments, output, output));
        await("cannot find symbol");
        Files.writeString(file, source.replace("VALUE", "1"));
        await("Proving again.");
        await("Proved: Natural");
        Files.writeString(file, source.replace("VALUE", "-1"));
        await("Violated: Natural");
        await("Watching for changes");
    }

    @Test
    void saveAbandonsALoadThatDoesNotReturn() {
        var saved = new CompletableFuture<Boolean>();
        var never = new CompletableFuture<Boolean>();
        var limit = new TimeLimit(Duration.ofHours(1));

        assertThrows(
                CancellationException.class,
                () ->
                        TerminalRunner.runUntil(
                                saved,
                                () ->
                                        limit.loadWithinLimit(
                                                never::join, () -> saved.complete(true))));
        never.complete(true);
    }

    @Test
    void onlyFilesOfTheModelCount() throws IOException {
        saveSize("3");
        var changes = ModelFileChanges.of(saveModel(), List.of()).orElseThrow();

        Files.writeString(folder.resolve("Unrelated.java"), "class Unrelated {}");
        Files.writeString(folder.resolve("Count.java~"), "backup");
        assertEquals(
                List.of(false, false, false), Stream.generate(changes::poll).limit(3).toList());

        saveSize("4");
        assertEquals(List.of(false, true, false), Stream.generate(changes::poll).limit(3).toList());
    }

    @Tag("extended")
    @Test
    void classesOfEarlierVersionsAreUnloaded() throws Exception {
        saveSize("1000");
        watch();
        await("Watching for changes");
        for (int edit = 1; edit <= 10; edit++) {
            saveSize(String.valueOf(1000 + edit));
            await("Watching for changes");
        }

        var commands = new ObjectName("com.sun.management:type=DiagnosticCommand");
        var classes =
                (String)
                        ManagementFactory.getPlatformMBeanServer()
                                .invoke(
                                        commands,
                                        "vmClassHierarchy",
                                        new Object[] {new String[0]},
                                        new String[] {String[].class.getName()});
        assertTrue(classes.contains(getClass().getName()));
        long versions = classes.lines().filter(line -> line.contains("-Count$Natural/")).count();
        assertTrue(versions <= 2, versions + " versions are loaded");
    }

    @ParameterizedTest
    @CsvSource({
        "check lock, built in",
        "prove lock, built in",
        "prove lock --save-lemmas, --save-lemmas",
        "prove lock --seed -1, --seed",
        "prove lock --expect holds, --expect",
        "prove lock --save-as proof.txt, --save-as",
        "prove lock --assume-lemmas, --property",
        "check lock --checkpoint saved, --checkpoint",
        "check lock --cluster local, --cluster",
        "check lock --format junit, JUnit"
    })
    void unsupportedUsesAreRejected(String arguments, String message) {
        var text = new ByteArrayOutputStream();
        var stream = new PrintStream(text, true, UTF_8);

        assertEquals(
                ExitCode.OPTIONS.number(),
                Main.run((arguments + " --watch").split(" ", -1), stream, stream));
        assertTrue(text.toString(UTF_8).contains(message), text.toString(UTF_8));
    }
}
