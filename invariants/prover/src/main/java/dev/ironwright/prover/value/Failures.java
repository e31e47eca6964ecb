package dev.ironwright.prover.value;

import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Accumulates the condition under which the code that is being evaluated throws.
///
/// The condition is an over-approximation, because it ignores that streams and loops stop early.
public final class Failures {

    /// The failures that count.
    private enum Mode {
        POSSIBLE,
        /// Only `throw` statements that certainly run when their condition holds.
        CERTAIN,
        NONE
    }

    /// The result of an evaluation, and the condition under which it throws instead.
    public record Attempt<T>(T result, Term failure) {}

    private final Set<String> boundsChecks = new LinkedHashSet<>();
    private Term failure = Terms.FALSE;
    private Term pathCondition = Terms.TRUE;
    private Mode mode = Mode.POSSIBLE;
    private boolean isInSetup;
    private boolean isInAxiom;

    Failures() {}

    /// Records that a library operation throws if the condition holds.
    public static void failIf(Term condition) {
        var failures = Translation.failures();
        if (failures.mode == Mode.POSSIBLE) {
            failures.add(condition);
        }
    }

    /// Records that an `assert` fails if the condition holds. In the constructor of an opaque
    /// record, that excludes values as a `throw` statement does.
    public static void failByAssertion(Term condition) {
        var failures = Translation.failures();
        if (failures.mode == Mode.POSSIBLE
                || failures.mode == Mode.CERTAIN && Translation.unfolds()) {
            failures.add(condition);
        }
    }

    /// Returns the locations of the `throw` statements that reject some bounds.
    public static List<String> boundsChecks() {
        return List.copyOf(Translation.failures().boundsChecks);
    }

    /// Records that the `throw` statement at a location is executed.
    public static void failByThrowStatement(String location) {
        var failures = Translation.failures();
        if (failures.mode == Mode.CERTAIN) {
            failures.boundsChecks.add(location);
        }
        if (failures.mode != Mode.NONE) {
            failures.add(Terms.TRUE);
        }
    }

    private void add(Term condition) {
        if (!Terms.and(pathCondition, condition).isFalse()) {
            failure = Terms.or(failure, condition);
        }
    }

    /// Evaluates code, and returns its failure condition instead of recording it.
    public static <T> Attempt<T> attempt(Supplier<T> evaluation) {
        var failures = Translation.failures();
        var outerFailure = failures.failure;
        failures.failure = Terms.FALSE;
        try {
            return new Attempt<>(evaluation.get(), failures.failure);
        } finally {
            failures.failure = outerFailure;
        }
    }

    /// Like [#attempt], even where failures are ignored.
    public static <T> Attempt<T> attemptInAnyMode(Supplier<T> evaluation) {
        var failures = Translation.failures();
        var outerPathCondition = failures.pathCondition;
        failures.pathCondition = Terms.TRUE;
        try {
            return inMode(Mode.POSSIBLE, () -> attempt(evaluation));
        } finally {
            failures.pathCondition = outerPathCondition;
        }
    }

    /// Like [#attempt], but under-approximates the condition, so that its negation can be assumed.
    public static <T> Attempt<T> attemptWithCertainFailures(Supplier<T> evaluation) {
        var failures = Translation.failures();
        boolean wasInSetup = failures.isInSetup;
        failures.isInSetup = true;
        try {
            return inMode(Mode.CERTAIN, () -> attempt(evaluation));
        } finally {
            failures.isInSetup = wasInSetup;
        }
    }

    /// Returns true within [#attemptWithCertainFailures], where no obligation excludes a failure.
    public static boolean isInSetup() {
        return Translation.failures().isInSetup;
    }

    /// Evaluates an axiom, in which all failures count, whichever code is being translated.
    ///
    /// Its values may come from code that has thrown or did not run. Reading a part that such code
    /// has left undefined is a failure too.
    public static <T> T inAxiom(Supplier<T> evaluation) {
        var failures = Translation.failures();
        boolean wasInAxiom = failures.isInAxiom;
        var outerPathCondition = failures.pathCondition;
        failures.isInAxiom = true;
        failures.pathCondition = Terms.TRUE;
        try {
            return inMode(Mode.POSSIBLE, () -> attempt(evaluation)).result();
        } finally {
            failures.isInAxiom = wasInAxiom;
            failures.pathCondition = outerPathCondition;
        }
    }

    /// Evaluates a part of a value whose failures were recorded when it was created, so that they
    /// count only [#inAxiom].
    static <T> T alreadyRecorded(Supplier<T> evaluation) {
        return Translation.failures().isInAxiom ? evaluation.get() : ignored(evaluation);
    }

    /// Returns the element of an empty list, which only an invalid index can ask for.
    static Value missingElement() {
        failIf(Terms.truth(Translation.failures().isInAxiom));
        return Value.Marker.UNDEFINED;
    }

    /// Returns false if the condition evidently contradicts the path to the current code.
    static boolean isPossible(Term condition) {
        return !Terms.and(Translation.failures().pathCondition, condition).isFalse();
    }

    /// Evaluates code that Java may skip although its path condition holds, such as a lambda.
    public static <T> T possiblySkipped(Supplier<T> evaluation) {
        return Translation.failures().mode == Mode.CERTAIN ? ignored(evaluation) : evaluation.get();
    }

    /// Evaluates code as if it never threw.
    public static <T> T ignored(Supplier<T> evaluation) {
        return inMode(Mode.NONE, evaluation);
    }

    private static <T> T inMode(Mode innerMode, Supplier<T> evaluation) {
        var failures = Translation.failures();
        var outerMode = failures.mode;
        failures.mode = innerMode;
        try {
            return evaluation.get();
        } finally {
            failures.mode = outerMode;
        }
    }

    /// Evaluates code that runs only if the condition holds.
    ///
    /// @param unreachableResult the result if the condition is the constant false
    public static <T> T guarded(Term condition, T unreachableResult, Supplier<T> evaluation) {
        if (condition.isFalse()) {
            return unreachableResult;
        }
        var failures = Translation.failures();
        var outerPathCondition = failures.pathCondition;
        failures.pathCondition = Terms.and(outerPathCondition, condition);
        try {
            return inScope(evaluation, innerFailure -> Terms.and(condition, innerFailure));
        } finally {
            failures.pathCondition = outerPathCondition;
        }
    }

    /// Evaluates `first && second`.
    public static Term and(Term first, Supplier<Term> second) {
        return Terms.and(first, guarded(first, Terms.FALSE, second));
    }

    /// Evaluates an existential formula, which throws if its body does for some values.
    static Term exists(List<Term> variables, Term guard, Supplier<Term> body) {
        return Terms.exists(
                variables,
                guard,
                inScope(
                        () -> Translation.limitSize(Translation.binding(variables, body)),
                        innerFailure ->
                                Terms.exists(
                                        variables, guard, Translation.limitSize(innerFailure))));
    }

    /// Returns the condition that a formula is true and that its evaluation does not throw.
    public static Term holdsWithoutFailure(Supplier<Term> formula) {
        var attempt = attempt(formula);
        return Terms.and(attempt.result, Terms.not(attempt.failure));
    }

    private static <T> T inScope(Supplier<T> evaluation, UnaryOperator<Term> scope) {
        var attempt = attempt(evaluation);
        var failures = Translation.failures();
        failures.failure = Terms.or(failures.failure, scope.apply(attempt.failure));
        return attempt.result;
    }
}
