package dev.ironwright.prover.source;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.BreakTree;
import com.sun.source.tree.ContinueTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.tree.WhileLoopTree;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.library.Extremes;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.SymbolicCollection;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

import javax.lang.model.element.Element;

/// Executes a `while` loop that moves one counter by one, as a counted loop up to the first value
/// for which its condition is false.
record WhileLoops(SourceIndex sources, Expressions expressions, Loops loops) {

    /// The counter, and the direction in which the last statement of the body moves it.
    private record Counter(Element variable, boolean isAscending) {
        Term next(Term value) {
            return Terms.plus(value, Term.number(isAscending ? 1 : -1));
        }

        /// Returns the values from `start` to `end`, exclusive, in ascending order.
        SymbolicCollection values(Term start, Term end) {
            var range =
                    isAscending
                            ? SymbolicCollection.range(start, end)
                            : SymbolicCollection.range(
                                    Terms.plus(end, Terms.ONE), Terms.plus(start, Terms.ONE));
            return range.map(it -> JavaTypes.convert(it, variable.asType()));
        }

        Bindings bind(Bindings bindings, Term value) {
            return bindings.with(variable, JavaTypes.convert(Value.of(value), variable.asType()));
        }
    }

    Value execute(WhileLoopTree tree, Bindings bindings, Function<Bindings, Value> continuation) {
        var counter = counterOf(tree);
        var start = bindings.find(counter.variable).orElseThrow(WhileLoops::unsupported).term();
        var condition = withoutParentheses(tree.getCondition());
        var firstTest = firstConjunctOf(condition);
        var stated = statedLimit(firstTest, counter, bindings);
        var limit =
                stated.or(() -> endOfList(firstTest, counter, bindings))
                        .orElseThrow(WhileLoops::unsupported);
        var isPastLimit = counter.isAscending ? Terms.less(limit, start) : Terms.less(start, limit);
        var furthest = Terms.conditional(isPastLimit, start, limit);
        UnaryOperator<Value> test =
                it -> expressions.evaluate(condition, counter.bind(bindings, it.term()));

        boolean onlyCounts = stated.isPresent() && firstTest.equals(condition);
        var exits =
                counter.values(start, limit).filter(it -> Terms.not(test.apply(it).condition()));
        var end =
                onlyCounts
                        ? furthest
                        : Failures.ignored(() ->
                                Terms.conditional(
                                        exits.isEmpty(),
                                        furthest,
                                        Extremes.of(exits, !counter.isAscending).term()));
        var values = counter.values(start, onlyCounts ? limit : end);
        // Java evaluates the condition for these values, and it may throw.
        Failures.possiblySkipped(() -> values.plus(Value.of(end)).map(test).evaluated());

        var order = counter.isAscending ? Loop.Order.ASCENDING : Loop.Order.DESCENDING;
        var loop = new Loop(tree, tree.getStatement(), counter.variable, values, order);
        return loops.execute(loop, bindings, it -> continuation.apply(counter.bind(it, end)));
    }

    private Counter counterOf(WhileLoopTree loop) {
        var body = loop.getStatement();
        var last =
                body instanceof BlockTree block && !block.getStatements().isEmpty()
                        ? block.getStatements().getLast()
                        : body;
        if (!(last instanceof ExpressionStatementTree statement)) {
            throw unsupported();
        }
        var updates = new Updates(sources);
        var step =
                updates.of(statement.getExpression())
                        .filter(it ->
                                it.hasUnitOperand() && JavaTypes.isInteger(it.variable().asType()))
                        .filter(it ->
                                it.operation() == Updates.Operation.ADD
                                        || it.operation() == Updates.Operation.SUBTRACT)
                        .orElseThrow(WhileLoops::unsupported);
        var affectingCondition =
                Values.filter(updates.allIn(body), it -> uses(loop.getCondition(), it.variable()));
        boolean jumps =
                SourceIndex.subtreesOf(body).stream()
                        .anyMatch(it ->
                                (it instanceof BreakTree || it instanceof ContinueTree)
                                        && sources.jumpTargetOf(it).equals(loop));
        if (jumps || !affectingCondition.equals(List.of(step))) {
            throw unsupported();
        }
        return new Counter(step.variable(), step.operation() == Updates.Operation.ADD);
    }

