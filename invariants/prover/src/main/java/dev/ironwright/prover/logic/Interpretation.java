package dev.ironwright.prover.logic;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/// Evaluates terms for given values of the uninterpreted functions, without a solver. Booleans
/// are represented by 0 and 1, and a function is 0 wherever it has no given value.
public final class Interpretation {
    private static final int SAMPLES_PER_AXIOM = 20;
    private static final int SAMPLED_VALUE_LIMIT = 4;

    private final Map<String, Map<List<Long>, Long>> tablesByFunction = new HashMap<>();
    private final Map<String, ToLongFunction<List<Long>>> computedFunctions;
    private final Map<Term, Long> valuesByVariable = new HashMap<>();
    private final Aggregates aggregates;
    private final Functions defaults;
    private final Random random = new Random(1);
    private Monitor monitor = (_, _) -> {};

    /// Observes an evaluation, and may abort it by throwing.
    @FunctionalInterface
    public interface Monitor {
        void evaluated(Term term, long value);
    }

    /// Gives the values of functions by name.
    @FunctionalInterface
    public interface Functions {
        long valueOf(String name, List<Long> arguments);
    }

    /// Creates an interpretation with empty tables.
    ///
    /// @param aggregates defines the functions that stand for aggregates
    /// @param computedFunctions defines the functions that have no table, by name
    public Interpretation(
            Aggregates aggregates, Map<String, ToLongFunction<List<Long>>> computedFunctions) {
        this(aggregates, computedFunctions, (_, _) -> 0);
    }

    /// Creates an interpretation in which `defaults` gives the values that are not in a table.
    public Interpretation(
            Aggregates aggregates,
            Map<String, ToLongFunction<List<Long>>> computedFunctions,
            Functions defaults) {
        this.defaults = defaults;
        this.aggregates = aggregates;
        this.computedFunctions = computedFunctions;
    }

    /// Returns the modifiable map from the arguments of a function to its values.
    public Map<List<Long>, Long> tableOf(String functionName) {
        return tablesByFunction.computeIfAbsent(functionName, _ -> new HashMap<>());
    }

    /// Adds the tables of another interpretation, without copying them.
    public void shareTablesOf(Interpretation other) {
        tablesByFunction.putAll(other.tablesByFunction);
    }

    /// Forgets the values of the functions whose names have a prefix.
    public void clear(String prefix) {
        tablesByFunction.keySet().removeIf(it -> it.startsWith(prefix));
    }

    /// Evaluates a closed formula. A universal axiom is tested only for sampled values.
    public boolean satisfies(Term formula) {
        return evaluate(formula) != 0;
    }

    /// Returns the tuples that the closed body of an aggregate yields.
    public Set<List<Long>> tuplesOf(Term body) {
        var tuples = new HashSet<List<Long>>();
        collectTuples(body, tuples);
        return tuples;
    }

    /// Runs a task in which the variables have values, so that terms may contain them.
    public <T> T with(List<Term> variables, List<Long> values, Supplier<T> task) {
        var outerValues = new HashMap<Term, Long>();
        for (int i = 0; i < variables.size(); i++) {
            var outerValue = valuesByVariable.put(variables.get(i), values.get(i));
            if (outerValue != null) {
                outerValues.putIfAbsent(variables.get(i), outerValue);
            }
        }
        try {
            return task.get();
        } finally {
            valuesByVariable.putAll(outerValues);
        }
    }

    /// Reports the value of each subterm from now on.
    public void setMonitor(Monitor newMonitor) {
        monitor = newMonitor;
    }

    /// Evaluates a closed term.
    public long evaluate(Term term) {
        long value = apply(term);
        monitor.evaluated(term, value);
        return value;
    }

    private long apply(Term term) {
        return switch (term.operator()) {
            case NUMBER -> term.value();
            case VARIABLE -> Objects.requireNonNull(valuesByVariable.get(term));
            case FUNCTION -> evaluateFunction(term);
            case CONDITIONAL -> operand(term, satisfies(term.argument(0)) ? 1 : 2);
            case PLUS -> operand(term, 0) + operand(term, 1);
            case MINUS -> operand(term, 0) - operand(term, 1);
            case TIMES -> operand(term, 0) * operand(term, 1);
            case FLOOR_DIV -> Math.floorDiv(operand(term, 0), operand(term, 1));
            case FLOOR_MOD -> Math.floorMod(operand(term, 0), operand(term, 1));
            case SIZE, LEAST, SUM -> evaluateAggregate(term.operator(), term.argument(0));
            case NTH -> nthOf(term.argument(0), operand(term, 1));
            default -> evaluateFormula(term) ? 1 : 0;
        };
    }

    private boolean evaluateFormula(Term formula) {
        return switch (formula.operator()) {
            case TRUE, FALSE -> formula.isTrue();
            case AND -> !hasOperandWithValue(formula, false);
            case OR -> hasOperandWithValue(formula, true);
            case NOT -> !satisfies(formula.argument(0));
            case EQUAL -> operand(formula, 0) == operand(formula, 1);
            case LESS -> operand(formula, 0) < operand(formula, 1);
            case BELOW -> 0 <= operand(formula, 0) && operand(formula, 0) < operand(formula, 1);
            case EXISTS -> anyBindingSatisfies(formula, () -> satisfies(formula.argument(2)));
            case FORALL -> holdsForSampledValues(formula);
            default -> throw new IllegalArgumentException("not a formula: " + formula);
        };
    }

