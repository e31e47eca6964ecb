package dev.ironwright.prover;

import static dev.ironwright.prover.ComposedProofsTest.EXPLAINED;
import static dev.ironwright.prover.ComposedProofsTest.SOLVER_ONLY;
import static dev.ironwright.prover.ComposedProofsTest.argumentOf;
import static dev.ironwright.prover.ComposedProofsTest.withGoal;
import static dev.ironwright.prover.TestModels.edited;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.protocols.Values;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/// Tests the remarks on lists that limit a rank, and on assumptions without a witness.
@Tag("extended")
class LivenessRemarksTest {
    @ParameterizedTest
    @CsvSource({"bounds.steps.size()", "(bounds.steps.isEmpty() ? 0 : bounds.steps.getLast())"})
    void listThatLimitsARankIsNamed(String limit) {
        var rank =
                "@Rank int left() { return Math.max(0, bounds.limit + 1 - host.state().count); }";
        var source =
                withGoal(
                        "@Proof @Helpful(Count.class)",
                        "Settles",
                        "true",
                        "it.count > bounds.limit",
                        rank);
        var withList =
                edited(source, "int limit)", "int limit, @Default(\"1,2\") List<Integer> steps)");

        assertEquals(
                List.of(
                        "Bound as rank: progress relies on the bound `steps`, and is not proved"
                                + " without it."),
                argumentOf(edited(withList, "bounds.limit", limit), SOLVER_ONLY).caveats());
    }

    /// Six hosts have too many states for the short check. Fairness contradicts only `Armed`.
    @ParameterizedTest
    @CsvSource({"Armed, [No witness]", "Disarmed, []"})
    void witnessIsSoughtAtTheSmallestBoundsIfTheCheckIsIncomplete(
            String assumption, String remarks) {
        var goal =
                withGoal(
                        "@Proof(uses = {Finishes.class, " + assumption + ".class})",
                        "LeadsTo",
                        "true",
                        "it.done");
        var fair = edited(goal, "Toggle.class,", "Toggle.class, Disarm.class,");

        var caveats =
                argumentOf(edited(fair, "@Default(\"1\")", "@Default(\"6\")"), EXPLAINED).caveats();

        assertEquals(
                remarks, Values.map(caveats, it -> it.substring(0, it.indexOf(':'))).toString());
    }
}
