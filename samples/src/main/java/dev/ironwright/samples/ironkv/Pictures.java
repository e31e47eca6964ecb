package dev.ironwright.samples.ironkv;

import dev.ironwright.protocols.*;
import dev.ironwright.samples.ironkv.KvMessage.*;

import java.util.ArrayList;
import java.util.List;

/// Visualizes IronKV states.
interface Pictures {
    /// Draws each key: its value if the host owns it, and otherwise its presumed owner.
    record HostPicture(At<Host> host, Bounds bounds) implements Picture {
        @Override
        public Shape shape() {
            var state = host.state();
            var keys = new ArrayList<Shape>();
            for (int key : bounds.keys()) {
                var owner = state.delegationMap().owner(key);
                keys.add(
                        owner.equals(host.id())
                                ? box("key "
                                                + key
                                                + " = "
                                                + state.h().read("" + key).orElse("none"))
                                        .colour(owner)
                                        .strong()
                                : box("key " + key + " → " + owner).colour(owner));
            }
            return column(
                    row(keys),
                    text("ranges: " + state.delegationMap().lows().size()),
                    column(receivedSeqnoLabels(state)),
                    state.receivedPacket()
                            .map(it -> text("received " + label(it.message().m())))
                            .orElse(nothing()),
                    text("unacknowledged: " + state.sd().unAcked().size()));
        }

        /// Lists the highest sequence number that the host has accepted from each sender.
        private List<Shape> receivedSeqnoLabels(Host state) {
            return state.sd().receiveState().entrySet().stream()
                    .map(it -> "#" + it.getValue() + " from " + it.getKey())
                    .sorted()
                    .map(this::text)
                    .toList();
        }
    }

    /// Draws a client's pending request.
    record ClientPicture(At<Client> client) implements Picture {
        @Override
        public Shape shape() {
            return client.state()
                    .waiting()
                    .map(it -> box("awaits " + label(it)))
                    .orElse(text("idle"));
        }
    }

    /// Draws the host that a caller waits for, and the one that it cannot reach.
    record CallerPicture(At<Caller> caller) implements Picture {
        @Override
        public Shape shape() {
            var router = caller.state().router();
            var statusLabel = router.target().map(it -> "awaits " + it).orElse("locates the owner");
            return column(
                    router.pending().isPresent() ? box(statusLabel) : text("idle"),
                    caller.state()
                            .unreachable()
                            .map(it -> text("cannot reach " + it))
                            .orElse(nothing()));
        }
    }

    /// Draws the number of moves that the administrator has requested.
    record AdministratorPicture(At<Administrator> administrator) implements Picture {
        @Override
        public Shape shape() {
            return text("moves requested: " + administrator.state().shards());
        }
    }

    /// Draws a message with a short label.
    record MessagePicture(Packet<Frame> packet) implements Picture {
        @Override
        public Shape shape() {
            return text(
                    switch (packet.message()) {
                        case Ack ack -> "ack #" + ack.seqno();
                        case Locate it -> "locate " + it.key();
                        case Located _ -> "located";
                        case SingleMessage it -> "#" + it.seqno() + " " + label(it.m());
                    });
        }
    }

    private static String label(KvMessage message) {
        return switch (message) {
            case GetRequest it -> "get " + it.key();
            case SetRequest it ->
                    it.value()
                            .map(value -> "set " + it.key() + " = " + value)
                            .orElse("delete " + it.key());
            case Reply it ->
                    "reply " + it.key() + " = " + it.value().map(String::valueOf).orElse("none");
            case Redirect it -> "redirect to " + it.host();
            case Shard it -> "move " + it.range() + " to " + it.recipient();
            case Delegate it -> "delegate " + it.range();
            case BytesRequest _, BytesReply _, Transaction _, TransactionReply _, Busy _ ->
                    message.getClass().getSimpleName();
        };
    }
}
