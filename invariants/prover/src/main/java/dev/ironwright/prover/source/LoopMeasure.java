package dev.ironwright.prover.source;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.UnaryTree;

import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.SymbolicMap;
import dev.ironwright.prover.value.UnsupportedConstructException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import javax.lang.model.element.Element;

/// The termination measure of a loop: for each test in its condition, the distance to its limit.
///
/// The distances are compared lexicographically. That order is well-founded for any choice of
/// them, so a poor choice can only fail a proof.
final class LoopMeasure {
    private final SourceIndex sources;
    private final Expressions expressions;
    private final List<Element> changed;
    private final List<Function<Bindings, Term>> distances = new ArrayList<>();

    LoopMeasure(Evaluator evaluator, Tree loop, @Nullable ExpressionTree condition) {
        sources = evaluator.sources();
        expressions = evaluator.expressions();
        changed = new Updates(sources).variablesChangedIn(loop);
        if (condition != null) {
            addTests(condition, false);
        }
        if (distances.isEmpty()) {
            throw new UnsupportedConstructException(
                    "a loop whose condition does not show that it ends",
                    "Add a limit that each iteration approaches, such as i < n, i != n or"
                            + " !list.isEmpty().");
        }
    }

    Term falls(Bindings before, Bindings after) {
        var falls = Terms.FALSE;
        for (var distance : distances.reversed()) {
            var old = valueOf(distance, before);
            var next = valueOf(distance, after);
            falls =
                    Terms.or(
                            Terms.and(Terms.atMost(Terms.ZERO, old), Terms.less(next, old)),
                            Terms.and(Terms.equal(next, old), falls));
        }
        return falls;
    }

    /// Java may skip a test that would throw. The variables must determine its distance even then.
    private static Term valueOf(Function<Bindings, Term> distance, Bindings now) {
        var attempt = Failures.attemptInAnyMode(() -> distance.apply(now));
        return Terms.conditional(attempt.failure(), Terms.ZERO, attempt.result());
    }

    private void addTests(ExpressionTree test, boolean isNegated) {
        if (changed.stream().allMatch(it -> sources.usesIn(test, it).isEmpty())) {
            return;
        }
        switch (test) {
            case ParenthesizedTree it -> addTests(it.getExpression(), isNegated);
            case UnaryTree not -> addTests(not.getExpression(), !isNegated);
            case BinaryTree it
                    when JavaTypes.isInteger(sources.typeOf(it.getLeftOperand()))
                            && JavaTypes.isInteger(sources.typeOf(it.getRightOperand())) ->
                    addComparison(it, isNegated);
            case BinaryTree it
                    when it.getKind() == Tree.Kind.CONDITIONAL_AND
                            || it.getKind() == Tree.Kind.CONDITIONAL_OR -> {
                addTests(it.getLeftOperand(), isNegated);
                addTests(it.getRightOperand(), isNegated);
            }
            case MethodInvocationTree call
                    when isNegated
                            && call.getMethodSelect() instanceof MemberSelectTree method
                            && method.getIdentifier().contentEquals("isEmpty") ->
                    addSize(method.getExpression());
            default -> {}
        }
    }

    private void addComparison(BinaryTree test, boolean isNegated) {
        Function<Bindings, Term> left =
                now -> expressions.evaluate(test.getLeftOperand(), now).term();
        Function<Bindings, Term> right =
                now -> expressions.evaluate(test.getRightOperand(), now).term();
        Function<Bindings, Term> upwards = now -> Terms.minus(right.apply(now), left.apply(now));
        Function<Bindings, Term> downwards = now -> Terms.minus(left.apply(now), right.apply(now));
        switch (test.getKind()) {
            case LESS_THAN, LESS_THAN_EQUAL -> distances.add(isNegated ? downwards : upwards);
            case GREATER_THAN, GREATER_THAN_EQUAL -> distances.add(isNegated ? upwards : downwards);
            default -> {
                if (isNegated == (test.getKind() == Tree.Kind.EQUAL_TO)) {
                    distances.add(upwards.andThen(LoopMeasure::absolute));
                }
            }
        }
    }

    private static Term absolute(Term number) {
        return Terms.conditional(
                Terms.less(number, Terms.ZERO), Terms.minus(Terms.ZERO, number), number);
    }

    private void addSize(ExpressionTree container) {
        var type = sources.erasureOf(sources.typeOf(container));
        if (Collection.class.isAssignableFrom(type)) {
            distances.add(now -> expressions.evaluate(container, now).elements().size());
        } else if (Map.class.isAssignableFrom(type)) {
            distances.add(
                    now -> SymbolicMap.of(expressions.evaluate(container, now)).keys().size());
        }
    }
}
