package dev.ironwright.prover.logic;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Creates terms, and simplifies them as it does so.
public final class Terms {
    public static final Term TRUE = Term.apply(Operator.TRUE, true, List.of());
    public static final Term FALSE = Term.apply(Operator.FALSE, true, List.of());
    public static final Term ZERO = Term.number(0);
    public static final Term ONE = Term.number(1);

    private Terms() {}

    public static Term truth(boolean value) {
        return value ? TRUE : FALSE;
    }

    public static Term and(Term... conjuncts) {
        return and(List.of(conjuncts));
    }

    public static Term and(List<Term> conjuncts) {
        return junction(Operator.AND, TRUE, conjuncts);
    }

    public static Term or(Term... disjuncts) {
        return or(List.of(disjuncts));
    }

    public static Term or(List<Term> disjuncts) {
        return junction(Operator.OR, FALSE, disjuncts);
    }

    public static Term implies(Term premise, Term conclusion) {
        return or(not(premise), conclusion);
    }

    private static Term junction(Operator operator, Term identity, List<Term> operands) {
        // Most junctions combine failure conditions, of which most are literals.
        var onlyOperand = identity;
        int operandCount = 0;
        for (var operand : operands) {
            if (operand.is(identity.operator())) {
                continue;
            }
            if (operand.isTrue() || operand.isFalse()) {
                return operand;
            }
            onlyOperand = operand;
            operandCount++;
        }
        return operandCount <= 1 && onlyOperand.isSimplified()
                ? onlyOperand
                : flatJunction(operator, identity, operands);
    }

    private static Term flatJunction(Operator operator, Term identity, List<Term> operands) {
        var flatOperands = new LinkedHashSet<Term>();
        for (var operand : operands) {
            if (operand.is(operator)) {
                flatOperands.addAll(operand.arguments());
            } else {
                flatOperands.add(operand);
            }
        }
        flatOperands.remove(identity);
        for (var operand : flatOperands) {
            if (operand.isTrue()
                    || operand.isFalse()
                    || operand.is(Operator.NOT) && flatOperands.contains(operand.argument(0))) {
                return not(identity);
            }
        }
        return switch (flatOperands.size()) {
            case 0 -> identity;
            case 1 -> flatOperands.getFirst();
            default -> Term.apply(operator, true, List.copyOf(flatOperands));
        };
    }

    public static Term not(Term formula) {
        assert formula.isBoolean() : formula;
        return switch (formula.operator()) {
            case TRUE, FALSE -> truth(formula.isFalse());
            case NOT -> formula.argument(0);
            case AND -> or(formula.arguments().stream().map(Terms::not).toList());
            case OR -> and(formula.arguments().stream().map(Terms::not).toList());
            default -> Term.apply(Operator.NOT, true, List.of(formula));
        };
    }

    public static Term conditional(Term condition, Term ifTrue, Term ifFalse) {
        if (condition.isTrue() || ifTrue.equals(ifFalse)) {
            return ifTrue;
        }
        if (condition.isFalse()) {
            return ifFalse;
        }
        if (!ifTrue.isBoolean()) {
            return Term.apply(Operator.CONDITIONAL, false, List.of(condition, ifTrue, ifFalse));
        }
        if (ifTrue.isTrue()) {
            return or(condition, ifFalse);
        }
        return ifFalse.isTrue()
                ? implies(condition, ifTrue)
                : or(and(condition, ifTrue), and(not(condition), ifFalse));
    }

    /// Returns 1 if the condition holds, and otherwise 0.
    public static Term indicator(Term condition) {
        return conditional(condition, ONE, ZERO);
    }

    public static Term equal(Term left, Term right) {
        if (left.equals(right) || left.isLiteral() && right.isLiteral()) {
            return truth(left.equals(right));
        }
        return left.isLiteral()
                ? equalWithLiteralLast(right, left)
                : equalWithLiteralLast(left, right);
    }

    private static Term equalWithLiteralLast(Term first, Term second) {
        if (second.isLiteral() && second.isBoolean()) {
            return second.isTrue() ? first : not(first);
        }
        if (second.isLiteral() && first.is(Operator.CONDITIONAL)) {
            return conditional(
                    first.argument(0),
                    equal(first.argument(1), second),
                    equal(first.argument(2), second));
        }
        return Term.apply(Operator.EQUAL, true, List.of(first, second));
    }

