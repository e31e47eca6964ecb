package dev.ironwright.reports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Order;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Progress;
import dev.ironwright.invariants.Checker;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Message;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A check warns about the id of a nonexistent host, wherever the model stores it.
class UnknownHostWarningTest {

    /// Each bound is the index of a host id that the model stores in one location.
    static final class Pointers implements Protocol<Pointers.Bounds> {
        record Bounds(
                @Default("0") int shared, @Default("0") int state, @Default("0") int packet) {}

        record Memory(HostId owner) {}

        record Node(Map<Integer, Optional<HostId>> peers) {}

        record Note(List<HostId> hosts) implements Message {}

        record Point(Bounds bounds) implements HostAction<Node> {
            @Override
            public Outcome<Node> step(Node self, Local at) {
                if (!self.peers.isEmpty()) {
                    return stay();
                }
                return to(new Node(Map.of(1, Optional.of(new HostId("node", bounds.state)))))
                        .send(at.self(), new Note(List.of(new HostId("node", bounds.packet))));
            }
        }

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .shared(new Memory(new HostId("node", bounds.shared)))
                    .hosts(Node.class, 2, _ -> Outcome.to(new Node(Map.of())));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"shared", "state", "packet"})
    void idOfANonexistentHostCausesAWarningInEverySearchOrder(String location) {
        for (var order : Order.values()) {
            var warnings = warnings(Map.of(location, "2"), order);
            assertEquals(
                    List.of("node2"),
                    warnings.stream().map(CheckWarnings.Warning::subjectName).toList());
            assertTrue(warnings.getFirst().text().contains("The hosts are node0, node1."));
        }
    }

    @Test
    void idsOfExistingHostsCauseNoWarning() {
        assertEquals(List.of(), warnings(Map.of("state", "1"), Order.BREADTH_FIRST));
    }

    private static List<CheckWarnings.Warning> warnings(Map<String, String> bounds, Order order) {
        var instance = Model.of(Pointers.class).within(bounds, Optional.empty());
        var plan = Plan.DEFAULT.withDeadlock(false).withOrder(order);
        return CheckWarnings.of(
                        Checker.check(instance, plan, new Control(), Progress.Listener.SILENT))
                .stream()
                .filter(warning -> warning.kind() == CheckWarnings.Kind.UNKNOWN_HOST)
                .toList();
    }
}
