package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.protocols.generator.Generator;
import dev.ironwright.protocols.history.History;
import dev.ironwright.protocols.history.Linearization;
import dev.ironwright.protocols.history.Sequential;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.runtime.simulation.Faults;
import dev.ironwright.runtime.simulation.Flaw;
import dev.ironwright.runtime.simulation.Operation;
import dev.ironwright.runtime.simulation.Simulation;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Tests that generated services behave like a single machine under injected faults.
@Tag("integration")
class SimulatedServicesTest {

    private static final int BATCH_SIZE = 125;
    private static final int CLIENTS = 3;

    @TempDir private static Path classes;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private static Path failures;

    /// Returns the request with the given sequence number for a client. Every third request is
    /// a read, and the others write a unique value.
    private static String request(Service service, int client, int number) {
        var key = "k" + number % 2;
        return (client + number) % 3 == 0
                ? service.get(key)
                : service.put(key, client + "." + number);
    }

    /// The specification: a map whose writes return the previous value.
    private record OneMap(Service service) implements Sequential<Map<String, String>, String> {

        @Override
        public Map<String, String> initial() {
            return Map.of();
        }

        @Override
        public Answer<Map<String, String>> execute(Map<String, String> state, String request) {
            var words = service.words(request);
            var before = state.getOrDefault(words.getFirst(), service.nothing());
            if (words.size() == 1) {
                return new Answer<>(state, before);
            }
            var after = new HashMap<>(state);
            after.put(words.getFirst(), words.getLast());
            return new Answer<>(Map.copyOf(after), before);
        }
    }

    private static void run(Service service, long seed) {
        run(service, seed, Flaw.NONE);
    }

    private static void run(Service service, long seed, Flaw flaw) {
        run(trial(service, flaw), seed);
    }

    private static Trial trial(Service service, Flaw flaw) {
        var clients =
                new Simulation.Clients(
                        CLIENTS, 20, (client, number) -> bytes(request(service, client, number)));
        return new Trial(service, service.servers().code(), 3, clients, flaw);
    }

    /// Simulates adding and removing servers one at a time under client load. Three of the
    /// five servers start as members.
    private static void changeMembers(long seed) {
        var service = Service.RAFT_SERVICE;
        var changes = List.of("add 3", "remove 0", "add 4", "remove 1", "add 0", "remove 3");
        var clients =
                new Simulation.Clients(
                        CLIENTS + 1,
                        20,
                        (client, number) ->
                                bytes(
                                        client < CLIENTS
                                                ? request(service, client, number)
                                                : changes.get(number % changes.size())));
        run(new Trial(service, service.servers().code(), 5, clients, Flaw.NONE), seed);
    }

    /// A simulation setup that can run with any seed.
    private record Trial(
            Service service, HostCode code, int servers, Simulation.Clients clients, Flaw flaw) {

        void run(long seed, Optional<Path> steps) {
            var role = code.serverRoles().getFirst();
            var plan =
                    new Simulation.Plan(
                            code,
                            IntStream.range(0, servers)
                                    .mapToObj(i -> new HostName(role, i))
                                    .toList(),
                            service.parameters(100),
                            clients,
                            1 << 20,
                            steps);
            var faults = Faults.random(new SplittableRandom(~seed)).with(flaw);
            var simulation = new Simulation(seed, plan, faults);
            simulation.run(_ -> true);
            var history =
                    simulation.history().stream()
                            .filter(each -> each.client().index() < CLIENTS)
                            .toList();
            assertTrue(
                    new Linearization(new OneMap(service), 1).order(history(history)).isPresent(),
                    () -> "seed=%d: no order explains %s".formatted(seed, text(history)));
        }
    }

    /// Runs a simulation. If it fails, repeats it with step logs and adds their location to
    /// the error.
    private static void run(Trial trial, long seed) {
        try {
            trial.run(seed, Optional.empty());
        } catch (AssertionError e) {
            var steps = failures.resolve("seed-" + seed);
            var repeatedFailure =
                    assertThrows(AssertionError.class, () -> trial.run(seed, Optional.of(steps)));
            assertEquals(e.getMessage(), repeatedFailure.getMessage());
            throw new AssertionError(
                    "%s%nFollow it with ./ironwright conform %s".formatted(e.getMessage(), steps),
                    e);
        }
    }

    private record Event(long time, HostName client, Object value, boolean returned) {}

    private static Stream<Event> events(List<Operation> operations) {
        return operations.stream()
                .flatMap(each ->
                        Stream.of(
                                new Event(each.asked(), each.client(), text(each.request()), false),
                                new Event(
                                        each.answered(), each.client(), text(each.answer()), true)))
                .sorted(Comparator.comparingLong(Event::time));
    }

    private static History history(List<Operation> operations) {
        var history = History.of(CLIENTS);
        for (var event : events(operations).toList()) {
            int client = event.client.index();
            history =
                    event.returned
                            ? history.returned(client, event.value)
                            : history.invoked(client, event.value);
        }
        return history;
    }

