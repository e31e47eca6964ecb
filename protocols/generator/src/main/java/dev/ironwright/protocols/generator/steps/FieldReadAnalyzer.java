package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.AssignExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.FieldAccessExpr;
import com.github.javaparser.ast.expr.LambdaExpr;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.MethodReferenceExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.ObjectCreationExpr;

import dev.ironwright.protocols.generator.source.Nodes;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Computes which host fields an expression reads. A use of a variable that holds a lambda
/// counts as reading every field that the lambda reads.
final class FieldReadAnalyzer {

    private final MethodScope scope;
    private final HelperMethodRegistry helperMethods;
    private final Map<String, Set<String>> lambdaReadsByVariable = new HashMap<>();

    FieldReadAnalyzer(MethodScope scope, HelperMethodRegistry helperMethods, Node method) {
        this.scope = scope;
        this.helperMethods = helperMethods;
        method.walk(
                VariableDeclarator.class,
                definition ->
                        definition
                                .getInitializer()
                                .ifPresent(initializer ->
                                        recordLambdaReads(
                                                definition.getNameAsString(), initializer)));
        method.walk(
                AssignExpr.class,
                definition ->
                        recordLambdaReads(
                                definition.getTarget().toString(), definition.getValue()));
    }

    private void recordLambdaReads(String variableName, Expression value) {
        var mayHoldLambda =
                value.findFirst(LambdaExpr.class).isPresent()
                        || value.findFirst(MethodReferenceExpr.class).isPresent()
                        || value.findFirst(
                                        ObjectCreationExpr.class,
                                        FieldReadAnalyzer::isAnonymousClass)
                                .isPresent()
                        || value.findFirst(
                                        NameExpr.class,
                                        name -> lambdaReadsByVariable.containsKey(name.toString()))
                                .isPresent();
        if (mayHoldLambda) {
            lambdaReadsByVariable
                    .computeIfAbsent(variableName, _ -> new HashSet<>())
                    .addAll(fieldsReadBy(value));
        }
    }

    private static boolean isAnonymousClass(ObjectCreationExpr creation) {
        return creation.getAnonymousClassBody().isPresent();
    }

    Set<String> fieldsReadBy(Node syntaxNode) {
        var readFields = new HashSet<String>();
        syntaxNode.walk(node -> readFields.addAll(fieldsReadAtNode(node)));
        return readFields;
    }

    private Set<String> fieldsReadAtNode(Node node) {
        var memberName =
                scope.isStateMethod()
                        ? SyntaxPatterns.thisMemberName(node)
                        : SyntaxPatterns.accessedMemberName(node, scope.stateParameterName());
        if (memberName.filter(scope::isField).isPresent()) {
            return Set.of(memberName.get());
        }
        return switch (node) {
            case NameExpr name -> fieldsReadByName(name);
            case MethodCallExpr call -> helperMethods.fieldsReadBy(call, scope);
            default -> Set.of();
        };
    }

    private Set<String> fieldsReadByName(NameExpr name) {
        var identifier = name.getNameAsString();
        var readFields = new HashSet<>(lambdaReadsByVariable.getOrDefault(identifier, Set.of()));
        if (scope.isStateMethod()
                && scope.isField(identifier)
                && !scope.localVariableNames().contains(identifier)) {
            readFields.add(identifier);
        }
        if (SyntaxPatterns.isNameExpression(name, scope.stateParameterName())
                && !isMemberQualifier(name)) {
            readFields.addAll(scope.role().fields());
        }
        return readFields;
    }

    /// Returns whether the name is only the qualifier of a member access, like `self` in
    /// `self.epoch`. Such a use reads one member, not the whole state.
    private static boolean isMemberQualifier(NameExpr name) {
        return name.getParentNode()
                .filter(parent ->
                        parent instanceof FieldAccessExpr
                                || parent instanceof MethodCallExpr call
                                        && call.getScope()
                                                .filter(receiver -> Nodes.same(receiver, name))
                                                .isPresent())
                .isPresent();
    }
}
