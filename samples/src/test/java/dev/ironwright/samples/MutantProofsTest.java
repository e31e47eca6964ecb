package dev.ironwright.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.ironwright.explorer.Control;
import dev.ironwright.explorer.Plan;
import dev.ironwright.explorer.Verdict;
import dev.ironwright.invariants.Checker;
import dev.ironwright.invariants.prover.ProofOutcome.Undecided;
import dev.ironwright.invariants.prover.ProofRequest;
import dev.ironwright.invariants.prover.Prover;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.mutator.Mutator;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Map;
import java.util.Optional;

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
        var verdict =
                Checker.check(
                                model.model().within(Map.of(), Optional.empty()),
                                Plan.DEFAULT
                                        .withWorkers(1)
                                        .withDeadlock(false)
                                        .withMaxStates(MAX_STATES),
                                new Control(),
                                _ -> {})
                        .verdict();
        return verdict instanceof Verdict.Violated || verdict instanceof Verdict.Failed;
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
