import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;

/// Each action is an idiom whose translation to assignments is delicate.
public final class Delicate implements Protocol<Delicate.Bounds> {
    public record Bounds(@Default("2") int hosts) {}

    public record Host(int a, int b, List<Integer> items, Set<Integer> seen) implements Copyable<Host> {
        public Host {
            items = List.copyOf(items);
            seen = Set.copyOf(seen);
        }

        Stream<Integer> above() { return items.stream().filter(it -> it > a); }

        Host raised() { return with(Host::a, a + 1); }
    }

    public record Note(int value) implements Message {}

    @Override
    public Setup setup(Bounds bounds) {
        var setup = new Setup().weaklyFair(Either.class);
        for (int i = 0; i < bounds.hosts(); i++) setup = setup.mayStop();
        return setup.hosts(Host.class, bounds.hosts(), at -> Outcome.to(new Host(0, 0, List.of(1, 2, 3), Set.of())));
    }

    static int take(Deque<Integer> queue) { return queue.removeFirst(); }

    static int depth(int n) { return n <= 0 ? 0 : 1 + depth(n / 2); }

    record TakesTwice() implements HostAction<Host> {
        public Outcome<Host> step(Host self, Local at) {
            var queue = new ArrayDeque<>(self.items());
            return to(new Host(take(queue), take(queue) + self.a(), self.items(), self.seen()));
        }
    }

    record TakesThenSends() implements HostAction<Host> {
        public Outcome<Host> step(Host self, Local at) {
            var queue = new ArrayDeque<>(self.items());
            return to(self.with(Host::a, take(queue))).send(at.next(), new Note(take(queue) + self.a()));
        }
    }

    record StreamFromHelper() implements HostAction<Host> {
        public Outcome<Host> step(Host self, Local at) {
            var above = self.above();
            return to(self.raised()).send(at.next(), new Note((int) above.count()));
        }
    }

    record ChoosesCollection() implements HostAction<Host> {
        public Outcome<Host> step(Host self, Local at) {
            var recent = new LinkedHashSet<>(self.items().reversed());
            return to(self.with(Host::seen, Set.of(0).contains(self.a()) ? recent : self.seen()));
        }
    }

    record LambdaInList() implements HostAction<Host> {
        public Outcome<Host> step(Host self, Local at) {
            var later = new ArrayList<IntSupplier>();
            later.add(() -> self.a());
            return to(self.raised()).send(at.next(), new Note(later.getFirst().getAsInt()));
        }
    }

    record StateInLoop() implements HostAction<Host> {
        public Outcome<Host> step(Host self, Local at) {
            var next = self;
            for (int item : self.items()) next = next.with(Host::b, (next.b() + item) % 7);
            return to(next);
        }
    }

    record Either() implements HostAction<Host> {
        public Outcome<Host> step(Host self, Local at) { return oneOf(to(self.raised()), to(self)); }
    }

    record Filters() implements HostAction<Host> {
        public Outcome<Host> step(Host self, Local at) {
            return to(self.with(Host::items, self.items().stream().filter(it -> it >= self.a() - 9).toList()));
        }
    }

    record Hashes() implements HostAction<Host> {
        public Outcome<Host> step(Host self, Local at) {
            assert self.items().size() < 9;
            return to(self.with(Host::b, Math.floorMod(Objects.hash(self.a(), at.self()), depth(self.a() + 1))));
        }
    }

    record Catches() implements Receive<Host, Note> {
        public Outcome<Host> step(Host self, Packet<Note> in, Local at) {
            try {
                return to(self.with(Host::b, self.items().get(in.message().value())));
            } catch (IndexOutOfBoundsException e) {
                return skip("has no such item");
            }
        }
    }
}
