package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.stmt.BlockStmt;
import com.github.javaparser.ast.stmt.ExpressionStmt;
import com.github.javaparser.ast.stmt.ReturnStmt;
import com.github.javaparser.ast.stmt.Statement;

import dev.ironwright.protocols.generator.source.Nodes;

import java.util.Optional;

/// Inlines a next-state variable that is used only once, as in `var next = …; return
/// to(next);`.
final class StateVariableInliner {

    private StateVariableInliner() {}

    /// Returns the variable's initializer, if the variable can be inlined at this use.
    static Optional<Expression> inlinedValue(NameExpr use) {
        return SyntaxPatterns.ancestor(use, ReturnStmt.class)
                .filter(returnStatement -> isNextStateOf(returnStatement, use))
                .flatMap(StateVariableInliner::previousStatement)
                .flatMap(StateVariableInliner::variable)
                .filter(variable -> variable.getNameAsString().equals(use.getNameAsString()))
                .filter(variable -> isUsedOnce(use))
                .flatMap(VariableDeclarator::getInitializer);
    }

    /// Returns whether the statement declares a variable that is inlined.
    static boolean isDeclaration(ExpressionStmt statement) {
        return variable(statement).isPresent()
                && nextStatement(statement)
                        .filter(ReturnStmt.class::isInstance)
                        .flatMap(returnStatement -> ((ReturnStmt) returnStatement).getExpression())
                        .flatMap(SyntaxPatterns::parseMove)
                        .map(move -> SyntaxPatterns.stripParentheses(move.next()))
                        .filter(next ->
                                next instanceof NameExpr use && inlinedValue(use).isPresent())
                        .isPresent();
    }

    private static boolean isNextStateOf(ReturnStmt returnStatement, NameExpr use) {
        return returnStatement
                .getExpression()
                .flatMap(SyntaxPatterns::parseMove)
                .filter(move -> Nodes.same(SyntaxPatterns.stripParentheses(move.next()), use))
                .isPresent();
    }

    private static Optional<VariableDeclarator> variable(Statement statement) {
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

    private static boolean isUsedOnce(NameExpr use) {
        return SyntaxPatterns.ancestor(use, MethodDeclaration.class)
                .filter(method ->
                        method.findAll(NameExpr.class, name -> name.equals(use)).size() == 1)
                .isPresent();
    }

    private static Optional<Statement> previousStatement(Statement statement) {
        return neighbour(statement, -1);
    }

    private static Optional<Statement> nextStatement(Statement statement) {
        return neighbour(statement, 1);
    }

    private static Optional<Statement> neighbour(Statement statement, int distance) {
        if (!(statement.getParentNode().orElse(null) instanceof BlockStmt block)) {
            return Optional.empty();
        }
        var statements = block.getStatements();
        for (int i = 0; i < statements.size(); i++) {
            int index = i + distance;
            if (Nodes.same(statements.get(i), statement)
                    && index >= 0
                    && index < statements.size()) {
                return Optional.of(statements.get(index));
            }
        }
        return Optional.empty();
    }
}
