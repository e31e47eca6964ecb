package dev.ironwright.invariants.induction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.induction.budget.InductionLimits;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.Default;
import dev.ironwright.protocols.Environment;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Invariant;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Tests induction where faults in different orders lead to the same environment.
class RepeatedFaultsTest {

    static final class Lamps implements Protocol<Lamps.Bounds> {
        record Bounds(
                @Default("2") int lamps, @Default("2") int crashes, @Default("0") int partitions) {}

        record Lamp(boolean isOn) {}

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup()
                    .hosts(Lamp.class, bounds.lamps(), _ -> Outcome.to(new Lamp(false)))
                    .faults(
                            new Faults()
                                    .crashes(Lamp.class, bounds.crashes(), _ -> new Lamp(false))
                                    .partitions(bounds.partitions()));
        }

        record SwitchOn() implements HostAction<Lamp> {
            @Override
            public Outcome<Lamp> step(Lamp self, Local at) {
                return to(new Lamp(true));
            }
        }

        record OffWhileDown(At<Lamp> lamp, Environment environment) implements Invariant {
            @Override
            public boolean holds() {
                return environment.isUp(lamp.id()) || !lamp.state().isOn();
            }
        }

        record AtMostOneDown(Environment environment) implements Invariant {
            @Override
            public boolean holds() {
                return environment.down().size() <= 1;
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"2, 2, 0", "3, 3, 0", "3, 2, 2"})
    void claimsAreDecidedWhenSeveralHostsCanBeDown(
            String lamps, String crashes, String partitions) {
        var bounds = Map.of("lamps", lamps, "crashes", crashes, "partitions", partitions);

        assertEquals(
                List.of(),
                decide(bounds, "OffWhileDown")
                        .outcomes()
                        .filter(outcome ->
                                outcome instanceof ObligationOutcome.Broken
                                        || outcome.label().equals("unknown"))
                        .toList());
        assertTrue(decide(bounds, "AtMostOneDown").isRefuted());
    }

    private static InductionReport decide(Map<String, String> bounds, String invariantName) {
        return Induction.decide(
                Model.of(Lamps.class).within(bounds, Optional.empty()),
                new InductionRequest(
                        List.of(invariantName),
                        List.of(),
                        InductionLimits.DEFAULT,
                        Plan.DEFAULT.withWorkers(1)),
                new Control(),
                Induction.Listener.SILENT);
    }
}
