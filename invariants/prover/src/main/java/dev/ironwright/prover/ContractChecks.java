package dev.ironwright.prover;

import com.google.common.collect.Maps;

import dev.ironwright.prover.contract.BrokenContractException;
import dev.ironwright.prover.contract.ContractAxioms;
import dev.ironwright.prover.contract.ContractFormula;
import dev.ironwright.prover.contract.ContractPlan;
import dev.ironwright.prover.solver.AnswerCache;
import dev.ironwright.prover.solver.ObligationSolver;
import dev.ironwright.prover.solver.QueryFolder;
import dev.ironwright.prover.source.Evaluator;
import dev.ironwright.prover.validation.ContractTests;
import dev.ironwright.prover.validation.DefinitionValidator;
import dev.ironwright.prover.validation.Samples;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Decides which contracts are proved, which are assumed after tests, and which fail a proof.
final class ContractChecks {
    /// Thrown for a contract that has a `@Proof` annotation, and neither a proof nor a failed test.
    static final class UnprovedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final transient ProofOutcome outcome;

        UnprovedException(Class<?> contract, String reason) {
            super(reason);
            outcome = new ProofOutcome.UnprovedContract(contract, reason);
        }

        ProofOutcome outcome() {
            return outcome;
        }
    }

    private final Evaluator evaluator;
    private final ObligationSolver solver;
    private final BooleanSupplier shouldStop;
    private final Consumer<String> progressListener;
    private final Map<Class<?>, ContractAxioms> contracts;
    private final Map<Class<?>, ContractProver.Proved> proofs = new LinkedHashMap<>();
    private final Map<Class<?>, String> obstacles = new HashMap<>();
    private final Map<Class<?>, ContractTests.Passed> passed = new LinkedHashMap<>();

    /// Prepares the checks of a model's contracts and of their lemmas.
    ///
    /// @param solver must assume no contract
    ContractChecks(
            TranslatedModel model,
            ObligationSolver solver,
            BooleanSupplier shouldStop,
            Consumer<String> progressListener) {
        this.solver = solver;
        this.shouldStop = shouldStop;
        this.progressListener = progressListener;
        evaluator = model.model().system().evaluator();
        Map<Class<?>, ContractAxioms> used =
                Maps.uniqueIndex(model.contracts(), ContractAxioms::type);
        contracts =
                Maps.toMap(
                        ContractPlan.withLemmas(used.keySet()),
                        it -> Objects.requireNonNullElseGet(used.get(it), () -> translate(it)));
    }

    private ContractAxioms translate(Class<?> lemma) {
        return evaluator
                .sources()
                .locatedAt(lemma, () -> new ContractAxioms(new ContractFormula(evaluator, lemma)));
    }

    /// Returns the result for each contract, without its claims.
    ///
    /// @param index receives the proof of each proved contract
    /// @throws BrokenContractException if a contract is false, or cannot be tested or assumed
    /// @throws UnprovedException if a required proof fails
    List<ContractUse> run(Samples samples, List<QueryFolder.Entry> index) {
        if (contracts.isEmpty()) {
            return List.of();
        }
        var tests = new ContractTests(List.copyOf(contracts.keySet()), samples);
        // The explanation of a failure repeats many queries.
        var answers = new AnswerCache();
        var nulls = evaluator.opaqueCode().hazards().describeNulls();
        contracts.forEach((type, contract) -> {
            progressListener.accept("trying to prove the contract " + type.getSimpleName());
            var prover =
                    new ContractProver(
                            evaluator.sources(), ContractPlan.of(type), solver, nulls, shouldStop);
            switch (answers.during(prover::prove)) {
                case ContractProver.Proved proof -> {
                    proofs.put(type, proof);
                    passed.put(type, tests.runBriefly(contract.formula()));
                }
                case ContractProver.Open open -> assumeAfterTests(contract, open, tests);
            }
        });
        var untested = validate(tests);
        // A constructor may leave a type with finitely many values.
        boolean checksAll =
                proofs.values().stream().anyMatch(ContractProver.Proved::assumesConstructors);
        var consistency = new ContractConsistency(List.copyOf(contracts.values()), solver);
        var results = new ArrayList<ContractUse>();
        contracts.forEach((type, contract) -> {
            var proof = Optional.ofNullable(proofs.get(type));
            var trials = Objects.requireNonNull(passed.get(type));
            if (checksAll || proof.isEmpty()) {
                consistency.check(contract, trials);
            }
            proof.ifPresent(it -> index.add(it.entry()));
            var obstacle = Optional.ofNullable(obstacles.get(type));
            assert obstacle.isPresent() != proof.isPresent();
            results.add(
                    new ContractUse(
                            type, trials.count(), obstacle, List.of(), findingsIn(type, untested)));
        });
        return results;
    }

    private void assumeAfterTests(
            ContractAxioms contract, ContractProver.Open open, ContractTests tests) {
        var type = contract.type();
        progressListener.accept("testing the contract " + type.getSimpleName());
        boolean isRequired = ContractPlan.of(type).isRequired();
        try {
            if (isRequired) {
                // The tests of a contract that uses this one may reach the bug instead.
                contracts.keySet().stream()
                        .filter(it -> ContractPlan.withLemmas(List.of(it)).contains(type))
                        .forEach(tests::search);
            } else {
                passed.put(type, tests.run(contract.formula()));
            }
            open.suspects().forEach(ContractTests::replay);
        } catch (BrokenContractException e) {
            var cause =
                    open.check()
                            .map(it -> "The first failed check is that " + it + ". ")
                            .orElse("");
            throw new BrokenContractException(e.contract(), e.problem(), cause + e.remedy());
        }
        if (isRequired) {
            throw new UnprovedException(type, open.reason());
        }
        proofs.remove(type);
        obstacles.put(type, open.reason());
    }

    /// Withdraws the proofs that rest on a wrong translation, and returns the code without a test.
    private Map<Object, String> validate(ContractTests tests) {
        progressListener.accept("comparing the unfolded code with the compiled code");
        var code = new LinkedHashSet<>();
        proofs.values().forEach(it -> code.addAll(it.code()));
        var calls = passed.values().stream().flatMap(it -> it.calls().stream()).toList();
        var result = DefinitionValidator.validate(evaluator.sources(), code, tests, calls);
        contracts.forEach((type, contract) -> {
            var mismatches = findingsIn(type, result.mismatches());
            if (!mismatches.isEmpty()) {
                var reason =
                        "the translation differs from the compiled code for "
                                + mismatches.getFirst();
                assumeAfterTests(contract, new ContractProver.Open(reason), tests);
            }
        });
        return result.untested();
    }

    /// Returns the findings about the code that a contract's proof unfolds.
    private List<String> findingsIn(Class<?> contract, Map<Object, String> findings) {
        var proof = proofs.get(contract);
        return proof == null
                ? List.of()
                : List.copyOf(Maps.filterKeys(findings, proof.code()::contains).values());
    }
}
