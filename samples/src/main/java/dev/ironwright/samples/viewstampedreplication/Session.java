package dev.ironwright.samples.viewstampedreplication;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.viewstampedreplication.ReplicationMessage.*;

import java.util.List;
import java.util.Optional;

/// A real client of the variant `service`. Each request, whatever its text, appends an operation
/// to the log, and the response is that operation's position.
public final class Session implements Conversation<ReplicationMessage> {

    private final HostId self;
    private final List<HostId> replicas;
    private int request;

    public Session(HostId self, List<HostId> replicas) {
        this.self = self;
        this.replicas = List.copyOf(replicas);
    }

    @Override
    public List<Packet<ReplicationMessage>> ask(String text) {
        request++;
        return askAgain();
    }

    @Override
    public List<Packet<ReplicationMessage>> askAgain() {
        ReplicationMessage message = new Request(new Operation(self, request));
        return replicas.stream().map(replica -> new Packet<>(self, replica, message)).toList();
    }

    @Override
    public Heard<ReplicationMessage> hear(HostId source, ReplicationMessage message) {
        if (message instanceof Reply reply
                && reply.operation().equals(new Operation(self, request))) {
            return new Heard<>(List.of(), Optional.of(Integer.toString(reply.result())));
        }
        return new Heard<>(List.of(), Optional.empty());
    }
}
