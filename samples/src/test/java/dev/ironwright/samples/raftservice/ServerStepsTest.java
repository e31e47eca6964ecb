package dev.ironwright.samples.raftservice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.KeyValueTransaction;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.SessionTable;
import dev.ironwright.protocols.model.BoundsType;
import dev.ironwright.samples.raftservice.RaftMessage.AppendEntries;
import dev.ironwright.samples.raftservice.RaftMessage.Appended;
import dev.ironwright.samples.raftservice.RaftMessage.InstallSnapshot;
import dev.ironwright.samples.raftservice.RaftMessage.Refused;
import dev.ironwright.samples.raftservice.RaftMessage.Reply;
import dev.ironwright.samples.raftservice.RaftMessage.Request;
import dev.ironwright.samples.raftservice.RaftMessage.RequestPreVote;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Steps a leader and a follower through sizes and timeouts that model checking does not reach.
class ServerStepsTest {
    private static final int LIMIT = 200_000;
    private static final long FIRST = SessionTable.FIRST_DISCARDABLE;
    private static final HostId LEADER = new HostId("server", 0);
    private static final HostId FOLLOWER = new HostId("server", 1);

    private final Parameters parameters =
            new Parameters(2, 1000, 0, true, 10_000, 100, LIMIT, 5000, false, 0, true);
    private final Node leader = new Node(LEADER);
    private final Node follower = new Node(FOLLOWER);
    private final List<String> replies = new ArrayList<>();
    private long now;

    private final class Node implements Local {
        private final HostId id;
        private Server state = Server.initial(Set.of(LEADER, FOLLOWER));

        Node(HostId id) {
            this.id = id;
        }

        @Override
        public HostId self() {
            return id;
        }

        @Override
        public List<HostId> hosts() {
            return role();
        }

        @Override
        public List<HostId> hosts(Class<?> role) {
            return role();
        }

        @Override
        public List<HostId> role() {
            return List.of(LEADER, FOLLOWER);
        }

        /// Applies an outcome, and returns its messages to the other server.
        List<Message> take(Outcome<Server> outcome) {
            var messages = new ArrayList<Message>();
            if (outcome instanceof Outcome.Move<Server> move) {
                state = move.next();
                for (var sent : move.sent()) {
                    if (sent.message() instanceof Reply reply) {
                        replies.add(reply.result());
                    } else {
                        messages.add(sent.message());
                    }
                }
            }
            return messages;
        }

        <M extends Message> Packet<M> packet(M message) {
            return new Packet<>(next(), id, message);
        }

        Outcome<Server> handle(Message message) {
            return switch (message) {
                case AppendEntries it ->
                        new Replication.CopyEntries(now, parameters).step(state, packet(it), this);
                case InstallSnapshot it ->
                        new Replication.InstallState(now, parameters).step(state, packet(it), this);
                case Appended it ->
                        new Replication.CountCopies(parameters).step(state, packet(it), this);
                case Refused it ->
                        new Replication.SendAgain(parameters).step(state, packet(it), this);
                case RequestPreVote it ->
                        new Elections.GrantPreVote(now).step(state, packet(it), this);
                default -> throw new AssertionError(message);
            };
        }

        List<Message> receive(List<Message> messages) {
            var sent = new ArrayList<Message>();
            messages.forEach(message -> sent.addAll(take(handle(message))));
            return sent;
        }

        long logCharacters() {
            return state.log().entries().stream()
                    .mapToLong(it ->
                            it.content() instanceof Entry.Execute execute
                                    ? execute.text().length()
                                    : 0)
                    .sum();
        }
    }

    private void elect(HostId... voters) {
        follower.state = Server.initial(Set.of(voters));
        leader.take(Leading.becomeLeader(follower.state.updateTerm(1), leader, parameters));
        replicate();
    }

    private void request(int client, String command) {
        var packet =
                new Packet<>(
                        new HostId("client", client), LEADER, new Request(FIRST + client, command));
        leader.take(new Requests.ReceiveRequest(parameters).step(leader.state, packet, leader));
    }

    private List<Message> send() {
        return leader.take(new Replication.SendEntries(now, parameters).step(leader.state, leader));
    }

