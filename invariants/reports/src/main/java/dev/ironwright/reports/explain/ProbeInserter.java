package dev.ironwright.reports.explain;

import com.google.common.collect.Iterables;
import com.google.common.collect.Multimaps;
import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.BreakTree;
import com.sun.source.tree.CaseLabelTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.CatchTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.DoWhileLoopTree;
import com.sun.source.tree.EnhancedForLoopTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.ForLoopTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.InstanceOfTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.StatementTree;
import com.sun.source.tree.SwitchExpressionTree;
import com.sun.source.tree.SwitchTree;
import com.sun.source.tree.ThrowTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.tree.WhileLoopTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import javax.lang.model.type.TypeKind;

/// Inserts calls of [ExplanationProbes] into the methods of a file. It only adds text, and
/// keeps the order of evaluation, the types of expressions and the scopes of pattern variables.

final class ProbeInserter extends TreePathScanner<@Nullable Void, @Nullable Void> {

    /// The variables that hold the handles of the enclosing code, or empty texts.
    ///
    /// @param frame of the innermost method, lambda or iteration
    /// @param predicate of the innermost method or lambda, if that returns a boolean
    private record Scope(String frame, String predicate) {
        static final Scope NONE = new Scope("", "");
    }

    private final ProbedFile file;
    private final Expressions expressions;
    private final Map<Tree, Site.Kind> valuesToRecord = new HashMap<>();
    private Scope scope = Scope.NONE;

    ProbeInserter(ProbedFile file, Expressions expressions) {
        this.file = file;
        this.expressions = expressions;
    }

