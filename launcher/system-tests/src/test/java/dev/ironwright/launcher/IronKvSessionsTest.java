package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ironwright.protocols.KeyValueTransaction;
import dev.ironwright.runtime.ClientSession;
import dev.ironwright.runtime.Host;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.HostName;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Runs IronKV's generated hosts and client sessions on a network that the test controls.
@Tag("integration")
class IronKvSessionsTest {

    private static final List<HostName> SERVERS =
            IntStream.range(0, 3).mapToObj(index -> new HostName("host", index)).toList();

    private record Letter(HostName from, Host.Sent sent) {}

    private final HostCode code = GeneratedSamples.code("iron-kv");
    private final List<Host> hosts =
            SERVERS.stream().map(name -> code.start(name, SERVERS, Map.of())).toList();
    private final List<ClientSession> sessions =
            IntStream.range(0, 6)
                    .mapToObj(i -> code.session(client(i), SERVERS, Map.of()))
                    .toList();
    private final List<Letter> network = new ArrayList<>();
    private final Map<Integer, String> replies = new HashMap<>();
    private Predicate<Letter> isLost = _ -> false;
    private long now;

    @Test
    void transactionThatSpansShardsHasNoEffect() {
        ask(0, "move 0 10 host1");
        for (var request : List.of(commands("INCR 1", "INCR 20"), commands("MSET 20 a 1 b"))) {
            assertEquals(KeyValueTransaction.CROSS_SHARD_REPLY, ask(0, request));
        }
        assertEquals("nothing", ask(0, "20"));
        assertEquals("*2\r\n:1\r\n:1\r\n", ask(0, commands("INCR 1", "INCR 2")));
    }

    @Test
    void staleRoutesAndRedirectsBypassASilentFormerOwner() {
        ask(0, "1=5");
        ask(1, "move 0 10 host1");
        ask(2, "1");
        ask(3, "move 0 10 host2");
        isLost = letter -> letter.sent().to().equals(SERVERS.get(1));
        assertEquals("6", ask(0, "1=6"));
        sessions.get(1).suspect(SERVERS.get(1));
        assertEquals("7", ask(1, "1=7"));
        ask(2, "1");
        assertFalse(replies.containsKey(2));
        assertEquals("7", retry(2));

        // The reply to the abandoned read must not complete a later request.
        isLost = _ -> false;
        ask(3, "move 0 10 host1");
        ask(2, "1=8");
        assertEquals("8", retry(2));
    }

    @Test
    void unacknowledgedRepliesAreLimitedAndResentOnlyOnRequest() {
        var value = "x".repeat(8_380_000);
        ask(0, "\377Sk=" + value);
        ask(0, "2=" + "y".repeat(100_000));
        var lost = new ArrayList<HostName>();
        isLost =
                letter ->
                        letter.sent().message().length > value.length()
                                && lost.add(letter.sent().to());
        for (int client = 0; client < 5; client++) {
            ask(client, "\377Gk");
            now += 1000;
        }
        assertEquals(IntStream.range(0, 4).mapToObj(i -> client(i)).toList(), lost);
        assertEquals("3", ask(5, "1=3"));
        ask(5, commands("INCR 1", "GET 2"));
        assertEquals(Map.of(), replies);

        isLost = _ -> false;
        for (int client = 0; client < 5; client++) {
            assertEquals(value.length() + 1, retry(client).length());
        }
        assertTrue(retry(5).startsWith("*2\r\n:4\r\n"));
    }

    @Test
    void incrementsRunOnceWhileTheKeyMovesOnAFaultyNetwork() {
        var random = Seeds.random(5);
        var counts = new TreeSet<Integer>();
        int moves = 0;
        IntStream.range(0, 4).forEach(client -> replies.put(client, ""));
        for (int step = 0; step < 60_000; step++, now++) {
            int client = random.nextInt(4);
            var reply = replies.remove(client);
            if (reply != null) {
                if (reply.startsWith("*1\r\n:")) {
                    assertTrue(counts.add(Integer.valueOf(reply.substring(5).strip())), reply);
                }
                moves += reply.contains(" has ") ? 1 : 0;
                sessions.get(client).suspect(SERVERS.get(random.nextInt(3)));
                var command = commands(random.nextBoolean() ? "INCR 1" : "GET 1");
                start(client, client == 0 ? "move 0 10 host" + random.nextInt(3) : command);
            } else if (network.isEmpty() || random.nextInt(30) == 0) {
                post(client(client), sessions.get(client).askAgain());
            } else {
                int index = random.nextInt(network.size());
                var letter = random.nextInt(10) == 0 ? network.get(index) : network.remove(index);
                if (random.nextInt(10) > 0) {
                    deliver(letter);
                }
            }
        }
        assertTrue(moves > 20 && counts.size() > 100, moves + " " + counts.size());
        assertTrue(counts.last() <= counts.size() + 3, "only pending increments are unreported");
    }

    private static HostName client(int index) {
        return new HostName("client", index);
    }

    private static String commands(String... lines) {
        var words = Stream.of(lines).map(line -> List.of(line.split(" "))).toList();
        return "\377" + KeyValueTransaction.encode(words).substring(1);
    }

    private void start(int client, String request) {
        replies.remove(client);
        post(client(client), sessions.get(client).ask(request.getBytes(ISO_8859_1)));
    }

    private String ask(int client, String request) {
        start(client, request);
        return deliverAll(client);
    }

    private String retry(int client) {
        post(client(client), sessions.get(client).askAgain());
        return deliverAll(client);
    }

    private String deliverAll(int client) {
        while (!network.isEmpty()) {
            deliver(network.removeFirst());
        }
        return replies.getOrDefault(client, "no reply");
    }

    private void post(HostName from, List<Host.Sent> messages) {
        messages.stream()
                .map(it -> new Letter(from, it))
                .filter(isLost.negate())
                .forEach(network::add);
    }

    private void deliver(Letter letter) {
        var to = letter.sent().to();
        if (SERVERS.contains(to)) {
            var host = hosts.get(to.index());
            var _ = host.receive(letter.from(), letter.sent().message(), now);
            var _ = host.act(now);
            post(to, host.drain());
        } else {
            var heard = sessions.get(to.index()).hear(letter.from(), letter.sent().message());
            heard.answer().ifPresent(it -> replies.put(to.index(), new String(it, ISO_8859_1)));
            post(to, heard.next());
        }
    }
}
