package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.TypeDeclaration;
import com.github.javaparser.ast.expr.ConditionalExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.LambdaExpr;
import com.github.javaparser.ast.expr.ObjectCreationExpr;
import com.github.javaparser.ast.expr.SwitchExpr;
import com.github.javaparser.ast.stmt.BlockStmt;
import com.github.javaparser.ast.stmt.ExpressionStmt;
import com.github.javaparser.ast.stmt.IfStmt;
import com.github.javaparser.ast.stmt.ReturnStmt;
import com.github.javaparser.ast.stmt.Statement;
import com.github.javaparser.ast.stmt.SwitchEntry;
import com.github.javaparser.ast.stmt.YieldStmt;

import dev.ironwright.protocols.generator.source.Edits;
import dev.ironwright.protocols.generator.source.Indent;
import dev.ironwright.protocols.generator.source.Nodes;
import dev.ironwright.protocols.generator.source.Text;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Rewrites the return statements of a method body, preserving the rest of its source text.
final class ReturnRewriter implements Edits.Rule {

    private final Rewriter rewriter;
    private final Ending returnConverter;
    private final Text source;

    /// The statements that yield the value of a returned switch expression.
    private final Set<Node> yields = Collections.newSetFromMap(new IdentityHashMap<>());

    private ReturnRewriter(Rewriter rewriter, Ending returnConverter) {
        this.rewriter = rewriter;
        this.returnConverter = returnConverter;
        this.source = rewriter.scope().owner().text();
    }

    /// A strategy for converting a returned expression into statements.
    interface Ending {

        /// Returns statements that apply the result and then exit.
        List<String> statements(Expression result, Exit exit, ReturnRewriter returnRewriter);

        /// Returns a single expression that applies the result, if that is possible.
        default Optional<String> expression(Expression result) {
            return Optional.empty();
        }

        /// Returns whether the declaration is omitted, because the variable is inlined.
        default boolean isInlined(ExpressionStmt variable) {
            return false;
        }

        /// Returns the kind of exit that replaces a `return` statement.
        default Exit exit(boolean last) {
            return Exit.RETURN;
        }
    }

    /// Returns the rewritten body of a method, in braces.
    static String body(MethodDeclaration method, Rewriter rewriter, Ending returnConverter) {
        return body(method.getBody().orElseThrow(), rewriter, returnConverter);
    }

    static String body(BlockStmt body, Rewriter rewriter, Ending returnConverter) {
        var returnRewriter = new ReturnRewriter(rewriter, returnConverter);
        var text = Edits.apply(returnRewriter.source, body, returnRewriter);
        return Indent.stripContinuationLines(
                        text, returnRewriter.source.indent(returnRewriter.source.end(body) - 1))
                .replaceAll("}\\s*\n\\s*else\\b", "} else")
                .replaceAll("->\\s*\n\\s*\\{\n", "-> {\n");
    }

    /// Returns the statements for a body that consists of one expression.
    static List<String> statements(Expression result, Rewriter rewriter, Ending returnConverter) {
        return new ReturnRewriter(rewriter, returnConverter)
                .convertResult(result, returnConverter.exit(true));
    }

    /// Converts a returned expression into statements that apply it and then exit.
    List<String> convertResult(Expression result, Exit exit) {
        var unwrapped = SyntaxPatterns.stripParentheses(result);
        return switch (unwrapped) {
            case ConditionalExpr conditional -> convertConditional(conditional, exit);
            case SwitchExpr switchExpression -> convertSwitch(switchExpression, exit);
            default -> returnConverter.statements(unwrapped, exit, this);
        };
    }

    private List<String> convertConditional(ConditionalExpr conditional, Exit exit) {
        var lines = new ArrayList<String>();
        var condition = "if (" + rewriter.text(conditional.getCondition()) + ") ";
        var thenBranch = condition + Indent.braced(convertResult(conditional.getThenExpr(), exit));
        var elseStatements = convertResult(conditional.getElseExpr(), exit);
        if (exit == Exit.FALL_THROUGH && !elseStatements.isEmpty()) {
            lines.add(thenBranch + " else " + Indent.braced(elseStatements));
        } else {
            lines.add(thenBranch);
            lines.addAll(elseStatements);
        }
        return lines;
    }

