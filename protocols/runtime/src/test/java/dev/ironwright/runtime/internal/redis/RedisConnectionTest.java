package dev.ironwright.runtime.internal.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ironwright.runtime.Client;
import dev.ironwright.runtime.EchoCode;
import dev.ironwright.runtime.LocalCluster;
import dev.ironwright.testing.Seeds;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.ProtocolException;
import java.util.Map;

/// Tests the protocol against a cluster that is down.
final class RedisConnectionTest {

    private static final String ABORTED = "-EXECABORT.*";

    private static Client client;

    @BeforeAll
    static void connect() throws IOException {
        var code = new EchoCode();
        var cluster = new LocalCluster(code, 2);
        cluster.close();
        client = Client.connect(code, cluster.configuration());
    }

    @AfterAll
    static void close() {
        client.close();
    }

    private static EmbeddedChannel open() {
        return open(true, new BufferBudget(1 << 28));
    }

    private static EmbeddedChannel open(boolean supportsTransactions, BufferBudget budget) {
        var channel = new EmbeddedChannel();
        channel.pipeline()
                .addLast(new RedisConnection(channel, client, supportsTransactions, budget));
        return channel;
    }

    private static String send(EmbeddedChannel channel, String text) {
        channel.writeInbound(Unpooled.copiedBuffer(text, ISO_8859_1));
        return replies(channel);
    }

    private static String replies(EmbeddedChannel channel) {
        var replies = new StringBuilder();
        while (channel.readOutbound() instanceof ByteBuf reply) {
            replies.append(reply.toString(ISO_8859_1));
            reply.release();
        }
        return replies.toString();
    }

    @Test
    void repliesAreSameWhereverInputIsSplit() {
        var input =
                """
                ping
                \r
                *0\r
                *2\r
                $4\r
                ECHO\r
                $2\r
                \r
                \r
                 ping "\\xff\\n\\""\r
                echo ''
                get
                """;
        var replies =
                String.join(
                        "\r\n",
                        "+PONG",
                        "$2",
                        "\r\n",
                        "$3",
                        "\377\n\"",
                        "$0",
                        "",
                        "-ERR wrong number of arguments for 'get' command",
                        "");
        for (int at = 0; at < input.length(); at++) {
            var channel = open();
            assertEquals(
                    replies,
                    send(channel, input.substring(0, at)) + send(channel, input.substring(at)));
        }
    }

    @Test
    void nothingIsExecutedAfterAFatalError() {
        Map.of(
                        "*99999999999999999999\r\n",
                        "invalid length",
                        "*1\r\n$-1\r\n",
                        "invalid length",
                        "*1\r\n*1\r\n",
                        "expected '$'",
                        "*1\r\n$1\r\nab\r\n",
                        "CRLF",
                        "x".repeat(70_000),
                        "64 KiB",
                        "get \"a\n",
                        "quotes",
                        "POST / HTTP/1.1\r\n",
                        "HTTP")
                .forEach((input, error) -> {
                    var channel = open();
                    var reply = send(channel, input + "PING\n");
                    assertTrue(reply.contains(error) && !reply.contains("PONG"), reply);
                    assertFalse(channel.isOpen());
                });
    }

    private static void assertReplies(String actual, String... patterns) {
        assertTrue(actual.matches(String.join("\r\n", patterns) + "\r\n"), actual);
    }

    private static String bulk(int length) {
        return "$" + length + "\r\n" + "x".repeat(length) + "\r\n";
    }

    @Test
    void timeoutRejectsTheBufferedWritesAndKeepsTheConnection() {
        var channel = open();
        assertEquals(
                "",
                send(channel, "INCR a\n" + "PING\n".repeat(20_000) + "INCR a\nMULTI\nINCR a\n"));
        assertFalse(channel.config().isAutoRead());
        for (int second = 0; second <= ClusterRequests.TIMEOUT_SECONDS; second++) {
            channel.pipeline().get(RedisConnection.class).tick();
        }
        channel.runPendingTasks();
        assertReplies(
                replies(channel).replace("+PONG\r\n".repeat(20_000), ""),
                "-ERR the cluster did not respond.*",
                "-.*not executed.*",
                ".OK",
                "-.*not executed.*");
        assertReplies(send(channel, "INCR b\nEXEC\n"), ".QUEUED", ABORTED);
        assertEquals("", send(channel, "INCR a\n"));
        assertTrue(channel.isOpen());
    }

