package dev.ironwright.prover.logic;

/// The kinds of [Term].
public enum Operator {
    TRUE("true"),
    FALSE("false"),
    NUMBER(""),
    VARIABLE("?"),
    /// An application of an uninterpreted function, or a constant if it has no arguments.
    FUNCTION("$"),
    AND("and"),
    OR("or"),
    NOT("not"),
    /// A conditional integer. Conditional booleans are expanded to `and` and `or`.
    CONDITIONAL("ite"),
    EQUAL("="),
    LESS("<"),
    /// `(below x n)` means `0 <= x < n`.
    BELOW("below"),
    PLUS("+"),
    MINUS("-"),
    TIMES("*"),
    /// Division by a positive constant, rounded down.
    FLOOR_DIV("div"),
    /// The non-negative remainder of division by a positive constant.
    FLOOR_MOD("mod"),
    /// The variables that a quantifier binds.
    VARIABLES("variables"),
    /// `(exists variables guard body)`. The guard is a range or a stored relation, and lists the
    /// values of the variables.
    EXISTS("exists"),
    /// `(forall variables pattern body)`, which occurs only in axioms.
    FORALL("forall"),
    /// The terms that trigger the instantiation of an axiom.
    PATTERN("pattern"),
    /// `(size body)` is the number of distinct tuples that the body yields.
    SIZE("size"),
    /// `(least body)` is the least integer that the body yields, or -1 if it yields none.
    LEAST("least"),
    /// `(sum body)` adds up the last values of the distinct tuples that the body yields.
    SUM("sum"),
    /// `(nth body rank)` is the integer that exceeds exactly `rank` others, or -1 if there is none.
    /// The integers are the last values of the body's tuples, which must agree in all other values.
    NTH("nth"),
    /// Contributes its arguments, as a tuple, to the enclosing aggregate.
    YIELD("yield");

    private final String symbol;

    Operator(String symbol) {
        this.symbol = symbol;
    }

    String symbol() {
        return symbol;
    }
}
