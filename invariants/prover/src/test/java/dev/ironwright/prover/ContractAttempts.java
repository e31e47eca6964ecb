package dev.ironwright.prover;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.ResolvedSources;
import dev.ironwright.prover.contract.ContractPlan;
import dev.ironwright.prover.solver.ObligationSolver;
import dev.ironwright.prover.source.SourceIndex;
import dev.ironwright.prover.value.Translation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Attempts the proofs of contracts without their tests, which would mask a false proof.
final class ContractAttempts {
    private ContractAttempts() {}

    /// Returns the result for each contract whose name matches. Each proof assumes its lemmas.
    static Map<String, ContractProver.Result> of(Loaded model, String pattern, int seed) {
        assertEquals(Optional.empty(), ObligationSolver.loadingFailure());
        var loader = model.model().type().getClassLoader();
        return ResolvedSources.read(
                model.model(),
                LibrarySources.addTo(model.sources().files()),
                it ->
                        Translation.run(
                                () -> {},
                                () -> attempt(new SourceIndex(it, loader), pattern, seed)));
    }

    private static Map<String, ContractProver.Result> attempt(
            SourceIndex sources, String pattern, int seed) {
        var solver =
                new ObligationSolver(
                        List.of(), seed, Optional.empty(), Optional.empty(), () -> false);
        var results = new TreeMap<String, ContractProver.Result>();
        for (var type : sources.proofOnlyClasses()) {
            if (Contract.class.isAssignableFrom(type) && type.getSimpleName().matches(pattern)) {
                var prover =
                        new ContractProver(
                                sources,
                                ContractPlan.of(type),
                                solver,
                                Optional.empty(),
                                () -> false);
                results.put(type.getSimpleName(), prover.prove());
            }
        }
        return results;
    }

    /// Returns a trivial model with further members. `claim Name(int n) { condition }` on one line
    /// abbreviates a contract.
    static String modelWith(String members) {
        var contracts =
                members.replaceAll(
                        "claim (\\w+\\(.*?\\)) \\{ (.*) }",
                        "record $1 implements Contract { public boolean holds() { return $2; } }");
        return """
        import dev.ironwright.protocols.*; import java.util.*;
        public class M implements Specification<M.Bounds> {
        %s
        record Bounds() {}
        record State(int n) {}
        public Setup setup(Bounds bounds) { return new Setup().shared(new State(0)); }
        record Flip() implements SharedAction<State> { public Outcome<State> step(State s) { return to(new State(1 - s.n)); } }
        record Small(State s) implements Invariant { public boolean holds() { return s.n == 0 || s.n == 1; } }
        }
        """
                .formatted(contracts);
    }
}
