package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.SimpleName;

import dev.ironwright.protocols.generator.source.Declared;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// Detects nondeterministic actions, whose generated methods need a `Choice` parameter.
record ChoiceParameters(HelperMethodRegistry helperMethods) {

    private static final Set<String> ONE_OF_IDENTIFIERS = Set.of("oneOf", "OneOf");

    /// Returns the `Choice` expression for a deterministic action.
    String noChoiceExpression() {
        return choiceTypeName() + ".NONE";
    }

    String choiceTypeName() {
        return helperMethods.typeNames().runtime("Choice");
    }

    /// Returns a name for the method's `Choice` parameter, or empty if the action is
    /// deterministic.
    Optional<String> parameterName(Declared action, Node method) {
        return isNondeterministic(action)
                ? Optional.of(Names.pick(usedNames(action, method), "choice", "chooser"))
                : Optional.empty();
    }

    private boolean isNondeterministic(Declared action) {
        var calledNames = new HashSet<String>();
        action.node().walk(MethodCallExpr.class, call -> calledNames.add(call.getNameAsString()));
        return isNondeterministic(action.node())
                || helperMethods.typeNames().model().methods().stream()
                        .filter(HelperMethodConverter::returnsOutcome)
                        .filter(method -> calledNames.contains(method.getNameAsString()))
                        .anyMatch(ChoiceParameters::isNondeterministic);
    }

    private static boolean isNondeterministic(Node syntaxNode) {
        return syntaxNode
                .findFirst(
                        SimpleName.class, name -> ONE_OF_IDENTIFIERS.contains(name.getIdentifier()))
                .isPresent();
    }

    private Set<String> usedNames(Declared action, Node method) {
        var usedNames = new HashSet<>(helperMethods.role().fields());
        usedNames.addAll(action.componentNames());
        usedNames.addAll(Names.variablesDeclaredIn(method));
        return usedNames;
    }
}
