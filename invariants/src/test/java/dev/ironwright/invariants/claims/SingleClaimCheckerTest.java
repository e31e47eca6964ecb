package dev.ironwright.invariants.claims;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.explorer.Trace;
import dev.ironwright.explorer.internal.simulation.RandomSteps;
import dev.ironwright.explorer.tables.StateVectorCodec;
import dev.ironwright.explorer.tables.Tables;
import dev.ironwright.invariants.StateClaims;
import dev.ironwright.invariants.claims.monitor.SingleClaimChecker;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

class SingleClaimCheckerTest {
    private static final int SEEDS = 3;
    private static final int WALKS = 4;

    @Test
    void eachClaimGetsTheResultOfACachingEvaluatorOfItsOwn() {
        var results = new HashSet<Boolean>();
        for (int i = 0; i < SEEDS; i++) {
            var random = Seeds.random(i);
            var instance =
                    Model.of(RandomClaims.class).within(new RandomClaims.Bounds(Seeds.ofInt(i)));
            var checker = new SingleClaimChecker(instance);
            var references = new HashMap<String, StateClaims>();
            var claims = new ArrayList<>(instance.model().claims());
            for (var trace : shuffledSteps(instance, random)) {
                // Some claims are thus first used after the others have seen many states.
                Collections.shuffle(claims, random);
                for (var claim : claims.subList(0, 1 + random.nextInt(claims.size()))) {
                    var reference =
                            references.computeIfAbsent(
                                    claim.name(),
                                    name -> new StateClaims(instance.claiming(List.of(name))));
                    var expected =
                            reference.violations(trace).stream()
                                    .map(StateClaims.Violation::tuple)
                                    .findFirst();
                    assertEquals(expected, checker.violation(claim, trace), trace::toString);
                    results.add(expected.isEmpty());
                }
            }
        }
        assertEquals(Set.of(true, false), results);
    }

    /// Returns the states and the steps of random walks.
    private static List<Trace> shuffledSteps(Instance instance, Random random) {
        var tables = new Tables(instance);
        var codec = new StateVectorCodec(tables);
        var steps = new RandomSteps(tables);
        var traces = new ArrayList<Trace>();
        for (int i = 0; i < WALKS; i++) {
            var vector = tables.initial().getFirst();
            var changes = steps.changesOf(vector);
            while (!changes.isEmpty()) {
                var change = changes.get(random.nextInt(changes.size()));
                var state = new Trace(codec.decode(vector), List.of());
                traces.add(state);
                traces.add(
                        state.then(
                                new Trace.Transition(change.step(), codec.decode(change.state()))));
                vector = change.state();
                changes = steps.changesOf(vector);
            }
        }
        Collections.shuffle(traces, random);
        return traces;
    }
}