    private static String text(List<Operation> operations) {
        return String.join(
                "\n",
                events(operations)
                        .map(event ->
                                "%d %s %s %s"
                                        .formatted(
                                                event.time,
                                                event.client,
                                                event.returned ? "hears" : "asks",
                                                event.value))
                        .toList());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, UTF_8);
    }

    @ParameterizedTest
    @CsvSource({"IRON_RSL, 20", "RAFT_SERVICE, 75"})
    void servicesAreLinearizableUnderFaults(Service service, int seeds) {
        for (long seed = 0; seed < seeds; seed++) {
            run(service, Seeds.of(seed));
        }
    }

    @Tag("extended")
    @Test
    void raftIsLinearizableDuringMembershipChanges() {
        for (long seed = 0; seed < 40; seed++) {
            changeMembers(Seeds.of(seed));
        }
    }

    @Tag("extended")
    @ParameterizedTest
    @CsvSource({"IRON_RSL", "RAFT_SERVICE"})
    void stepLogsOfCrashingServersConform(Service service) throws IOException {
        long restartCount = 0;
        for (long seed = 0; seed < 6; seed++) {
            var steps = failures.resolve(service + "-" + seed);
            trial(service, Flaw.NONE).run(Seeds.of(seed), Optional.of(steps));
            var conform = Run.of("conform", steps.toString());
            assertEquals(0, conform.exit(), () -> conform.out() + conform.err());
            try (var logs = Files.newDirectoryStream(steps, "*.jsonl")) {
                for (var log : logs) {
                    restartCount +=
                            Files.readAllLines(log).stream()
                                    .skip(1)
                                    .filter(line -> line.contains("\"protocol\":"))
                                    .count();
                }
            }
        }
        assertTrue(restartCount > 0);
    }

    /// An acknowledged write must be on disk.
    @Tag("extended")
    @Test
    void simulationDetectsAReplyBeforeTheDiskWrite() {
        var failure =
                assertThrows(
                        AssertionError.class,
                        () -> {
                            for (long seed = 0; seed < 100; seed++) {
                                run(Service.RAFT_SERVICE, seed, Flaw.LATE_WRITES);
                            }
                        });
        assertTrue(
                failure.getMessage().startsWith("the simulation with seed "), failure.getMessage());
    }

    /// The bug is seeded in the protocol, not in the runtime.
    @Tag("long")
    @Test
    void simulationDetectsAReadWithoutAQuorum() throws IOException {
        var buggyProject = Generator.generate(Loader.load("raft-service:reads-at-once"));
        var code = GeneratedServers.compile(buggyProject, classes.resolve("wrong")).code();
        var clients =
                new Simulation.Clients(
                        CLIENTS,
                        40,
                        (client, number) -> bytes(request(Service.RAFT_SERVICE, client, number)));
        var trial = new Trial(Service.RAFT_SERVICE, code, 3, clients, Flaw.NONE);
        var failure =
                assertThrows(
                        AssertionError.class,
                        () -> {
                            for (long seed = 0; seed < 1000; seed++) {
                                run(trial, seed);
                            }
                        });
        var message = failure.getMessage();
        assertTrue(message.contains("no order explains"), message);
        var steps = message.substring(message.lastIndexOf(' ') + 1);
        // The logs name the seeded bug, which allows them. The correct model does not.
        var withBug = Run.of("conform", steps, "--set", "clients=get x,get x,get x");
        assertEquals(0, withBug.exit(), () -> withBug.out() + withBug.err());
        var conform =
                Run.of("conform", steps, "raft-service", "--set", "clients=get x,get x,get x");
        assertEquals(17, conform.exit(), () -> conform.out() + conform.err());
    }

    /// Returns the first seed of each batch from 1000 to `end`, exclusive.
    private static LongStream batchesUntil(int end) {
        return Seeds.share(1000 / BATCH_SIZE, end / BATCH_SIZE)
                .mapToLong(batch -> (long) batch * BATCH_SIZE);
    }

    static Stream<Arguments> serviceBatches() {
        return batchesUntil(11_000)
                .boxed()
                .flatMap(first -> Stream.of(Service.values()).map(it -> Arguments.of(it, first)));
    }

    static LongStream membershipBatches() {
        return batchesUntil(6000);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("serviceBatches")
    void servicesAreLinearizableOnThousandsOfSeeds(Service service, long first) {
        for (long seed = first; seed < first + BATCH_SIZE; seed++) {
            run(service, Seeds.of(seed));
        }
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("membershipBatches")
    void raftIsLinearizableDuringMembershipChangesOnThousandsOfSeeds(long first) {
        for (long seed = first; seed < first + BATCH_SIZE; seed++) {
            changeMembers(Seeds.of(seed));
        }
    }
}
