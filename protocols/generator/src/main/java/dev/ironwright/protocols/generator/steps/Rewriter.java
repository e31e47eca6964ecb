package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.expr.AnnotationExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.FieldAccessExpr;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.MethodReferenceExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.ThisExpr;

import dev.ironwright.protocols.generator.source.Edits;
import dev.ironwright.protocols.generator.source.Indent;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Rewrites an action's expressions to use the host's fields: `self.epoch` becomes `epoch`.
final class Rewriter implements Edits.Rule {

    private final Scope scope;
    private final Helpers helpers;
    private final TypeNames types;
    private final Map<String, String> callReplacements;

    Rewriter(Scope scope, Helpers helpers) {
        this(scope, helpers, Map.of());
    }

    /// @param callReplacements replacements for specific calls, by source text
    Rewriter(Scope scope, Helpers helpers, Map<String, String> callReplacements) {
        this.callReplacements = Map.copyOf(callReplacements);
        this.scope = scope;
        this.helpers = helpers;
        this.types = helpers.types();
    }

    Scope scope() {
        return scope;
    }

    Helpers helpers() {
        return helpers;
    }

    /// Returns the rewritten source of the node, indented as if it began a line.
    String text(Node node) {
        var source = scope.owner().text();
        return Indent.stripContinuationLines(Edits.apply(source, node, this), source.indent(node));
    }

    /// Returns the rewritten arguments, separated by commas.
    String arguments(List<? extends Expression> arguments) {
        return String.join(", ", arguments.stream().map(this::text).toList());
    }

    @Override
    public Optional<String> replace(Node node) {
        return switch (node) {
            case AnnotationExpr _ -> types.replace(node);
            case FieldAccessExpr access ->
                    rewriteComponentAccess(access).or(() -> types.replace(node));
            case MethodCallExpr call ->
                    Optional.ofNullable(callReplacements.get(call.toString()))
                            .or(() -> rewriteComponentAccess(call))
                            .or(() -> rewriteCall(call));
            case NameExpr name -> rewriteName(name).or(() -> types.replace(node));
            case ThisExpr _ when scope.isStateMethod() -> Optional.of(helpers.snapshot(scope));
            case MethodReferenceExpr reference when reference.getScope() instanceof ThisExpr ->
                    Optional.of(helpers.rewriteReference(reference, this));
            default -> types.replace(node);
        };
    }

    /// Rewrites an access to a record component of the state or the action, such as
    /// `self.epoch()`, to the corresponding field or parameter in generated code.
    private Optional<String> rewriteComponentAccess(Expression expression) {
        var selfMember = SyntaxPatterns.memberOf(expression, scope.self());
        var ownMember = SyntaxPatterns.ownMember(expression);
        var field = scope.isStateMethod() ? ownMember : selfMember;
        if (field.isPresent() && helpers.isPlainField(expression, field.get())) {
            return Optional.of(scope.field(field.get()));
        }
        return ownMember.filter(_ -> !scope.isStateMethod()).flatMap(this::actionComponent);
    }

    /// Returns the generated expression for one of the action's record components: the host's
    /// bounds field for the bounds, and a method parameter for any other component.
    private Optional<String> actionComponent(String component) {
        if (Optional.of(component).equals(scope.bounds())) {
            return Optional.of(scope.field(scope.role().bounds()));
        }
        return Optional.of(component).filter(scope.actionParameters()::contains);
    }

    private Optional<String> rewriteName(NameExpr name) {
        var text = name.getNameAsString();
        if (SyntaxPatterns.isName(name, scope.self())) {
            return Optional.of(helpers.snapshot(scope));
        }
        if (SyntaxPatterns.isName(name, scope.at())) {
            return Optional.of(scope.field(scope.role().at()));
        }
        return SyntaxPatterns.isName(name, scope.bounds()) && !scope.localVariables().contains(text)
                ? actionComponent(text)
                : Optional.empty();
    }

    private Optional<String> rewriteCall(MethodCallExpr call) {
        var isOwnMethod = SyntaxPatterns.isCallOnThis(call);
        if (call.getScope().filter(it -> SyntaxPatterns.isName(it, scope.self())).isPresent()
                || isOwnMethod && scope.isStateMethod()) {
            return helpers.rewriteStateCall(call, this);
        }
        if (isOwnMethod && SyntaxPatterns.isOutcomeFactory(call)) {
            return Optional.of(outcomeValue(call));
        }
        return isOwnMethod ? helpers.rewriteActionCall(call, this) : Optional.empty();
    }

    /// Rewrites a call such as `skip(…)` to `Outcome.skip(…)`. This is needed when the call's
    /// result is used as a value instead of being returned directly.
    private String outcomeValue(MethodCallExpr call) {
        var name = call.getNameAsString();
        var typeArgument =
                Stream.of("skip", "stay").anyMatch(name::equals)
                        ? "<" + types.state(scope.role()) + ">"
                        : "";
        return "Outcome.%s%s(%s)".formatted(typeArgument, name, arguments(call.getArguments()));
    }

    /// Returns a parameter's declaration, with the type names of the generated code.
    String parameter(Parameter parameter) {
        return text(parameter);
    }
}