    private void replicate() {
        leader.receive(follower.receive(send()));
    }

    @ParameterizedTest
    @ValueSource(ints = {120, 20_000})
    void overwritesKeepBothLogsBounded(int length) {
        elect(LEADER, FOLLOWER);
        int writes = 3 * LIMIT / length;
        for (int i = 0; i < writes; i++) {
            request(i, "put k " + "x".repeat(length));
            replicate();
        }
        assertEquals(writes, replies.size());
        assertTrue(leader.logCharacters() <= 2 * LIMIT);
        assertTrue(follower.logCharacters() <= 2 * LIMIT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"put k ", "get "})
    void isolatedLeaderStopsAcceptingRequestsAndResumes(String prefix) {
        elect(LEADER, FOLLOWER);
        for (int i = 0; i < 20; i++) {
            request(i, prefix + "x".repeat(LIMIT / 4));
        }
        replicate();
        assertEquals(4, replies.size());
        request(19, prefix + "x".repeat(2 * LIMIT));
        replicate();
        assertEquals(5, replies.size());
    }

    private void leaveFollowerBehind() {
        elect(LEADER);
        for (int i = 0; i < 5; i++) {
            request(i, "put k " + "x".repeat(LIMIT));
            assertInstanceOf(AppendEntries.class, send().getFirst());
        }
    }

    @Test
    void returningFollowerCausesOneSnapshotAndSupportsItsLeader() {
        leaveFollowerBehind();
        var inFlight = new ArrayList<Message>();
        for (; now < 3000; now += 100) {
            inFlight.addAll(leader.receive(follower.receive(send())));
        }
        assertEquals(1, inFlight.size());
        assertInstanceOf(InstallSnapshot.class, inFlight.getFirst());
        now = 5500;
        List<Message> preVote = List.of(new RequestPreVote(1, 100, 1));
        assertEquals(List.of(), follower.receive(preVote));
        follower.receive(inFlight);
        assertEquals(leader.state.store(), follower.state.store());
        now += parameters.electionTimeout();
        assertEquals(1, follower.receive(preVote).size());
    }

    @Test
    void lostSnapshotIsRequestedAgain() {
        leaveFollowerBehind();
        replicate();
        now += parameters.catchUpTimeout();
        follower.receive(leader.receive(follower.receive(send())));
        assertEquals(leader.state.store(), follower.state.store());
    }

    @Test
    void lateSnapshotKeepsAcknowledgedEntries() {
        elect(LEADER, FOLLOWER);
        request(0, "put k a");
        var acknowledgement = follower.receive(send());
        request(1, "put k b");
        follower.receive(send());
        leader.receive(acknowledgement);
        follower.receive(List.of(new InstallSnapshot(1, leader.state.snapshot(), 0)));
        assertEquals(2, follower.state.commitIndex());
        assertEquals(leader.state.log().entriesAfter(2), follower.state.log().entriesAfter(2));
    }

    @Tag("integration")
    @Test
    void transactionRunsOnceEvenAfterItsReplyIsDiscarded() {
        elect(LEADER, FOLLOWER);
        request(0, "put k " + "x".repeat(1_000_000));
        replicate();
        replies.clear();
        var transaction =
                KeyValueTransaction.encode(List.of(List.of("INCR", "n"), List.of("GET", "k")));
        for (int i = 1; i <= 50; i++) {
            request(i, transaction);
        }
        replicate();
        assertEquals(50, replies.stream().filter(it -> it.length() > 1_000_000).count());
        request(1, transaction);
        assertEquals(SessionTable.discardedReply(FIRST + 1), replies.getLast());
        request(50, transaction);
        assertTrue(replies.getLast().startsWith("*2\r\n:50\r\n"));
        replicate();
        assertEquals("50", leader.state.store().values().get("n"));
        assertEquals(leader.state.store(), follower.state.store());
    }

    @Test
    void onlyOlderStepLogsUseLegacySteps() {
        var bounds = new BoundsType(Bounds.class, List.of());
        assertEquals("true", bounds.withAddedParameters(Map.of("members", "1")).get("legacy"));
        assertEquals("false", bounds.withAddedParameters(Map.of("legacy", "false")).get("legacy"));
    }
}
