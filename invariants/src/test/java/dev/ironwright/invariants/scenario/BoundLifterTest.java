package dev.ironwright.invariants.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.*;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.protocols.model.StepLimit;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;

class BoundLifterTest {
    static final class Counter implements Protocol<Counter.Bounds> {
        record Parameters(@Default("1") @Exploring("4") int stride) {}

        record Bounds(
                @Default("1") @Exploring("3") int steps,
                @Default("false") boolean assumes,
                Parameters parameters) {}

        record Node(int count) {}

        @Override
        public Setup setup(Bounds bounds) {
            var setup = new Setup().hosts(Node.class, 1, _ -> Outcome.to(new Node(0)));
            return bounds.assumes() ? setup.assume("counting ends", Small.class) : setup;
        }

        record Count() implements HostAction<Node> {
            @Override
            public Outcome<Node> step(Node self, Local at) {
                return to(new Node(self.count + 1));
            }
        }

        record Small(Change<Node> node) implements StepConstraint {
            @Override
            public boolean holds() {
                return node.after().count <= 2;
            }
        }

        record Few(Change<Node> node, Bounds bounds) implements StepConstraint {
            @Override
            public boolean holds() {
                return node.after().count <= bounds.steps;
            }
        }
    }

    private static Instance counter(Map<String, String> settings) {
        return Model.of(Counter.class).within(settings, Optional.empty());
    }

    private static List<String> constraints(Instance instance) {
        return instance.model().limits().stream().map(StepLimit::name).toList();
    }

    private static ReplayResult replay(String body) {
        var scenario = Scenario.parse("test", "Counting\nmodel: counter\n" + body);
        assertEquals(scenario.toText(), Scenario.parse("test", scenario.toText()).toText());
        return new ScenarioReplayer(counter(Map.of())).replay(scenario);
    }

    @Test
    void liftBoundsRaisesAnnotatedLimitsAndRemovesConstraintsThatAreNotAssumed() {
        var lifted = BoundLifter.liftBounds(counter(Map.of()));
        assertEquals(new Counter.Bounds(3, false, new Counter.Parameters(4)), lifted.bounds());
        assertEquals(List.of("Few"), constraints(lifted));
    }

    @Test
    void liftBoundsChangesNothingIfLimitsAreAlreadyHigherOrSetExplicitly() {
        var checked = counter(Map.of("steps", "7", "stride", "2", "assumes", "true"));
        assertSame(checked, BoundLifter.liftBounds(checked));
    }

    @Test
    void liftBoundsDirectiveInScenarioAppliesOnlyToLaterSteps() {
        var count = "node0: Count\n";
        assertEquals(
                1, replay(count.repeat(2) + "lift bounds\n").earlyStop().orElseThrow().stepCount());
        assertTrue(replay(count + "lift bounds\n" + count.repeat(2)).passed());
        assertEquals(
                3,
                replay(count + "lift bounds\n" + count.repeat(3))
                        .earlyStop()
                        .orElseThrow()
                        .stepCount());
    }
}
