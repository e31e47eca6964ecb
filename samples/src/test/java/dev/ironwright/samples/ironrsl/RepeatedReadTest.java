package dev.ironwright.samples.ironrsl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.KeyValueQuota;
import dev.ironwright.protocols.SessionTable;
import dev.ironwright.samples.RandomRequests;
import dev.ironwright.samples.ironrsl.lemmas.SingleMachine;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Confirming that a repeated read changes nothing neither throws nor changes a reply.
class RepeatedReadTest {
    private static final long FIRST = SessionTable.FIRST_DISCARDABLE;
    private static final HostId CLIENT = new HostId("client", 0);

    private static String retry(Application.State state, Request request) {
        var discarded = new Reply(CLIENT, request.seqno(), "").discarded();
        return state.replyToRetry(request, discarded).reply();
    }

    private static Map<String, String> storeOf(Application.State state) {
        return ((Application.KeyValue) SingleMachine.appOf(state)).values();
    }

    /// Small and large stores have different representations.
    @ParameterizedTest
    @ValueSource(ints = {0, 1000})
    void randomRetriesGetTheirReleasedReplies(int keyCount) {
        var random = Seeds.random(keyCount);
        var state = Application.KEY_VALUE.initialize(2);
        for (int key = 0; key < keyCount; key++) {
            state = state.handle("key" + key + "=value").state();
        }
        int readCount = 0;
        for (int i = 0; i < 10_000; i++) {
            var quota = new KeyValueQuota(random.nextInt(3) * 1000L, random.nextBoolean());
            var text = quota.attachTo(RandomRequests.next(random));
            var request = new Request(CLIENT, FIRST + i, text);
            state = state.answer(request).state();
            if (state.isRead(text)) {
                var read = state.handle(text);
                assertEquals(read.reply(), retry(state, request), text);
                // Comparing the states therefore takes constant time.
                assertSame(storeOf(state), storeOf(read.state()), text);
                readCount++;
            } else {
                assertEquals(SessionTable.discardedReply(FIRST + i), retry(state, request), text);
            }
        }
        assertTrue(1000 < readCount && readCount < 9000, "reads: " + readCount);
    }

    @Test
    void exceptionWhoseMessageThrowsFailsOnlyItsRequest() {
        var thrown =
                new IllegalStateException() {
                    @Override
                    public String getMessage() {
                        throw new UnsupportedOperationException();
                    }
                };
        var machine =
                (StateMachine)
                        Proxy.newProxyInstance(
                                StateMachine.class.getClassLoader(),
                                new Class<?>[] {StateMachine.class},
                                (_, _, _) -> {
                                    throw thrown;
                                });

        assertEquals(
                "failed: " + thrown.getClass().getName(),
                new Application.Custom(machine).handle("write").reply());
    }

    @Test
    void retryCallsNoMethodOfACustomMachine() {
        var calls = new ArrayList<String>();
        var machine =
                (StateMachine)
                        Proxy.newProxyInstance(
                                StateMachine.class.getClassLoader(),
                                new Class<?>[] {StateMachine.class},
                                (_, method, _) -> {
                                    calls.add(method.getName());
                                    throw new StackOverflowError();
                                });
        var request = new Request(CLIENT, FIRST, "read");
        var first =
                new Application.Once(new Application.Custom(machine), 2, Map.of(), Map.of())
                        .answer(request);

        assertEquals("failed: java.lang.StackOverflowError", first.reply().reply());
        assertEquals(SessionTable.discardedReply(FIRST), retry(first.state(), request));
        assertEquals(List.of("apply"), calls);
    }
}
