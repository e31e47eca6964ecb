import dev.ironwright.protocols.*;
import java.util.*;

/// A host adds the amounts that it receives, and reports the total.
public final class Meter implements Protocol<Meter.Bounds> {
    public record Bounds(@Default("2") int hosts) {}

    public enum Mode { OPEN, CLOSED }

    public record Host(int total, Mode mode, List<Integer> recent) implements Copyable<Host> {
        public Host {
            recent = List.copyOf(recent);
        }
    }

    public record Add(int amount) implements Message {}

    public record Total(int value, List<Integer> recent) implements Message {}

    static final List<Integer> LIMITS = List.of(3, 5);

    @Override
    public Setup setup(Bounds bounds) {
        return new Setup().hosts(Host.class, bounds.hosts(),
                at -> Outcome.to(new Host(0, Mode.OPEN, List.of())).send(at.next(), new Add(1)));
    }

    record Count() implements Receive<Host, Add> {
        public Outcome<Host> step(Host self, Packet<Add> in, Local at) {
            if (self.mode() == Mode.CLOSED) return skip("is closed");
            return to(self.with(Host::total, self.total() + in.message().amount()))
                    .send(in.source(), new Total(self.total(), self.recent()));
        }
    }

    record Close() implements HostAction<Host> {
        public Outcome<Host> step(Host self, Local at) {
            if (self.total() < LIMITS.getFirst()) return skip("is not full");
            long large = self.recent().stream().filter(it -> it > self.total()).count();
            return oneOf(to(self.with(Host::mode, Mode.CLOSED)), to(self.with(Host::total, self.total() + 1 > 9 ? 0 : (int) large)));
        }
    }
}
