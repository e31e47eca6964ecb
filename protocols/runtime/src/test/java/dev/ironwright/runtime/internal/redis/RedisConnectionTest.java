package dev.ironwright.runtime.internal.redis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ironwright.runtime.Client;
import dev.ironwright.runtime.EchoCode;
import dev.ironwright.runtime.KeyValueClient;
import dev.ironwright.runtime.LocalCluster;
import dev.ironwright.testing.Seeds;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.ProtocolException;
import java.util.Map;

/// Tests the protocol against a cluster that is down.
final class RedisConnectionTest {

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
        var channel = new EmbeddedChannel();
        channel.pipeline().addLast(new RedisConnection(channel, new KeyValueClient(client)));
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
                        "*1\r\n$16777217\r\n",
                        "16 MiB",
                        "*99999999999999999999\r\n",
                        "arguments",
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
                        "HTTP",
                        "MULTI\n",
                        "transactions",
                        "SELECT 1\n",
                        "database 0")
                .forEach((input, error) -> {
                    var channel = open();
                    var reply = send(channel, input + "PING\n");
                    assertTrue(reply.contains(error) && !reply.contains("PONG"), reply);
                    assertFalse(channel.isOpen());
                });
    }

    @Test
    void unansweredCommandBlocksLaterCommandsUntilATimeoutClosesTheConnection() {
        var channel = open();
        assertEquals("", send(channel, "SET a b\n" + "PING\n".repeat(20_000)));
        assertFalse(channel.config().isAutoRead());
        for (int second = 0; second <= RedisConnection.TIMEOUT_SECONDS; second++) {
            channel.pipeline().get(RedisConnection.class).tick();
        }
        assertTrue(replies(channel).matches("-ERR the cluster did not respond.*\r\n"));
        assertFalse(channel.isOpen());
    }

    @Test
    void randomInputLineIsEitherParsedOrRejectedForUnbalancedQuotes() {
        var random = Seeds.random(1);
        for (int round = 0; round < 5_000; round++) {
            var line = Unpooled.buffer();
            random.ints(round % 9, 0, 7).forEach(i -> line.writeByte("\"'\\xf \r".charAt(i)));
            try {
                new RedisParser().nextCommand(line.writeByte('\n'));
                assertFalse(line.isReadable());
            } catch (ProtocolException e) {
                assertEquals("unbalanced quotes in request", e.getMessage());
            }
        }
    }
}
