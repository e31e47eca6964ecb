package dev.ironwright.prover;

import static dev.ironwright.protocols.Values.map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.ironwright.explorer.Control;
import dev.ironwright.protocols.Contract;
import dev.ironwright.protocols.Values;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.ResolvedSources;
import dev.ironwright.prover.contract.ContractPlan;
import dev.ironwright.prover.contract.UnfoldingProof;
import dev.ironwright.prover.solver.ObligationSolver;
import dev.ironwright.prover.source.SourceIndex;
import dev.ironwright.prover.value.Translation;
import dev.ironwright.prover.value.UnsupportedConstructException;

import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A method that is run on fixed inputs, and of which the prover is asked to prove other results.
///
/// The false claims apply only if the bound `key` has a value that no sample has, so only the
/// translation and the solver decide them.
///
/// @param type the result type of `f(int n, List<Integer> xs)`
/// @param members further members of the model's class
record Snippet(String name, String type, String body, String members) {

    private static final String TRUE_CLAIM = "True";
    private static final String THROWS = "throws";

    private record Input(int n, List<Integer> xs) {
        String condition() {
            return "n == %s && xs.equals(%s)".formatted(n, literalOf(xs).orElseThrow());
        }
    }

    private static final List<Input> INPUTS =
            List.of(
                    new Input(-2, List.of()),
                    new Input(2, List.of(3, 1, 1)),
                    new Input(5, List.of(2, -4)));

    /// What the prover has made of the claims.
    ///
    /// @param falseProofs the false claims that it has proved
    /// @param isTranslated false if it has rejected the code
    /// @param provesTruth whether it has proved the real result
    record Result(List<String> falseProofs, boolean isTranslated, boolean provesTruth) {
        static Result of(Collection<String> proved, boolean isTranslated) {
            var wrong =
                    proved.stream()
                            .filter(it -> !it.equals(TRUE_CLAIM) && !it.equals("Trivial"))
                            .toList();
            return new Result(wrong, isTranslated, proved.contains(TRUE_CLAIM));
        }
    }

    @Override
    public String toString() {
        return name;
    }

    private Loaded load(String annotation, String claims) {
        var source =
                """
                import static dev.ironwright.protocols.Values.*;
                import com.google.common.collect.ImmutableList;
                import com.google.common.collect.ImmutableSet;
                import com.google.common.primitives.Ints;
                import dev.ironwright.protocols.*;
                import java.util.*;
                import java.util.function.*;
                import java.util.stream.*;
                import org.pcollections.TreePMap;
                public class M implements Specification<M.Bounds> {
                    record Bounds(@Default("2") int n, @Default("3,1,1") List<Integer> xs, @Default("0") int key) {}
                    record State(boolean on) {}
                    public Setup setup(Bounds bounds) { return new Setup().shared(new State(false)); }
                    record Flip() implements SharedAction<State> { public Outcome<State> step(State s) { return to(new State(!s.on)); } }
                    record Trivial() implements Invariant { public boolean holds() { return true; } }
                    %s public static %s f(int n, List<Integer> xs) { %s }
                    %s
                }
                """
                        .formatted(annotation, type, body, members + "\n" + claims);
        return TestModels.load(source);
    }

    /// Returns each result as Java. It is empty after an overflow, where a proof promises nothing,
    /// and for a value without a literal.
    List<Optional<String>> run() throws ReflectiveOperationException {
        var method = load("", "").model().type().getMethod("f", int.class, List.class);
        var results = new ArrayList<Optional<String>>();
        for (var input : INPUTS) {
            try {
                results.add(literalOf(method.invoke(null, input.n, input.xs)));
            } catch (InvocationTargetException e) {
                results.add(
                        Optional.of(THROWS)
                                .filter(_ -> !String.valueOf(e.getCause()).contains("overflow")));
            }
        }
        return results;
    }

    private static Optional<String> literalOf(Object value) {
        return switch (value) {
            case Integer _, Boolean _ -> Optional.of(value.toString());
            case Long _ -> Optional.of(value + "L");
            case String it -> Optional.of('"' + it + '"');
            case Optional<?> it ->
                    call(it.isEmpty() ? "Optional.empty" : "Optional.of", it.stream());
            case List<?> it -> call("List.of", it.stream());
            case Set<?> it -> call("Set.of", it.stream());
            case Map<?, ?> it ->
                    call(
                            "Map.of",
                            it.entrySet().stream()
                                    .flatMap(entry -> Stream.of(entry.getKey(), entry.getValue())));
            case null, default -> Optional.empty();
        };
    }

