package dev.ironwright.prover;

import com.google.common.collect.Iterables;

import dev.ironwright.invariants.internal.advice.Advice;
import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.contract.ContractPlan;
import dev.ironwright.prover.contract.UnfoldingProof;
import dev.ironwright.prover.contract.UnfoldingProof.Detail;
import dev.ironwright.prover.solver.ObligationSolver;
import dev.ironwright.prover.solver.QueryFolder;
import dev.ironwright.prover.source.SourceIndex;
import dev.ironwright.prover.source.Waivers;
import dev.ironwright.prover.validation.ContractTests;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnsupportedConstructException;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// Proves one contract from the source of its code, or explains why it cannot.
///
/// @param solver must assume no contract, because it could otherwise assume its goal
/// @param nulls describes the lines that may store null in an opaque value, if there are any
record ContractProver(
        SourceIndex sources,
        ContractPlan plan,
        ObligationSolver solver,
        Optional<String> nulls,
        BooleanSupplier shouldStop) {
    private static final int MAX_SHOWN_OBSTACLES = 2;

    /// The result of an attempt.
    sealed interface Result {}

    /// A proof that assumes the contract's lemmas, and that this code is translated correctly.
    record Proved(QueryFolder.Entry entry, Set<Object> code, boolean assumesConstructors)
            implements Result {}

    /// A failed attempt.
    ///
    /// @param reason a clause that can follow "because"
    /// @param check the conjunct, the invariant or the other check that fails
    /// @param suspects instances that the solver did not exclude, which may be counterexamples
    record Open(String reason, Optional<String> check, List<Contract> suspects) implements Result {
        Open(String reason) {
            this(reason, Optional.empty(), List.of());
        }
    }

    /// An instance that a query does not exclude.
    private record Suspect(Contract instance, boolean isFaithful) {}

    Result prove() {
        boolean hasObjects =
                Records.components(plan.type()).stream()
                        .anyMatch(it -> !it.getType().isPrimitive());
        // The translation has no null inside a value, so a proof would not cover such components.
        if (nulls.isPresent() && hasObjects) {
            return new Open(nulls.get());
        }
        try {
            return attempt().orElseGet(this::explain);
        } catch (UnsupportedConstructException e) {
            return new Open(unsupported(List.of(e.description())));
        }
    }

    private <T> T with(Detail detail, Function<UnfoldingProof, T> task) {
        return Translation.unfolding(() -> task.apply(new UnfoldingProof(sources, plan, detail)));
    }

    /// The further facts are optional, so it is no obstacle if they make a formula too large.
    private <T> Optional<T> withAllFacts(Function<UnfoldingProof, Optional<T>> task) {
        try {
            return with(Detail.FULL, task);
        } catch (UnsupportedConstructException _) {
            return Optional.empty();
        }
    }

    private Optional<Result> attempt() {
        return with(Detail.BASIC, this::solve).or(() -> withAllFacts(this::solve));
    }

    private Optional<Result> solve(UnfoldingProof proof) {
        var result = proof.solve(solver, nulls.isPresent());
        // Unsupported code may contain the loop.
        if (plan.isRequired()
                && !Waivers.areActive()
                && (result.isProved() || proof.obstacles().isEmpty())) {
            requireUsedInvariants(proof);
        }
        var premises = Values.map(plan.lemmas(), it -> "contract " + it.getSimpleName());
        var entry = new QueryFolder.Entry(proof.name(), "proved", premises, result.queryFiles());
        return result.isProved()
                ? Optional.of(new Proved(entry, proof.unfoldedCode(), proof.assumesConstructors()))
                : Optional.empty();
    }

    private void requireUsedInvariants(UnfoldingProof proof) {
        if (!proof.unusedInvariants().isEmpty()) {
            throw Mistake.malformed(
                    plan.type(),
                    describeUnused(proof.unusedInvariants().getFirst()),
                    "Give its parameters the names and types of the loop's variables, one of which"
                            + " the loop must change.");
        }
    }

    private static String describeUnused(String invariant) {
        return invariant + " applies to no loop";
    }

    private Result explain() {
        var obstacles = with(Detail.BASIC, UnfoldingProof::obstacles);
        var suspects = new ArrayList<>(List.of(findSuspect()));
        var check = Optional.<Waivers.Check>empty();
        var clauses = new ArrayList<String>();
        if (nulls.isEmpty() && (plan.isRequired() || obstacles.isEmpty())) {
            check =
                    Waivers.firstFailing(
                            () -> with(Detail.BASIC, UnfoldingProof::name),
                            () -> {
                                boolean isProved = attempt().isPresent();
                                if (!isProved) {
                                    suspects.add(findSuspect());
                                }
                                return isProved;
                            });
            // The last failed attempt is the one in which only that check fails.
            var input =
                    suspects.getLast()
                            .filter(Suspect::isFaithful)
                            .map(it -> ContractTests.describe(it.instance))
                            .filter(it -> !it.isEmpty());
            clauses.add(
                    "the solver cannot show that "
                            + check.map(Waivers.Check::clause)
                                    .orElse("the contract itself does not throw")
                            + input.map(it ->
                                            ", for example"
                                                    + it
                                                    + " (where the compiled contract is true)")
                                    .orElse(""));
            // The name of any other check already says where to look.
            if (check.filter(Waivers.Check::isOfGoal).isPresent()) {
                clauses.addAll(with(Detail.BASIC, UnfoldingProof::hints));
            }
            with(Detail.BASIC, UnfoldingProof::unusedInvariants)
                    .forEach(it -> clauses.add(describeUnused(it)));
        }
        nulls.ifPresent(clauses::add);
        if (!obstacles.isEmpty()) {
            clauses.add(unsupported(obstacles));
        }
        var instances = suspects.stream().flatMap(Optional::stream).map(Suspect::instance).toList();
        return new Open(String.join("; ", clauses), check.map(Waivers.Check::clause), instances);
    }

    private Optional<Suspect> findSuspect() {
        return withAllFacts(proof ->
                proof.findModel(shouldStop, ContractTests::decode)
                        .map(it -> new Suspect(it, proof.hasFaithfulModels())));
    }

    private static String unsupported(List<String> obstacles) {
        return Advice.PROVER_NAME.text()
                + " does not support "
                + String.join(" or ", Iterables.limit(obstacles, MAX_SHOWN_OBSTACLES));
    }
}
