package dev.ironwright.invariants.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.Monitors;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;

import java.util.List;

/// Tests limits that are reached after the state graph is complete.
class LivenessClaimDeciderTest {

    /// Has 32,768 states, enough for a scan of the graph to check its limits.
    public static final class Counters implements Protocol<Counters.Bounds> {

        record Bounds() {}

        record Counter(int value) {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .hosts(Counter.class, 3, _ -> Outcome.to(new Counter(0)))
                    .weaklyFair(Disabled.class);
        }

        record Increment() implements HostAction<Counter> {
            @Override
            public Outcome<Counter> step(Counter self, Local at) {
                return to(new Counter((self.value() + 1) % 32));
            }
        }

        record Disabled() implements HostAction<Counter> {
            @Override
            public Outcome<Counter> step(Counter self, Local at) {
                return skip("is never enabled");
            }
        }
    }

    @Test
    void cancellationEndsScanForVacuousFairnessWithoutException() {
        var instance = Model.of(Counters.class).within(new Counters.Bounds());
        var tables = new Tables(instance, Plan.DEFAULT.optimizations());
        var control = new Control();
        var limits = new LivenessLimits(Plan.DEFAULT, control);
        var graph = new StateGraph(tables, Monitors.of(tables), limits).explore();
        var decider = new LivenessClaimDecider(graph, instance.setup().fairness());
        assertEquals(1, decider.ineffectiveFairnessWarnings().size());
        control.stop();
        assertEquals(List.of(), decider.ineffectiveFairnessWarnings());
    }
}
