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

import dev.ironwright.protocols.generator.internal.tokens.Tokens;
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
import java.util.regex.Pattern;

/// Rewrites the return statements of a method body, preserving the rest of its source text.
final class ReturnRewriter implements Edits.Rule {

    private static final Pattern ELSE_ON_NEXT_LINE = Pattern.compile("}\\s*\n\\s*else\\b");
    private static final Pattern BLOCK_ON_NEXT_LINE = Pattern.compile("->\\s*\n\\s*\\{\n");

    private final ExpressionRewriter rewriter;
    private final ReturnConverter returnConverter;
    private final Text sourceText;

    /// The statements that yield the value of a returned switch expression.
    private final Set<Node> resultYields = Collections.newSetFromMap(new IdentityHashMap<>());

    private ReturnRewriter(
            Node code, ExpressionRewriter rewriter, ReturnConverter returnConverter) {
        this.rewriter = rewriter;
        this.returnConverter = returnConverter;
        this.sourceText = Text.containing(code);
    }

    /// A strategy for converting a returned expression into statements.
    interface ReturnConverter {

        /// Returns statements that apply the result and then exit.
        List<String> toStatements(
                Expression returnedValue, BranchExit branchExit, ReturnRewriter returnRewriter);

        /// Returns a single expression that applies the result, if that is possible.
        default Optional<String> toExpression(Expression returnedValue) {
            return Optional.empty();
        }

        /// Returns whether the declaration is omitted, because the variable is inlined.
        default boolean isInlined(ExpressionStmt variableDeclaration) {
            return false;
        }

        /// Returns the field updates that replace a statement, if it changes the state.
        default Optional<List<String>> toFieldUpdates(ExpressionStmt statement) {
            return Optional.empty();
        }

        /// Returns the kind of exit that replaces a `return` statement.
        default BranchExit exitKind(boolean isLastStatement) {
            return BranchExit.RETURN;
        }
    }

    /// Returns the rewritten body of a method, in braces.
    static String rewriteBody(
            MethodDeclaration method,
            ExpressionRewriter rewriter,
            ReturnConverter returnConverter) {
        return rewriteBody(method.getBody().orElseThrow(), rewriter, returnConverter);
    }

    static String rewriteBody(
            BlockStmt body, ExpressionRewriter rewriter, ReturnConverter returnConverter) {
        var returnRewriter = new ReturnRewriter(body, rewriter, returnConverter);
        var bodyText = Edits.apply(returnRewriter.sourceText, body, returnRewriter);
        bodyText =
                Indent.stripContinuationLines(
                        bodyText,
                        returnRewriter.sourceText.indent(returnRewriter.sourceText.end(body) - 1));
        // A deleted last statement leaves its indentation before the closing brace.
        bodyText = bodyText.replaceFirst("\n +}\\z", "\n}");
        bodyText = Tokens.replaceAll(bodyText, ELSE_ON_NEXT_LINE, _ -> "} else");
        return Tokens.replaceAll(bodyText, BLOCK_ON_NEXT_LINE, _ -> "-> {\n");
    }

    /// Returns the statements for a body that consists of one expression.
    static List<String> toStatements(
            Expression returnedValue,
            ExpressionRewriter rewriter,
            ReturnConverter returnConverter) {
        return new ReturnRewriter(returnedValue, rewriter, returnConverter)
                .convertResult(returnedValue, returnConverter.exitKind(true));
    }

    /// Converts a returned expression into statements that apply it and then exit.
    List<String> convertResult(Expression returnedValue, BranchExit branchExit) {
        var unwrappedValue = SyntaxPatterns.stripParentheses(returnedValue);
        return switch (unwrappedValue) {
            case ConditionalExpr conditional -> convertConditional(conditional, branchExit);
            case SwitchExpr switchExpression -> convertSwitch(switchExpression, branchExit);
            default -> returnConverter.toStatements(unwrappedValue, branchExit, this);
        };
    }

    private List<String> convertConditional(ConditionalExpr conditional, BranchExit branchExit) {
        var lines = new ArrayList<String>();
        var ifHeader = "if (" + rewriter.rewrite(conditional.getCondition()) + ") ";
        var thenBranch =
                ifHeader + Indent.braced(convertResult(conditional.getThenExpr(), branchExit));
        var elseStatements = convertResult(conditional.getElseExpr(), branchExit);
        if (branchExit == BranchExit.FALL_THROUGH && !elseStatements.isEmpty()) {
            lines.add(thenBranch + " else " + Indent.braced(elseStatements));
        } else {
            lines.add(thenBranch);
            lines.addAll(elseStatements);
        }
        return lines;
    }

    private List<String> convertSwitch(SwitchExpr switchExpression, BranchExit branchExit) {
        for (var switchEntry : switchExpression.getEntries()) {
            resultYields.addAll(yieldStatements(switchEntry));
        }
        if (!branchExit.hasValue() && resultYields.stream().anyMatch(YieldStmt.class::isInstance)) {
            throw new UnconvertibleException(
                    "a switch that uses yield cannot be converted to a statement");
        }
        var switchText =
                Indent.stripContinuationLines(
                        Edits.apply(sourceText, switchExpression, this),
                        sourceText.indent(switchExpression));
        var lines = new ArrayList<String>();
        lines.addAll(
                branchExit.hasValue() ? branchExit.statements(switchText) : List.of(switchText));
        lines.addAll(branchExit.hasValue() ? List.of() : branchExit.statements(""));
        return lines;
    }

