package dev.ironwright.invariants;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Plan;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.invariants.fixtures.Failures;
import dev.ironwright.protocols.*;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Tests initial host states that depend on the shared variables.
class InitialStatesTest {

    /// Runners start somewhere before the shared finish.
    static final class Race implements Protocol<Race.Bounds> {
        record Bounds(@Default("2") int runners, @Default("1") int first, @Default("2") int last) {}

        record Runner(int at) {}

        record Finish(int at) {}

        @Override
        public Setup setup(Bounds bounds) {
            var starts =
                    Outcome.oneOf(
                            List.of(
                                    Outcome.to(new Runner(bounds.first)),
                                    Outcome.to(new Runner(bounds.last))));
            return new Setup()
                    .hosts(Runner.class, bounds.runners, _ -> starts)
                    .shared(new Finish(2), new Finish(3))
                    .where(Runner.class, Finish.class, (runner, finish) -> runner.at < finish.at);
        }

        record Look() implements HostSharedAction<Runner, Finish> {
            @Override
            public Outcome<Runner> step(Runner self, Finish finish, Local at) {
                return stay();
            }
        }

        record BeforeTheFinish(At<Runner> runner, Finish finish) implements Invariant {
            @Override
            public boolean holds() {
                return runner.state().at < finish.at;
            }
        }
    }

    /// With the finish at 2 both begin at 1; with the finish at 3 each begins at 1 or 2.
    @ParameterizedTest
    @CsvSource({"2, 1, 5", "1, 3, 1", "2, 2, 1"})
    void initialConditionCanRestrictHostStatesUsingSharedVariables(
            String runners, String first, long states) {
        var instance =
                Model.of(Race.class)
                        .within(Map.of("runners", runners, "first", first), Optional.empty());
        var report = Agreement.on(instance, Plan.DEFAULT);
        assertEquals("holds", report.verdict());
        assertEquals(states, report.distinct());
    }

    @Test
    void unsatisfiableInitialConditionIsReportedWithSourceLine() {
        var instance =
                Model.of(Race.class).within(Map.of("first", "3", "last", "4"), Optional.empty());
        var mistake = Failures.of(() -> instance, Plan.DEFAULT).mistake();
        assertEquals(Mistake.Kind.NO_INITIAL_STATE, mistake.kind());
        assertTrue(mistake.site().line() > 0);
    }
}
