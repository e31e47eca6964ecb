package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.FieldAccessExpr;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.MethodReferenceExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.SuperExpr;
import com.github.javaparser.ast.expr.ThisExpr;

import dev.ironwright.protocols.generator.source.Edits;
import dev.ironwright.protocols.generator.source.Indent;
import dev.ironwright.protocols.generator.source.Text;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Rewrites an action's expressions to use the host's fields: `self.epoch` becomes `epoch`.
final class ExpressionRewriter implements Edits.Rule {

    private final MethodScope scope;
    private final HelperMethodRegistry helperMethods;
    private final TypeNames typeNames;
    private final Edits.Rule overridingRule;

    ExpressionRewriter(MethodScope scope, HelperMethodRegistry helperMethods) {
        this(scope, helperMethods, _ -> Optional.empty());
    }

    /// @param overridingRule replacements that take precedence
    ExpressionRewriter(MethodScope scope, HelperMethodRegistry helpers, Edits.Rule overridingRule) {
        this.overridingRule = overridingRule;
        this.scope = scope;
        this.helperMethods = helpers;
        this.typeNames = helpers.typeNames();
    }

    MethodScope scope() {
        return scope;
    }

    HelperMethodRegistry helperMethods() {
        return helperMethods;
    }

    /// Returns the rewritten source of the node, indented as if it began a line.
    String rewrite(Node node) {
        var sourceText = Text.containing(node);
        return Indent.stripContinuationLines(
                Edits.apply(sourceText, node, this), sourceText.indent(node));
    }

    /// Returns the rewritten arguments, separated by commas.
    String rewriteArguments(List<? extends Expression> arguments) {
        return String.join(", ", arguments.stream().map(this::rewrite).toList());
    }

    @Override
    public Optional<String> replace(Node node) {
        return overridingRule
                .replace(node)
                .or(() ->
                        scope.isStateMethod() || scope.isActionMethod()
                                ? rewriteMemberCode(node)
                                : typeNames.replace(node));
    }

    private Optional<String> rewriteMemberCode(Node node) {
        return switch (node) {
            case FieldAccessExpr access ->
                    rewriteComponentAccess(access).or(() -> typeNames.replace(node));
            case MethodCallExpr call -> rewriteComponentAccess(call).or(() -> rewriteCall(call));
            case NameExpr name -> rewriteName(name).or(() -> typeNames.replace(node));
            case ThisExpr _ when scope.isStateMethod() ->
                    Optional.of(helperMethods.snapshotExpression(scope));
            case ThisExpr _, SuperExpr _ ->
                    throw new UnconvertibleException("the method uses its record as an object");
            case MethodReferenceExpr reference when reference.getScope() instanceof ThisExpr ->
                    Optional.of(helperMethods.rewriteReference(reference, this));
            default -> typeNames.replace(node);
        };
    }

    /// Rewrites an access to a record component of the state or the action, such as
    /// `self.epoch()`, to the corresponding field or parameter in generated code.
    private Optional<String> rewriteComponentAccess(Expression expression) {
        var thisMemberName = SyntaxPatterns.thisMemberName(expression);
        var fieldName = scope.stateMemberName(expression);
        if (fieldName.isPresent() && helperMethods.isSimpleFieldRead(expression, fieldName.get())) {
            return Optional.of(scope.fieldAccessText(fieldName.get()));
        }
        return thisMemberName
                .filter(_ -> !scope.isStateMethod())
                .flatMap(this::rewriteActionComponent);
    }

    /// Returns the expression with which generated code reads the named component of an action
    /// record. The component that holds the model's bounds becomes a field of the host, and
    /// any other becomes a method parameter. Returns empty if there is no such component.
    private Optional<String> rewriteActionComponent(String componentName) {
        if (Optional.of(componentName).equals(scope.boundsComponentName())) {
            return Optional.of(scope.fieldAccessText(scope.role().bounds()));
        }
        return Optional.of(componentName).filter(scope.actionParameterNames()::contains);
    }

    private Optional<String> rewriteName(NameExpr name) {
        if (scope.isStateVariable(name)) {
            return Optional.of(helperMethods.snapshotExpression(scope));
        }
        if (SyntaxPatterns.isVariable(name, scope.localParameterName())) {
            return Optional.of(scope.fieldAccessText(scope.role().at()));
        }
        return scope.component(name)
                .filter(_ -> scope.isActionMethod())
                .flatMap(this::rewriteActionComponent);
    }

    private Optional<String> rewriteCall(MethodCallExpr call) {
        var isCallOnThis = SyntaxPatterns.isCallOnThis(call);
        if (call.getScope().filter(scope::isStateVariable).isPresent()
                || isCallOnThis && scope.isStateMethod()) {
            return helperMethods.rewriteStateCall(call, this);
        }
        if (isCallOnThis && SyntaxPatterns.isOutcomeFactory(call)) {
            return Optional.of(rewriteOutcomeFactory(call));
        }
        return isCallOnThis ? helperMethods.rewriteActionCall(call, this) : Optional.empty();
    }

    /// Rewrites a call such as `skip(…)` to `Outcome.skip(…)`. This is needed when the call's
    /// result is used as a value instead of being returned directly.
    private String rewriteOutcomeFactory(MethodCallExpr call) {
        var name = call.getNameAsString();
        var typeArgument =
                Stream.of("skip", "stay").anyMatch(name::equals)
                        ? "<" + typeNames.state(scope.role()) + ">"
                        : "";
        return "Outcome.%s%s(%s)"
                .formatted(typeArgument, name, rewriteArguments(call.getArguments()));
    }

    /// Returns a parameter's declaration, with the type names of the generated code.
    String rewriteParameter(Parameter parameter) {
        return rewrite(parameter);
    }
}
