package dev.ironwright.invariants.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.Eventually;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Hosts;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Queued;
import dev.ironwright.protocols.Receive;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Claims that read the order of packets, under the checker's caches and reductions.
class QueuedClaimsTest {
    record Bounds(@Default("2") int writers) {}

    record Writer(int sent) {}

    record Reader(int heard) {}

    record Note(int n) implements Message {}

    /// No action reads it, and no claim has it as a component.
    record Filler() implements Message {}

    /// Each writer sends the notes 0, 0 and 1, with a filler before the last one or after it.
    static final class Notes implements Protocol<Bounds> {
        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .hosts(Writer.class, bounds.writers, _ -> Outcome.to(new Writer(0)))
                    .hosts(Reader.class, 1, _ -> Outcome.to(new Reader(0)))
                    .over(Network.ORDERED)
                    .mayStop();
        }

        record Write(boolean fillsFirst) implements HostAction<Writer> {
            @Override
            public Outcome<Writer> step(Writer self, Local at) {
                if (self.sent == 3) return skip("is done");
                var reader = at.host(Reader.class);
                var move = to(new Writer(self.sent + 1));
                if (self.sent < 2) return move.send(reader, new Note(0));
                return fillsFirst
                        ? move.send(reader, new Filler()).send(reader, new Note(1))
                        : move.send(reader, new Note(1)).send(reader, new Filler());
            }
        }

        record Read() implements Receive<Reader, Message> {
            @Override
            public Outcome<Reader> step(Reader self, Packet<Message> in, Local at) {
                return in.message() instanceof Note note ? to(new Reader(note.n)) : stay();
            }
        }

        record NeverDecrease(Queued<Note> a, Queued<Note> b) implements Invariant {
            @Override
            public boolean holds() {
                return !a.precedes(b) || a.message().n <= b.message().n;
            }
        }

        record CopiesAreNotOrdered(Queued<Note> a, Queued<Note> b) implements Invariant {
            @Override
            public boolean holds() {
                return !a.precedes(b) || !a.message().equals(b.message());
            }
        }

        record NoFillerBetween(Queued<Note> a, Queued<Note> b) implements Invariant {
            @Override
            public boolean holds() {
                return a.between(b, Filler.class).isEmpty();
            }
        }

        /// Only the delivery of a filler can end the state in which it holds.
        record LastNoteHasCompany(Queued<Note> a) implements Invariant {
            @Override
            public boolean holds() {
                return a.message().n == 0 || !a.ahead().isEmpty() || !a.behind().isEmpty();
            }
        }

        record LastIsLatest(Queued<Note> a, At<Writer> writer) implements Invariant {
            @Override
            public boolean holds() {
                return !a.source().equals(writer.id())
                        || !a.behind(Note.class).isEmpty()
                        || a.message().n == writer.state().sent / 3;
            }
        }
    }

    static final class Draining implements Protocol<Bounds> {
        @Override
        public Setup setup(Bounds bounds) {
            return new Notes().setup(bounds);
        }

        record Advances(Queued<Note> a) implements Eventually {
            @Override
            public boolean holds() {
                return a.ahead().isEmpty();
            }
        }
    }

    /// One note stays in flight while the writers count, so only their states show the violation.
    static final class Counting implements Protocol<Bounds> {
        @Override
        public Setup setup(Bounds bounds) {
            return new Notes().setup(bounds);
        }

        record Count() implements HostAction<Writer> {
            @Override
            public Outcome<Writer> step(Writer self, Local at) {
                if (self.sent == 3) return skip("is done");
                var move = to(new Writer(self.sent + 1));
                return self.sent == 0 ? move.send(at.host(Reader.class), new Note(0)) : move;
            }
        }

        record SomeWriterIsBusy(Queued<Note> a, Hosts<Writer> writers) implements Invariant {
            @Override
            public boolean holds() {
                return writers.states().anyMatch(it -> it.sent < 3);
            }
        }

        record NoMessageIsLeft(Queued<Message> a, Hosts<Writer> writers) implements Invariant {
            @Override
            public boolean holds() {
                return writers.states().anyMatch(it -> it.sent < 3);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"SomeWriterIsBusy", "NoMessageIsLeft"})
    void cacheDistinguishesStatesWithTheSamePackets(String claim) {
        var instance =
                Model.of(Counting.class)
                        .within(Map.of(), Optional.empty())
                        .claiming(List.of(claim));
        assertEquals("violated", Agreement.inEveryMode(instance, Plan.DEFAULT).verdict());
    }

    private static Instance notesOver(Network network) {
        return Model.of(Notes.class).within(Map.of(), Optional.of(network));
    }

    @ParameterizedTest
    @CsvSource({
        "ORDERED, NeverDecrease, holds",
        "ORDERED, CopiesAreNotOrdered, violated",
        "ORDERED, NoFillerBetween, violated",
        "ORDERED, LastNoteHasCompany, violated",
        "CONNECTIONS, LastIsLatest, holds",
        "ORDERED_LOSSY, LastIsLatest, violated"
    })
    void checkerMatchesTheReference(Network network, String claim, String verdict) {
        var instance = notesOver(network).claiming(List.of(claim));
        assertEquals(verdict, Agreement.inEveryMode(instance, Plan.DEFAULT).verdict());
        var reduced =
                Plan.DEFAULT
                        .withWorkers(1)
                        .withDeadlock(false)
                        .withPartialOrder(Plan.PartialOrder.ON);
        assertEquals(
                verdict.equals("violated"),
                Checker.check(instance, reduced, new Control(), _ -> {}).verdict()
                        instanceof Verdict.Violated);
    }

    @Test
    void positionsAreComparedOnlyWithinAChannel() {
        var one = HostId.of(Writer.class, 0);
        var other = HostId.of(Writer.class, 1);
        var first =
                new Queued<>(
                        one, other, new Note(0), List.of(), List.of(new Filler(), new Note(1)));
        var last =
                new Queued<>(
                        one, other, new Note(1), List.of(new Note(0), new Filler()), List.of());
        var returning = new Queued<>(other, one, last.message(), last.ahead(), last.behind());
        assertEquals(
                List.of(true, false, false, false),
                List.of(
                        first.precedes(last),
                        last.precedes(first),
                        first.precedes(first),
                        first.precedes(returning)));
        assertEquals(List.of(new Filler()), first.between(last, Message.class));
        assertEquals(List.of(), last.between(first, Message.class));
        assertEquals(List.of(new Note(0)), last.ahead(Note.class));
    }

    @Test
    void unorderedNetworksAndLivenessClaimsAreRejected() {
        var unordered = assertThrows(MistakeException.class, () -> notesOver(Network.UNORDERED));
        assertTrue(
                unordered.getMessage().contains("but the network is unordered"),
                unordered::getMessage);
        var liveness = assertThrows(MistakeException.class, () -> Model.of(Draining.class));
        assertTrue(liveness.getMessage().contains("cannot have a Queued"), liveness::getMessage);
    }
}