    private static Optional<String> call(String method, Stream<?> values) {
        var arguments = values.map(Snippet::literalOf).toList();
        return arguments.contains(Optional.<String>empty())
                ? Optional.empty()
                : Optional.of(
                        method
                                + "("
                                + String.join(", ", map(arguments, Optional::orElseThrow))
                                + ")");
    }

    private String isResult(String literal) {
        return (type.equals("long") ? "f(n, xs) == %s" : "f(n, xs).equals(%s)").formatted(literal);
    }

    /// Returns the conditions by name. All but [#TRUE_CLAIM] are false.
    ///
    /// @param isContract whether the conditions are contracts, which may throw
    private Map<String, String> conditions(List<Optional<String>> results, boolean isContract) {
        var conditions = new TreeMap<String, String>();
        var other = isResult("12345");
        for (int i = 0; i < INPUTS.size(); i++) {
            var unless = "!(" + INPUTS.get(i).condition() + ") || ";
            var result = results.get(i).orElse("");
            conditions.put("Untaken" + i, unless + "(n > 5 && n < 3 ? " + other + " : n == 99)");
            if (result.equals(THROWS)) {
                conditions.put("Returns" + i, unless + other + (isContract ? "" : " || n < 99"));
            } else if (!result.isEmpty()) {
                conditions.put("Differs" + i, unless + "!(" + isResult(result) + ")");
                if (i == 1) {
                    conditions.put(TRUE_CLAIM, unless + isResult(result));
                }
            }
        }
        return conditions;
    }

    /// Attempts the claims as invariants.
    Result asClaims(List<Optional<String>> results) {
        var claims = new StringBuilder();
        conditions(results, false)
                .forEach((claim, condition) ->
                        claims.append(
                                "record %s(Bounds b) implements Invariant { public boolean holds() { int n = b.n; var xs = b.xs; return %s%s; } }\n"
                                        .formatted(
                                                claim,
                                                claim.equals(TRUE_CLAIM)
                                                        ? ""
                                                        : "b.key / 1000 != 777 || ",
                                                condition)));
        var request =
                ProofRequest.DEFAULT
                        .withProperties(List.of("Trivial"))
                        .withCounterexampleSearch(false);
        var report = Prover.prove(load("", claims.toString()), request, new Control(), _ -> {});
        assertFalse(
                report.outcome().toString().contains("contradicts"), report.outcome()::toString);
        boolean isRejected =
                report.outcome() instanceof ProofOutcome.Unsupported
                        || report.omittedClaims().values().stream()
                                .anyMatch(it -> it.startsWith("not supported"));
        return Result.of(report.provedClaims(), !isRejected);
    }

    /// Attempts the claims as contracts, from the code and without the tests that precede that.
    Result asContracts(List<Optional<String>> results) {
        var contracts = new StringBuilder();
        conditions(results, true)
                .forEach((contract, condition) ->
                        contracts.append(
                                "record %s(int n, List<Integer> xs) implements Contract { public boolean holds() { return %s; } }\n"
                                        .formatted(contract, condition)));
        var model = load("@Opaque", contracts.toString());
        assertEquals(Optional.empty(), ObligationSolver.loadingFailure());
        try {
            return ResolvedSources.read(
                    model.model(),
                    model.sources().files(),
                    resolved ->
                            Translation.run(
                                    () -> {},
                                    () ->
                                            proveContracts(
                                                    new SourceIndex(
                                                            resolved,
                                                            model.model()
                                                                    .type()
                                                                    .getClassLoader()))));
        } catch (UnsupportedConstructException _) {
            return Result.of(List.of(), false);
        }
    }

    private static Result proveContracts(SourceIndex sources) {
        var solver =
                new ObligationSolver(List.of(), 0, Optional.empty(), Optional.empty(), () -> false);
        var proved = new TreeSet<String>();
        var obstacles = new ArrayList<String>();
        for (var contract :
                Values.filter(sources.proofOnlyClasses(), Contract.class::isAssignableFrom)) {
            Predicate<UnfoldingProof.Detail> suffices =
                    detail ->
                            Translation.unfolding(() -> {
                                var proof =
                                        new UnfoldingProof(
                                                sources, ContractPlan.of(contract), detail);
                                obstacles.addAll(proof.obstacles());
                                return proof.solve(solver, false).isProved();
                            });
            if (Stream.of(UnfoldingProof.Detail.values()).anyMatch(suffices)) {
                proved.add(contract.getSimpleName());
            }
        }
        return Result.of(proved, obstacles.isEmpty() || !proved.isEmpty());
    }
}
