package dev.ironwright.prover.solver;

import com.google.common.base.Suppliers;
import com.google.common.base.Throwables;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.logic.AggregateAxioms;
import dev.ironwright.prover.logic.Axiom;
import dev.ironwright.prover.logic.ModuloAxioms;
import dev.ironwright.prover.logic.Operator;
import dev.ironwright.prover.logic.Rewriter;
import dev.ironwright.prover.logic.ShiftedPositions;
import dev.ironwright.prover.logic.SizeComparisons;
import dev.ironwright.prover.logic.SmtLib;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Chosen;
import dev.ironwright.prover.value.Translation;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Shows that premises exclude a goal, by trying tactics and splitting the goal into cases.
public final class ObligationSolver {
    private static final int MAX_SPLIT_DEPTH = 3;

    private static final int OTHER_SEED_COUNT = 24;

    /// The number of subterms above which a disjunction of paths is split without a query.
    private static final int MAX_PATHS_SIZE = 4_000;

    /// How much work to spend on an obligation.
    public enum Effort {
        /// One short query, for guesses of which most are wrong.
        QUICK,
        /// Queries that only match triggers, and thus compare sizes without a long search.
        MATCHING,
        /// The cheap tactics, without case splits.
        LOW,
        /// Splits a goal with many paths until its cases are small.
        BY_PATHS,
        FULL,
        /// A query without [ShiftedPositions], full effort, and then the first tactic with further
        /// seeds, which may decide a query that no trigger matches.
        WITH_OTHER_SEEDS
    }

    /// A formula that an obligation assumes.
    public record Premise(String name, Term formula) {}

    /// The answer for an obligation, which is proved only if that is [Answer#UNSAT].
    ///
    /// @param queryFiles the emitted queries that together prove it
    public record Result(Answer answer, List<String> queryFiles) {
        public boolean isProved() {
            return answer == Answer.UNSAT;
        }
    }

    private final List<AggregateAxioms.Universe> universes;
    private final int seed;
    private final Optional<QueryFolder> queryFolder;
    private final Optional<ModelFinder> modelFinder;
    private final BooleanSupplier shouldStop;
    private final AtomicInteger queryCount;
    private final Function<List<Term>, List<Axiom>> contracts;

    /// Creates a solver. Call [#loadingFailure] first.
    ///
    /// @param queryFolder receives each query as a file
    /// @param modelFinder spares the costly tactics an obligation that has a small counterexample
    /// @param shouldStop interrupts a running query, whose answer is then unknown
    public ObligationSolver(
            List<AggregateAxioms.Universe> universes,
            int seed,
            Optional<QueryFolder> queryFolder,
            Optional<ModelFinder> modelFinder,
            BooleanSupplier shouldStop) {
        this.universes = universes;
        this.seed = seed;
        this.queryFolder = queryFolder;
        this.modelFinder = modelFinder;
        this.shouldStop = shouldStop;
        queryCount = new AtomicInteger();
        contracts = _ -> List.of();
    }

    private ObligationSolver(
            ObligationSolver base,
            List<AggregateAxioms.Universe> universes,
            Function<List<Term>, List<Axiom>> contracts) {
        this.universes = universes;
        this.contracts = contracts;
        seed = base.seed;
        queryFolder = base.queryFolder;
        modelFinder = base.modelFinder;
        shouldStop = base.shouldStop;
        queryCount = base.queryCount;
    }

    /// Returns a solver that adds to each query the axioms that its formulas can trigger.
    public ObligationSolver assuming(Function<List<Term>, List<Axiom>> axioms) {
        return new ObligationSolver(this, universes, axioms);
    }

    /// Returns a solver for formulas that do not mention the model's bounds.
    public ObligationSolver withoutRoles() {
        return new ObligationSolver(this, List.of(), contracts);
    }

    /// Returns a solver for explanations, whose queries are neither counted nor emitted.
    public ObligationSolver unrecorded() {
        return new ObligationSolver(universes, seed, Optional.empty(), modelFinder, shouldStop)
                .assuming(contracts);
    }