    /// Returns the first value that a test such as `i < limit` excludes.
    private Optional<Term> statedLimit(ExpressionTree test, Counter counter, Bindings bindings) {
        var strict = counter.isAscending ? Tree.Kind.LESS_THAN : Tree.Kind.GREATER_THAN;
        var weak = counter.isAscending ? Tree.Kind.LESS_THAN_EQUAL : Tree.Kind.GREATER_THAN_EQUAL;
        if (!(test instanceof BinaryTree comparison)
                || (test.getKind() != strict && test.getKind() != weak)
                || uses(comparison.getRightOperand(), counter.variable)) {
            return Optional.empty();
        }
        return offsetOf(comparison.getLeftOperand(), counter)
                .map(it ->
                        Terms.minus(
                                expressions.evaluate(comparison.getRightOperand(), bindings).term(),
                                it))
                .map(it -> test.getKind() == strict ? it : counter.next(it));
    }

    /// Returns the value at which a test that starts with `list.get(i)` throws.
    private Optional<Term> endOfList(ExpressionTree test, Counter counter, Bindings bindings) {
        return switch (withoutParentheses(test)) {
            case MethodInvocationTree call
                    when call.getMethodSelect() instanceof MemberSelectTree select
                            && select.getIdentifier().contentEquals("get")
                            && List.class.isAssignableFrom(
                                    sources.erasureOf(sources.typeOf(select.getExpression())))
                            && !uses(select.getExpression(), counter.variable) -> {
                var list = expressions.evaluate(select.getExpression(), bindings).elements();
                var invalidIndex = counter.isAscending ? list.size() : Term.number(-1);
                yield offsetOf(call.getArguments().getFirst(), counter)
                        .map(it -> Terms.minus(invalidIndex, it));
            }
            case MethodInvocationTree it -> endOfList(it.getMethodSelect(), counter, bindings);
            case MemberSelectTree it -> endOfList(it.getExpression(), counter, bindings);
            case UnaryTree it -> endOfList(it.getExpression(), counter, bindings);
            case BinaryTree it -> endOfList(it.getLeftOperand(), counter, bindings);
            default -> Optional.empty();
        };
    }

    /// Returns the constant in `i`, `i + 1` or `i - 1`.
    private Optional<Term> offsetOf(ExpressionTree index, Counter counter) {
        if (index instanceof BinaryTree sum
                && (sum.getKind() == Tree.Kind.PLUS || sum.getKind() == Tree.Kind.MINUS)
                && sum.getRightOperand() instanceof LiteralTree literal
                && literal.getValue() instanceof Integer number) {
            var offset = Term.number(sum.getKind() == Tree.Kind.PLUS ? number : -(long) number);
            return offsetOf(sum.getLeftOperand(), counter).map(it -> Terms.plus(it, offset));
        }
        return Optional.of(Terms.ZERO)
                .filter(_ -> index instanceof IdentifierTree && uses(index, counter.variable));
    }

    private boolean uses(Tree tree, Element variable) {
        return !sources.usesIn(tree, variable).isEmpty();
    }

    private static ExpressionTree firstConjunctOf(ExpressionTree condition) {
        return condition instanceof BinaryTree and && and.getKind() == Tree.Kind.CONDITIONAL_AND
                ? firstConjunctOf(withoutParentheses(and.getLeftOperand()))
                : condition;
    }

    private static ExpressionTree withoutParentheses(ExpressionTree tree) {
        return tree instanceof ParenthesizedTree it ? withoutParentheses(it.getExpression()) : tree;
    }

    private static UnsupportedConstructException unsupported() {
        return new UnsupportedConstructException(
                "a while loop that does not count by one up to a limit",
                InvariantLoop.REMEDY
                        + " Or write while (i < limit && …) { …; i++; } without break or"
                        + " continue.");
    }
}
