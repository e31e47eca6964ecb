package dev.ironwright.samples.ringbuffer;

import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.Collections;
import java.util.List;

/// A ring buffer without locks in which every reader reads every value, as in the LMAX
/// Disruptor.
///
/// A writer claims the next sequence number once the slowest reader has passed the
/// corresponding slot. It publishes the value by storing the sequence number in the slot.
public final class RingBuffer implements Protocol<RingBuffer.Bounds> {

    /// The bounds of the search.
    ///
    /// @param size the number of slots
    /// @param numbers the total number of values written
    public record Bounds(
            @Default("2") @Range(min = 1, max = 6) int writers,
            @Default("2") @Range(min = 1, max = 6) int readers,
            @Default("3") @Range(min = 1, max = 64) int size,
            @Default("6") @Range(min = 0, max = 200) int numbers) {}

    /// The shared ring buffer.
    ///
    /// @param places the sequence number in each slot, or 0 if unwritten
    /// @param writing whether each slot is being written
    /// @param claimed the last sequence number claimed by a writer
    /// @param read the last sequence number consumed by each reader
    public record Ring(List<Integer> places, List<Boolean> writing, int claimed, List<Integer> read)
            implements Copyable<Ring> {

        int slot(int number) {
            return (number - 1) % places.size();
        }

        /// After a writer has claimed the next number.
        Ring claiming() {
            int next = claimed + 1;
            return new Ring(places, replace(writing, slot(next), true), next, read);
        }

        /// After this number was written.
        Ring publish(int number) {
            int slot = slot(number);
            return new Ring(
                    replace(places, slot, number), replace(writing, slot, false), claimed, read);
        }

        /// After a reader has read its next number.
        Ring advanceReader(int reader) {
            return with(Ring::read, replace(read, reader, read.get(reader) + 1));
        }
    }

    /// Puts numbers into the buffer.
    ///
    /// @param writes the number that it is writing, or 0
    public record Writer(int writes) {}

    /// Takes numbers out of the buffer.
    ///
    /// @param reads the number that it is reading, or 0
    public record Reader(int reads) {}

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .shared(
                        new Ring(
                                Collections.nCopies(bounds.size(), 0),
                                Collections.nCopies(bounds.size(), false),
                                0,
                                Collections.nCopies(bounds.readers(), 0)))
                .hosts(Writer.class, bounds.writers(), _ -> Outcome.to(new Writer(0)))
                .hosts(Reader.class, bounds.readers(), _ -> Outcome.to(new Reader(0)));
    }

    /// A writer claims the next sequence number once all readers have passed its slot.
    public record BeginWrite(Bounds bounds) implements HostSharedAction<Writer, Ring> {
        @Override
        public Outcome<Writer> step(Writer self, Ring ring, Local at) {
            if (self.writes > 0) return skip("is already writing");
            int next = ring.claimed + 1;
            if (next > bounds.numbers()) return skip("all sequence numbers are claimed");
            if (Collections.min(ring.read) + bounds.size() < next) return skip("the ring is full");
            return to(new Writer(next)).write(ring.claiming());
        }
    }

    /// A writer publishes its slot.
    public record EndWrite() implements HostSharedAction<Writer, Ring> {
        @Override
        public Outcome<Writer> step(Writer self, Ring ring, Local at) {
            if (self.writes == 0) return skip("is not writing");
            return to(new Writer(0)).write(ring.publish(self.writes));
        }
    }

    /// A reader starts reading its next sequence number once it is published.
    public record BeginRead() implements HostSharedAction<Reader, Ring> {
        @Override
        public Outcome<Reader> step(Reader self, Ring ring, Local at) {
            if (self.reads > 0) return skip("is already reading");
            int next = ring.read.get(at.index()) + 1;
            if (ring.places.get(ring.slot(next)) != next) {
                return skip("the next slot is not published yet");
            }
            return to(new Reader(next));
        }
    }

    /// A reader finishes reading and advances its cursor.
    public record EndRead() implements HostSharedAction<Reader, Ring> {
        @Override
        public Outcome<Reader> step(Reader self, Ring ring, Local at) {
            if (self.reads == 0) return skip("is not reading");
            return to(new Reader(0)).write(ring.advanceReader(at.index()));
        }
    }

    /// No slot is written while it is being read.
    public record NoDataRace(At<Reader> reader, Ring ring) implements Invariant {
        @Override
        public boolean holds() {
            int number = reader.state().reads();
            return number == 0 || !ring.writing().get(ring.slot(number));
        }
    }

    /// No slot has two concurrent writers.
    public record PlacesHaveOneWriter(At<Writer> one, At<Writer> other, Ring ring)
            implements Invariant {
        @Override
        public boolean holds() {
            return one.id().equals(other.id())
                    || one.state().writes() == 0
                    || other.state().writes() == 0
                    || ring.slot(one.state().writes()) != ring.slot(other.state().writes());
        }
    }

    /// Every reader reads everything.
    public record AllIsRead(Ring ring, Bounds bounds) implements Reachable {
        @Override
        public boolean holds() {
            return ring.read().stream().allMatch(number -> number == bounds.numbers());
        }
    }

    /// The protocol terminates when every reader has read every value.
    public record Done(Ring ring, Bounds bounds) implements Final {
        @Override
        public boolean holds() {
            return ring.read().stream().allMatch(number -> number == bounds.numbers());
        }
    }
}
