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
import com.github.javaparser.ast.expr.ThisExpr;

import dev.ironwright.protocols.generator.source.Nodes;
import dev.ironwright.protocols.generator.source.Symbol;
import dev.ironwright.protocols.generator.source.Symbols;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Computes which host fields an expression reads. A use of a variable that holds a lambda
/// counts as reading every field that the lambda reads.
final class FieldReadAnalyzer {

    private final MethodScope scope;
    private final HelperMethodRegistry helperMethods;
    private final Map<Symbol, Set<String>> lambdaReadsByVariable = new HashMap<>();

    FieldReadAnalyzer(MethodScope scope, HelperMethodRegistry helperMethods, Node method) {
        this.scope = scope;
        this.helperMethods = helperMethods;
        method.walk(
                VariableDeclarator.class,
                definition ->
                        definition
                                .getInitializer()
                                .ifPresent(initializer ->
                                        recordDeferredReads(definition, initializer)));
        method.walk(
                AssignExpr.class,
                definition -> recordDeferredReads(definition.getTarget(), definition.getValue()));
    }

    private void recordDeferredReads(Node variable, Expression value) {
        var mayDeferReads =
                value.findFirst(LambdaExpr.class).isPresent()
                        || value.findFirst(
                                        MethodReferenceExpr.class, it -> !WithCall.isAccessor(it))
                                .isPresent()
                        || value.findFirst(
                                        NameExpr.class,
                                        n ->
                                                Symbols.of(n)
                                                        .filter(lambdaReadsByVariable::containsKey)
                                                        .isPresent())
                                .isPresent();
        if (mayDeferReads) {
            Symbols.of(variable)
                    .filter(symbol -> !scope.inPlaceVariables().contains(symbol))
                    .ifPresent(symbol ->
                            lambdaReadsByVariable
                                    .computeIfAbsent(symbol, _ -> new HashSet<>())
                                    .addAll(fieldsReadBy(value)));
        }
    }

    Set<String> fieldsReadBy(Node syntaxNode) {
        var readFields = new HashSet<String>();
        syntaxNode.walk(node -> readFields.addAll(fieldsReadAtNode(node)));
        return readFields;
    }

    /// Returns the fields that the node reads, not counting its children.
    Set<String> fieldsReadAtNode(Node node) {
        var fieldName = scope.stateMemberName(node).filter(scope::isField);
        if (fieldName.isPresent()
                && helperMethods.isSimpleFieldRead((Expression) node, fieldName.get())) {
            return Set.of(fieldName.get());
        }
        return switch (node) {
            case NameExpr name -> fieldsReadByName(name);
            case MethodCallExpr call -> helperMethods.fieldsReadBy(call, scope);
            case MethodReferenceExpr reference when reference.getScope() instanceof ThisExpr ->
                    helperMethods
                            .referencedHelper(reference, scope)
                            .map(HelperMethod::readFields)
                            .orElse(Set.of());
            default -> Set.of();
        };
    }

    private Set<String> fieldsReadByName(NameExpr name) {
        var readFields = new HashSet<String>();
        Symbols.of(name).map(lambdaReadsByVariable::get).ifPresent(readFields::addAll);
        scope.component(name).filter(_ -> scope.isStateMethod()).ifPresent(readFields::add);
        if (scope.isStateVariable(name) && !isMemberQualifier(name)) {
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
