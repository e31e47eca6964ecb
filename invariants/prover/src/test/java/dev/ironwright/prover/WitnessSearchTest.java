package dev.ironwright.prover;

import static dev.ironwright.prover.TestModels.edited;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.prover.liveness.Remark;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;

/// A liveness proof needs an execution that satisfies its assumptions, at some bounds.
@Tag("integration")
class WitnessSearchTest {
    private static final ProofRequest LIVENESS = ProofRequest.DEFAULT.withLiveness(true);

    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            public class Crew implements Protocol<Crew.Bounds> {
                record Bounds(@Default("2") @Range(min = 2) int hands, @Default("1") @Range(min = 1) int tools) {}
                record Hand(boolean done) {}
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Hand.class, bounds.hands, _ -> Outcome.to(new Hand(false))).weaklyFair(Work.class);
                }
                record Work() implements HostAction<Hand> {
                    public Outcome<Hand> step(Hand self, Local at) {
                        return self.done ? skip("is done") : to(new Hand(true));
                    }
                }
                @Assumed("the crew is ready")
                record Ready(At<Hand> hand, Bounds bounds) implements EventuallyAlways {
                    public boolean holds() { return ASSUMPTION; }
                }
                @Proof(uses = Ready.class, witness = "WITNESS")
                @Helpful(Work.class)
                record Finishes(At<Hand> hand) implements Eventually {
                    public boolean holds() { return hand.state().done; }
                }
            }
            """;

    private static String model(String assumption, String witness) {
        return edited(edited(MODEL, "ASSUMPTION", assumption), "WITNESS", witness);
    }

    private static List<Remark.Kind> remarksOn(String source, ProofRequest request) {
        var report = TestModels.prove(source, request);
        TestModels.assertProved(report);
        return Values.map(report.findings().livenessProofs().getLast().remarks(), Remark::kind);
    }

    /// With 24 hands, only a walk can find the witness.
    @ParameterizedTest
    @CsvSource({
        "bounds.tools > 2, '', [VACUOUS]",
        "bounds.tools > 2, tools=2, [VACUOUS]",
        "bounds.tools > 2, tools=3, []",
        "bounds.tools > 2 && bounds.hands > 20, tools=3 hands=24, []",
        "!hand.state().done, tools=3, [VACUOUS]"
    })
    void namedBoundsCountOnlyIfTheyHaveAWitness(String assumption, String witness, String remarks) {
        assertEquals(remarks, remarksOn(model(assumption, witness), LIVENESS).toString());
    }

    @Test
    void witnessMustHaveTheBoundsThatTheProofFixes() {
        var source = model("bounds.tools > 2", "tools=3");

        var remarks = remarksOn(source, LIVENESS.withFixedBounds(Map.of("tools", "2")));

        assertTrue(remarks.contains(Remark.Kind.VACUOUS), remarks::toString);
    }

    @ParameterizedTest
    @CsvSource({"hand.state().done, []", "!hand.state().done, [NO_WITNESS]"})
    void walkMustBeFairAndSatisfyTheAssumptions(String assumption, String remarks) {
        var large =
                edited(
                        model(assumption, ""),
                        "(\"2\") @Range(min = 2)",
                        "(\"18\") @Range(min = 18)");

        assertEquals(remarks, remarksOn(large, LIVENESS).toString());
    }

    @Test
    void unknownBoundIsAnError() {
        var error =
                assertThrows(
                        MistakeException.class,
                        () -> TestModels.prove(model("true", "tool=3"), LIVENESS));

        assertTrue(
                error.getMessage().contains("\"tool=3\" does not set a bound"), error::getMessage);
    }
}
