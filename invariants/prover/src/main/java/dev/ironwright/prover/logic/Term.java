package dev.ironwright.prover.logic;

import com.google.common.collect.Iterables;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// An immutable formula or integer expression. [Terms] creates and simplifies them.
public final class Term {
    private static final AtomicLong NEXT_VARIABLE_ID = new AtomicLong();

    private final Operator operator;
    private final String name;

    /// The value of a number, or the id of a variable.
    private final long number;

    private final boolean isBoolean;
    private final List<Term> arguments;
    private final boolean isSimplified;
    private final boolean yields;
    private final int hash;
    private final long size;

    /// Computed on demand, because most terms are path conditions that are discarded unread.
    private volatile @Nullable VariableIds freeVariableIds;

    private Term(
            Operator operator, String name, long number, boolean isBoolean, List<Term> arguments) {
        this(operator, name, number, isBoolean, arguments, true);
    }

    private Term(
            Operator operator,
            String name,
            long number,
            boolean isBoolean,
            List<Term> arguments,
            boolean isSimplified) {
        this.operator = operator;
        this.name = name;
        this.number = number;
        this.isBoolean = isBoolean;
        this.arguments = List.copyOf(arguments);
        this.isSimplified = isSimplified;
        long count = 1;
        int argumentsHash = 1;
        boolean hasYieldingArgument = false;
        for (int i = 0; i < this.arguments.size(); i++) {
            var argument = this.arguments.get(i);
            count += argument.size;
            argumentsHash = 31 * argumentsHash + argument.hash;
            hasYieldingArgument |= argument.yields;
        }
        size = Math.min(count, Integer.MAX_VALUE);
        hash =
                31
                                * (31 * (31 * operator.symbol().hashCode() + name.hashCode())
                                        + Long.hashCode(number))
                        + argumentsHash;
        yields = operator == Operator.YIELD || isBoolean && hasYieldingArgument;
    }

    private VariableIds findFreeVariableIds() {
        if (operator == Operator.VARIABLE) {
            return VariableIds.of(number);
        }
        var ids = VariableIds.NONE;
        for (int i = 0; i < arguments.size(); i++) {
            ids = ids.union(argument(i).variableIds());
        }
        return operator == Operator.EXISTS || operator == Operator.FORALL
                ? ids.minus(argument(0).variableIds())
                : ids;
    }

    /// Applies an operator without simplification.
    static Term apply(Operator operator, boolean isBoolean, List<Term> arguments) {
        return new Term(operator, "", 0, isBoolean, arguments);
    }

    public static Term number(long value) {
        return new Term(Operator.NUMBER, "", value, false, List.of());
    }

    /// Returns a variable that differs from all others. Its id has no effect on solver queries.
    public static Term freshVariable(boolean isBoolean) {
        return new Term(
                Operator.VARIABLE, "", NEXT_VARIABLE_ID.getAndIncrement(), isBoolean, List.of());
    }

    /// Applies the uninterpreted function with this name.
    public static Term function(String name, boolean isBoolean, List<Term> arguments) {
        return new Term(Operator.FUNCTION, name, 0, isBoolean, arguments);
    }

    /// Replaces the arguments without simplification.
    Term withArguments(List<Term> newArguments) {
        return new Term(operator, name, number, isBoolean, newArguments, is(Operator.FUNCTION));
    }

    /// Returns false if [Terms] might create another term from this operator and these arguments.
    boolean isSimplified() {
        return isSimplified;
    }

    /// Returns the number of subterms, with repetitions.
    public long size() {
        return size;
    }

    public Operator operator() {
        return operator;
    }

    public boolean is(Operator expectedOperator) {
        return operator == expectedOperator;
    }

    public boolean isTrue() {
        return is(Operator.TRUE);
    }

    public boolean isFalse() {
        return is(Operator.FALSE);
    }

    public boolean isNumber() {
        return is(Operator.NUMBER);
    }

    public boolean isLiteral() {
        return isNumber() || isTrue() || isFalse();
    }

    public boolean isBoolean() {
        return isBoolean;
    }

    /// Returns the name of an uninterpreted function.
    public String name() {
        return name;
    }

    /// Returns the value of a number, or the id of a variable.
    public long value() {
        assert isNumber() || is(Operator.VARIABLE) : this;
        return number;
    }

    public List<Term> arguments() {
        return arguments;
    }

    public Term argument(int index) {
        return arguments.get(index);
    }

    public List<Term> conjuncts() {
        return is(Operator.AND) ? arguments : List.of(this);
    }

    /// Returns true for a part of an aggregate's body that produces tuples.
    public boolean yields() {
        return yields;
    }

    public Set<Long> freeVariableIds() {
        return variableIds();
    }

    /// Returns true if the terms have a free variable in common.
    boolean sharesVariableWith(Term other) {
        return variableIds().commonCount(other.variableIds()) > 0;
    }

    private VariableIds variableIds() {
        var ids = freeVariableIds;
        if (ids == null) {
            ids = findFreeVariableIds();
            freeVariableIds = ids;
        }
        return ids;
    }

    /// Returns true if the term has no free variables.
    public boolean isClosed() {
        return freeVariableIds().isEmpty();
    }

    /// Returns true if the term has no other free variables.
    public boolean dependsOnlyOn(List<Term> variables) {
        return variables.stream().map(Term::value).toList().containsAll(freeVariableIds());
    }

    /// Visits this term and all its subterms, in pre-order.
    public void forEachSubterm(Consumer<Term> visitor) {
        visitor.accept(this);
        arguments.forEach(argument -> argument.forEachSubterm(visitor));
    }

    /// Returns true if this term or one of its subterms satisfies the condition.
    public boolean anySubterm(Predicate<Term> condition) {
        return condition.test(this)
                || Iterables.any(arguments, argument -> argument.anySubterm(condition));
    }

    /// Returns true if the terms differ at most in the names of their bound variables.
    public boolean isRenamingOf(Term other) {
        return freeVariableIds().equals(other.freeVariableIds())
                && isRenamingOf(other, new HashMap<>());
    }

    private boolean isRenamingOf(Term other, Map<Long, Long> renaming) {
        if (operator != other.operator
                || isBoolean != other.isBoolean
                || !name.equals(other.name)
                || arguments.size() != other.arguments.size()) {
            return false;
        }
        for (int i = 0; i < arguments.size(); i++) {
            if (operator == Operator.VARIABLES) {
                renaming.put(argument(i).number, other.argument(i).number);
            }
            if (!argument(i).isRenamingOf(other.argument(i), renaming)) {
                return false;
            }
        }
        return (operator == Operator.VARIABLE ? renaming.getOrDefault(number, number) : number)
                == other.number;
    }

    @Override
    public int hashCode() {
        return hash;
    }

    @Override
    public boolean equals(@Nullable Object object) {
        return this == object
                || object instanceof Term term
                        && hash == term.hash
                        && operator == term.operator
                        && number == term.number
                        && name.equals(term.name)
                        && arguments.equals(term.arguments);
    }

    @Override
    public String toString() {
        return SmtLib.format(this);
    }
}
