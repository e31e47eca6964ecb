package dev.ironwright.launcher;

import static dev.ironwright.launcher.LocalHosts.NOW;
import static dev.ironwright.launcher.LocalHosts.deliverAndAct;
import static dev.ironwright.launcher.LocalHosts.servers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Iterables;

import dev.ironwright.launcher.LocalHosts.Letter;
import dev.ironwright.protocols.generator.GeneratedServers;
import dev.ironwright.protocols.generator.GenerationException;
import dev.ironwright.runtime.ClientSession;
import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;

/// Runs generated sample protocols in one process, without a network.
@Tag("integration")
class RunningSamplesTest {

    private static final int STEPS = 1_000;

    @Test
    void savedStateOfAnotherHostIsRejected() {
        var code = GeneratedSamples.code("two-phase-commit");
        var servers = servers("two-phase-commit", code);
        var first = servers.getFirst();
        var last = Iterables.getLast(servers);
        var state = code.start(first, servers, Map.of()).state().get();
        assertThrows(IOException.class, () -> code.restore(last, servers, Map.of(), state));
        var truncatedState = Arrays.copyOf(state, state.length - 1);
        assertThrows(
                IOException.class, () -> code.restore(first, servers, Map.of(), truncatedState));
    }

    /// The source of a user-defined state machine.
    private static final String LONGEST =
            """
            package mine;

            import ironrsl.StateMachine;

            /// Remembers the longest text that it was told.
            public record Longest(String text) implements StateMachine {
                public Longest() {
                    this("");
                }

                @Override
                public Applied apply(String request) {
                    if (request.isEmpty()) throw new IllegalArgumentException("say something");
                    return request.length() > text.length()
                            ? new Applied(new Longest(request), "longer than " + text)
                            : new Applied(this, "shorter than " + text);
                }

                @Override
                public String save() {
                    return text;
                }

                @Override
                public StateMachine restore(String saved) {
                    return new Longest(saved);
                }
            }
            """;

    @Test
    void ironRslReplicatesEveryKindOfStateMachine(@TempDir Path folder) throws IOException {
        var project = GeneratedSamples.of("iron-rsl");
        var servers = GeneratedServers.compile(project, folder.resolve("classes"));
        assertEquals(
                List.of("1", "2", "3"),
                answers(servers.code(), Map.of(), Collections.nCopies(3, "increment")));
        var parameters = Map.of("application", "custom");
        assertEquals(
                List.of(
                        "5",
                        "only 5",
                        "failed: java.lang.NumberFormatException: For input string: \"x\""),
                answers(servers.code(), parameters, List.of("ann 5", "ann -6", "ann x")));
        var customAppFile = Files.writeString(folder.resolve("Longest.java"), LONGEST);
        assertEquals(
                List.of(
                        "longer than ",
                        "failed: java.lang.IllegalArgumentException: say something",
                        "shorter than hello"),
                answers(
                        servers.with(customAppFile, folder).code(),
                        parameters,
                        List.of("hello", "", "you")));
        Files.writeString(customAppFile, "public class Longest {}");
        assertThrows(GenerationException.class, () -> servers.with(customAppFile, folder));
    }

    /// Two clients write and read their own keys while a third moves the keys between hosts,
    /// on a lossy network.
    @Test
    void ironKvKeepsEveryAcknowledgedWrite() {
        var code = GeneratedSamples.code("iron-kv");
        var servers = servers("iron-kv", code);
        var hosts = new LinkedHashMap<HostName, Host>();
        servers.forEach(each -> hosts.put(each, code.start(each, servers, Map.of())));
        var random = Seeds.random(11);
        var clients =
                IntStream.range(0, 3)
                        .mapToObj(index -> new KvClient(code, servers, index, random))
                        .toList();
        var letters = new ArrayList<Letter>();
        for (int step = 0; step < 10 * STEPS; step++) {
            clients.forEach(each -> letters.addAll(each.sendNextRequestIfIdle()));
            if (letters.isEmpty() || step % 50 == 0) {
                clients.forEach(each -> letters.addAll(each.letters(each.session.askAgain())));
                long now = NOW + 10L * step;
                hosts.forEach((self, host) ->
                        letters.addAll(deliverAndAct(host, self, Optional.empty(), now)));
                continue;
            }
            var letter = letters.remove(random.nextInt(letters.size()));
            if (random.nextInt(10) == 0) {
                continue;
            }
            var host = hosts.get(letter.to());
            letters.addAll(
                    host == null
                            ? clients.get(letter.to().index()).hear(letter)
                            : deliverAndAct(
                                    host, letter.to(), Optional.of(letter), NOW + 10L * step));
        }
        assertTrue(clients.get(0).answers > 100, () -> "writes: " + clients.get(0).answers);
        assertTrue(clients.get(2).answers > 20, () -> "moves: " + clients.get(2).answers);
    }

