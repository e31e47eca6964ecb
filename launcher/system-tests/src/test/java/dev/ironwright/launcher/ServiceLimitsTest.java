package dev.ironwright.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ironwright.runtime.Client;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.RequestFailedException;
import dev.ironwright.runtime.service.TypedMachine;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/// Tests the quota and the stack of an application's state machine.
@Tag("extended")
class ServiceLimitsTest {

    /// Appends a text of the given length, or removes one for -1. It replies with their number.
    public record Texts(PVector<String> texts) implements TypedMachine<Texts, Integer, Integer> {
        @Override
        public Applied<Texts, Integer> apply(Integer length) {
            var next =
                    length > 0
                            ? texts.plus("x".repeat(length))
                            : length < 0 ? texts.minus(0) : texts;
            return new Applied<>(new Texts(next), next.size());
        }
    }

    /// Behaves like [Texts], but is mutable.
    private static final String MUTABLE_TEXTS =
            """
            import ironrsl.StateMachine;

            public class MutableTexts implements StateMachine {
                private String texts = "";

                public Applied apply(String request) {
                    int length = Integer.parseInt(request);
                    if (length > 0) texts += "x".repeat(length) + ",";
                    if (length < 0) texts = texts.substring(texts.indexOf(',') + 1);
                    return new Applied(this, "" + texts.replace("x", "").length());
                }

                public String save() {
                    return texts;
                }

                public StateMachine restore(String saved) {
                    var copy = new MutableTexts();
                    copy.texts = saved;
                    return copy;
                }
            }
            """;

    public record Recursive() implements TypedMachine<Recursive, Long, Long> {
        private static long countDown(long depth) {
            return depth == 0 ? 0 : 1 + countDown(depth - 1);
        }

        @Override
        public Applied<Recursive, Long> apply(Long depth) {
            return new Applied<>(this, countDown(depth));
        }
    }

    private static final Texts TEXTS = new Texts(TreePVector.empty());

    @TempDir private Path folder;

    private static Map<String, String> withQuota(long bytes) {
        return Map.of("application", "custom", "maxStoreBytes", "" + bytes);
    }

    private static String ask(Client client, long command) throws Exception {
        return new String(
                client.ask(("" + command).getBytes(UTF_8), OperatedCluster.PATIENCE), UTF_8);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void fullStateRejectsOnlyGrowth(boolean isTyped) throws Exception {
        HostCode code =
                isTyped
                        ? TypedServices.codeOf(TEXTS)
                        : TypedServices.codeOf(
                                TypedServices.compileTextual(
                                        "MutableTexts", MUTABLE_TEXTS, folder.resolve("classes")));
        try (var cluster = new OperatedCluster(folder, code, 1, withQuota(105_000))) {
            cluster.start(0);
            try (var client = Client.connect(code, cluster.configuration)) {
                for (int count = 1; count <= 10; count++) {
                    assertEquals("" + count, ask(client, 10_000));
                }
                var failure = assertThrows(RequestFailedException.class, () -> ask(client, 10_000));
                assertTrue(failure.getMessage().contains("quota of 105000"), failure::getMessage);
                assertEquals("10", ask(client, 0));
                assertEquals("9", ask(client, -1));
                assertEquals("10", ask(client, 10_000));
            }
        }
    }

    @Test
    void replicasWithALowerQuotaExecuteWhatTheLeaderHasAdmitted() throws IOException {
        var code = TypedServices.codeOf(TEXTS);
        try (var cluster = new SteppedCluster(folder, code, 3)) {
            cluster.startAlone(0, code, withQuota(100_000));
            cluster.start(code, withQuota(100));
            assertEquals("1", cluster.ask("10000"));
            cluster.run(20);
            assertEquals(cluster.savedMachine(0), cluster.savedMachine(2));
            cluster.kill();
            cluster.start(code, withQuota(100));
            assertFalse(cluster.tryAsk("10000", 50).isPresent());
            assertTrue(cluster.reports().contains("a command was rejected"), cluster::reports);
            cluster.switchClient(code, 8);
            assertEquals("1", cluster.ask("0"));
        }
    }

    @Test
    void deepRecursionSucceedsAndEndlessRecursionFailsItsCommand() throws Exception {
        var code = TypedServices.codeOf(new Recursive());
        try (var cluster = new OperatedCluster(folder, code, 1, TypedServices.PARAMETERS)) {
            cluster.start(0);
            try (var client = Client.connect(code, cluster.configuration)) {
                assertEquals("500000", ask(client, 500_000));
                assertEquals("failed: java.lang.StackOverflowError", ask(client, -1));
                assertEquals("1", ask(client, 1));
            }
        }
    }
}
