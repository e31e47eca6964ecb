package dev.ironwright.samples.ironkv;

import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Trigger;
import dev.ironwright.protocols.Triggered;
import dev.ironwright.protocols.When;
import dev.ironwright.samples.ironkv.Scheduler.Turn;

import java.util.Optional;

/// The actions of an IronKV host: receive, process and retransmit.
interface HostActions {

    /// A host buffers and acknowledges the next expected message, or handles an
    /// acknowledgement or a search for a key's owner.
    record ReceivePacket(Bounds bounds) implements Receive<Host, Frame> {
        @Override
        public Outcome<Host> step(Host self, Packet<Frame> in, Local at) {
            if (!bounds.scheduler().allows(self.turn(), Turn.RECEIVE)) {
                return skip("another action is scheduled");
            }
            var host = self.with(Host::turn, bounds.scheduler().advanceSchedule(self.turn()));
            if (self.receivedPacket().isPresent()) {
                return host.equals(self) ? skip("has an unprocessed message") : to(host);
            }
            return switch (in.message()) {
                case Ack ack when !bounds.acks() -> skip("acks are disabled");
                case Ack ack -> to(host.with(Host::sd, self.sd().receiveAck(in.source(), ack)));
                case SingleMessage message ->
                        receive(host, new Packet<>(in.source(), in.destination(), message));
                case Locate locate -> handleLocate(host, in.source(), locate, at);
                case Located _ -> to(host);
            };
        }

        private Outcome<Host> handleLocate(Host host, HostId client, Locate locate, Local at) {
            var resend =
                    to(host).sendAll(
                                    host.sd().ackState(client).unAcked().stream()
                                            .filter(reply -> LargeReplies.isLarge(reply.m()))
                                            .map(reply -> new Outcome.Send(client, reply))
                                            .toList());
            if (!host.owns(at.self(), locate.key())) return resend;
            return resend.send(client, new Located(locate.round(), host.delegationMap()));
        }

        private Outcome<Host> receive(Host host, Packet<SingleMessage> in) {
            var sd = host.sd();
            var message = in.message();
            var ack = new Ack(message.seqno());
            if (sd.hasNextSeqno(in.source(), message)) {
                var next = host.with(Host::sd, sd.recordReceipt(in.source()));
                return to(next.with(Host::receivedPacket, Optional.of(in))).send(in.source(), ack);
            }
            if (sd.isDuplicate(in.source(), message)) return to(host).send(in.source(), ack);
            return bounds.scheduler() == Scheduler.FREE
                    ? skip("an earlier message is missing")
                    : to(host);
        }
    }

    /// The round-robin scheduler's receive step finds no packet.
    @Triggered(Trigger.AUTOMATIC)
    @When("scheduler=round_robin")
    record TimeoutReceive(Bounds bounds) implements HostAction<Host> {
        @Override
        public Outcome<Host> step(Host self, Local at) {
            if (bounds.scheduler() == Scheduler.FREE) {
                return skip("the round-robin scheduler is off");
            }
            if (!bounds.scheduler().allows(self.turn(), Turn.RECEIVE)) {
                return skip("another action is scheduled");
            }
            return to(self.with(Host::turn, bounds.scheduler().advanceSchedule(self.turn())));
        }
    }

    /// A host processes its buffered message.
    @Triggered(Trigger.AUTOMATIC)
    record ProcessReceivedPacket(Bounds bounds) implements HostAction<Host> {
        @Override
        public Outcome<Host> step(Host self, Local at) {
            if (!bounds.scheduler().allows(self.turn(), Turn.PROCESS)) {
                return skip("another action is scheduled");
            }
            var host = self.with(Host::turn, bounds.scheduler().advanceSchedule(self.turn()));
            var bufferedPacket = self.receivedPacket();
            if (bufferedPacket.isEmpty()) {
                return host.equals(self) ? skip("has no buffered message") : to(host);
            }
            var packetHandler = new Processing(host, bufferedPacket.get(), at, bounds);
            if (!packetHandler.shouldProcess()) {
                return host.equals(self) ? skip("is at its delegation limit") : to(host);
            }
            return oneOf(packetHandler.transitions());
        }
    }

    /// A host retransmits its unacknowledged messages every `resendEvery` rounds.
    @Triggered(value = Trigger.TIMEOUT, millis = 0)
    record NoReceive(Bounds bounds) implements HostAction<Host> {
        @Override
        public Outcome<Host> step(Host self, Local at) {
            if (!bounds.scheduler().allows(self.turn(), Turn.RESEND)) {
                return skip("another action is scheduled");
            }
            int count = (self.turn().resendCount() + 1) % bounds.resendEvery();
            var next = bounds.scheduler().advanceSchedule(self.turn());
            var host = to(self.with(Host::turn, new Turn(next.nextActionIndex(), count)));
            if (count != 0) return host;
            return host.sendAll(
                    self.sd().unAcked().stream()
                            .filter(message -> !LargeReplies.isLarge(message.m()))
                            .map(message -> new Outcome.Send(message.dst(), message))
                            .toList());
        }
    }
}
