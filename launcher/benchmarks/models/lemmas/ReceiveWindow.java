import static dev.ironwright.protocols.Values.*;

import dev.ironwright.protocols.*;
import java.util.*;

/// A producer sends within the advertised window, as in TCP, so the queue of the consumer never overflows.
public final class ReceiveWindow implements Protocol<ReceiveWindow.Bounds> {

    record Bounds(@Default("2") @Range(min = 1) int capacity, @Default("4") int items) {}

    record Producer(int next, int acked, int window) {}

    record Consumer(int consumed, List<Integer> queue) {}

    record Item(int number) implements Message {}

    record Credit(int received, int window) implements Message {}

    public Setup setup(Bounds bounds) {
        return new Setup()
                .hosts(Producer.class, 1, _ -> Outcome.to(new Producer(0, 0, 0)))
                .hosts(Consumer.class, 1, _ -> Outcome.to(new Consumer(0, List.of())))
                .mayStop();
    }

    record Produce(Bounds bounds) implements HostAction<Producer> {
        public Outcome<Producer> step(Producer self, Local at) {
            if (self.next >= bounds.items() || self.next - self.acked >= self.window) return skip("cannot send");
            return to(new Producer(self.next + 1, self.acked, self.window))
                    .send(at.host(Consumer.class), new Item(self.next));
        }
    }

    record OnItem() implements Receive<Consumer, Item> {
        public Outcome<Consumer> step(Consumer self, Packet<Item> in, Local at) {
            if (in.message().number != self.consumed + self.queue.size()) return skip("is not next");
            return to(new Consumer(self.consumed, append(self.queue, in.message().number)));
        }
    }

    record Consume() implements HostAction<Consumer> {
        public Outcome<Consumer> step(Consumer self, Local at) {
            if (self.queue.isEmpty()) return skip("is empty");
            return to(new Consumer(self.consumed + 1, tail(self.queue)));
        }
    }

    record Advertise(Bounds bounds) implements HostAction<Consumer> {
        public Outcome<Consumer> step(Consumer self, Local at) {
            int used = self.queue.size();
            return to(self).send(at.host(Producer.class), new Credit(self.consumed + used, bounds.capacity() - used));
        }
    }

    record OnCredit() implements Receive<Producer, Credit> {
        public Outcome<Producer> step(Producer self, Packet<Credit> in, Local at) {
            if (in.message().received < self.acked) return skip("is stale");
            return to(new Producer(self.next, in.message().received, in.message().window));
        }
    }

    record NoOverflow(At<Consumer> consumer, Bounds bounds) implements Invariant {
        public boolean holds() {
            return consumer.state().queue.size() <= bounds.capacity();
        }
    }
}
