import static dev.ironwright.protocols.Values.*;
import dev.ironwright.protocols.*;
import java.util.*;

/// A read from a majority returns at least the version that was complete when it began.
public final class Register implements Protocol<Register.Bounds> {
    record Bounds(@Default("3") @Range(min = 1) int replicas, @Default("2") int versions, @Default("2") int reads) {}
    record Writer(int version, Set<HostId> acks) {}
    record Reader(int id, int best, Set<HostId> heard) {}
    record Replica(int version) {}
    record Put(int version) implements Message {}
    record Ack(int version) implements Message {}
    record Done(int version) implements Message {}
    record Get(int id) implements Message {}
    record Got(int id, int version) implements Message {}
    record History(int complete, int floor) implements Ghost<History> {
        public History after(HostStep step) {
            if (step.action() instanceof Read) return new History(complete, complete);
            if (step.received().isPresent() && step.received().get().message() instanceof Done done) return new History(Math.max(complete, done.version), floor);
            return this;
        }
    }
    public Setup setup(Bounds b) {
        return new Setup().hosts(Writer.class, 1, _ -> Outcome.to(new Writer(0, Set.of())))
                .hosts(Reader.class, 1, _ -> Outcome.to(new Reader(0, 0, Set.of())))
                .hosts(Replica.class, b.replicas, _ -> Outcome.to(new Replica(0))).ghost(new History(0, 0)).mayStop();
    }
    record Write(Bounds bounds) implements HostAction<Writer> {
        public Outcome<Writer> step(Writer self, Local at) {
            if (self.version >= bounds.versions) return skip("is done");
            return to(new Writer(self.version + 1, Set.of())).broadcast(at.hosts(Replica.class), new Put(self.version + 1));
        }
    }
    record OnPut() implements Receive<Replica, Put> {
        public Outcome<Replica> step(Replica self, Packet<Put> in, Local at) {
            return to(new Replica(Math.max(self.version, in.message().version))).send(in.source(), new Ack(in.message().version));
        }
    }
    record OnAck(Bounds bounds) implements Receive<Writer, Ack> {
        public Outcome<Writer> step(Writer self, Packet<Ack> in, Local at) {
            if (in.message().version != self.version) return skip("is stale");
            var acks = plus(self.acks, in.source());
            var move = to(new Writer(self.version, acks));
            return 2 * acks.size() > bounds.replicas ? move.send(at.host(Reader.class), new Done(self.version)) : move;
        }
    }
    record OnDone() implements Receive<Reader, Done> {
        public Outcome<Reader> step(Reader self, Packet<Done> in, Local at) { return to(self); }
    }
    record Read(Bounds bounds) implements HostAction<Reader> {
        public Outcome<Reader> step(Reader self, Local at) {
            if (self.id >= bounds.reads) return skip("is done");
            return to(new Reader(self.id + 1, 0, Set.of())).broadcast(at.hosts(Replica.class), new Get(self.id + 1));
        }
    }
    record OnGet() implements Receive<Replica, Get> {
        public Outcome<Replica> step(Replica self, Packet<Get> in, Local at) { return to(self).send(in.source(), new Got(in.message().id, self.version)); }
    }
    record OnGot() implements Receive<Reader, Got> {
        public Outcome<Reader> step(Reader self, Packet<Got> in, Local at) {
            if (in.message().id != self.id) return skip("is stale");
            return to(new Reader(self.id, Math.max(self.best, in.message().version), plus(self.heard, in.source())));
        }
    }
    record Fresh(At<Reader> reader, History history, Bounds bounds) implements Invariant {
        public boolean holds() { return 2 * reader.state().heard.size() <= bounds.replicas || reader.state().best >= history.floor; }
    }
}
