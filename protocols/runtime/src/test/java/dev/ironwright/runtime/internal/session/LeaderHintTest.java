package dev.ironwright.runtime.internal.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.runtime.HostName;

import org.junit.jupiter.api.Test;

import java.util.Optional;

class LeaderHintTest {
    @Test
    void requestsWaitBrieflyForTheLeaderAfterAFollowersGreeting() {
        var hint = new LeaderHint();
        var leader = new HostName("replica", 1);
        assertFalse(hint.isExpected(0));
        hint.onGreeting(new HostName("replica", 0), false, 0);
        assertTrue(hint.isExpected(1));
        assertFalse(hint.isExpected(1_000_000_000));
        hint.onGreeting(leader, true, 2);
        assertFalse(hint.isExpected(3));
        assertEquals(Optional.of(leader), hint.leader());
        hint.onDisconnected(leader);
        assertEquals(Optional.empty(), hint.leader());
    }
}
