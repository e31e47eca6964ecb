package dev.ironwright.reports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.liveness.LivenessChecker;
import dev.ironwright.protocols.AlwaysEventually;
import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostAction;
import dev.ironwright.protocols.Local;
import dev.ironwright.protocols.Outcome;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Setup;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Test;

import java.util.List;

class UncheckedClaimsTest {
    private static final Instance INSTANCE = Model.of(Lamps.class).within(new Lamps.Bounds());

    /// No action switches the lamp on.
    public static final class Lamps implements Protocol<Lamps.Bounds> {
        public record Bounds() {}

        record Lamp(boolean on) {}

        record SwitchOff() implements HostAction<Lamp> {
            @Override
            public Outcome<Lamp> step(Lamp self, Local at) {
                return to(new Lamp(false));
            }
        }

        record Shines(At<Lamp> lamp) implements AlwaysEventually {
            @Override
            public boolean holds() {
                return lamp.state().on();
            }
        }

        @Override
        public Setup setup(Bounds bounds) {
            return new Setup().hosts(Lamp.class, 1, _ -> Outcome.to(new Lamp(false))).mayStop();
        }
    }

    @Test
    void safetyCheckNamesTheLivenessClaims() {
        var report = Checker.check(INSTANCE, Plan.DEFAULT, new Control(), _ -> {});
        assertInstanceOf(Verdict.Holds.class, report.verdict());
        assertEquals(List.of("Shines"), report.uncheckedClaims());
        var sentence = new VerdictSentence(report).fullSentence().toString();
        assertTrue(sentence.contains("were explored. Shines was not checked."), sentence);
    }

    @Test
    void livenessCheckLeavesNoClaimUnchecked() {
        var report = LivenessChecker.check(INSTANCE, Plan.DEFAULT, new Control(), _ -> {}).report();
        assertInstanceOf(Verdict.NotLive.class, report.verdict());
        assertEquals(List.of(), report.uncheckedClaims());
    }
}