    /// A client that sends one request at a time and checks each reply.
    private static final class KvClient {
        final HostName name;
        final ClientSession session;
        final Random random;
        final Map<Integer, String> writtenValues = new HashMap<>();
        String expected = "";
        boolean awaitingReply;
        int answers;

        KvClient(HostCode code, List<HostName> servers, int index, Random random) {
            this.name = new HostName("client", index);
            this.session = code.session(name, servers, Map.of());
            this.random = random;
        }

        List<Letter> sendNextRequestIfIdle() {
            if (awaitingReply) {
                return List.of();
            }
            awaitingReply = true;
            return letters(session.ask(request().getBytes(UTF_8)));
        }

        private String request() {
            if (name.index() == 2) {
                var to = "host" + answers % 2;
                expected = to + " has [0, 100)";
                return "move 0 100 " + to;
            }
            int key = 10 * name.index() + random.nextInt(3);
            if (random.nextBoolean()) {
                expected = writtenValues.getOrDefault(key, "nothing");
                return "" + key;
            }
            expected = "" + random.nextInt(1000);
            writtenValues.put(key, expected);
            return key + "=" + expected;
        }

        List<Letter> hear(Letter letter) {
            var heard = session.hear(letter.from(), letter.message());
            heard.answer()
                    .ifPresent(answer -> {
                        assertEquals(expected, new String(answer, UTF_8));
                        answers++;
                        awaitingReply = false;
                    });
            return letters(heard.next());
        }

        List<Letter> letters(List<Host.Sent> sent) {
            return sent.stream().map(each -> new Letter(name, each.to(), each.message())).toList();
        }
    }

    /// Returns the replies to one client's requests. The replicas are restarted from their
    /// saved states after each reply.
    private static List<String> answers(
            HostCode code, Map<String, String> parameters, List<String> requests) {
        var servers =
                IntStream.range(0, 3).mapToObj(index -> new HostName("replica", index)).toList();
        var client = new HostName("client", 5);
        var hosts = new LinkedHashMap<HostName, Host>();
        servers.forEach(each -> hosts.put(each, code.start(each, servers, parameters)));
        var session = code.session(client, servers, parameters);
        var answers = new ArrayList<String>();
        for (var request : requests) {
            var letters = new ArrayList<Letter>();
            session.ask(request.getBytes(UTF_8))
                    .forEach(sent -> letters.add(new Letter(client, sent.to(), sent.message())));
            var answer = Optional.<byte[]>empty();
            for (int step = 0; step < STEPS && answer.isEmpty(); step++) {
                if (letters.isEmpty()) {
                    hosts.forEach((self, host) ->
                            letters.addAll(deliverAndAct(host, self, Optional.empty(), NOW)));
                }
                var letter = letters.removeFirst();
                if (letter.to().equals(client)) {
                    answer = session.hear(letter.from(), letter.message()).answer();
                } else {
                    letters.addAll(
                            deliverAndAct(
                                    hosts.get(letter.to()), letter.to(), Optional.of(letter), NOW));
                }
            }
            answers.add(new String(answer.orElseThrow(), UTF_8));
            hosts.replaceAll((self, host) -> restored(code, self, servers, parameters, host));
        }
        return answers;
    }

    private static Host restored(
            HostCode code,
            HostName self,
            List<HostName> servers,
            Map<String, String> parameters,
            Host host) {
        try {
            return code.restore(self, servers, parameters, host.state().get());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