    private List<String> convertSwitch(SwitchExpr switchExpression, Exit exit) {
        for (var entry : switchExpression.getEntries()) {
            yields.addAll(yieldStatements(entry));
        }
        if (!exit.hasValue() && yields.stream().anyMatch(YieldStmt.class::isInstance)) {
            throw new Unconvertible("a switch that uses yield cannot be converted to a statement");
        }
        var text =
                Indent.stripContinuationLines(
                        Edits.apply(source, switchExpression, this),
                        source.indent(switchExpression));
        var lines = new ArrayList<String>();
        lines.addAll(exit.hasValue() ? exit.statements(text) : List.of(text));
        lines.addAll(exit.hasValue() ? List.of() : exit.statements(""));
        return lines;
    }

    private static List<Statement> yieldStatements(SwitchEntry entry) {
        var statements = new ArrayList<Statement>();
        if (entry.getType() == SwitchEntry.Type.EXPRESSION) {
            statements.add(entry.getStatement(0));
        } else {
            entry.getStatements().forEach(each -> collectYields(each, statements));
        }
        return statements;
    }

    private static void collectYields(Node node, List<Statement> yieldStatements) {
        if (node instanceof YieldStmt exitStatement) {
            yieldStatements.add(exitStatement);
        } else if (!(node instanceof SwitchExpr) && !hasOwnReturnScope(node)) {
            node.getChildNodes().forEach(child -> collectYields(child, yieldStatements));
        }
    }

    /// Returns whether the node is a lambda or class, whose `return` statements do not leave
    /// the enclosing method.
    private static boolean hasOwnReturnScope(Node node) {
        return node instanceof LambdaExpr
                || node instanceof TypeDeclaration
                || node instanceof ObjectCreationExpr creation
                        && creation.getAnonymousClassBody().isPresent();
    }

    @Override
    public Optional<String> replace(Node node) {
        if (hasOwnReturnScope(node)) {
            return Optional.of(Edits.apply(source, node, rewriter));
        }
        return switch (node) {
            case ReturnStmt exitStatement when exitStatement.getExpression().isPresent() ->
                    Optional.of(
                            formatReplacement(
                                    exitStatement,
                                    convertResult(
                                            exitStatement.getExpression().get(),
                                            exitOf(exitStatement))));
            case YieldStmt exitStatement when yields.contains(exitStatement) ->
                    Optional.of(
                            formatReplacement(
                                    exitStatement,
                                    convertResult(exitStatement.getExpression(), Exit.YIELD)));
            case ExpressionStmt exitStatement when yields.contains(exitStatement) ->
                    Optional.of(caseBody(exitStatement));
            case ExpressionStmt variable when returnConverter.isInlined(variable) ->
                    Optional.of("");
            case BlockStmt block when isOneLineWithReturn(block) -> Optional.of(expandBlock(block));
            case IfStmt ifStatement when isUnbracedWithReturn(ifStatement) ->
                    Optional.of(addBraces(ifStatement));
            default -> rewriter.replace(node);
        };
    }

    /// Returns whether the block is written on one line and contains a `return`. Such a block
    /// must be expanded, because the `return` may be rewritten to several statements.
    private boolean isOneLineWithReturn(BlockStmt block) {
        return !source.of(block).contains("\n")
                && block.getAllContainedComments().isEmpty()
                && block.findFirst(ReturnStmt.class).isPresent();
    }

    private String expandBlock(BlockStmt block) {
        var statements = new ArrayList<String>();
        for (var statement : block.getStatements()) {
            if (statement instanceof ReturnStmt exitStatement
                    && exitStatement.getExpression().isPresent()) {
                statements.addAll(
                        convertResult(exitStatement.getExpression().get(), exitOf(exitStatement)));
            } else {
                var text = Edits.apply(source, statement, this);
                statements.add(Indent.stripContinuationLines(text, source.indent(statement)));
            }
        }
        statements.removeIf(String::isEmpty);
        return Indent.continuationLines(Indent.braced(statements), source.indent(block));
    }