    /// Loads Z3, and returns the reason if that is not possible.
    public static Optional<String> loadingFailure() {
        try {
            Z3.load();
            return Optional.empty();
        } catch (LinkageError e) {
            var cause = Throwables.getRootCause(e);
            return Optional.of(Objects.requireNonNullElse(cause.getMessage(), cause.toString()));
        }
    }

    public int queryCount() {
        return queryCount.get();
    }

    /// Tries to show that the premises and the goal cannot all be true.
    ///
    /// @param name describes the obligation in emitted files
    public Result refute(String name, List<Premise> premises, Term goal, Effort effort) {
        if (effort == Effort.WITH_OTHER_SEEDS) {
            return refuteWithOtherSeeds(name, premises, goal);
        }
        var remainingGoal = withoutExcludedViolations(goal, formulasOf(premises));
        if (effort == Effort.BY_PATHS) {
            return refuteByPaths(name, premises, remainingGoal, MAX_SPLIT_DEPTH, new GoalCases());
        }
        return refuteByCases(
                name,
                premises,
                remainingGoal,
                effort,
                effort == Effort.FULL ? MAX_SPLIT_DEPTH : 0,
                new GoalCases());
    }

    private Result refuteWithOtherSeeds(String name, List<Premise> premises, Term goal) {
        if (ShiftedPositions.occurIn(goal)) {
            var expanded = ShiftedPositions.expand(goal);
            for (var tactic : List.of(Tactic.QUICK, Tactic.LARGE_AUTOMATIC)) {
                var result = query(name, premises, expanded, tactic);
                if (result.isProved()) {
                    return result;
                }
            }
        }
        var result = refute(name, premises, goal, Effort.FULL);
        return result.isProved() || result.answer == Answer.SAT
                ? result
                : IntStream.rangeClosed(1, OTHER_SEED_COUNT)
                        .mapToObj(it -> query(name, premises, goal, Tactic.QUICK, seed + it))
                        .filter(Result::isProved)
                        .findFirst()
                        .orElse(result);
    }

    /// Tries to refute the violation of a contract. Each round has another seed.
    public Result refuteContract(String name, List<Premise> premises, Term goal, int rounds) {
        var result = new Result(Answer.UNKNOWN, List.of());
        for (int round = 0; round < rounds; round++) {
            for (var tactic : Tactic.CONTRACTS) {
                result = query(name, premises, goal, tactic, seed + round);
                if (result.isProved()
                        || (result.answer == Answer.SAT && tactic == Tactic.CODE_GUIDED)) {
                    return result;
                }
            }
        }
        return result;
    }

    /// Returns true if a short query shows that the premises contradict each other.
    public boolean findsContradiction(String name, List<Premise> premises) {
        return query(name, premises, Terms.TRUE, Tactic.QUICK).isProved();
    }

    public static List<Term> formulasOf(List<Premise> premises) {
        return Values.map(premises, Premise::formula);
    }

    /// Removes the existential formulas that a premise denies. This settles the obligations of
    /// actions that do not affect a claim.
    private static Term withoutExcludedViolations(Term goal, List<Term> premises) {
        if (goal.isFalse()) {
            return goal;
        }
        var excluded =
                Terms.and(premises).conjuncts().stream()
                        .filter(premise -> premise.is(Operator.NOT))
                        .map(premise -> premise.argument(0))
                        .toList();
        return Rewriter.replace(
                goal,
                term ->
                        term.is(Operator.EXISTS)
                                        && term.isClosed()
                                        && excluded.stream().anyMatch(term::isRenamingOf)
                                ? Terms.FALSE
                                : null);
    }

