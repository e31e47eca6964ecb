package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.Checker;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.mutator.Mutator;
import dev.ironwright.prover.ProofOutcome.Undecided;
import dev.ironwright.prover.ProofRequest;
import dev.ironwright.prover.Prover;
import dev.ironwright.testing.Seeds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/// Checks that no mutant of a provable sample is proved if the explorer finds a safety violation
/// in it. The property `proofs.stride` selects every n-th mutant, for a shorter run.
@Tag("long")
class MutantProofsTest {
    private static final int MAX_STATES = 200_000;

    @ParameterizedTest
    @ValueSource(strings = {"lock", "lock-server", "two-phase-commit", "ring-election"})
    void killedMutantIsNotProved(String sample) {
        assertKilledMutantsAreRejected(sample);
    }

    /// The solver can take a minute to give up on each of these.
    @ParameterizedTest
    @ValueSource(strings = {"raft-election", "paxos-proof", "paxos-votes"})
    void killedMutantWithQuorumsIsNotProved(String sample) {
        assertKilledMutantsAreRejected(sample);
    }

    /// Each attempt takes up to two minutes, so the seed selects a few of the mutants.
    @ParameterizedTest
    @ValueSource(strings = {"paxos", "multi-paxos", "raft", "kv-core"})
    void killedMutantOfASystemIsNotProved(String sample) {
        var original = Loader.load(sample);
        var theorem =
                SystemProofsTest.THEOREMS
                        .lines()
                        .filter(it -> it.startsWith(sample + ","))
                        .findFirst()
                        .orElseThrow();
        var claims = Values.tail(List.of(theorem.split("[, ]+")));
        var mutants = new ArrayList<>(Mutator.mutants(original));
        Collections.shuffle(mutants, new Random(Seeds.of(0)));
        int remaining = Integer.getInteger("proofs.mutants", 3);
        for (var mutant : mutants) {
            try {
                var model = Loader.recompile(original.model(), mutant.sources());
                if (search(
                                Prover.modelWithProofOnlyClaims(model)
                                        .within(Map.of(), Optional.empty())
                                        .claiming(claims))
                        instanceof Verdict.Violated) {
                    assertSolverRejects(model, mutant.place() + " " + mutant.what());
                    if (--remaining == 0) {
                        return;
                    }
                }
            } catch (LoadException _) {
                // The mutant does not compile.
            }
        }
        assertEquals(0, remaining, "too few mutants violate the theorem");
    }

    private static void assertKilledMutantsAreRejected(String sample) {
        var original = Loader.load(sample);
        var mutants = Mutator.mutants(original);
        int stride = Integer.getInteger("proofs.stride", 1);
        int killedCount = 0;
        for (int i = 0; i < mutants.size(); i += stride) {
            var mutant = mutants.get(i);
            Loaded mutatedModel;
            try {
                mutatedModel = Loader.recompile(original.model(), mutant.sources());
            } catch (LoadException _) {
                continue;
            }
            if (isUnsafe(mutatedModel)) {
                assertSolverRejects(mutatedModel, mutant.place() + " " + mutant.what());
                killedCount++;
            }
        }
        System.out.println(
                sample + ": " + killedCount + " killed mutants rejected, of " + mutants.size());
        assertTrue(killedCount > 0 || stride > 1, sample);
    }

    private static boolean isUnsafe(Loaded model) {
        var verdict = search(model.model().within(Map.of(), Optional.empty()));
        return verdict instanceof Verdict.Violated || verdict instanceof Verdict.Failed;
    }

    private static Verdict search(Instance instance) {
        return Checker.check(
                        instance,
                        Plan.DEFAULT.withWorkers(1).withDeadlock(false).withMaxStates(MAX_STATES),
                        new Control(),
                        _ -> {})
                .verdict();
    }

    /// All claims are required, so none is dropped because a sampled state violates it.
    private static void assertSolverRejects(Loaded model, String description) {
        var request = ProofRequest.DEFAULT.withCounterexampleSearch(false);
        var report = Prover.prove(model, request, new Control(), _ -> {});
        var outcome = assertInstanceOf(Undecided.class, report.outcome(), description);
        assertEquals(Undecided.Cause.SOLVER, outcome.cause(), description);
        assertTrue(report.statistics().solverCallCount() > 0, description);
    }
}
