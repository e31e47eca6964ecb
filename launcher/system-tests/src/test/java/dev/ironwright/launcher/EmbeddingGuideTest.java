package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.generator.GeneratedFile;
import dev.ironwright.protocols.generator.GeneratedProject;
import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.protocols.generator.Generator;
import dev.ironwright.protocols.loader.Loader;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.regex.Pattern;

/// Follows `docs/applications.md`, and runs its application as three processes.
@Tag("extended")
class EmbeddingGuideTest {

    private static final Path ROOT = Path.of(System.getProperty("tests.root"));
    private static final Path MODEL = ROOT.resolve("samples/tutorial/Tickets.java");
    private static final Pattern RANGE = Pattern.compile("first=(\\d+), last=(\\d+)");

    @TempDir private Path folder;
    private final List<Office> offices = new CopyOnWriteArrayList<>();
    private final BlockingQueue<Leader> leaders = new LinkedBlockingQueue<>();
    private List<String> command = List.of();
    private long lastTicket;

    private record Leader(Office office, long term) {}

    private final class Office {
        final String host;
        final Process process;
        final BlockingQueue<String> responses = new LinkedBlockingQueue<>();
        final BlockingQueue<String> states = new LinkedBlockingQueue<>();

        Office(String host) throws IOException {
            this.host = host;
            var words = new ArrayList<>(command);
            words.addAll(List.of("tickets.Office", host));
            process =
                    new ProcessBuilder(words)
                            .directory(folder.toFile())
                            .redirectError(folder.resolve(host + ".log").toFile())
                            .start();
            offices.add(this);
            Thread.ofPlatform()
                    .daemon()
                    .start(() -> process.inputReader().lines().forEach(this::read));
        }

        private void read(String line) {
            if (line.startsWith("leading in term ")) {
                leaders.add(new Leader(this, Long.parseLong(line.replaceAll("\\D", ""))));
            } else {
                (line.startsWith("last ticket") ? states : responses).add(line);
            }
        }

        String type(String line) throws IOException, InterruptedException {
            process.outputWriter().append(line).append('\n').flush();
            var response = responses.take();
            return response.startsWith("error: no response") ? type(line) : response;
        }
    }

    @AfterEach
    void endProcesses() throws InterruptedException {
        for (var office : offices) {
            office.process.destroyForcibly().waitFor();
        }
    }

    private static List<String> listings() throws IOException {
        var guide = ManualPages.section("applications", "Building an application on a model");
        return ManualPages.codeBlocksIn(guide, "java");
    }

    private static String application() throws IOException {
        return listings().stream()
                .filter(it -> it.startsWith("package tickets;"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void guideQuotesTheModel() throws IOException {
        var sources = Files.readString(MODEL) + Files.readString(GrowingStateTest.STOCK);
        var model = sources.replaceAll("\\s+", " ");
        var quotes = listings().stream().filter(it -> !it.startsWith("package"));
        var lines = quotes.flatMap(String::lines).toList();
        assertTrue(lines.size() > 5, lines::toString);
        lines.forEach(line -> assertTrue(model.contains(line.strip().replace(" … }", "")), line));
        assertTrue(application().lines().count() <= 42);
    }

    @Test
    void applicationSurvivesBadRequestsAndAKilledLeader() throws Exception {
        var project = folder.resolve("tickets");
        var export = Run.of("generate", "" + MODEL, "--out", "" + project, "--require", "proved");
        assertEquals(0, export.exit(), export::toString);

        var generated = Generator.generate(Loader.load(MODEL.toString()));
        for (var entry : generated.sources().entrySet()) {
            assertEquals(entry.getValue(), Files.readString(project.resolve(entry.getKey())));
        }
        var files = new ArrayList<>(generated.files());
        files.add(new GeneratedFile("src/main/java/tickets/Office.java", application()));
        var edited =
                new GeneratedProject(
                        generated.name(),
                        files,
                        generated.actions(),
                        generated.hosts(),
                        generated.types());
        var serverCommand = GeneratedServers.compile(edited, folder.resolve("classes")).command();
        command = serverCommand.subList(0, serverCommand.indexOf("-cp") + 2);
        BankCluster.writeConfiguration(folder, 3);
        assertTimeoutPreemptively(Duration.ofMinutes(10), this::followTheGuide);
    }

    private void followTheGuide() throws Exception {
        for (int i = 0; i < 3; i++) {
            var _ = new Office("node" + i);
        }
        for (var office : offices) {
            assertNewRange(office, 5);
            assertTrue(office.type("0").endsWith("reserve at least one ticket"));
            assertTrue(office.type("-7").startsWith("error: the request failed at node"));
            assertNewRange(office, 1);
        }
        var first = leaderAfter(0);
        assertTrue(offices.stream().allMatch(office -> office.process.isAlive()));

        first.office.process.destroyForcibly().waitFor();
        offices.remove(first.office);
        var second = leaderAfter(first.term);
        assertNewRange(offices.getFirst(), 3);

        var restarted = new Office(first.office.host);
        while (Long.parseLong(restarted.states.take().replaceAll("\\D", "")) < lastTicket) {
            assertTrue(restarted.process.isAlive());
        }
        while (!second.office.type("resign").equals("Taken[]")) {
            second = leaderAfter(second.term); // A slow machine may cause further elections.
        }
        var third = leaderAfter(second.term);
        assertNewRange(restarted, 2);
        var storedTerm = Files.readAllLines(folder.resolve("leader.txt")).getFirst();
        assertTrue(Long.parseLong(storedTerm) >= third.term, storedTerm);

        restarted.process.getOutputStream().close();
        assertEquals(0, restarted.process.waitFor());
    }

    /// Waits for a leader in a later term, and returns the latest one so far.
    private Leader leaderAfter(long term) throws InterruptedException {
        var leader = leaders.take();
        while (leader.term <= term || !leaders.isEmpty()) {
            var next = leaders.take();
            leader = next.term > leader.term ? next : leader;
        }
        return leader;
    }

    private void assertNewRange(Office office, int count) throws Exception {
        var response = office.type(Integer.toString(count));
        var range = RANGE.matcher(response);
        assertTrue(range.find(), response);
        long first = Long.parseLong(range.group(1));
        assertTrue(first > lastTicket, response + " after " + lastTicket);
        lastTicket = Long.parseLong(range.group(2));
        assertEquals(count, lastTicket - first + 1);
    }
}
