package dev.ironwright.invariants.prover.solver;

import com.google.common.base.Throwables;

import dev.ironwright.invariants.prover.logic.AggregateAxioms;
import dev.ironwright.invariants.prover.logic.Operator;
import dev.ironwright.invariants.prover.logic.Rewriter;
import dev.ironwright.invariants.prover.logic.SmtLib;
import dev.ironwright.invariants.prover.logic.Term;
import dev.ironwright.invariants.prover.logic.Terms;
import dev.ironwright.invariants.prover.value.Translation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Shows that premises exclude a goal, by trying tactics and splitting the goal into cases.
public final class ObligationSolver {
    private static final int MAX_SPLIT_DEPTH = 3;
    private static final int MAX_FILE_NAME_LENGTH = 120;

    /// How much work to spend on an obligation.
    public enum Effort {
        /// The cheap tactics, without case splits.
        LOW,
        FULL
    }

    private final List<AggregateAxioms.Universe> universes;
    private final int seed;
    private final Optional<Path> emitDirectory;
    private final BooleanSupplier shouldStop;
    private final AtomicInteger queryCount = new AtomicInteger();

    /// Creates a solver. Call [#loadingFailure] first.
    ///
    /// @param emitDirectory receives each query as a file
    /// @param shouldStop interrupts a running query, whose answer is then unknown
    public ObligationSolver(
            List<AggregateAxioms.Universe> universes,
            int seed,
            Optional<Path> emitDirectory,
            BooleanSupplier shouldStop) {
        this.universes = universes;
        this.seed = seed;
        this.emitDirectory = emitDirectory;
        this.shouldStop = shouldStop;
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

    /// Returns true only if the premises and the goal cannot all be true.
    ///
    /// @param name describes the obligation in emitted files
    public boolean refutes(String name, List<Term> premises, Term goal, Effort effort) {
        var remainingGoal = withoutExcludedViolations(goal, premises);
        return refutesByCases(
                name,
                premises,
                remainingGoal,
                effort,
                effort == Effort.LOW ? 0 : MAX_SPLIT_DEPTH,
                new GoalCases());
    }

    /// Returns true if a short query shows that the premises contradict each other.
    public boolean findsContradiction(List<Term> premises) {
        return query("premises are consistent", premises, Terms.TRUE, Tactic.QUICK) == Answer.UNSAT;
    }

    /// Removes the existential formulas that a premise denies. This settles the obligations of
    /// actions that do not affect a claim.
    private static Term withoutExcludedViolations(Term goal, List<Term> premises) {
        var excludedTexts =
                Terms.and(premises).conjuncts().stream()
                        .filter(premise -> premise.is(Operator.NOT))
                        .map(premise -> SmtLib.canonicalText(premise.argument(0)))
                        .collect(Collectors.toSet());
        return Rewriter.replace(
                goal,
                term ->
                        term.is(Operator.EXISTS)
                                        && term.isClosed()
                                        && excludedTexts.contains(SmtLib.canonicalText(term))
                                ? Terms.FALSE
                                : null);
    }

    /// Tries the cheap tactics, then the cases, and the costly tactics only on a goal that is not
    /// split further.
    private boolean refutesByCases(
            String name,
            List<Term> premises,
            Term goal,
            Effort effort,
            int remainingSplits,
            GoalCases splitter) {
        if (goal.isFalse()) {
            return true;
        }
        var cases = remainingSplits == 0 ? List.of(goal) : splitter.split(goal);
        for (var tactic :
                effort == Effort.LOW || cases.size() > 1
                        ? Tactic.CHEAP
                        : List.of(Tactic.values())) {
            var answer = query(name, premises, goal, tactic);
            if (answer == Answer.UNSAT || answer == Answer.SAT && tactic == Tactic.QUICK) {
                return answer == Answer.UNSAT;
            }
        }
        return cases.size() > 1
                && IntStream.range(0, cases.size())
                        .allMatch(i ->
                                refutesByCases(
                                        name + " case " + (i + 1),
                                        premises,
                                        cases.get(i),
                                        effort,
                                        remainingSplits - 1,
                                        splitter));
    }

    private Answer query(String name, List<Term> premises, Term goal, Tactic tactic) {
        var script = tactic.script(premises, goal, universes);
        if (script.isEmpty()) {
            return Answer.UNKNOWN;
        }
        Translation.checkDeadline();
        var answer = Z3.check(script.get(), tactic.resourceLimit(), seed, shouldStop);
        Translation.checkDeadline();
        int queryNumber = queryCount.incrementAndGet();
        emitDirectory.ifPresent(directory ->
                emit(
                        directory,
                        queryNumber,
                        name + " " + tactic.name().toLowerCase(Locale.ROOT),
                        script.get(),
                        answer));
        return answer;
    }

    private static void emit(
            Path directory, int queryNumber, String name, String script, Answer answer) {
        var baseName =
                String.format(Locale.ROOT, "%04d-%s", queryNumber, name.replaceAll("\\W+", "-"));
        var header =
                "; " + name + "\n; Z3 answered " + answer.name().toLowerCase(Locale.ROOT) + ".\n";
        try {
            Files.createDirectories(directory);
            Files.writeString(
                    directory.resolve(
                            baseName.substring(0, Math.min(baseName.length(), MAX_FILE_NAME_LENGTH))
                                    + ".smt2"),
                    header + script + "(check-sat)\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
