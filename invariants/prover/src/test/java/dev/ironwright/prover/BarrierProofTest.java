package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.assertProved;
import static dev.ironwright.prover.TestModels.prove;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

/// Tests a proof that relates a count of hosts to the set of all of them.
@Tag("integration")
class BarrierProofTest {

    @Test
    void barrierThatCountsArrivalsOpens() {
        var source =
                """
                import dev.ironwright.protocols.*;
                import java.util.*;
                public class Barrier implements Protocol<Barrier.Bounds> {
                    record Bounds(@Default("2") @Range(min = 1) int workers) {}
                    record Worker() {}
                    record Gate(Set<HostId> seen, boolean open) {}
                    record Here() implements Message {}
                    public Setup setup(Bounds bounds) {
                        return new Setup().roundRobin().hosts(Worker.class, bounds.workers, _ -> Outcome.to(new Worker()))
                                .hosts(Gate.class, 1, _ -> Outcome.to(new Gate(Set.of(), false)));
                    }
                    record Arrive() implements HostAction<Worker> {
                        public Outcome<Worker> step(Worker self, Local at) { return to(self).send(at.host(Gate.class), new Here()); }
                    }
                    record Count(Bounds bounds) implements Receive<Gate, Here> {
                        public Outcome<Gate> step(Gate self, Packet<Here> in, Local at) {
                            var seen = Values.plus(self.seen, in.source());
                            return to(new Gate(seen, seen.size() == bounds.workers));
                        }
                    }
                    record OpensWhenFull(At<Gate> gate, Hosts<Worker> all) implements Invariant {
                        public boolean holds() {
                            return gate.state().open == all.stream().allMatch(it -> gate.state().seen.contains(it.id()));
                        }
                    }
                    @Proof(uses = OpensWhenFull.class)
                    record Done(At<Gate> gate) implements Eventually {
                        public boolean holds() { return gate.state().open; }
                    }
                }
                """;
        var report = prove(source, ProofRequest.DEFAULT.withLiveness(true));

        assertProved(report);
        var argument = report.findings().livenessProofs().getFirst();
        assertEquals(
                List.of("weak fairness of Arrive", "weak fairness of Count"), argument.fairness());
    }
}