    private static List<Statement> yieldStatements(SwitchEntry switchEntry) {
        var statements = new ArrayList<Statement>();
        if (switchEntry.getType() == SwitchEntry.Type.EXPRESSION) {
            statements.add(switchEntry.getStatement(0));
        } else {
            switchEntry.getStatements().forEach(statement -> collectYields(statement, statements));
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
            return Optional.of(Edits.apply(sourceText, node, rewriter));
        }
        return switch (node) {
            case ReturnStmt exitStatement when exitStatement.getExpression().isPresent() ->
                    Optional.of(
                            formatReplacement(
                                    exitStatement,
                                    convertResult(
                                            exitStatement.getExpression().get(),
                                            exitOf(exitStatement))));
            case YieldStmt exitStatement when resultYields.contains(exitStatement) ->
                    Optional.of(
                            formatReplacement(
                                    exitStatement,
                                    convertResult(
                                            exitStatement.getExpression(), BranchExit.YIELD)));
            case ExpressionStmt exitStatement when resultYields.contains(exitStatement) ->
                    Optional.of(rewriteCaseBody(exitStatement));
            case ExpressionStmt variableDeclaration
                    when returnConverter.isInlined(variableDeclaration) ->
                    Optional.of("");
            case ExpressionStmt statement ->
                    returnConverter
                            .toFieldUpdates(statement)
                            .map(updates -> formatReplacement(statement, updates))
                            .or(() -> rewriter.replace(node));
            case BlockStmt block when isOneLineWithReturn(block) -> Optional.of(expandBlock(block));
            case IfStmt ifStatement when isUnbracedWithReturn(ifStatement) ->
                    Optional.of(addBraces(ifStatement));
            default -> rewriter.replace(node);
        };
    }

    /// Returns whether the block is written on one line and contains a `return`. Such a block
    /// must be expanded, because the `return` may be rewritten to several statements.
    private boolean isOneLineWithReturn(BlockStmt block) {
        return !sourceText.of(block).contains("\n")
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
                var statementText = Edits.apply(sourceText, statement, this);
                statements.add(
                        Indent.stripContinuationLines(statementText, sourceText.indent(statement)));
            }
        }
        statements.removeIf(String::isEmpty);
        return Indent.continuationLines(Indent.braced(statements), sourceText.indent(block));
    }

    private BranchExit exitOf(ReturnStmt exitStatement) {
        var isLastStatement =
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
        return returnConverter.exitKind(isLastStatement);
    }

    /// Returns the source text of the statements that replace `oldStatement`. Encloses them in
    /// braces unless `oldStatement` is directly inside a block or a switch case.
    private String formatReplacement(Statement oldStatement, List<String> statements) {
        var parent = oldStatement.getParentNode().orElseThrow();
        var isInStatementList =
                parent instanceof BlockStmt
                        || parent instanceof SwitchEntry entry
                                && entry.getType() != SwitchEntry.Type.EXPRESSION;
        var commentedStatements = withComments(oldStatement, statements);
        var replacementText =
                isInStatementList
                        ? String.join("\n", commentedStatements)
                        : Indent.braced(commentedStatements);
        return Indent.continuationLines(replacementText, sourceText.indent(oldStatement));
    }

    /// Returns the new statements, preceded by any comments of the old statement that would
    /// otherwise be lost.
    private static List<String> withComments(Statement oldStatement, List<String> statements) {
        var newText = String.join("\n", statements);
        var commentedStatements = new ArrayList<String>();
        for (var comment : oldStatement.getAllContainedComments()) {
            if (!newText.contains(comment.getContent().strip())) {
                comment.getContent()
                        .strip()
                        .lines()
                        .forEach(line -> commentedStatements.add("// " + line.strip()));
            }
        }
        commentedStatements.addAll(statements);
        return commentedStatements;
    }

    private String rewriteCaseBody(ExpressionStmt exitStatement) {
        var valueText =
                returnConverter.toExpression(
                        SyntaxPatterns.stripParentheses(exitStatement.getExpression()));
        var switchEntry = exitStatement.getParentNode().orElseThrow();
        if (valueText.isPresent()) {
            return Indent.continuationLines(
                    valueText.get() + ";", sourceText.indent(exitStatement));
        }
        var branchExit =
                returnConverter.exitKind(true).hasValue()
                        ? BranchExit.YIELD
                        : BranchExit.FALL_THROUGH;
        var blockText = Indent.braced(convertResult(exitStatement.getExpression(), branchExit));
        return Indent.continuationLines(blockText, sourceText.indent(switchEntry));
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
        var ifText = new StringBuilder("if (");
        ifText.append(Edits.apply(sourceText, ifStatement.getCondition(), this)).append(") ");
        ifText.append(bracedBranch(ifStatement.getThenStmt(), sourceText.indent(ifStatement)));
        ifStatement
                .getElseStmt()
                .ifPresent(elseStatement ->
                        ifText.append(" else ")
                                .append(rewriteElseBranch(elseStatement, ifStatement)));
        return ifText.toString();
    }

    private String rewriteElseBranch(Statement elseStatement, IfStmt ifStatement) {
        return elseStatement instanceof IfStmt
                ? Edits.apply(sourceText, elseStatement, this)
                : bracedBranch(elseStatement, sourceText.indent(ifStatement));
    }

    private String bracedBranch(Statement branch, int indentWidth) {
        if (branch instanceof BlockStmt) {
            return Edits.apply(sourceText, branch, this);
        }
        var branchLines =
                branch instanceof ReturnStmt exitStatement
                                && exitStatement.getExpression().isPresent()
                        ? withComments(
                                exitStatement,
                                convertResult(
                                        exitStatement.getExpression().get(), exitOf(exitStatement)))
                        : List.of(
                                Indent.stripContinuationLines(
                                        Edits.apply(sourceText, branch, this),
                                        sourceText.indent(branch)));
        return Indent.continuationLines(Indent.braced(branchLines), indentWidth);
    }
}