    @Override
    public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
        if (tree == null || tree instanceof AnnotationTree || tree instanceof CaseLabelTree) {
            return null;
        }
        var outerScope = scope;
        var path = new TreePath(getCurrentPath(), tree);
        if (tree instanceof ClassTree) {
            scope = Scope.NONE;
        } else if (tree instanceof MethodTree method) {
            probeMethod(path, method);
        } else if (!scope.equals(Scope.NONE) && file.end(tree) >= 0) {
            probePosition(tree);
            probeContent(path);
        }
        super.scan(tree, null);
        scope = outerScope;
        return null;
    }

    private void probeMethod(TreePath path, MethodTree method) {
        boolean isConstructor = method.getReturnType() == null;
        if (isConstructor
                || method.getBody() == null
                || file.end(method) < 0
                || Expressions.isObjectMethod(method.getName())) {
            return;
        }
        var frame =
                probeFrame(
                        Site.Kind.METHOD,
                        method,
                        method.getBody(),
                        method.getName().toString(),
                        method.getParameters());
        scope = new Scope(frame, expressions.resultKind(path) == TypeKind.BOOLEAN ? frame : "");
    }

    /// Returns the name of the variable that holds the frame's handle.
    private String probeFrame(
            Site.Kind kind,
            Tree owner,
            Tree body,
            String label,
            List<? extends Tree> declarations) {
        var names =
                declarations.stream()
                        .map(it -> ((VariableTree) it).getName().toString())
                        .filter(name -> !name.isEmpty())
                        .toList();
        int site = file.addSite(kind, file.start(owner), file.end(owner), label, names);
        var handle = "$frame" + site;
        var creator = kind == Site.Kind.LAMBDA ? scope.frame() : "null";
        file.surround(
                body,
                "{ var %s = #enter(%s, %s, new java.lang.Object[] {%s}); try {"
                        .formatted(handle, site, creator, String.join(",", names)),
                "} finally { #exit(" + handle + "); } }");
        return handle;
    }

    /// Adds the probes that a tree needs because of its role in its parent, the current tree.
    private void probePosition(Tree tree) {
        switch (getCurrentPath().getLeaf()) {
            case LambdaExpressionTree it when tree.equals(it.getBody()) -> probeLambda(it);
            case EnhancedForLoopTree it when tree.equals(it.getStatement()) ->
                    probeIteration(tree, List.of(it.getVariable()));
            case ForLoopTree it when tree.equals(it.getStatement()) ->
                    probeIteration(
                            tree,
                            it.getInitializer().stream()
                                    .filter(ProbeInserter::isInitializedVariable)
                                    .toList());
            case WhileLoopTree _, DoWhileLoopTree _ when tree instanceof StatementTree ->
                    probeIteration(tree, List.of());
            case IfTree it when tree.equals(it.getThenStatement()) ->
                    probeBranch(tree, file.start(tree));
            case IfTree it when tree.equals(it.getElseStatement()) ->
                    probeBranch(tree, file.end(it.getThenStatement()));
            case CatchTree it when tree.equals(it.getBlock()) -> probeBranch(tree, file.start(it));
            case CaseTree it when tree.equals(it.getBody()) -> probeBranch(tree, file.start(it));
            case ConditionalExpressionTree it
                    when !tree.equals(it.getCondition())
                            && !expressions.isConstant(getCurrentPath()) ->
                    probeAlternative(tree);
            case ReturnTree _ -> probeResult(tree);
            default -> {}
        }
    }

    private void probeLambda(LambdaExpressionTree lambda) {
        var parent = getCurrentPath().getParentPath();
        var callee =
                parent.getLeaf() instanceof MethodInvocationTree
                        ? expressions.trees().getElement(parent).getSimpleName().toString()
                        : "";
        var body = lambda.getBody();
        var resultKind = expressions.resultKind(getCurrentPath());
        var frame = probeFrame(Site.Kind.LAMBDA, lambda, body, callee, lambda.getParameters());
        scope = new Scope(frame, resultKind == TypeKind.BOOLEAN ? frame : "");
        if (body instanceof ExpressionTree) {
            file.surround(body, resultKind == TypeKind.VOID ? "" : "return ", ";");
            probeResult(body);
        }
    }

    private void probeResult(Tree expression) {
        if (!scope.predicate().isEmpty()) {
            file.surround(expression, "#result(" + scope.predicate() + ",", ")");
        }
    }

    private void probeIteration(Tree body, List<? extends Tree> variables) {
        scope =
                new Scope(
                        probeFrame(Site.Kind.ITERATION, body, body, "", variables),
                        scope.predicate());
    }

    private void probeAlternative(Tree branch) {
        var type = expressions.trees().getTypeMirror(getCurrentPath()).getKind();
        if (type == TypeKind.BYTE || type == TypeKind.SHORT || type == TypeKind.CHAR) {
            // In `c ? 'a' : 0`, the 0 is narrowed only as long as it is a constant.
            file.surround(branch, "(" + type.name().toLowerCase(Locale.ROOT) + ")", "");
        }
        probeBranch(branch, file.start(branch));
    }

    private void probeBranch(Tree branch, int start) {
        int site = file.addSite(kindOf(branch), start, file.end(branch), "", List.of());
        if (branch instanceof StatementTree) {
            file.surround(branch, "{ #reach(" + site + ");", "}");
        } else {
            // Unlike a call, a switch passes the target type on to the expression.
            file.surround(branch, "switch (#reach(" + site + ")) { default -> ", "; }");
        }
    }

    private static Site.Kind kindOf(Tree statement) {
        return switch (statement) {
            case ReturnTree _, BreakTree _, ThrowTree _ -> Site.Kind.EXIT;
            case ExpressionStatementTree _ -> Site.Kind.EFFECT;
            default -> Site.Kind.BRANCH;
        };
    }

    private void probeContent(TreePath path) {
        var tree = path.getLeaf();
        if (expressions.isCondition(path)) {
            probeCondition(path);
        } else if (expressions.createsPart(path)) {
            probeValue(path, Site.Kind.PART);
        } else if (valuesToRecord.containsKey(tree)) {
            probeValue(path, valuesToRecord.get(tree));
        }
        switch (tree) {
            case BlockTree it -> probeStatements(it.getStatements());
            case CaseTree it when it.getCaseKind() == CaseTree.CaseKind.STATEMENT -> {
                int site = file.addSite(Site.Kind.BRANCH, it, "");
                var statements = it.getStatements();
                if (statements.isEmpty()) {
                    file.surround(it, "", "#reach(" + site + ");");
                } else {
                    file.surround(statements.getFirst(), "#reach(" + site + ");", "");
                }
                probeStatements(statements);
            }
            case SwitchTree it -> probeSelector(it.getExpression());
            case SwitchExpressionTree it -> probeSelector(it.getExpression());
            default -> {}
        }
    }

    private void probeSelector(Tree selector) {
        valuesToRecord.put(
                selector instanceof ParenthesizedTree it ? it.getExpression() : selector,
                Site.Kind.VALUE);
    }

    private void probeStatements(List<? extends StatementTree> statements) {
        // The variables of `int a, b;` are separate trees with the same start.
        for (var group : Multimaps.index(statements, file::start).asMap().values()) {
            var last = Iterables.getLast(group);
            var suffix = new StringBuilder();
            for (var statement : group) {
                if (statement instanceof VariableTree variable
                        && isInitializedVariable(variable)
                        && !isObvious(variable.getInitializer())) {
                    int site =
                            file.addSite(Site.Kind.VALUE, variable, variable.getName().toString());
                    suffix.append("#end(#begin(%s), %s);".formatted(site, variable.getName()));
                }
            }
            file.surround(
                    last,
                    "#reach(" + file.addSite(kindOf(last), last, "") + ");",
                    suffix.toString());
        }
    }

    private static boolean isInitializedVariable(Tree tree) {
        return tree instanceof VariableTree it
                && it.getInitializer() != null
                && !it.getName().isEmpty();
    }

    private static boolean isObvious(Tree value) {
        return value instanceof LiteralTree
                || value instanceof NewClassTree it && it.getArguments().isEmpty();
    }

    private void probeCondition(TreePath path) {
        expressions.operands(path).forEach(it -> valuesToRecord.put(it, Site.Kind.OPERAND));
        if (path.getLeaf() instanceof InstanceOfTree test) {
            // Inside a call, the pattern's variables would not reach the code that uses them.
            int site = file.addSite(Site.Kind.CONDITION, test, file.label(test));
            file.surround(test, "(", " && #match(" + site + "))");
            file.surround(test.getExpression(), "#test(#begin(" + site + "),", ")");
        } else {
            probeValue(path, Site.Kind.CONDITION);
        }
    }

    private void probeValue(TreePath path, Site.Kind kind) {
        var tree = path.getLeaf();
        int site = file.addSite(kind, tree, file.label(tree));
        var probe = expressions.isPrimitive(path) ? "#primitive" : "#object";
        file.surround(tree, probe + "(#begin(" + site + "),", ")");
    }
}