    /// Splits a goal until it is small, and further only if the solver gives up.
    private Result refuteByPaths(
            String name, List<Premise> premises, Term wholeGoal, int retries, GoalCases splitter) {
        var goal = splitter.simplify(wholeGoal);
        if (goal.isFalse()) {
            return new Result(Answer.UNSAT, List.of());
        }
        boolean splitsWell = GoalCases.mainDisjunctionOf(goal).isPresent();
        var cases = splitter.splitLarge(goal);
        boolean isQueried = !splitsWell || !isLarge(goal);
        if (isQueried) {
            var result =
                    query(
                            name,
                            premises,
                            goal,
                            splitsWell ? Tactic.LARGE_GUIDED : Tactic.LARGE_PATIENT);
            if (!result.isProved()) {
                result = query(name, premises, goal, Tactic.LARGE_AUTOMATIC);
            }
            if (result.isProved()
                    || result.answer == Answer.SAT
                    || cases.size() == 1
                    || retries == 0) {
                return result;
            }
        }
        int remaining = isQueried ? retries - 1 : retries;
        return refuteAll(
                name,
                cases,
                (title, it) -> refuteByPaths(title, premises, it, remaining, splitter));
    }

    /// Returns true for a goal that, with its contracts, calls for [Effort#BY_PATHS].
    public boolean isLarge(Term goal) {
        return goal.size() > MAX_PATHS_SIZE
                || goal.size()
                                + contracts.apply(List.of(goal)).stream()
                                        .mapToLong(it -> it.fact().size())
                                        .sum()
                        > MAX_PATHS_SIZE;
    }

    /// Tries the cheap tactics, then the cases, and the costly tactics only on a goal that is not
    /// split further.
    private Result refuteByCases(
            String name,
            List<Premise> premises,
            Term goal,
            Effort effort,
            int remainingSplits,
            GoalCases splitter) {
        if (goal.isFalse()) {
            return new Result(Answer.UNSAT, List.of());
        }
        var cases = remainingSplits == 0 ? List.of(goal) : splitter.split(goal);
        var failure = Answer.UNKNOWN;
        var tactics =
                switch (effort) {
                    case QUICK -> List.of(Tactic.QUICK);
                    case MATCHING -> List.of(Tactic.MARKED_INCLUSIONS, Tactic.MARKED);
                    case LOW -> quorumTactics(premises, goal).brief();
                    case BY_PATHS, FULL, WITH_OTHER_SEEDS ->
                            ListTactics.addTo(
                                    quorumTactics(premises, goal).full(cases.size() > 1),
                                    Values.append(formulasOf(premises), goal));
                };
        var cheapTactics = Values.filter(tactics, Tactic.CHEAP::contains);
        for (var tactic : tactics) {
            var result = query(name, premises, goal, tactic);
            if (result.isProved()) {
                return result;
            }
            if (tactic == Tactic.QUICK && remainingSplits == MAX_SPLIT_DEPTH) {
                var decided = decideByStoredQuorums(name, premises, goal);
                if (decided.isPresent()) {
                    return decided.get();
                }
            }
            if (result.answer == Answer.SAT && tactic == Tactic.QUICK) {
                return refuteWithFurtherAxioms(name, premises, goal, effort).orElse(result);
            }
            if (result.answer == Answer.RESOURCE_LIMIT) {
                failure = result.answer;
            }
            boolean precedesCostlyWork =
                    remainingSplits == MAX_SPLIT_DEPTH && tactic == cheapTactics.getLast();
            if (precedesCostlyWork && hasSmallModel(premises, goal)) {
                return new Result(Answer.SAT, List.of());
            }
        }
        if (cases.size() <= 1) {
            return new Result(failure, List.of());
        }
        return refuteAll(
                name,
                cases,
                (title, it) ->
                        refuteByCases(title, premises, it, effort, remainingSplits - 1, splitter));
    }

