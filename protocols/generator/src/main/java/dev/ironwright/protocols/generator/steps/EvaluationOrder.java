package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.expr.AssignExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.UnaryExpr;
import com.github.javaparser.ast.stmt.Statement;
import com.github.javaparser.ast.stmt.TryStmt;

import dev.ironwright.protocols.generator.source.Nodes;
import dev.ironwright.protocols.generator.source.Symbol;
import dev.ironwright.protocols.generator.source.Symbols;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Detects results whose evaluation order matters. A rewritten result evaluates its parts in
/// another order, and assigns some fields before it has evaluated all of them.
final class EvaluationOrder {

    /// The methods of the JDK's collections and iterators that have a side effect and a result.
    private static final Pattern MUTATING_METHOD =
            Pattern.compile(
                    "(add|offer|put|remove|retain|poll|pop|push|next|previous|set|replace|compute|merge|append|getAnd|\\w+AndGet)\\w*");

    private EvaluationOrder() {}

    /// Throws [UnconvertibleException] if the result has side effects, or if the method may
    /// catch an exception from it.
    static void requireIrrelevant(Expression result) {
        if (SyntaxPatterns.findAncestor(result, TryStmt.class).isPresent()
                || result.findFirst(Expression.class, part -> modifiesOuterVariable(part, result))
                        .isPresent()) {
            throw new UnconvertibleException("the result depends on the order of evaluation");
        }
    }

    /// Returns true if the code uses a local variable that its statement passes to a method of the
    /// model which modifies it.
    static boolean usesModifiedVariable(Node code) {
        var statement = SyntaxPatterns.findAncestor(code, Statement.class);
        var used = Symbols.in(code);
        return statement.stream()
                .flatMap(it -> it.findAll(MethodCallExpr.class).stream())
                .flatMap(call -> modifiedArguments(call, new HashSet<>()))
                .anyMatch(used::contains);
    }

    /// Returns the local variables that a call modifies, as its receiver or as arguments.
    private static Stream<Symbol> modifiedArguments(
            MethodCallExpr call, Set<Symbol> activeMethods) {
        var method =
                Symbols.method(call)
                        .filter(_ ->
                                call.getArguments().stream()
                                        .anyMatch(EvaluationOrder::isMutableVariable))
                        .filter(_ -> activeMethods.add(Symbols.of(call).orElseThrow()));
        var operands = new ArrayList<Expression>();
        if (method.isPresent()) {
            var modified =
                    method.get().findAll(MethodCallExpr.class).stream()
                            .flatMap(it -> modifiedArguments(it, new HashSet<>(activeMethods)))
                            .toList();
            var parameters = method.get().getParameters();
            for (int i = 0; i < Math.min(parameters.size(), call.getArguments().size()); i++) {
                if (Symbols.of(parameters.get(i)).filter(modified::contains).isPresent()) {
                    operands.add(call.getArgument(i));
                }
            }
        } else if (isMutating(call)) {
            call.getScope().ifPresent(operands::add);
        }
        return operands.stream()
                .filter(EvaluationOrder::isMutableVariable)
                .flatMap(it -> Symbols.of(it).stream());
    }

    private static boolean isMutableVariable(Expression operand) {
        return Symbols.of(operand)
                .filter(it -> it.isLocalVariable() && !it.holdsImmutableValue())
                .isPresent();
    }

    private static boolean modifiesOuterVariable(Expression part, Expression result) {
        var operand =
                switch (part) {
                    case AssignExpr assignment -> assignment.getTarget();
                    case UnaryExpr unary when SyntaxPatterns.isIncrement(unary) ->
                            unary.getExpression();
                    case MethodCallExpr call when isMutating(call) -> call.getScope().orElse(call);
                    default -> part;
                };
        return !Nodes.same(operand, part)
                && Symbols.of(operand)
                        .filter(Symbol::isLocalVariable)
                        .filter(variable ->
                                !(part instanceof MethodCallExpr && variable.holdsImmutableValue()))
                        .flatMap(Symbol::declaration)
                        .filter(declaration -> !result.isAncestorOf(declaration))
                        .isPresent();
    }

    private static boolean isMutating(MethodCallExpr call) {
        return Symbols.of(call)
                .filter(method -> method.qualifiedName().startsWith("java."))
                .filter(method -> MUTATING_METHOD.matcher(method.name()).matches())
                .isPresent();
    }
}