    /// Compares two tuples of the same length.
    public static Term equal(List<Term> left, List<Term> right) {
        assert left.size() == right.size();
        return and(
                IntStream.range(0, left.size())
                        .mapToObj(i -> equal(left.get(i), right.get(i)))
                        .toList());
    }

    public static Term less(Term smaller, Term larger) {
        if (smaller.equals(larger)) {
            return FALSE;
        }
        // The results of `compare` become conditions again.
        if (larger.isNumber() && selectsNumber(smaller)) {
            return conditional(
                    smaller.argument(0),
                    less(smaller.argument(1), larger),
                    less(smaller.argument(2), larger));
        }
        if (smaller.isNumber() && selectsNumber(larger)) {
            return conditional(
                    larger.argument(0),
                    less(smaller, larger.argument(1)),
                    less(smaller, larger.argument(2)));
        }
        return smaller.isNumber() && larger.isNumber()
                ? truth(smaller.value() < larger.value())
                : Term.apply(Operator.LESS, true, List.of(smaller, larger));
    }

    private static boolean selectsNumber(Term term) {
        return term.is(Operator.CONDITIONAL)
                && term.arguments().stream()
                        .skip(1)
                        .allMatch(it -> it.isNumber() || selectsNumber(it));
    }

    public static Term atMost(Term value, Term maximum) {
        return not(less(maximum, value));
    }

    /// Returns `start <= value < end`.
    public static Term within(Term value, Term start, Term end) {
        return and(atMost(start, value), less(value, end));
    }

    /// Returns `0 <= index < length`, in the form that can guard a quantifier.
    public static Term below(Term index, Term length) {
        return index.isNumber() && length.isNumber()
                ? within(index, ZERO, length)
                : Term.apply(Operator.BELOW, true, List.of(index, length));
    }

    public static Term plus(Term augend, Term addend) {
        return augend.isNumber() && !addend.isNumber()
                ? plusWithNumberLast(addend, augend)
                : plusWithNumberLast(augend, addend);
    }

    private static Term plusWithNumberLast(Term first, Term second) {
        if (second.equals(ZERO)) {
            return first;
        }
        if (isSmallNumber(second) && isSmallNumber(first)) {
            return Term.number(first.value() + second.value());
        }
        if (isSmallNumber(second) && first.is(Operator.PLUS) && isSmallNumber(first.argument(1))) {
            return plus(first.argument(0), plus(first.argument(1), second));
        }
        return Term.apply(Operator.PLUS, false, List.of(first, second));
    }

    public static Term minus(Term minuend, Term subtrahend) {
        return isSmallNumber(subtrahend)
                ? plus(minuend, Term.number(-subtrahend.value()))
                : Term.apply(Operator.MINUS, false, List.of(minuend, subtrahend));
    }

    /// Returns true for a number that can be negated, or added to another, without overflow.
    private static boolean isSmallNumber(Term term) {
        return term.isNumber()
                && Long.MIN_VALUE / 2 < term.value()
                && term.value() < Long.MAX_VALUE / 2;
    }

    public static Term times(Term left, Term right) {
        return Term.apply(Operator.TIMES, false, List.of(left, right));
    }

    public static Term floorDiv(Term dividend, long positiveDivisor) {
        assert positiveDivisor > 0;
        return Term.apply(
                Operator.FLOOR_DIV, false, List.of(dividend, Term.number(positiveDivisor)));
    }

    public static Term floorMod(Term dividend, long positiveDivisor) {
        assert positiveDivisor > 0;
        return Term.apply(
                Operator.FLOOR_MOD, false, List.of(dividend, Term.number(positiveDivisor)));
    }

    /// Returns the node that contributes a tuple to the enclosing aggregate.
    public static Term yieldTuple(List<Term> tuple) {
        return Term.apply(Operator.YIELD, true, tuple);
    }

    /// Returns the number of distinct tuples that the body yields.
    public static Term size(Term body) {
        if (body.isFalse()) {
            return ZERO;
        }
        boolean yieldsOneTuple =
                body.conjuncts().stream()
                        .filter(Term::yields)
                        .allMatch(conjunct -> conjunct.is(Operator.YIELD));
        return yieldsOneTuple
                ? indicator(
                        and(
                                body.conjuncts().stream()
                                        .filter(conjunct -> !conjunct.yields())
                                        .toList()))
                : Term.apply(Operator.SIZE, false, List.of(body));
    }

    /// Returns the least integer that the body yields, or -1 if it yields none.
    public static Term least(Term body) {
        return body.isFalse() ? Term.number(-1) : Term.apply(Operator.LEAST, false, List.of(body));
    }

