package dev.ironwright.prover.source;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.UnaryTree;

import dev.ironwright.protocols.Values;
import dev.ironwright.prover.library.Library;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Nulls;
import dev.ironwright.prover.value.Rejections;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

import javax.lang.model.element.ExecutableElement;

/// Executes the calls that change a local collection, as assignments to its variable.
record Mutations(SourceIndex sources, Evaluator evaluator, Expressions expressions) {

    /// The variables after a call, and its result, which is evaluated only if the code uses it.
    record Effect(Bindings bindings, Supplier<Value> result) {}

    Effect apply(MethodInvocationTree call, Bindings bindings) {
        if (sources.elementOf(call).getSimpleName().contentEquals("compute")
                && !(call.getArguments().getLast() instanceof LambdaExpressionTree)) {
            // Other code could store the null that stands for an absent key.
            throw new UnsupportedConstructException(
                    "compute with anything but a lambda", "Write compute(key, (k, old) -> …).");
        }
        return apply(
                call,
                ((MemberSelectTree) call.getMethodSelect()).getExpression(),
                Values.map(call.getArguments(), it -> expressions.evaluate(it, bindings)),
                bindings);
    }

    /// Calls a reference such as `list::add`.
    Effect apply(MemberReferenceTree reference, List<Value> arguments, Bindings bindings) {
        return apply(reference, reference.getQualifierExpression(), arguments, bindings);
    }

    private Effect apply(
            ExpressionTree change,
            ExpressionTree receiver,
            List<Value> arguments,
            Bindings bindings) {
        var variable =
                sources.findElement(receiver).filter(_ -> receiver instanceof IdentifierTree);
        var collection = variable.flatMap(bindings::find);
        if (collection.isEmpty()
                || !new Aliases(sources).areAbsentDuring(variable.orElseThrow(), change)) {
            throw new UnsupportedConstructException(
                    "a change to a collection that may have an alias",
                    "Use plus, minus, append, replace, filter, put or restrict from Values.");
        }
        var method = (ExecutableElement) sources.elementOf(change);
        var call = evaluator.libraryCall(method, arguments);
        var before = collection.get();
        if (isRemovalByIndex(method)) {
            var index = call.arguments().getFirst().term();
            return new Effect(
                    bindings.with(variable.orElseThrow(), Library.removeAt(before, index)),
                    () -> before.elements().get(index));
        }
        return new Effect(
                bindings.with(variable.orElseThrow(), Library.mutate(before, call)),
                () -> Library.resultOfMutation(before, call));
    }

    /// Only the parameter's type distinguishes the two `remove` methods of a list of integers.
    private static boolean isRemovalByIndex(ExecutableElement method) {
        return method.getSimpleName().contentEquals("remove")
                && method.getParameters().size() == 1
                && method.getParameters().getFirst().asType().getKind().isPrimitive();
    }

    /// Returns true for a condition that [#branch] must evaluate, because it changes a collection.
    boolean occurIn(ExpressionTree condition) {
        return switch (condition.getKind()) {
            case PARENTHESIZED -> occurIn(((ParenthesizedTree) condition).getExpression());
            case LOGICAL_COMPLEMENT -> occurIn(((UnaryTree) condition).getExpression());
            case CONDITIONAL_AND, CONDITIONAL_OR ->
                    occurIn(((BinaryTree) condition).getLeftOperand())
                            || occurIn(((BinaryTree) condition).getRightOperand());
            default -> callTestedBy(condition).isPresent();
        };
    }

    /// Returns the changing call that is a condition, or that the condition compares with null.
    private Optional<MethodInvocationTree> callTestedBy(ExpressionTree condition) {
        var tested =
                condition instanceof BinaryTree comparison
                                && comparison.getRightOperand().getKind() == Tree.Kind.NULL_LITERAL
                        ? comparison.getLeftOperand()
                        : condition;
        return tested instanceof MethodInvocationTree call
                        && new Updates(sources).isMutatingCall(call)
                ? Optional.of(call)
                : Optional.empty();
    }

    /// Like [Patterns#branch], for a condition that may change collections. Each outcome of an
    /// operand continues separately, because `&&` and `||` may skip a change.
    Value branch(
            ExpressionTree condition,
            Bindings bindings,
            Function<Bindings, Value> ifTrue,
            Function<Bindings, Value> ifFalse) {
        if (!occurIn(condition)) {
            return expressions.patterns().branch(condition, bindings, ifTrue, ifFalse);
        }
        return switch (condition) {
            case ParenthesizedTree it -> branch(it.getExpression(), bindings, ifTrue, ifFalse);
            case UnaryTree negation -> branch(negation.getExpression(), bindings, ifFalse, ifTrue);
            case BinaryTree junction when callTestedBy(condition).isEmpty() -> {
                Function<Bindings, Value> rest =
                        it -> branch(junction.getRightOperand(), it, ifTrue, ifFalse);
                yield junction.getKind() == Tree.Kind.CONDITIONAL_AND
                        ? branch(junction.getLeftOperand(), bindings, rest, ifFalse)
                        : branch(junction.getLeftOperand(), bindings, ifTrue, rest);
            }
            default -> {
                var match = sources.locatedAt(condition, () -> testOrSkip(condition, bindings));
                yield Choices.branch(
                        match.condition(),
                        () -> ifTrue.apply(match.bindings()),
                        () -> ifFalse.apply(match.bindings()));
            }
        };
    }

    private Patterns.Match testOrSkip(ExpressionTree condition, Bindings bindings) {
        return Rejections.recover(
                () -> test(condition, bindings),
                () -> evaluator.substitutes().skipTest(condition, bindings));
    }

    private Patterns.Match test(ExpressionTree condition, Bindings bindings) {
        var effect = apply(callTestedBy(condition).orElseThrow(), bindings);
        var result = effect.result.get();
        var holds =
                switch (condition.getKind()) {
                    case EQUAL_TO -> Nulls.isNull(result);
                    case NOT_EQUAL_TO -> Terms.not(Nulls.isNull(result));
                    default -> Nulls.requireNonNull(result).condition();
                };
        return new Patterns.Match(holds, effect.bindings);
    }
}