    /// Tries the tactics for the quorums of stored sets, if the formulas have any.
    private Optional<Result> decideByStoredQuorums(String name, List<Premise> premises, Term goal) {
        if (SizeComparisons.configurationsIn(Values.append(formulasOf(premises), goal)).isEmpty()) {
            return Optional.empty();
        }
        var isFalse = Suppliers.memoize(() -> hasSmallModel(premises, goal));
        BiFunction<String, Term, Result> refutation =
                (title, part) -> {
                    for (var tactic : Tactic.STORED) {
                        var result = query(title, premises, part, tactic);
                        if (result.isProved()) {
                            return result;
                        }
                        if (isFalse.get()) {
                            return new Result(Answer.SAT, List.of());
                        }
                    }
                    return new Result(Answer.UNKNOWN, List.of());
                };
        var cases = new GoalCases().splitByCountedSets(goal);
        return Optional.of(refuteAll(name, cases, refutation))
                .filter(it -> it.answer != Answer.UNKNOWN);
    }

    private QuorumTactics quorumTactics(List<Premise> premises, Term goal) {
        return new QuorumTactics(formulasOf(premises), goal, universes);
    }

    private static Result refuteAll(
            String name, List<Term> cases, BiFunction<String, Term, Result> refutation) {
        var files = new ArrayList<String>();
        for (int i = 0; i < cases.size(); i++) {
            var result = refutation.apply(name + " case " + (i + 1), cases.get(i));
            if (!result.isProved()) {
                return result;
            }
            files.addAll(result.queryFiles);
        }
        return new Result(Answer.UNSAT, files);
    }

    /// A model that the first tactic finds is spurious if it violates an axiom that only others have.
    private Optional<Result> refuteWithFurtherAxioms(
            String name, List<Premise> premises, Term goal, Effort effort) {
        var tactics = new ArrayList<Tactic>();
        if (!ModuloAxioms.of(Values.append(formulasOf(premises), goal)).isEmpty()) {
            tactics.addAll(List.of(Tactic.MARKED, Tactic.GUIDED));
        }
        if (effort == Effort.FULL) {
            tactics.addAll(List.of(Tactic.MARKED_STRICT, Tactic.COMPLEMENTS, Tactic.SPANS));
            tactics.addAll(quorumTactics(premises, goal).all());
        }
        return tactics.stream()
                .map(it -> query(name, premises, goal, it))
                .filter(Result::isProved)
                .findFirst();
    }

    /// The finder ignores contracts, so its model could violate one.
    private boolean hasSmallModel(List<Premise> premises, Term goal) {
        var formulas = Values.append(formulasOf(premises), goal);
        return modelFinder.isPresent()
                && contracts.apply(Chosen.withFacts(formulas)).isEmpty()
                && modelFinder.get().findsQuickly(formulas);
    }

    private Result query(String name, List<Premise> premises, Term goal, Tactic tactic) {
        return query(name, premises, goal, tactic, seed);
    }

    private Result query(
            String name, List<Premise> premises, Term goal, Tactic tactic, int querySeed) {
        var formulas = Values.append(formulasOf(premises), goal);
        var used = contracts.apply(Chosen.withFacts(formulas));
        var axioms =
                Values.concat(
                        used,
                        Chosen.axiomsFor(Values.concat(formulas, Values.map(used, Axiom::fact))));
        var assertions = tactic.query(formulasOf(premises), goal, axioms, universes);
        if (assertions.isEmpty()) {
            return new Result(Answer.UNKNOWN, List.of());
        }
        Translation.checkDeadline();
        // Z3 gets no names, because it would track named assertions, which changes its search.
        var script = SmtLib.script(assertions.get(), List.of());

        var answer = AnswerCache.check(script, tactic.options(querySeed), shouldStop);

        Translation.checkDeadline();

        int number = queryCount.incrementAndGet();
        if (queryFolder.isEmpty()) {
            return new Result(answer, List.of());
        }
        var names = QueryFolder.assertionNames(Values.map(premises, Premise::name));
        var namedScript = SmtLib.script(assertions.get(), names);
        var title = name + " " + tactic.name().toLowerCase(Locale.ROOT);
        return new Result(
                answer, List.of(queryFolder.get().writeQuery(number, title, namedScript, answer)));
    }
}
