package dev.ironwright.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.Map;
import java.util.Optional;

/// Tests that checking scales to hundreds of hosts with a pairwise claim and many channels.
@Tag("integration")
class ManyHostsTest {

    static final class Ring implements Protocol<Ring.Bounds> {
        record Bounds(@Default("3") int hosts) {}

        record Host(boolean holds) {}

        record Token() implements Message {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .hosts(Host.class, bounds.hosts, at -> Outcome.to(new Host(at.index() == 0)))
                    .over(Network.UNORDERED);
        }

        record Give() implements HostAction<Host> {
            @Override
            public Outcome<Host> step(Host self, Local at) {
                return self.holds
                        ? to(new Host(false)).send(at.next(), new Token())
                        : skip("has no token");
            }
        }

        record Take() implements Receive<Host, Token> {
            @Override
            public Outcome<Host> step(Host self, Packet<Token> in, Local at) {
                return to(new Host(true));
            }
        }

        record OneHolder(At<Host> one, At<Host> other) implements Invariant {
            @Override
            public boolean holds() {
                return one.equals(other) || !(one.state().holds && other.state().holds);
            }
        }
    }

    @Test
    @Timeout(120)
    void ringOf150HostsIsExploredCompletely() {
        var ring = Model.of(Ring.class).within(Map.of("hosts", "150"), Optional.empty());
        var report = Checker.check(ring, Plan.DEFAULT, new Control(), Progress.Listener.SILENT);
        assertEquals(new Verdict.Holds(), report.verdict());
        assertEquals(300, report.census().distinct());
    }
}
