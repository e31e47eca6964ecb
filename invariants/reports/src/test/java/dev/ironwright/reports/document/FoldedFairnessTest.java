package dev.ironwright.reports.document;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.explorer.GlobalState;
import dev.ironwright.explorer.Lasso;
import dev.ironwright.explorer.Trace;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;

class FoldedFairnessTest {
    @Test
    void conditionsAreCountedByActionAndReason() {
        var state =
                new GlobalState(
                        List.of(), List.of(), Optional.empty(), Optional.empty(), Optional.empty());
        var duties =
                List.of(
                        new Lasso.Duty("weakly fair Vote of a0", Lasso.Met.EXEMPT, 0),
                        new Lasso.Duty("weakly fair Vote of a1", Lasso.Met.TAKEN, 0),
                        new Lasso.Duty("fair delivery of a0→a1 Ack", Lasso.Met.NEVER_ENABLED, 0),
                        new Lasso.Duty("weakly fair Vote of a2", Lasso.Met.TAKEN, 0));
        assertEquals(
                List.of(
                        "weakly fair Vote: 2 taken in the loop, 1 exempt by assumption",
                        "fair delivery: 1 never enabled"),
                FoldedFairness.linesOf(new Lasso(new Trace(state, List.of()), 0, duties)));
    }
}
