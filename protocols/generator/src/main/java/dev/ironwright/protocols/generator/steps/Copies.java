package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.body.BodyDeclaration;
import com.github.javaparser.ast.body.CompactConstructorDeclaration;
import com.github.javaparser.ast.expr.AssignExpr;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.stmt.ExpressionStmt;
import com.github.javaparser.ast.stmt.Statement;

import dev.ironwright.protocols.generator.source.Declared;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// The defensive copies made by a state record's constructor, which generated field assignments
/// must repeat.
///
/// @param by the type whose `copyOf` is called, such as `Set`, by component name
public record Copies(Map<String, String> by) {

    public static final Copies NONE = new Copies(Map.of());

    /// Matches expressions that create immutable collections, which need no copy.
    private static final Pattern IMMUTABLE =
            Pattern.compile("(List|Set|Map|Immutable\\w+)\\.(of|copyOf)\\(.*", Pattern.DOTALL);

    /// Analyzes the constructor. Returns empty if it does anything other than copy collections.
    public static Optional<Copies> of(Declared state) {
        var constructor = state.canonicalConstructor();
        if (constructor.isEmpty()) {
            return Optional.of(NONE);
        }
        return constructor
                .filter(CompactConstructorDeclaration.class::isInstance)
                .flatMap(Copies::ofCompactConstructor);
    }

    private static Optional<Copies> ofCompactConstructor(BodyDeclaration<?> constructor) {
        var copyingTypes = new HashMap<String, String>();
        for (var statement :
                ((CompactConstructorDeclaration) constructor).getBody().getStatements()) {
            var copy = parseCopy(statement);
            if (copy.isEmpty()) {
                return Optional.empty();
            }
            copyingTypes.putAll(copy.get());
        }
        return Optional.of(new Copies(Map.copyOf(copyingTypes)));
    }

    /// Parses a defensive copy such as `hosts = Set.copyOf(hosts);` into a one-entry map, here
    /// from `hosts` to `Set`. Returns empty for any other statement.
    private static Optional<Map<String, String>> parseCopy(Statement statement) {
        return statement instanceof ExpressionStmt expression
                        && expression.getExpression() instanceof AssignExpr assign
                        && assign.getOperator() == AssignExpr.Operator.ASSIGN
                        && assign.getTarget() instanceof NameExpr component
                        && assign.getValue() instanceof MethodCallExpr call
                        && call.getNameAsString().equals("copyOf")
                        && call.getScope().filter(NameExpr.class::isInstance).isPresent()
                        && call.getArguments().size() == 1
                        && SyntaxPatterns.isName(call.getArgument(0), component.getNameAsString())
                ? Optional.of(Map.of(component.getNameAsString(), call.getScope().get().toString()))
                : Optional.empty();
    }

    /// Wraps an expression in the defensive copy that the constructor makes of the component.
    public String of(String component, String value) {
        var copyingType = this.by.get(component);
        var isImmutable = IMMUTABLE.matcher(value).matches() || value.endsWith(".toList()");
        return copyingType == null || isImmutable ? value : copyingType + ".copyOf(" + value + ")";
    }
}
