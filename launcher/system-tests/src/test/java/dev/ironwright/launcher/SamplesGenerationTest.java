package dev.ironwright.launcher;

import static dev.ironwright.launcher.LocalHosts.NOW;
import static dev.ironwright.launcher.LocalHosts.deliverAndAct;
import static dev.ironwright.launcher.LocalHosts.sent;
import static dev.ironwright.launcher.LocalHosts.servers;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Report;
import dev.ironwright.invariants.Checker;
import dev.ironwright.launcher.LocalHosts.Letter;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.generator.Conformance;
import dev.ironwright.protocols.generator.GeneratedFile;
import dev.ironwright.protocols.generator.GeneratedProject;
import dev.ironwright.protocols.generator.GenerationException;
import dev.ironwright.protocols.generator.Generator;
import dev.ironwright.protocols.generator.ProvedProject;
import dev.ironwright.protocols.generator.compile.InMemory;
import dev.ironwright.protocols.generator.internal.equivalence.CodeProof;
import dev.ironwright.protocols.generator.parts.ExportNames;
import dev.ironwright.protocols.loader.Library;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.model.ActionType;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// Generates code for every built-in message-passing protocol, tests it against each explored
/// transition, and runs its hosts.
class SamplesGenerationTest {

    /// Samples with bounds that are quick to explore and enable every action.
    private static final Map<String, String> MADE_OF_HOSTS =
            Map.ofEntries(
                    Map.entry("abd-register", ""),
                    Map.entry("alternating-bit", ""),
                    Map.entry("lamport-mutex", "lastTime=3"),
                    Map.entry("leader-lease", ""),
                    Map.entry("leader-vote", ""),
                    Map.entry("lock", ""),
                    Map.entry("lock-ring", ""),
                    Map.entry("kv-core", ""),
                    Map.entry("lock-server", ""),
                    Map.entry("log-shipping", ""),
                    Map.entry("paxos", "acceptors=2"),
                    Map.entry("paxos-votes", ""),
                    Map.entry("raft-election", "lastTerm=1"),
                    Map.entry("register-paxos", ""),
                    Map.entry("ring-election", ""),
                    Map.entry("single-copy-register", ""),
                    Map.entry("two-phase-commit", ""),
                    Map.entry("view-change", ""));

    /// Samples that are too large to explore completely.
    private static final ImmutableSet<String> LARGE =
            ImmutableSet.of(
                    "chain-store",
                    "iron-kv",
                    "iron-rsl",
                    "multi-paxos",
                    "paxos-proof",
                    "pbft",
                    "raft",
                    "raft-membership",
                    "raft-pre-vote",
                    "raft-service",
                    "viewstamped-replication",
                    "vr-state-transfer",
                    "zyzzyva");

    private static final int STATES = 1_000;
    private static final int STEPS = 1_000;

    static Stream<String> madeOfHosts() {
        return MADE_OF_HOSTS.keySet().stream().sorted();
    }

    /// Returns the large samples that the library contains.
    static Stream<String> large() {
        return LARGE.stream().filter(name -> Library.builtIn().entry(name).isPresent()).sorted();
    }

    static Stream<String> largeVariants() {
        return variantsOf(LARGE);
    }

    static Stream<String> all() {
        return Stream.concat(madeOfHosts(), large());
    }

    static Stream<String> variants() {
        return variantsOf(MADE_OF_HOSTS.keySet());
    }

    private static Stream<String> variantsOf(Set<String> protocols) {
        return Library.builtIn().entries().stream()
                .filter(entry -> protocols.contains(entry.name()))
                .flatMap(entry ->
                        entry.variants().stream().map(bug -> entry.name() + ":" + bug.name()));
    }