    private long operand(Term term, int index) {
        return evaluate(term.argument(index));
    }

    private List<Long> operands(Term term) {
        var values = new ArrayList<Long>(term.arguments().size());
        for (int i = 0; i < term.arguments().size(); i++) {
            values.add(operand(term, i));
        }
        return values;
    }

    private boolean hasOperandWithValue(Term junction, boolean value) {
        for (int i = 0; i < junction.arguments().size(); i++) {
            if (satisfies(junction.argument(i)) == value) {
                return true;
            }
        }
        return false;
    }

    private boolean holdsForSampledValues(Term axiom) {
        for (int i = 0; i < SAMPLES_PER_AXIOM; i++) {
            for (var variable : axiom.argument(0).arguments()) {
                valuesByVariable.put(
                        variable, random.nextLong(variable.isBoolean() ? 2 : SAMPLED_VALUE_LIMIT));
            }
            if (!satisfies(axiom.argument(2))) {
                return false;
            }
        }
        return true;
    }

    private long evaluateFunction(Term application) {
        var arguments = operands(application);
        var computedFunction = computedFunctions.get(application.name());
        if (computedFunction != null) {
            return computedFunction.applyAsLong(arguments);
        }
        var storedValue =
                tablesByFunction.getOrDefault(application.name(), Map.of()).get(arguments);
        if (storedValue != null) {
            return storedValue;
        }
        var listed = aggregates.familyListedBy(application).orElse(null);
        if (listed != null) {
            return with(
                    listed.parameters(),
                    arguments,
                    () -> nthOf(listed.body(), arguments.getLast()));
        }
        var family = aggregates.familyOf(application).orElse(null);
        if (family == null) {
            return defaults.valueOf(application.name(), arguments);
        }
        for (int i = 0; i < arguments.size(); i++) {
            valuesByVariable.put(family.parameters().get(i), arguments.get(i));
        }
        long value = evaluateAggregate(family.operator(), family.body());
        tableOf(application.name()).put(arguments, value);
        return value;
    }

    private long evaluateAggregate(Operator operator, Term body) {
        var tuples = tuplesOf(body);
        if (operator == Operator.SUM) {
            return tuples.stream().mapToLong(List::getLast).sum();
        }
        return operator == Operator.SIZE
                ? tuples.size()
                : tuples.stream().mapToLong(List::getFirst).min().orElse(-1);
    }

    private long nthOf(Term body, long rank) {
        var members = tuplesOf(body).stream().mapToLong(List::getLast).sorted().toArray();
        return 0 <= rank && rank < members.length ? members[(int) rank] : -1;
    }

    private void collectTuples(Term body, Set<List<Long>> tuples) {
        if (body.is(Operator.YIELD)) {
            tuples.add(operands(body));
        } else if (body.is(Operator.EXISTS)) {
            anyBindingSatisfies(
                    body,
                    () -> {
                        collectTuples(body.argument(2), tuples);
                        return false;
                    });
        } else if (body.is(Operator.OR)
                || body.arguments().stream()
                        .allMatch(conjunct -> conjunct.yields() || satisfies(conjunct))) {
            body.arguments().stream()
                    .filter(Term::yields)
                    .forEach(argument -> collectTuples(argument, tuples));
        }
    }

    /// Binds the variables of a quantifier to each tuple that its guard allows, until the test
    /// succeeds.
    private boolean anyBindingSatisfies(Term quantifier, BooleanSupplier test) {
        var variables = quantifier.argument(0).arguments();
        var guard = quantifier.argument(1);
        if (guard.is(Operator.BELOW)) {
            for (long index = 0, length = operand(guard, 1); index < length; index++) {
                valuesByVariable.put(variables.getFirst(), index);
                if (test.getAsBoolean()) {
                    return true;
                }
            }
            return false;
        }
        var relation = guard.is(Operator.LESS) ? guard.argument(1) : guard;
        if (relation.argument(0).is(Operator.FUNCTION)
                && !relation.argument(0).sharesVariableWith(quantifier.argument(0))) {
            evaluate(relation.argument(0)); // It may be a call, whose evaluation fills the table.
        }
        var rows = tablesByFunction.getOrDefault(relation.name(), Map.of());
        if (rows.isEmpty()) {
            return false;
        }
        var columns = new int[variables.size()];
        Arrays.setAll(columns, i -> relation.arguments().indexOf(variables.get(i)));
        for (var row : new ArrayList<>(rows.keySet())) {
            for (int i = 0; i < columns.length; i++) {
                valuesByVariable.put(variables.get(i), row.get(columns[i]));
            }
            if (hasOperands(relation, row) && test.getAsBoolean()) {
                return true;
            }
        }
        return false;
    }

    /// Evaluates all operands even after a difference, because one may be a call that is validated.
    private boolean hasOperands(Term application, List<Long> values) {
        boolean areEqual = application.arguments().size() == values.size();
        for (int i = 0; i < application.arguments().size(); i++) {
            long value = operand(application, i);
            areEqual = areEqual && value == values.get(i);
        }
        return areEqual;
    }
}
