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

    /// What such a variable stands for.
    static Optional<Expression> value(NameExpr use) {
        return SyntaxPatterns.around(use, ReturnStmt.class)
                .filter(out -> isPassedBy(out, use))
                .flatMap(StateVariableInliner::before)
                .flatMap(StateVariableInliner::variable)
                .filter(variable -> variable.getNameAsString().equals(use.getNameAsString()))
                .filter(variable -> isSpokenOfOnce(use))
                .flatMap(VariableDeclarator::getInitializer);
    }

    /// True for the declaration of such a variable.
    static boolean isDeclaration(ExpressionStmt statement) {
        return variable(statement).isPresent()
                && after(statement)
                        .filter(ReturnStmt.class::isInstance)
                        .flatMap(out -> ((ReturnStmt) out).getExpression())
                        .flatMap(SyntaxPatterns::move)
                        .map(move -> SyntaxPatterns.bare(move.next()))
                        .filter(next -> next instanceof NameExpr use && value(use).isPresent())
                        .isPresent();
    }

    private static boolean isPassedBy(ReturnStmt out, NameExpr use) {
        return out.getExpression()
                .flatMap(SyntaxPatterns::move)
                .filter(move -> Nodes.same(SyntaxPatterns.bare(move.next()), use))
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

    private static boolean isSpokenOfOnce(NameExpr use) {
        return SyntaxPatterns.around(use, MethodDeclaration.class)
                .filter(method ->
                        method.findAll(NameExpr.class, name -> name.equals(use)).size() == 1)
                .isPresent();
    }

    private static Optional<Statement> before(Statement statement) {
        return neighbour(statement, -1);
    }

    private static Optional<Statement> after(Statement statement) {
        return neighbour(statement, 1);
    }

    private static Optional<Statement> neighbour(Statement statement, int distance) {
        if (!(statement.getParentNode().orElse(null) instanceof BlockStmt block)) {
            return Optional.empty();
        }
        var all = block.getStatements();
        for (int i = 0; i < all.size(); i++) {
            int place = i + distance;
            if (Nodes.same(all.get(i), statement) && place >= 0 && place < all.size()) {
                return Optional.of(all.get(place));
            }
        }
        return Optional.empty();
    }
}
