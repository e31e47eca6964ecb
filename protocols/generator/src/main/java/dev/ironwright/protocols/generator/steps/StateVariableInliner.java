package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.stmt.BlockStmt;
import com.github.javaparser.ast.stmt.ExpressionStmt;
import com.github.javaparser.ast.stmt.ReturnStmt;
import com.github.javaparser.ast.stmt.Statement;

import dev.ironwright.protocols.generator.source.Nodes;
import dev.ironwright.protocols.generator.source.Symbols;

import java.util.Optional;

/// Inlines a next-state variable that is used only once, as in `var next = …; return
/// to(next);`.
final class StateVariableInliner {

    private StateVariableInliner() {}

    /// Returns the variable's initializer, if the variable can be inlined at this use.
    static Optional<Expression> inlinedValue(NameExpr variableUse) {
        return SyntaxPatterns.findAncestor(variableUse, ReturnStmt.class)
                .filter(returnStatement -> isNextStateOf(returnStatement, variableUse))
                .flatMap(StateVariableInliner::previousStatement)
                .flatMap(StateVariableInliner::declaredVariable)
                .filter(variable -> Symbols.is(variable, Symbols.of(variableUse)))
                .filter(variable -> isUsedOnce(variableUse))
                .flatMap(VariableDeclarator::getInitializer);
    }

    /// Returns whether the statement declares a variable that is inlined.
    static boolean isInlinedDeclaration(ExpressionStmt statement) {
        return declaredVariable(statement).isPresent()
                && nextStatement(statement)
                        .filter(ReturnStmt.class::isInstance)
                        .flatMap(returnStatement -> ((ReturnStmt) returnStatement).getExpression())
                        .flatMap(SyntaxPatterns::parseMove)
                        .map(move -> SyntaxPatterns.stripParentheses(move.nextState()))
                        .filter(nextState ->
                                nextState instanceof NameExpr variableUse
                                        && inlinedValue(variableUse).isPresent())
                        .isPresent();
    }

    private static boolean isNextStateOf(ReturnStmt returnStatement, NameExpr variableUse) {
        return returnStatement
                .getExpression()
                .flatMap(SyntaxPatterns::parseMove)
                .filter(move ->
                        Nodes.same(SyntaxPatterns.stripParentheses(move.nextState()), variableUse))
                .isPresent();
    }

    static Optional<VariableDeclarator> declaredVariable(Statement statement) {
        return statement instanceof ExpressionStmt expression
                        && expression.getExpression().isVariableDeclarationExpr()
                        && expression
                                        .getExpression()
                                        .asVariableDeclarationExpr()
                                        .getVariables()
                                        .size()
                                == 1
                ? Optional.of(expression.getExpression().asVariableDeclarationExpr().getVariable(0))
                : Optional.empty();
    }

    private static boolean isUsedOnce(NameExpr variableUse) {
        return Symbols.of(variableUse)
                .filter(variable -> variable.references().size() == 1)
                .isPresent();
    }

    private static Optional<Statement> previousStatement(Statement statement) {
        return siblingStatement(statement, -1);
    }

    private static Optional<Statement> nextStatement(Statement statement) {
        return siblingStatement(statement, 1);
    }

    private static Optional<Statement> siblingStatement(Statement statement, int offset) {
        if (!(statement.getParentNode().orElse(null) instanceof BlockStmt block)) {
            return Optional.empty();
        }
        var statements = block.getStatements();
        for (int i = 0; i < statements.size(); i++) {
            int siblingIndex = i + offset;
            if (Nodes.same(statements.get(i), statement)
                    && siblingIndex >= 0
                    && siblingIndex < statements.size()) {
                return Optional.of(statements.get(siblingIndex));
            }
        }
        return Optional.empty();
    }
}
