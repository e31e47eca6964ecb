package dev.ironwright.samples.ironrsl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.SessionTable;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.SplittableRandom;

class SessionEvictionTest {
    @Test
    void retriedRequestIsNotExecutedTwiceDespiteSessionEviction() {
        var random = new SplittableRandom(Seeds.of(1));
        var state = Application.COUNTER.initialize(4);
        var requests = new ArrayList<Request>();
        var results = new HashMap<Request, String>();
        int rejectedCount = 0;
        for (int i = 0; i < 5000; i++) {
            int client = random.nextInt(40);
            long number = SessionTable.FIRST_EVICTABLE + i + client % 7;
            requests.add(new Request(new HostId("client", client), number, ""));
            for (var request :
                    List.of(
                            requests.getLast(),
                            requests.get(random.nextInt(Math.max(0, i - 30), i + 1)))) {
                var answered = state.answer(request);
                state = answered.state();
                var reply = answered.reply();
                if (reply.reply().startsWith("!expired")) {
                    rejectedCount++;
                } else if (reply.seqno() == request.seqno()) {
                    assertEquals(
                            results.computeIfAbsent(request, _ -> reply.reply()), reply.reply());
                }
            }
            var sessions = (Application.Sessions) ((Application.Once) state).app();
            assertEquals(new Application.Counter(results.size()), sessions.app());
            assertTrue(sessions.replies().size() < 8);
        }
        assertTrue(
                rejectedCount > 1000 && results.size() > 3000,
                rejectedCount + " " + results.size());
    }
}
