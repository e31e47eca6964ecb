package dev.ironwright.invariants.agreement;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.explorer.reference.ConnectedProtocol;
import dev.ironwright.explorer.reference.FaultyProtocol;
import dev.ironwright.invariants.fixtures.Agreement;
import dev.ironwright.invariants.fixtures.Sweeps;
import dev.ironwright.protocols.Faults;
import dev.ironwright.protocols.Network;
import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.ReadInbox;
import dev.ironwright.protocols.model.Model;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/// Tests on random protocols that a further fault or a weaker network hides no violation.
class FaultMonotonicityTest {

    private static final Model MODEL = Model.of(ConnectedProtocol.class);
    private static final int MAX_DEPTH = 4;
    private static final int NONE = Integer.MAX_VALUE;

    /// @param losses the budget of resets on connections, and of drops and duplicates otherwise
    private record Conditions(Network network, boolean crashes, int losses, int partitions) {}

    /// Each entry of a chain allows all executions of the previous one, with the same steps.
    private static final List<List<Conditions>> CHAINS =
            List.of(
                    List.of(
                            new Conditions(Network.ORDERED, false, 0, 0),
                            new Conditions(Network.CONNECTIONS, false, 0, 0),
                            new Conditions(Network.CONNECTIONS, false, 1, 0),
                            new Conditions(Network.CONNECTIONS, true, 1, 0),
                            new Conditions(Network.CONNECTIONS, true, 2, 1)),
                    List.of(
                            new Conditions(Network.ORDERED, false, 0, 0),
                            new Conditions(Network.ORDERED, true, 0, 0),
                            new Conditions(Network.ORDERED, true, 1, 1),
                            new Conditions(Network.ORDERED_LOSSY, true, 1, 1),
                            new Conditions(Network.UNORDERED_LOSSY, true, 1, 1),
                            new Conditions(Network.UNORDERED_DUPLICATING, true, 1, 1)),
                    List.of(
                            new Conditions(Network.ORDERED, true, 0, 0),
                            new Conditions(Network.UNORDERED, true, 0, 0),
                            new Conditions(Network.UNORDERED, true, 1, 0),
                            new Conditions(Network.UNORDERED_LOSSY, true, 1, 0)));

    @Tag("extended")
    @Test
    void faultsNeverLengthenTheShortestViolation() {
        assertMonotonic(Sweeps.anchoredRange(0, 12));
    }

    @Tag("long")
    @Test
    void faultsNeverLengthenTheShortestViolationOnManySeeds() {
        assertMonotonic(Sweeps.anchoredShare(12, 12, 500));
    }

    private static void assertMonotonic(LongStream seeds) {
        assertTrue(
                Sweeps.count(seeds, FaultMonotonicityTest::faultsMatter) > 0,
                "no fault has changed a result");
    }

    private static boolean faultsMatter(long seed) {
        var lengths = new HashMap<Conditions, Integer>();
        for (var chain : CHAINS) {
            int previous = NONE;
            for (var conditions : chain) {
                int length = lengths.computeIfAbsent(conditions, it -> shortestViolation(seed, it));
                assertTrue(length <= previous, conditions::toString);
                previous = length;
            }
        }
        return lengths.values().stream().distinct().count() > 1;
    }

    /// The claim reads only hosts, because packets and budgets differ between the conditions.
    private static int shortestViolation(long seed, Conditions conditions) {
        Protocol<FaultyProtocol.Bounds> protocol =
                bounds -> {
                    var setup = new FaultyProtocol().setup(bounds);
                    int resets = conditions.network == Network.CONNECTIONS ? conditions.losses : 0;
                    var faults =
                            new Faults(
                                    conditions.crashes ? setup.faults().crashes() : List.of(),
                                    conditions.losses - resets,
                                    conditions.losses - resets,
                                    conditions.partitions,
                                    setup.faults().clocks(),
                                    setup.faults().kinds(),
                                    resets);
                    return setup.withoutFaults().faults(faults);
                };
        var model =
                new Model(
                        MODEL.type(),
                        MODEL.bounds(),
                        MODEL.actions().stream()
                                .filter(it -> !ReadInbox.class.isAssignableFrom(it.record()))
                                .filter(it -> it.shared().isEmpty())
                                .toList(),
                        List.of(MODEL.claim("Pair").orElseThrow()),
                        MODEL.limits(),
                        MODEL.pictures(),
                        Optional.of(protocol));
        var bounds =
                Map.of(
                        "seed",
                        String.valueOf(seed),
                        "rarity",
                        "8",
                        "shared",
                        "false",
                        "ghost",
                        "false");
        var plan = Plan.DEFAULT.withWorkers(1).withDeadlock(false).withMaxDepth(MAX_DEPTH);
        var verdict =
                Agreement.check(model.within(bounds, Optional.of(conditions.network)), plan)
                        .verdict();
        assertFalse(verdict instanceof Verdict.Failed, verdict::toString);
        return verdict instanceof Verdict.Violated it ? it.trace().length() : NONE;
    }
}
