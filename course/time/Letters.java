import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;

import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;

/// A writer numbers its letters, and a reader records them in the order of arrival.
public final class Letters implements Protocol<Letters.Bounds> {

    /// @param letters the maximum number of letters written, and of letters read
    record Bounds(@Default("2") @Range(min = 1, max = 4) int letters) {}

    record Writer(int written) {}

    record Reader(List<Integer> read) {}

    record Letter(int number) implements Message {}

    /// Select another network with `--network` or in the window.
    @Override
    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(Writer.class, 1, _ -> Outcome.to(new Writer(0)))
                .hosts(Reader.class, 1, _ -> Outcome.to(new Reader(List.of())))
                .over(Network.UNORDERED_DUPLICATING)
                .mayStop();
    }

    record Write(Bounds bounds) implements HostAction<Writer> {
        @Override
        public Outcome<Writer> step(Writer self, Local at) {
            int next = self.written() + 1;
            if (next > bounds.letters()) return skip("has written all letters");
            return to(new Writer(next)).send(at.host(Reader.class), new Letter(next));
        }
    }

    record Read(Bounds bounds) implements Receive<Reader, Letter> {
        @Override
        public Outcome<Reader> step(Reader self, Packet<Letter> in, Local at) {
            if (self.read().size() == bounds.letters()) return skip("has read enough letters");
            return to(new Reader(append(self.read(), in.message().number())));
        }
    }

    /// No letter is read after a later one.
    record InOrder(At<Reader> reader) implements Invariant {
        @Override
        public boolean holds() {
            var read = reader.state().read();
            return read.stream().sorted().toList().equals(read);
        }
    }

    /// No letter is read twice.
    record NoneTwice(At<Reader> reader) implements Invariant {
        @Override
        public boolean holds() {
            var read = reader.state().read();
            return new HashSet<>(read).size() == read.size();
        }
    }

    /// A letter is read only after all earlier letters.
    record NoneMissing(At<Reader> reader) implements Invariant {
        @Override
        public boolean holds() {
            var read = reader.state().read();
            return IntStream.range(0, read.size())
                    .allMatch(index -> read.subList(0, index + 1).contains(index + 1));
        }
    }

    /// Draws the writer with the number of letters that it has written.
    record WriterPicture(At<Writer> writer) implements Picture {
        @Override
        public Shape shape() {
            return box("written: " + writer.state().written());
        }
    }

    /// Draws the letters that the reader has read, in order.
    record ReaderPicture(At<Reader> reader) implements Picture {
        @Override
        public Shape shape() {
            var letters = reader.state().read().stream().map(this::box).toList();
            return letters.isEmpty() ? box("nothing read") : row(letters);
        }
    }
}
