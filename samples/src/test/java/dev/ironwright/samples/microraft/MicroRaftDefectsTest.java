package dev.ironwright.samples.microraft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.microraft.RaftRole;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/// Reproduces the defects without Ironwright: three nodes with the default configuration,
/// synchronized clocks and real log entries. A fix in MicroRaft makes these tests fail.
class MicroRaftDefectsTest {
    private final List<SimulatedNode> nodes =
            IntStream.range(0, 3)
                    .mapToObj(i -> new SimulatedNode(SimulatedNode.member(i, 3), "no-op"))
                    .toList();
    private SimulatedNode leader;

    @BeforeEach
    void electLeader() {
        run(30, (_, _) -> true);
        assertEquals(1, withRole(RaftRole.LEADER).size());
        leader = withRole(RaftRole.LEADER).getFirst();
    }

    @Test
    void followersNormallyReplaceAFailedLeader() {
        isolate(leader, 30);
        assertEquals(1, withRole(RaftRole.LEADER).size());
        assertNotEquals(leader, withRole(RaftRole.LEADER).getFirst());
    }

    @Test
    void followersThatOnceLostContactDoNotReplaceAFailedLeader() {
        var followers = withRole(RaftRole.FOLLOWER);
        for (var follower : followers) {
            isolate(follower, 15);
            run(30, (_, _) -> true);
        }
        assertEquals(List.of(leader), withRole(RaftRole.LEADER));

        isolate(leader, 3600);

        assertEquals(List.of(), withRole(RaftRole.LEADER));
        for (var follower : followers) {
            assertEquals(
                    leader.report().getEndpoint(), follower.report().getTerm().getLeaderEndpoint());
        }
    }

    @Test
    void anIsolatedCandidateRaisesItsTermAndDisruptsTheNextLeader() {
        // Disconnect the leader, and then all nodes as soon as one becomes a candidate.
        run(
                30,
                (from, to) ->
                        from != leader && to != leader && withRole(RaftRole.CANDIDATE).isEmpty());
        var candidate = withRole(RaftRole.CANDIDATE).getFirst();
        isolate(candidate, 60);
        var nextLeader = withRole(RaftRole.LEADER).getFirst();
        int raisedTerm = termOf(candidate);
        assertTrue(raisedTerm > termOf(nextLeader) + 50);

        run(30, (_, _) -> true);

        assertTrue(termOf(nextLeader) >= raisedTerm);
    }

    private static int termOf(SimulatedNode node) {
        return node.report().getTerm().getTerm();
    }

    private List<SimulatedNode> withRole(RaftRole role) {
        return nodes.stream().filter(node -> node.report().getRole() == role).toList();
    }

    private void isolate(SimulatedNode node, int seconds) {
        run(seconds, (from, to) -> from != node && to != node);
    }

    private void run(int seconds, BiPredicate<SimulatedNode, SimulatedNode> connected) {
        for (int tick = 0; tick < 50 * seconds; tick++) {
            for (var node : nodes) {
                node.advance(Duration.ofMillis(20), () -> false);
                while (!node.outbox.isEmpty()) {
                    var sent = node.outbox.remove();
                    var receiver = nodes.get(sent.destination());
                    if (connected.test(node, receiver)) receiver.receive(sent.message());
                }
            }
        }
    }
}
