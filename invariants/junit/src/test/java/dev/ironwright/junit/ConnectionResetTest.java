package dev.ironwright.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Step;
import dev.ironwright.protocols.*;

import org.junit.jupiter.api.Test;
import org.opentest4j.AssertionFailedError;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Tests an implementation of a model whose hosts learn of resets.
class ConnectionResetTest {

    /// A host suspects its peer after their connection was reset.
    public static final class Suspicion implements Protocol<Suspicion.Bounds> {
        record Bounds() {}

        record Node(boolean suspects) {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .hosts(Node.class, 2, _ -> Outcome.to(new Node(false)))
                    .over(Network.CONNECTIONS)
                    .faults(new Faults().resets(1).crashes(Node.class, 1, node -> node));
        }

        record Suspect() implements Receive<Node, ConnectionReset> {
            @Override
            public Outcome<Node> step(Node self, Packet<ConnectionReset> in, Local at) {
                return to(new Node(true));
            }
        }
    }

    private record SuspicionDriver(boolean listens, Set<HostId> suspicious) implements Driver {
        @Override
        public void perform(HostId host, Action<?> action) {
            throw new AssertionError(action);
        }

        @Override
        public void deliver(Packet<?> packet) {
            if (listens && packet.message() instanceof ConnectionReset) {
                suspicious.add(packet.destination());
            }
        }

        @Override
        public void inject(Step step) {}

        @Override
        public Map<String, ?> observe(HostId host) {
            return Map.of("suspects", suspicious.contains(host));
        }
    }

    private static ImplementationCheck.Coverage check(boolean listens) {
        return ImplementationCheck.of(
                        new Suspicion(),
                        new Suspicion.Bounds(),
                        _ -> new SuspicionDriver(listens, new HashSet<>()))
                .run();
    }

    @Test
    void resetsAreInjectedAndDelivered() {
        var coverage = check(true);
        assertEquals(coverage.transitions(), coverage.covered());
        assertTrue(coverage.report().contains("Reset 1/1"), coverage::report);
    }

    @Test
    void implementationThatIgnoresAResetDiverges() {
        var message = assertThrows(AssertionFailedError.class, () -> check(false)).getMessage();
        assertTrue(message.contains("suspects is false, but the model has true"), message);
    }
}
