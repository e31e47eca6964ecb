package dev.ironwright.prover.source;

import com.sun.source.tree.AnyPatternTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.BindingPatternTree;
import com.sun.source.tree.DeconstructionPatternTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.InstanceOfTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.PatternTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.UnaryTree;

import dev.ironwright.protocols.model.Records;
import dev.ironwright.prover.library.ModellingMethods;
import dev.ironwright.prover.logic.Term;
import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Failures;
import dev.ironwright.prover.value.Nulls;
import dev.ironwright.prover.value.Rejections;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Marker;

import java.util.function.Function;

import javax.lang.model.element.Element;
import javax.lang.model.type.DeclaredType;

/// Evaluates patterns, and the conditions that declare their variables.
record Patterns(SourceIndex sources, Evaluator evaluator, Expressions expressions) {

    /// The result of a test.
    ///
    /// @param bindings include the pattern variables, each of which is meaningful wherever Java
    ///     has it in scope
    record Match(Term condition, Bindings bindings) {

        /// Evaluates `this && nextTest`.
        Match and(Function<Bindings, Match> nextTest) {
            var nextMatch = Failures.guarded(condition, this, () -> nextTest.apply(bindings));
            return new Match(Terms.and(condition, nextMatch.condition), nextMatch.bindings);
        }

        /// Evaluates `this || nextTest`.
        Match or(Function<Bindings, Match> nextTest) {
            return negated().and(nextBindings -> nextTest.apply(nextBindings).negated()).negated();
        }

        Match negated() {
            return new Match(Terms.not(condition), bindings);
        }
    }

    /// Returns true for a type test, and for a condition that combines one with a pattern.
    static boolean isTypeTest(ExpressionTree expression) {
        return expression instanceof InstanceOfTree || containsPattern(expression);
    }

    private static boolean containsPattern(ExpressionTree expression) {
        return switch (expression.getKind()) {
            case INSTANCE_OF -> ((InstanceOfTree) expression).getPattern() != null;
            case PARENTHESIZED -> containsPattern(((ParenthesizedTree) expression).getExpression());
            case LOGICAL_COMPLEMENT -> containsPattern(((UnaryTree) expression).getExpression());
            case CONDITIONAL_AND, CONDITIONAL_OR ->
                    containsPattern(((BinaryTree) expression).getLeftOperand())
                            || containsPattern(((BinaryTree) expression).getRightOperand());
            default -> false;
        };
    }

    /// Evaluates one of two pieces of code, depending on a condition.
    Value branch(
            ExpressionTree condition,
            Bindings bindings,
            Function<Bindings, Value> ifTrue,
            Function<Bindings, Value> ifFalse) {
        Function<Match, Value> select =
                match ->
                        Choices.branch(
                                match.condition,
                                () -> ifTrue.apply(match.bindings),
                                () -> ifFalse.apply(match.bindings));
        return isTypeTest(condition)
                ? select.apply(test(condition, bindings))
                : Choices.resolve(
                        expressions.evaluate(condition, bindings),
                        it -> select.apply(new Match(it.condition(), bindings)));
    }

    /// Evaluates any boolean expression.
    Match test(ExpressionTree condition, Bindings bindings) {
        if (!isTypeTest(condition) || Waivers.skips(condition)) {
            return new Match(expressions.evaluate(condition, bindings).condition(), bindings);
        }
        return switch (condition) {
            case ParenthesizedTree parentheses -> test(parentheses.getExpression(), bindings);
            case UnaryTree negation -> test(negation.getExpression(), bindings).negated();
            case BinaryTree junction -> {
                var leftMatch = test(junction.getLeftOperand(), bindings);
                Function<Bindings, Match> rightTest =
                        nextBindings -> test(junction.getRightOperand(), nextBindings);
                yield junction.getKind() == Tree.Kind.CONDITIONAL_AND
                        ? leftMatch.and(rightTest)
                        : leftMatch.or(rightTest);
            }
            default ->
                    sources.locatedAt(
                            condition,
                            () ->
                                    Rejections.recover(
                                            () ->
                                                    testInstance(
                                                            (InstanceOfTree) condition, bindings),
                                            () ->
                                                    evaluator
                                                            .substitutes()
                                                            .skipTest(condition, bindings)));
        };
    }

    private Match testInstance(InstanceOfTree test, Bindings bindings) {
        var nullableOperand = expressions.evaluateNullable(test.getExpression(), bindings);
        var operand = Nulls.withoutNull(nullableOperand);
        var isNull =
                NullResults.excludeNull(sources, test.getExpression())
                        ? Nulls.isNull(nullableOperand)
                        : Nulls.test(nullableOperand);
        return new Match(Terms.not(isNull), bindings)
                .and(_ ->
                        test.getPattern() == null
                                ? new Match(
                                        ModellingMethods.isInstance(
                                                operand, expressions.classOf(test.getType())),
                                        bindings)
                                : match(
                                        test.getPattern(),
                                        operand,
                                        staticClassOf(test.getExpression()),
                                        bindings));
    }

    Class<?> staticClassOf(ExpressionTree expression) {
        return sources.typeOf(expression) instanceof DeclaredType
                ? expressions.classOf(expression)
                : Object.class;
    }

    /// Matches a value that is not null.
    ///
    /// @param staticClass a class that the value is known to be an instance of
    Match match(PatternTree pattern, Value value, Class<?> staticClass, Bindings bindings) {
        return switch (pattern) {
            case AnyPatternTree _ -> new Match(Terms.TRUE, bindings);
            case BindingPatternTree typePattern -> {
                var variable = sources.elementOf(typePattern.getVariable());
                // Without preview features, a primitive pattern has the type of its component.
                var patternClass =
                        variable.asType().getKind().isPrimitive()
                                ? staticClass
                                : classOfVariable(variable);
                yield patternClass.isAssignableFrom(staticClass)
                        ? new Match(Terms.TRUE, bindings.with(variable, value))
                        : new Match(
                                ModellingMethods.isInstance(value, patternClass),
                                bindings.with(variable, narrowed(value, patternClass)));
            }
            case DeconstructionPatternTree recordPattern ->
                    matchRecord(recordPattern, value, bindings);
            default -> throw new UnsupportedConstructException("the pattern " + pattern);
        };
    }

    private Class<?> classOfVariable(Element variable) {
        if (variable.asType() instanceof DeclaredType declaredType) {
            return sources.classOf(declaredType.asElement());
        }
        throw new UnsupportedConstructException(
                "a pattern of the type " + variable.asType(), "Name a class or an interface.");
    }

    private Match matchRecord(DeconstructionPatternTree pattern, Value value, Bindings bindings) {
        var recordClass = expressions.classOf(pattern.getDeconstructor());
        var instance = narrowed(value, recordClass);
        var match = new Match(ModellingMethods.isInstance(value, recordClass), bindings);
        for (int i = 0; i < pattern.getNestedPatterns().size(); i++) {
            var component = Records.components(recordClass).get(i);
            var nestedPattern = pattern.getNestedPatterns().get(i);
            match =
                    match.and(nextBindings ->
                            match(
                                    nestedPattern,
                                    evaluator.call(instance, recordClass, component.getName()),
                                    component.getType(),
                                    nextBindings));
        }
        return match;
    }

    private static Value narrowed(Value value, Class<?> type) {
        return Choices.mapAlternatives(
                value,
                alternative ->
                        ModellingMethods.isInstance(alternative, type).isFalse()
                                ? Marker.UNDEFINED
                                : alternative);
    }
}
