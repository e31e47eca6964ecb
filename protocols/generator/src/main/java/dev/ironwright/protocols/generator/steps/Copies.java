package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.body.BodyDeclaration;
import com.github.javaparser.ast.body.CompactConstructorDeclaration;
import com.github.javaparser.ast.expr.AssignExpr;
import com.github.javaparser.ast.expr.ConditionalExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.stmt.ExpressionStmt;
import com.github.javaparser.ast.stmt.Statement;

import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.Symbol;
import dev.ironwright.protocols.generator.source.Symbols;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// The defensive copies made by a state record's constructor, which generated field assignments
/// must repeat.
///
/// @param by the type whose `copyOf` is called, such as `Set`, by component name
public record Copies(Map<String, String> by) {

    public static final Copies NONE = new Copies(Map.of());

    /// Matches expressions that create immutable collections, which need no copy.
    private static final Pattern IMMUTABLE_FACTORY_CALL =
            Pattern.compile("(List|Set|Map|Immutable\\w+)\\.(of|copyOf)\\(.*", Pattern.DOTALL);

    /// Analyzes the constructor. Returns empty if it does anything other than copy collections.
    public static Optional<Copies> of(Declared stateRecord) {
        var constructor = stateRecord.canonicalConstructor();
        if (constructor.isEmpty()) {
            return Optional.of(NONE);
        }
        return constructor
                .filter(CompactConstructorDeclaration.class::isInstance)
                .flatMap(Copies::ofCompactConstructor);
    }

    private static Optional<Copies> ofCompactConstructor(BodyDeclaration<?> constructor) {
        var copyTypesByComponent = new HashMap<String, String>();
        for (var statement :
                ((CompactConstructorDeclaration) constructor).getBody().getStatements()) {
            var parsedCopy = parseCopy(statement);
            if (parsedCopy.isEmpty()) {
                return Optional.empty();
            }
            copyTypesByComponent.putAll(parsedCopy.get());
        }
        return Optional.of(new Copies(Map.copyOf(copyTypesByComponent)));
    }

    /// Parses a defensive copy such as `hosts = Set.copyOf(hosts);` into a one-entry map, here
    /// from `hosts` to `Set`. Returns empty for any other statement.
    private static Optional<Map<String, String>> parseCopy(Statement statement) {
        return statement instanceof ExpressionStmt expression
                        && expression.getExpression() instanceof AssignExpr assignment
                        && assignment.getOperator() == AssignExpr.Operator.ASSIGN
                        && assignment.getTarget() instanceof NameExpr component
                        && assignment.getValue() instanceof MethodCallExpr call
                        && Symbols.of(call).filter(Copies::isLibraryCopy).isPresent()
                        && call.getScope().filter(NameExpr.class::isInstance).isPresent()
                        && call.getArguments().size() == 1
                        && SyntaxPatterns.isVariable(call.getArgument(0), Symbols.of(component))
                ? Optional.of(
                        Map.of(
                                component.getNameAsString(),
                                Symbols.of(call.getScope().get()).orElseThrow().name()))
                : Optional.empty();
    }

    private static boolean isLibraryCopy(Symbol method) {
        return method.name().equals("copyOf") && method.declaration().isEmpty();
    }

    /// Wraps an expression in the defensive copy that the constructor makes of the component.
    public String of(String componentName, String valueText) {
        var copyTypeName = this.by.get(componentName);
        return copyTypeName == null ? valueText : copyTypeName + ".copyOf(" + valueText + ")";
    }

    /// Like the other overload, but omits the copy of a new immutable collection.
    ///
    /// @param valueText the translation of the value
    String of(String componentName, String valueText, Expression value) {
        // Released exports omit the copy only where the text has this form.
        boolean looksImmutable =
                IMMUTABLE_FACTORY_CALL.matcher(valueText).matches()
                        || valueText.endsWith(".toList()");
        return looksImmutable && createsImmutableCollection(value)
                ? valueText
                : of(componentName, valueText);
    }

    private static boolean createsImmutableCollection(Expression value) {
        return switch (SyntaxPatterns.stripParentheses(value)) {
            case ConditionalExpr it ->
                    createsImmutableCollection(it.getThenExpr())
                            && createsImmutableCollection(it.getElseExpr());
            case MethodCallExpr call ->
                    Symbols.of(call)
                            .filter(method -> method.declaration().isEmpty())
                            .filter(method ->
                                    Set.of("of", "copyOf", "toList").contains(method.name()))
                            .isPresent();
            default -> false;
        };
    }
}
