package dev.ironwright.prover.source;

import com.sun.source.tree.CaseTree;
import com.sun.source.tree.DefaultCaseLabelTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.PatternCaseLabelTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.SwitchExpressionTree;
import com.sun.source.tree.SwitchTree;
import com.sun.source.tree.Tree;

import dev.ironwright.prover.logic.Terms;
import dev.ironwright.prover.source.Patterns.Match;
import dev.ironwright.prover.value.Choices;
import dev.ironwright.prover.value.Equality;
import dev.ironwright.prover.value.UnsupportedConstructException;
import dev.ironwright.prover.value.Value;
import dev.ironwright.prover.value.Value.Marker;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/// Evaluates switch expressions and executes switch statements.
record Switches(SourceIndex sources, Expressions expressions, Statements statements) {

    /// Evaluates the code of the case at an index. The index -1 means that no case applies.
    @FunctionalInterface
    private interface CaseBodies {
        Value enter(int caseIndex, Bindings bindings);
    }

    Value evaluate(SwitchExpressionTree choice, Bindings bindings) {
        var outerBindings = bindings.without(variable -> sources.isDeclaredIn(choice, variable));
        Function<Bindings, Value> checkBeforeYield =
                finalBindings -> {
                    if (!outerBindings.areUnchangedIn(finalBindings)) {
                        throw new UnsupportedConstructException(
                                "a switch expression that changes a variable",
                                "Use a switch statement.");
                    }
                    return Marker.UNDEFINED;
                };
        return select(
                choice.getExpression(),
                choice.getCases(),
                outerBindings.withJump(choice, Tree.Kind.YIELD, checkBeforeYield),
                true,
                (caseIndex, caseBindings) ->
                        caseIndex >= 0
                                        && choice.getCases().get(caseIndex).getBody()
                                                instanceof ExpressionTree body
                                ? expressions.evaluate(body, caseBindings)
                                : executeCase(
                                        choice.getCases(),
                                        caseIndex,
                                        caseBindings,
                                        _ -> Marker.UNDEFINED));
    }

    Value execute(SwitchTree choice, Bindings bindings, Function<Bindings, Value> continuation) {
        return select(
                choice.getExpression(),
                choice.getCases(),
                bindings.withJump(choice, Tree.Kind.BREAK, continuation),
                false,
                (caseIndex, caseBindings) ->
                        executeCase(choice.getCases(), caseIndex, caseBindings, continuation));
    }

    /// Executes a case, which falls through to the next one unless it has an arrow.
    private Value executeCase(
            List<? extends CaseTree> cases,
            int caseIndex,
            Bindings bindings,
            Function<Bindings, Value> continuation) {
        if (caseIndex < 0 || caseIndex == cases.size()) {
            return continuation.apply(bindings);
        }
        var enteredCase = cases.get(caseIndex);
        return enteredCase.getCaseKind() == CaseTree.CaseKind.RULE
                ? statements.execute((StatementTree) enteredCase.getBody(), bindings, continuation)
                : statements.executeAll(
                        enteredCase.getStatements(),
                        bindings,
                        nextBindings ->
                                executeCase(cases, caseIndex + 1, nextBindings, continuation));
    }

    /// Enters the first case that matches, or else the default case, wherever it is.
    ///
    /// @param isExhaustive whether some case applies, so that a last constant needs no test
    private Value select(
            ExpressionTree selector,
            List<? extends CaseTree> cases,
            Bindings bindings,
            boolean isExhaustive,
            CaseBodies bodies) {
        var selectorValue = expressions.evaluate(selector, bindings);
        int fallbackIndex = fallbackIndexOf(cases, isExhaustive);
        Supplier<Value> remainingCases = () -> bodies.enter(fallbackIndex, bindings);
        for (int i = cases.size() - 1; i >= 0; i--) {
            int caseIndex = i;
            var laterCases = remainingCases;
            if (caseIndex != fallbackIndex) {
                remainingCases =
                        () -> {
                            var match =
                                    match(cases.get(caseIndex), selector, selectorValue, bindings);
                            return Choices.branch(
                                    match.condition(),
                                    () -> bodies.enter(caseIndex, match.bindings()),
                                    laterCases);
                        };
            }
        }
        return remainingCases.get();
    }

    private static int fallbackIndexOf(List<? extends CaseTree> cases, boolean isExhaustive) {
        int defaultIndex = -1;
        for (int i = 0; i < cases.size(); i++) {
            if (cases.get(i).getExpressions().stream()
                    .anyMatch(label -> label.getKind() == Tree.Kind.NULL_LITERAL)) {
                throw new UnsupportedConstructException(
                        "case null",
                        "Test for null before the switch, or let opaque code return an Optional.");
            }
            if (cases.get(i).getLabels().stream()
                    .anyMatch(DefaultCaseLabelTree.class::isInstance)) {
                defaultIndex = i;
            }
        }
        return defaultIndex < 0 && isExhaustive && !cases.getLast().getExpressions().isEmpty()
                ? cases.size() - 1
                : defaultIndex;
    }

    private Match match(
            CaseTree candidate, ExpressionTree selector, Value selectorValue, Bindings bindings) {
        var patterns = expressions.patterns();
        var match =
                new Match(
                        Terms.or(
                                candidate.getExpressions().stream()
                                        .map(label ->
                                                Equality.of(
                                                        selectorValue,
                                                        expressions.evaluate(label, bindings)))
                                        .toList()),
                        bindings);
        for (var label : candidate.getLabels()) {
            if (label instanceof PatternCaseLabelTree patternLabel) {
                match =
                        match.or(_ ->
                                patterns.match(
                                        patternLabel.getPattern(),
                                        selectorValue,
                                        patterns.staticClassOf(selector),
                                        bindings));
            }
        }
        return candidate.getGuard() == null
                ? match
                : match.and(caseBindings -> patterns.test(candidate.getGuard(), caseBindings));
    }
}
