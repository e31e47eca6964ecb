package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.SimpleName;

import dev.ironwright.protocols.generator.source.Declared;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// Detects nondeterministic actions, whose generated methods need a `Choice` parameter.
record Choices(Helpers helpers) {

    private static final Set<String> CHOICE_NAMES = Set.of("oneOf", "OneOf");

    /// Returns the `Choice` expression for a deterministic action.
    String noChoice() {
        return type() + ".NONE";
    }

    String type() {
        return helpers.types().runtime("Choice");
    }

    /// Returns a name for the method's `Choice` parameter, or empty if the action is
    /// deterministic.
    Optional<String> parameter(Declared action, Node method) {
        return isNondeterministic(action)
                ? Optional.of(Names.pick(usedNames(action, method), "choice", "chooser"))
                : Optional.empty();
    }

    private boolean isNondeterministic(Declared action) {
        var calledNames = new HashSet<String>();
        action.node().walk(MethodCallExpr.class, call -> calledNames.add(call.getNameAsString()));
        return isNondeterministic(action.node())
                || helpers.types().model().methods().stream()
                        .filter(HelperMethods::returnsOutcome)
                        .filter(method -> calledNames.contains(method.getNameAsString()))
                        .anyMatch(Choices::isNondeterministic);
    }

    private static boolean isNondeterministic(Node code) {
        return code.findFirst(SimpleName.class, name -> CHOICE_NAMES.contains(name.getIdentifier()))
                .isPresent();
    }

    private Set<String> usedNames(Declared action, Node method) {
        var usedNames = new HashSet<>(helpers.role().fields());
        usedNames.addAll(action.componentNames());
        usedNames.addAll(Names.declaredIn(method));
        return usedNames;
    }
}