    @Tag("integration")
    @ParameterizedTest
    @MethodSource("madeOfHosts")
    void generatedCodeMatchesEveryExploredTransition(String name) {
        var loaded = Loader.load(name);
        var settings = settings(MADE_OF_HOSTS.getOrDefault(name, ""));
        var report = explored(loaded, settings);
        var conformance = check(loaded, GeneratedSamples.of(name), report);
        var counts =
                assertInstanceOf(Conformance.Same.class, conformance, conformance::toString)
                        .counts();
        assertEquals(cells(report), counts.cells());
        assertEquals(names(loaded.model().actions()), enabledActions(report));
        assertProved(loaded, GeneratedSamples.of(name));
    }

    private static void assertProved(Loaded loaded, GeneratedProject project) {
        var proof = ProvedProject.proverOf(loaded.model(), project).prove(Optional.empty());
        assertEquals(List.of(), proof.unproved());
        assertEquals(project.actions().size(), proof.obligationsOf(CodeProof.Kind.ACTION).size());
    }

    @Tag("extended")
    @ParameterizedTest
    @ValueSource(
            strings = {"lock", "paxos", "raft", "sharding", "two-phase-commit", "view-changes"})
    void exportOfACourseSolutionIsProved(String lab, @TempDir Path solved) throws IOException {
        for (var source :
                List.of(
                        "../../course/" + lab + "/handout",
                        "../src/test/resources/course/" + lab)) {
            try (var files = Files.newDirectoryStream(Path.of(source), "*.java")) {
                for (var file : files) {
                    Files.copy(
                            file,
                            solved.resolve(file.getFileName()),
                            StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
        try (var models = Files.newDirectoryStream(solved, "*Lab.java")) {
            var loaded = Loader.load(models.iterator().next().toString());
            assertEquals(
                    List.of(),
                    Generator.generateWithProof(loaded, ExportNames.DEFAULT).proof().unproved());
        }
    }

    @Tag("extended")
    @ParameterizedTest
    @MethodSource("large")
    void generatedCodeMatchesEveryTransitionOfAPartialSearch(String name) {
        var loaded = Loader.load(name);
        var report = explored(loaded, Map.of(), STATES);
        var conformance = check(loaded, GeneratedSamples.of(name), report);
        var counts =
                assertInstanceOf(Conformance.Same.class, conformance, conformance::toString)
                        .counts();
        assertEquals(cells(report), counts.cells());
        assertProved(loaded, GeneratedSamples.of(name));
    }

    /// Some configurations reach transitions that the default bounds do not.
    @Tag("long")
    @ParameterizedTest
    @MethodSource("largeVariants")
    void generatedCodeOfAVariantMatchesEveryTransition(String name) {
        var loaded = Loader.load(name);
        var report = explored(loaded, loaded.variant().orElseThrow().settings(), 10 * STATES);
        var conformance = check(loaded, Generator.generate(loaded), report);
        assertTrue(conformance.passed(), conformance::toString);
    }

    /// A seeded bug differs in only a few lines from the code that the other tests compare.
    @Tag("long")
    @ParameterizedTest
    @MethodSource("variants")
    void generatedCodePreservesASeededBug(String name) {
        var loaded = Loader.load(name);
        var report = explored(loaded, loaded.variant().orElseThrow().settings());
        var conformance = check(loaded, Generator.generate(loaded), report);
        assertTrue(conformance.passed(), conformance::toString);
    }

    /// The generated tests are compiled too.
    @Tag("extended")
    @Test
    void generatedCodeHasNoWarnings() {
        var classes = new HashMap<String, byte[]>();
        var tests = new LinkedHashMap<String, String>();
        all().forEach(name -> {
            var compiled = InMemory.compile(GeneratedSamples.of(name).sources());
            assertEquals(List.of(), compiled.warnings());
            classes.putAll(compiled.classes());
            GeneratedSamples.of(name).files().stream()
                    .filter(file -> file.path().startsWith("src/test/java/"))
                    .forEach(file -> tests.put(file.path(), file.text()));
        });
        assertFalse(tests.isEmpty());
        var options = List.of("-Xlint:all,-processing", "-Werror", "-proc:none");
        assertEquals(List.of(), InMemory.compile(tests, options, classes).errors());
    }

    /// Hosts run at random and are repeatedly restored from their saved state. A twin that is
    /// never restored must produce the same output from the same input.
    @Tag("extended")
    @ParameterizedTest
    @MethodSource("all")
    void generatedHostsResumeFromTheirSavedState(String name) throws IOException {
        var code = GeneratedSamples.code(name);
        var servers = servers(name, code);
        var hosts = new LinkedHashMap<HostName, Host>();
        servers.forEach(each -> hosts.put(each, code.start(each, servers, Map.of())));
        var random = Seeds.random(7);
        var letters = new ArrayList<Letter>();
        hosts.forEach((self, host) -> letters.addAll(sent(host, self)));
        // Some copies will be lost.
        Collections.nCopies(20, firstRequestPackets(name, code, servers)).forEach(letters::addAll);
        var changes = 0;
        for (int step = 0; step < STEPS; step++) {
            var self = servers.get(random.nextInt(servers.size()));
            var host = hosts.get(self);
            var state = host.state().get();
            var restoredHost = code.restore(self, servers, Map.of(), state);
            assertArrayEquals(state, restoredHost.state().get());
            var letter =
                    letters.isEmpty() || random.nextBoolean()
                            ? Optional.<Letter>empty()
                            : Optional.of(letters.remove(random.nextInt(letters.size())));
            var sent = deliverAndAct(host, self, letter, NOW + step);
            var sentAgain = deliverAndAct(restoredHost, self, letter, NOW + step);
            assertEquals(texts(sent), texts(sentAgain));
            assertArrayEquals(host.state().get(), restoredHost.state().get());
            assertEquals(host.fields(), restoredHost.fields());
            changes += Arrays.equals(state, host.state().get()) ? 0 : 1;
            letters.addAll(sent);
            letters.removeIf(each -> !hosts.containsKey(each.to()));
            hosts.put(self, restoredHost);
        }
        assertTrue(changes > 0, "nothing has happened");
    }

    /// Returns a client's first request packets, or none if the protocol has no clients.
    private static List<Letter> firstRequestPackets(
            String name, HostCode code, List<HostName> servers) {
        var model = Model.of(Library.builtIn().entry(name).orElseThrow().type());
        if (!model.within(Map.of(), Optional.empty()).setup().serves()) {
            return List.of();
        }
        var client = new HostName("client", 0);
        var text = name.equals("chain-store") ? "Put k v" : "5=7";
        var request = text.getBytes(StandardCharsets.UTF_8);
        var session = code.session(client, servers, Map.of());
        var packets = new ArrayList<>(session.ask(request));
        // An IronKV client sends its request only after a host has confirmed that it owns the key.
        for (var packet : List.copyOf(packets)) {
            var host = code.start(packet.to(), servers, Map.of());
            var letter = new Letter(client, packet.to(), packet.message());
            deliverAndAct(host, packet.to(), Optional.of(letter), NOW).stream()
                    .filter(reply -> reply.to().equals(client))
                    .forEach(reply ->
                            packets.addAll(session.hear(reply.from(), reply.message()).next()));
        }
        return packets.stream().map(sent -> new Letter(client, sent.to(), sent.message())).toList();
    }

    private static List<String> texts(List<Letter> letters) {
        return letters.stream()
                .map(letter -> letter.to() + " " + Arrays.toString(letter.message()))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "chain-replication",
                "die-hard",
                "hermes",
                "missionaries",
                "open-addressing",
                "peterson",
                "philosophers",
                "readers-writers",
                "ring-buffer",
                "token-termination",
                "transaction-commit"
            })
    void generatorRejectsSharedVariablesAndNamesThem(String name) {
        var loaded = Loader.load(name);
        var rejection = assertThrows(GenerationException.class, () -> Generator.generate(loaded));
        assertTrue(rejection.getMessage().contains(": action "), rejection::getMessage);
    }

    @Tag("extended")
    @Test
    void codeGenerationSucceedsForExactlyTheSamplesThatThisTestCovers() {
        for (var entry : Library.builtIn().entries()) {
            var isMadeOfHosts = all().anyMatch(entry.name()::equals);
            assertEquals(isMadeOfHosts, isGenerated(entry.name()), entry::name);
        }
    }

    @Tag("integration")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    paxos            | promised = ballot;       | // forgotten            | GivePromise
                    paxos            | newest = newestVote;     | newest = vote;          | HearPromise
                    two-phase-commit | stage = Stage.PREPARED;  | stage = Stage.ABORTED;  | Prepare
                    paxos-votes      | promise -> promise.ballot() == ballot | promise -> true | Phase2a
                    register-paxos   | out.send(in.source(), new Accepted(vote.ballot())); | ; | Vouch
                    """)
    void transitionComparisonDetectsABrokenGeneratedMethod(
            String name, String original, String replacement, String action) {
        var loaded = Loader.load(name);
        var report = explored(loaded, settings(MADE_OF_HOSTS.getOrDefault(name, "")));
        var broken = withInjectedBug(GeneratedSamples.of(name), original, replacement);
        var mismatches =
                assertInstanceOf(Conformance.Different.class, check(loaded, broken, report));
        assertTrue(mismatches.first().getFirst().where().startsWith(action), mismatches::toString);
    }

    private static boolean isGenerated(String name) {
        try {
            return !GeneratedSamples.of(name).files().isEmpty();
        } catch (GenerationException _) {
            return false;
        }
    }

    private static Map<String, String> settings(String text) {
        return text.isEmpty() ? Map.of() : Splitter.on(';').withKeyValueSeparator('=').split(text);
    }

    private static Report explored(Loaded loaded, Map<String, String> settings) {
        return explored(loaded, settings, Long.MAX_VALUE);
    }

    private static Report explored(Loaded loaded, Map<String, String> settings, long states) {
        var instance = loaded.model().within(settings, Optional.empty());
        var plan = Plan.DEFAULT.withDeadlock(false).withMaxStates(states);
        return Checker.check(instance, plan, new Control(), Progress.Listener.SILENT);
    }

    private static Conformance check(Loaded loaded, GeneratedProject project, Report report) {
        return Conformance.check(loaded, project, report.cells(), report.instance());
    }

    /// Counts the explored transitions, except those of actions that exist only in the model
    /// and have no generated code.
    private static long cells(Report report) {
        var model = report.instance().model();
        return StreamSupport.stream(report.cells().spliterator(), false)
                .map(cell -> cell.action().getClass().getSimpleName())
                .filter(name -> model.action(name).filter(model::isOfSearch).isEmpty())
                .count();
    }

    private static List<String> names(List<ActionType> actions) {
        return actions.stream().map(ActionType::name).sorted().toList();
    }

    /// Returns the sorted names of the actions that are enabled in at least one explored
    /// state.
    private static List<String> enabledActions(Report report) {
        return StreamSupport.stream(report.cells().spliterator(), false)
                .filter(cell -> !(cell.outcome() instanceof Outcome.Skip<?>))
                .map(cell -> cell.action().getClass().getSimpleName())
                .distinct()
                .sorted()
                .toList();
    }

    private static GeneratedProject withInjectedBug(
            GeneratedProject project, String original, String replacement) {
        var matchingFiles =
                project.files().stream()
                        .filter(file -> file.text().contains(original))
                        .map(GeneratedFile::path)
                        .collect(Collectors.toSet());
        assertEquals(1, matchingFiles.size(), () -> original + " in " + matchingFiles);
        var files =
                project.files().stream()
                        .map(file ->
                                matchingFiles.contains(file.path())
                                        ? new GeneratedFile(
                                                file.path(),
                                                file.text().replace(original, replacement))
                                        : file)
                        .toList();
        return new GeneratedProject(
                project.name(), files, project.actions(), project.hosts(), project.types());
    }
}
