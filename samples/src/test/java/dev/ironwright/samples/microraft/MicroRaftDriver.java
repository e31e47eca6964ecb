package dev.ironwright.samples.microraft;

import dev.ironwright.explorer.Step;
import dev.ironwright.junit.Driver;
import dev.ironwright.protocols.Action;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Packet;

import io.microraft.RaftEndpoint;
import io.microraft.RaftNode.RaftNodeBuilder;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.PreVoteRequest;
import io.microraft.model.message.PreVoteResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.model.message.VoteRequest;
import io.microraft.model.message.VoteResponse;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// Performs the steps of [Election] on MicroRaft nodes. Delivers only messages that a node sent.
final class MicroRaftDriver implements Driver {
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final List<MemoryStore> stores = new ArrayList<>();
    private final Map<Packet<?>, RaftMessage> network = new HashMap<>();

    MicroRaftDriver(Election.Bounds bounds, Supplier<MemoryStore> newStore) {
        for (int i = 0; i < bounds.servers(); i++) {
            stores.add(newStore.get());
            nodes.add(start(SimulatedNode.member(i, bounds.servers()).setStore(stores.get(i))));
        }
    }

    private static SimulatedNode start(RaftNodeBuilder builder) {
        var node = new SimulatedNode(builder, null);
        node.outbox.clear(); // As in the model, the first pre-vote requests are lost.
        return node;
    }

    /// Performs a timeout: runs timers until the node requests votes, for up to ten minutes.
    @Override
    public void perform(HostId host, Action<?> timeout) {
        var node = nodes.get(host.index());
        for (int minute = 0; minute < 10; minute++) {
            node.advance(Duration.ofMinutes(1), () -> requestsVotes(node));
        }
    }

    private static boolean requestsVotes(SimulatedNode node) {
        return node.outbox.stream()
                .map(SimulatedNode.Outgoing::message)
                .anyMatch(it -> it instanceof PreVoteRequest || it instanceof VoteRequest);
    }

    @Override
    public void deliver(Packet<?> packet) {
        nodes.get(packet.destination().index()).receive(network.get(packet));
    }

    @Override
    public void inject(Step step) {
        if (step instanceof Step.Restart(var host)) {
            var store = stores.get(host.index());
            nodes.set(
                    host.index(),
                    start(SimulatedNode.restored(host.index(), store).setStore(store)));
        }
    }

    @Override
    public Map<String, ?> observe(HostId host) {
        var report = nodes.get(host.index()).report();
        return Map.of(
                "role", Election.Role.valueOf(report.getRole().name()),
                "term", report.getTerm().getTerm(),
                "vote", hostOf(report.getTerm().getVotedEndpoint()),
                "leader", hostOf(report.getTerm().getLeaderEndpoint()));
    }

    @Override
    public Optional<List<Packet<?>>> takeSent() {
        var packets = new ArrayList<Packet<?>>();
        for (int i = 0; i < nodes.size(); i++) {
            for (var sent : nodes.get(i).outbox) {
                var message = translate(sent.message());
                if (message == null) continue;
                var packet = new Packet<>(host(i), host(sent.destination()), message);
                boolean repeated = network.put(packet, sent.message()) != null;
                // In the model, the network repeats heartbeats.
                if (!(repeated && message instanceof Election.Heartbeat)) packets.add(packet);
            }
            nodes.get(i).outbox.clear();
        }
        return Optional.of(packets);
    }

    /// Returns null for messages outside the model, such as replies to heartbeats.
    private static Message translate(RaftMessage message) {
        int term = message.getTerm();
        return switch (message) {
            case PreVoteRequest _ -> new Election.PreVote(term);
            case PreVoteResponse reply -> new Election.PreVoteReply(term, reply.isGranted());
            case VoteRequest _ -> new Election.Vote(term);
            case VoteResponse reply -> new Election.VoteReply(term, reply.isGranted());
            case AppendEntriesRequest _ -> new Election.Heartbeat(term);
            default -> null;
        };
    }

    private static Optional<HostId> hostOf(RaftEndpoint endpoint) {
        return Optional.ofNullable(endpoint).map(it -> host((Integer) it.getId()));
    }

    private static HostId host(int index) {
        return HostId.of(Election.Server.class, index);
    }
}