    private Exit exitOf(ReturnStmt exitStatement) {
        var last =
                exitStatement
                        .getParentNode()
                        .filter(BlockStmt.class::isInstance)
                        .filter(block ->
                                Nodes.same(
                                        ((BlockStmt) block).getStatements().getLast().get(),
                                        exitStatement))
                        .flatMap(Node::getParentNode)
                        .filter(MethodDeclaration.class::isInstance)
                        .isPresent();
        return returnConverter.exit(last);
    }

    /// Formats the statements that replace an old one, adding braces if its position requires
    /// them.
    private String formatReplacement(Statement oldStatement, List<String> statements) {
        var parent = oldStatement.getParentNode().orElseThrow();
        var inList = parent instanceof BlockStmt || parent instanceof SwitchEntry;
        var commentedStatements = withComments(oldStatement, statements);
        var text =
                inList
                        ? String.join("\n", commentedStatements)
                        : Indent.braced(commentedStatements);
        return Indent.continuationLines(text, source.indent(oldStatement));
    }

    /// Returns the new statements, preceded by any comments of the old statement that would
    /// otherwise be lost.
    private static List<String> withComments(Statement oldStatement, List<String> statements) {
        var newText = String.join("\n", statements);
        var commentedStatements = new ArrayList<String>();
        for (var comment : oldStatement.getAllContainedComments()) {
            if (!newText.contains(comment.getContent().strip())) {
                commentedStatements.add("// " + comment.getContent().strip());
            }
        }
        commentedStatements.addAll(statements);
        return commentedStatements;
    }

    private String caseBody(ExpressionStmt exitStatement) {
        var value =
                returnConverter.expression(
                        SyntaxPatterns.stripParentheses(exitStatement.getExpression()));
        var entry = exitStatement.getParentNode().orElseThrow();
        if (value.isPresent()) {
            return Indent.continuationLines(value.get() + ";", source.indent(exitStatement));
        }
        var exit = returnConverter.exit(true).hasValue() ? Exit.YIELD : Exit.FALL_THROUGH;
        var text = Indent.braced(convertResult(exitStatement.getExpression(), exit));
        return Indent.continuationLines(text, source.indent(entry));
    }

    private boolean isUnbracedWithReturn(IfStmt ifStatement) {
        return !isBraced(ifStatement) && ifStatement.findFirst(ReturnStmt.class).isPresent();
    }

    private static boolean isBraced(IfStmt ifStatement) {
        return ifStatement.getThenStmt() instanceof BlockStmt
                && ifStatement
                        .getElseStmt()
                        .map(elseStatement ->
                                elseStatement instanceof BlockStmt
                                        || elseStatement instanceof IfStmt)
                        .orElse(true);
    }

    /// Rewrites `if (…) return …;` with braces, because the `return` may become several
    /// statements.
    private String addBraces(IfStmt ifStatement) {
        var text = new StringBuilder("if (");
        text.append(Edits.apply(source, ifStatement.getCondition(), this)).append(") ");
        text.append(block(ifStatement.getThenStmt(), source.indent(ifStatement)));
        ifStatement
                .getElseStmt()
                .ifPresent(elseStatement ->
                        text.append(" else ").append(elseBranch(elseStatement, ifStatement)));
        return text.toString();
    }

    private String elseBranch(Statement elseStatement, IfStmt ifStatement) {
        return elseStatement instanceof IfStmt
                ? Edits.apply(source, elseStatement, this)
                : block(elseStatement, source.indent(ifStatement));
    }

    private String block(Statement branch, int indent) {
        if (branch instanceof BlockStmt) {
            return Edits.apply(source, branch, this);
        }
        var branchText =
                branch instanceof ReturnStmt exitStatement
                                && exitStatement.getExpression().isPresent()
                        ? withComments(
                                exitStatement,
                                convertResult(
                                        exitStatement.getExpression().get(), exitOf(exitStatement)))
                        : List.of(
                                Indent.stripContinuationLines(
                                        Edits.apply(source, branch, this), source.indent(branch)));
        return Indent.continuationLines(Indent.braced(branchText), indent);
    }
}