    /// Returns the integer that exceeds exactly `rank` others; see [Operator#NTH].
    public static Term nth(Term body, Term rank) {
        return body.isFalse()
                ? Term.number(-1)
                : Term.apply(Operator.NTH, false, List.of(body, rank));
    }

    /// Returns the sum of the last values of the distinct tuples that the body yields.
    public static Term sum(Term body) {
        return body.isFalse() ? ZERO : Term.apply(Operator.SUM, false, List.of(body));
    }

    /// Returns a fact for all values of the variables, which is instantiated where the triggers occur.
    static Term axiom(List<Term> variables, List<Term> triggers, Term fact) {
        var binder = Term.apply(Operator.VARIABLES, false, variables);
        return variables.isEmpty()
                ? fact
                : Term.apply(
                        Operator.FORALL,
                        true,
                        List.of(binder, Term.apply(Operator.PATTERN, false, triggers), fact));
    }

    /// Returns a guarded existential formula. Eliminates each variable that an equation
    /// determines, moves independent conjuncts out, and distributes over a disjunction.
    public static Term exists(List<Term> variables, Term guard, Term body) {
        if (body.conjuncts().contains(not(guard))) {
            return FALSE;
        }
        if (body.isFalse() || variables.isEmpty()) {
            return and(guard, body);
        }
        for (var conjunct : body.conjuncts()) {
            for (var variable : variables) {
                var solution = solveFor(variable, conjunct);
                if (solution.isPresent()) {
                    var substitution = Map.of(variable, solution.get());
                    return exists(
                            variables.stream()
                                    .filter(candidate -> !candidate.equals(variable))
                                    .toList(),
                            Rewriter.substitute(guard, substitution),
                            Rewriter.substitute(body, substitution));
                }
            }
        }
        var binder = Term.apply(Operator.VARIABLES, false, variables);
        var conjunctsByDependence =
                body.conjuncts().stream()
                        .collect(Collectors.partitioningBy(binder::sharesVariableWith));
        var dependentBody = and(conjunctsByDependence.getOrDefault(true, List.of()));
        var independentBody = and(conjunctsByDependence.getOrDefault(false, List.of()));
        if (dependentBody.isTrue() && guard.is(Operator.BELOW)) {
            return and(independentBody, less(ZERO, guard.argument(1)));
        }
        return and(
                independentBody,
                dependentBody.is(Operator.OR)
                        ? or(
                                dependentBody.arguments().stream()
                                        .map(disjunct -> exists(variables, guard, disjunct))
                                        .toList())
                        : Term.apply(Operator.EXISTS, true, List.of(binder, guard, dependentBody)));
    }

    /// Returns an equivalent formula in which the witness of each outermost range does not follow
    /// another witness. Refuting it is a proof by induction.
    public static Term withFirstWitness(Term formula) {
        if (formula.is(Operator.AND) || formula.is(Operator.OR)) {
            return Rewriter.rebuild(
                    formula, formula.arguments().stream().map(Terms::withFirstWitness).toList());
        }
        if (!formula.is(Operator.EXISTS) || !formula.argument(1).is(Operator.BELOW)) {
            return formula;
        }
        var variables = formula.argument(0).arguments();
        var guard = formula.argument(1);
        var index = guard.argument(0);
        if (!variables.equals(List.of(index))) {
            return formula;
        }
        var body = formula.argument(2);
        var previous = Rewriter.substitute(and(guard, body), Map.of(index, minus(index, ONE)));
        return exists(variables, guard, and(body, not(previous)));
    }

    /// Returns the only value of the variable that satisfies the formula, if that is evident.
    private static Optional<Term> solveFor(Term variable, Term formula) {
        if (formula.equals(variable)
                || formula.is(Operator.NOT) && formula.argument(0).equals(variable)) {
            return Optional.of(truth(formula.equals(variable)));
        }
        for (int side = 0; formula.is(Operator.EQUAL) && side < 2; side++) {
            var unknownSide = formula.argument(side);
            var knownSide = formula.argument(1 - side);
            if (knownSide.freeVariableIds().contains(variable.value())) {
                continue;
            }
            if (unknownSide.equals(variable)) {
                return Optional.of(knownSide);
            }
            if (unknownSide.is(Operator.PLUS)
                    && unknownSide.argument(0).equals(variable)
                    && unknownSide.argument(1).isNumber()) {
                return Optional.of(minus(knownSide, unknownSide.argument(1)));
            }
        }
        return Optional.empty();
    }
}
