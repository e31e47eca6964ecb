package dev.ironwright.samples.alternatingbit;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.List;
import java.util.stream.Stream;

/// The alternating bit protocol: reliable delivery over lossy FIFO channels.
///
/// Each value carries a bit, which the receiver acknowledges. The sender retransmits a value
/// until its bit is acknowledged, and then flips the bit for the next value. Retransmissions
/// are unlimited, so constraints bound the channel lengths.
public final class AlternatingBit implements Protocol<AlternatingBit.Bounds> {

    /// The number of distinct values and the maximum channel length.
    ///
    /// @param fair whether to assume fair retransmission and delivery
    public record Bounds(
            @Default("2") @Range(min = 1, max = 100) int values,
            @Default("2") @Range(min = 0, max = 100) int queue,
            @Default("false") boolean fair) {

        /// The values that are sent.
        public List<Integer> data() {
            return range(0, values - 1);
        }
    }

    /// A one-bit sequence number.
    public enum Bit {
        ZERO,
        ONE;

        Bit other() {
            return this == ZERO ? ONE : ZERO;
        }
    }

    /// The state of the sender.
    ///
    /// @param bit the bit of the last value sent
    /// @param acknowledged the last bit acknowledged
    /// @param sent the last value sent
    public record Sender(Bit bit, Bit acknowledged, int sent) implements Copyable<Sender> {}

    /// The state of the receiver: the last value received and its bit.
    public record Receiver(Bit bit, int received) {}

    /// A value and its bit.
    public record Frame(Bit bit, int value) implements Message {}

    /// Acknowledges the bit of the last value received.
    public record Acknowledgement(Bit bit) implements Message {}

    /// Both ends start with the same bit, whichever it is.
    @Override
    public Setup setup(Bounds bounds) {
        var setup =
                new Setup()
                        .hosts(Sender.class, 1, _ -> Outcome.oneOf(initialSenders(bounds)))
                        .hosts(Receiver.class, 1, _ -> Outcome.oneOf(initialReceivers(bounds)))
                        .where(Sender.class, Receiver.class, (s, r) -> s.bit == r.bit)
                        .over(Network.ORDERED_LOSSY);
        return bounds.fair
                ? setup.weaklyFair(SendAgain.class, Acknowledge.class)
                        .stronglyFair(TakeValue.class, HearAcknowledgement.class)
                : setup;
    }

    private static List<Outcome.Move<Sender>> initialSenders(Bounds bounds) {
        return Stream.of(Bit.values())
                .flatMap(bit -> bounds.data().stream().map(value -> new Sender(bit, bit, value)))
                .map(Outcome::to)
                .toList();
    }

    private static List<Outcome.Move<Receiver>> initialReceivers(Bounds bounds) {
        return Stream.of(Bit.values())
                .flatMap(bit -> bounds.data().stream().map(value -> new Receiver(bit, value)))
                .map(Outcome::to)
                .toList();
    }

    /// The last value has arrived, and the sender sends the next one.
    public record SendNext(@In("data") int value) implements HostAction<Sender> {
        @Override
        public Outcome<Sender> step(Sender self, Local at) {
            if (self.acknowledged != self.bit) return skip("the last value is unacknowledged");
            var bit = self.bit.other();
            return to(new Sender(bit, self.acknowledged, value))
                    .send(at.host(Receiver.class), new Frame(bit, value));
        }
    }

    /// The last value may have been lost, and the sender sends it again.
    public record SendAgain() implements HostAction<Sender> {
        @Override
        public Outcome<Sender> step(Sender self, Local at) {
            if (self.acknowledged == self.bit) return skip("the last value is acknowledged");
            return to(self).send(at.host(Receiver.class), new Frame(self.bit, self.sent));
        }
    }

    /// The receiver accepts a frame. A duplicate leaves its state unchanged.
    public record TakeValue() implements Receive<Receiver, Frame> {
        @Override
        public Outcome<Receiver> step(Receiver self, Packet<Frame> in, Local at) {
            return to(new Receiver(in.message().bit(), in.message().value()));
        }
    }

    /// The receiver acknowledges its current bit, which it may do at any time.
    public record Acknowledge() implements HostAction<Receiver> {
        @Override
        public Outcome<Receiver> step(Receiver self, Local at) {
            return to(self).send(at.host(Sender.class), new Acknowledgement(self.bit));
        }
    }

    /// The sender receives an acknowledgement.
    public record HearAcknowledgement() implements Receive<Sender, Acknowledgement> {
        @Override
        public Outcome<Sender> step(Sender self, Packet<Acknowledgement> in, Local at) {
            return to(self.with(Sender::acknowledged, in.message().bit()));
        }
    }

    /// An acknowledged value has been received.
    public record AcknowledgedHasArrived(At<Sender> sender, At<Receiver> receiver)
            implements Invariant {
        @Override
        public boolean holds() {
            return sender.state().acknowledged() != sender.state().bit()
                    || receiver.state().bit() == sender.state().bit();
        }
    }

    /// When the receiver takes a value with a new bit, it is the one that was sent last.
    public record NewBitBringsTheSentValue(Change<Sender> sender, Change<Receiver> receiver)
            implements StepInvariant {
        @Override
        public boolean holds() {
            return receiver.after().bit() == receiver.before().bit()
                    || receiver.after()
                            .equals(new Receiver(sender.before().bit(), sender.before().sent()));
        }
    }

    /// A frame with an unchanged bit does not change the receiver's value.
    public record OldBitBringsNothingNew(Change<Receiver> receiver) implements StepInvariant {
        @Override
        public boolean holds() {
            return receiver.after().bit() != receiver.before().bit()
                    || receiver.after().equals(receiver.before());
        }
    }

    /// Every value sent is eventually received.
    @When("fair")
    public record SentIsTaken(At<Sender> sender, At<Receiver> receiver, @In("data") int value)
            implements LeadsTo {
        @Override
        public boolean from() {
            return sender.state().sent() == value
                    && sender.state().acknowledged() != sender.state().bit();
        }

        @Override
        public boolean to() {
            return receiver.state().received() == value;
        }
    }

    /// Bounds the length of the channel to the receiver.
    public record FramesFit(Inbox<Frame> frames, Bounds bounds) implements Constraint {
        @Override
        public boolean holds() {
            return frames.size() <= bounds.queue;
        }
    }

    /// Bounds the length of the channel to the sender.
    public record AcknowledgementsFit(Inbox<Acknowledgement> acknowledgements, Bounds bounds)
            implements Constraint {
        @Override
        public boolean holds() {
            return acknowledgements.size() <= bounds.queue;
        }
    }
}