    @Test
    void rejectedCommandAbortsItsTransactionAndKeepsTheConnection() {
        Map.of(
                        "*3\r\n" + bulk(1) + bulk((1 << 24) + 1) + bulk(1),
                        "command exceeds 16 MiB",
                        "*65537\r\n" + bulk(0).repeat(65_537),
                        "65536 arguments",
                        "*2\r\n$3\r\nGET\r\n" + bulk((1 << 24) - 3),
                        "transaction exceeds 16 MiB",
                        "SET a b NX PX 5\n",
                        "expiry",
                        "WATCH a\n",
                        "WATCH",
                        "SCAN 0\n",
                        "listing",
                        "EVAL x 0\n",
                        "scripts",
                        "LPUSH a b\n",
                        "unknown command",
                        "INCR\n",
                        "number of arguments")
                .forEach((command, error) -> {
                    var channel = open();
                    int half = command.length() / 2;
                    assertReplies(
                            send(channel, "MULTI\nINCR a\n" + command.substring(0, half)),
                            ".OK",
                            ".QUEUED");
                    assertReplies(
                            send(channel, command.substring(half) + "UNWATCH\nINCR b\nEXEC\n"),
                            "-ERR .*" + error + ".*",
                            ".QUEUED",
                            ".QUEUED",
                            ABORTED);
                    assertEquals("+OK\r\n*0\r\n", send(channel, "MULTI\nEXEC\n"));
                });
    }

    @Test
    void commandsThatDependOnARejectedSelectOrWatchAreNotExecuted() {
        var channel = open();
        assertReplies(
                send(channel, "SELECT 1\nSET a b\nSELECT 0\n"),
                "-.*database 0",
                "-.*SELECT 0",
                ".OK");
        assertReplies(
                send(channel, "WATCH a\nMULTI\nSET a b IFEQ ex\nEXEC\n"),
                "-.*",
                ".OK",
                ".QUEUED",
                ABORTED + "rejected WATCH.*");
        assertReplies(
                send(channel, "WATCH a\nUNWATCH\nMULTI\nEXEC\n"), "-.*", ".OK", ".OK", "\\*0");
    }

    @Test
    void serviceWithoutTransactionsReceivesNone() {
        var error = "-ERR this service has no transactions.*";
        assertReplies(
                send(
                        open(false, new BufferBudget(1 << 20)),
                        "SET a b NX\nMULTI\nSET a b\nEXEC\nDEL a b\n"),
                error,
                ".OK",
                error,
                ABORTED);
    }

    @Test
    void helloSelectsTheProtocolVersion() {
        var channel = open();
        assertReplies(
                send(channel, "HELLO 4\nHELLO 3 AUTH a b\nCLIENT GETNAME\n"),
                "-NOPROTO.*",
                "-ERR AUTH.*",
                "\\$-1");
        assertTrue(send(channel, "HELLO 3\n").startsWith("%7\r\n"));
        assertReplies(
                send(channel, "CLIENT GETNAME\nINFO persistence\n"),
                "_",
                "=30",
                "txt:# Persistence",
                "loading:0",
                "");
        assertTrue(send(channel, "HELLO 2 SETNAME x\n").startsWith("*14\r\n"));
        assertEquals(bulk(1), send(channel, "CLIENT GETNAME\n"));
    }

    @Test
    void fullBuffersRejectOnlyLargeCommandsUntilTheyAreFreed() {
        var budget = new BufferBudget(150_000);
        var holder = open(true, budget);
        assertEquals("", send(holder, "*3\r\n" + bulk(200_000)));
        var channel = open(true, budget);
        var echo = "*2\r\n$4\r\nECHO\r\n" + bulk(100_000).strip();
        assertReplies(send(channel, echo) + send(channel, "\r\nPING\n"), "-OOM.*", ".PONG");
        assertReplies(
                send(channel, "MULTI\n" + "INCR a\n".repeat(1_500) + "EXEC\n")
                        .replace("+QUEUED\r\n", ""),
                ".OK",
                "-OOM.*",
                ABORTED);
        holder.finishAndReleaseAll();
        assertEquals(bulk(100_000), send(channel, echo) + send(channel, "\r\n"));
    }

    @Test
    void randomInputLineIsEitherParsedOrRejectedForUnbalancedQuotes() {
        var random = Seeds.random(1);
        for (int round = 0; round < 5_000; round++) {
            var line = Unpooled.buffer();
            random.ints(round % 9, 0, 7).forEach(i -> line.writeByte("\"'\\xf \r".charAt(i)));
            try {
                new RedisParser(Assertions::fail).nextCommand(line.writeByte('\n'));
                assertFalse(line.isReadable());
            } catch (ProtocolException e) {
                assertEquals("unbalanced quotes in request", e.getMessage());
            }
        }
    }
}
