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
final class Reads {

    private final Scope scope;
    private final Helpers helpers;
    private final Map<String, Set<String>> deferredReads = new HashMap<>();

    Reads(Scope scope, Helpers helpers, Node method) {
        this.scope = scope;
        this.helpers = helpers;
        method.walk(
                VariableDeclarator.class,
                each ->
                        each.getInitializer()
                                .ifPresent(v -> recordDeferredReads(each.getNameAsString(), v)));
        method.walk(
                AssignExpr.class,
                each -> recordDeferredReads(each.getTarget().toString(), each.getValue()));
    }

    private void recordDeferredReads(String variable, Expression value) {
        var mayDeferReads =
                value.findFirst(LambdaExpr.class).isPresent()
                        || value.findFirst(MethodReferenceExpr.class).isPresent()
                        || value.findFirst(ObjectCreationExpr.class, Reads::hasBody).isPresent()
                        || value.findFirst(
                                        NameExpr.class,
                                        n -> deferredReads.containsKey(n.toString()))
                                .isPresent();
        if (mayDeferReads) {
            deferredReads.computeIfAbsent(variable, _ -> new HashSet<>()).addAll(of(value));
        }
    }

    private static boolean hasBody(ObjectCreationExpr creation) {
        return creation.getAnonymousClassBody().isPresent();
    }

    Set<String> of(Node code) {
        var readFields = new HashSet<String>();
        code.walk(node -> readFields.addAll(directReads(node)));
        return readFields;
    }

    private Set<String> directReads(Node node) {
        var member =
                scope.isStateMethod()
                        ? SyntaxPatterns.ownMember(node)
                        : SyntaxPatterns.memberOf(node, scope.self());
        if (member.filter(scope::isField).isPresent()) {
            return Set.of(member.get());
        }
        return switch (node) {
            case NameExpr name -> readsOfName(name);
            case MethodCallExpr call -> helpers.reads(call, scope);
            default -> Set.of();
        };
    }

    private Set<String> readsOfName(NameExpr name) {
        var text = name.getNameAsString();
        var readFields = new HashSet<>(deferredReads.getOrDefault(text, Set.of()));
        if (scope.isStateMethod()
                && scope.isField(text)
                && !scope.localVariables().contains(text)) {
            readFields.add(text);
        }
        if (SyntaxPatterns.isName(name, scope.self()) && !isMemberQualifier(name)) {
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
                                                .filter(it -> Nodes.same(it, name))
                                                .isPresent())
                .isPresent();
    }
}
