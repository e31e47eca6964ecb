package dev.ironwright.prover;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the facts that the proof of a contract knows about a division by a variable.
@Tag("integration")
class DivisionContractsTest {
    private static final String MODEL =
            """
            import dev.ironwright.protocols.*;
            public class Shares implements Protocol<Shares.Bounds> {
                record Bounds() {}
                record Host(long amount) {}
                public Setup setup(Bounds bounds) {
                    return new Setup().hosts(Host.class, 1, _ -> Outcome.to(new Host(7))).mayStop();
                }
                @Opaque static long floor(long a, long b) { return b == 0 ? 0 : Math.floorDiv(a, b); }
                @Opaque static long share(long a, long b) { return b == 0 ? 0 : a / b; }
                @Opaque static long rest(long a, long b) { return b == 0 ? 0 : a % b; }
                @Proof record Fact(long a, long b) implements Contract {
                    public boolean requires() { return REQUIRES; }
                    public boolean holds() { return HOLDS; }
                }
                @Proof(contracts = Fact.class)
                record Goal(At<Host> host) implements Invariant {
                    public boolean holds() {
                        long a = host.state().amount;
                        return a == 7 || floor(a, 2) == share(a, 2) + rest(a, 2);
                    }
                }
            }
            """;

    /// Each false contract needs a fact outside its conditions.
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    true  ; a >= 0 && b > 0  ; floor(a, b) == share(a, b) && floor(a, b) * b + rest(a, b) == a
                    false ; a < -99 && b > 0 ; floor(a, b) == share(a, b)
                    false ; a < -99 && b > 0 ; floor(a, b) * b + rest(a, b) == a
                    false ; a > 99 && b < 0  ; floor(a, b) * b <= a
                    """)
    void onlyTrueContractIsProved(boolean isTrue, String requires, String holds) {
        var request = ProofRequest.DEFAULT.withCounterexampleSearch(false);

        var report =
                TestModels.prove(
                        MODEL.replace("REQUIRES", requires).replace("HOLDS", holds), request);

        assertEquals(isTrue, report.isProved(), report.outcome()::toString);
    }
}
