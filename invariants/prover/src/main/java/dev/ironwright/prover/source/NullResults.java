package dev.ironwright.prover.source;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CaseTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.SwitchExpressionTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.tree.YieldTree;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;

/// Recognizes the expressions that cannot be a null which opaque code has returned. The solver
/// knows no such null, so an operation that tolerates null is translated only for these.
///
/// Fields and parameters count as not null, which a proof lists among its assumptions.
final class NullResults {

    /// The library classes and methods that never return null.
    private static final Pattern NEVER_NULL =
            Pattern.compile(
                    """
                    (String|Optional\\w*|Integer|Long|Math|Outcome|Move|HostId|Local|Packet|At|Entry|Copyable)\\.(?!orElse(Get)?$|getInteger|getLong)\\w+
                    |\\w+\\.(of|copyOf|from|empty|toList|stream|toString|plus|minus|getFirst|getLast)|\\w*List\\.get|Values\\.\\w+
                    """,
                    Pattern.COMMENTS);

    private final SourceIndex sources;

    /// A recursive call adds no result of its own.
    private final Set<Element> visited = new HashSet<>();

    private NullResults(SourceIndex sources) {
        this.sources = sources;
    }

    /// Returns true if an expression, or each result of a function, is evidently not null.
    static boolean excludeNull(SourceIndex sources, Tree expression) {
        return new NullResults(sources).isPresent(expression);
    }

    private boolean isPresent(Tree tree) {
        return switch (tree) {
            case LambdaExpressionTree it when it.getBody() instanceof ExpressionTree body ->
                    isPresent(body);
            case LambdaExpressionTree it -> returnsValues(it.getBody());
            case ExpressionTree _ when sources.typeOf(tree).getKind().isPrimitive() -> true;
            case LiteralTree it -> it.getValue() != null;
            case NewClassTree _, BinaryTree _ -> true;
            case ParenthesizedTree it -> isPresent(it.getExpression());
            case TypeCastTree it -> isPresent(it.getExpression());
            case ConditionalExpressionTree it ->
                    isPresent(it.getTrueExpression()) && isPresent(it.getFalseExpression());
            case SwitchExpressionTree it -> yieldsValues(it);
            case IdentifierTree _, MemberSelectTree _ -> holdsValue(sources.elementOf(tree));
            case MethodInvocationTree _, MemberReferenceTree _ ->
                    returnsValue(sources.elementOf(tree));
            default -> false;
        };
    }

    private boolean holdsValue(Element variable) {
        if (variable.getKind() != ElementKind.LOCAL_VARIABLE || !visited.add(variable)) {
            return true;
        }
        boolean startsPresent =
                !(sources.declarationOf(variable) instanceof VariableTree declaration)
                        || declaration.getInitializer() == null
                        || isPresent(declaration.getInitializer());
        return startsPresent
                && sources.usesOf(variable).stream()
                        .allMatch(use ->
                                !(use.getParentPath().getLeaf() instanceof AssignmentTree it
                                                && it.getVariable().equals(use.getLeaf()))
                                        || isPresent(it.getExpression()));
    }

    private boolean returnsValue(Element callee) {
        if (!(callee instanceof ExecutableElement method)) {
            return false;
        }
        if (method.getKind() == ElementKind.CONSTRUCTOR
                || method.getReturnType().getKind().isPrimitive()
                || !visited.add(method)) {
            return true;
        }
        var owner = (TypeElement) SourceIndex.ownerOf(method);
        if (sources.declarationOf(owner) == null) {
            return NEVER_NULL
                    .matcher(owner.getSimpleName() + "." + method.getSimpleName())
                    .matches();
        }
        boolean isClosed =
                owner.getKind() != ElementKind.INTERFACE
                        || owner.getModifiers().contains(Modifier.SEALED)
                        || method.getModifiers().contains(Modifier.STATIC);
        return isClosed && implementationsOf(method).allMatch(this::returnsValues);
    }

    /// Returns the bodies of a method and its overrides. An implicit accessor has none.
    private Stream<Tree> implementationsOf(ExecutableElement method) {
        return Stream.concat(Stream.of(method), sources.methods().overridesOf(method).stream())
                .flatMap(it ->
                        Stream.ofNullable(
                                sources.declarationOf(it) instanceof MethodTree tree
                                        ? tree.getBody()
                                        : null));
    }

    /// Includes the results of the lambdas in the body, which errs on the safe side.
    private boolean returnsValues(Tree body) {
        return SourceIndex.subtreesOf(body).stream()
                .allMatch(it ->
                        !(it instanceof ReturnTree statement)
                                || statement.getExpression() == null
                                || isPresent(statement.getExpression()));
    }

    private boolean yieldsValues(SwitchExpressionTree choice) {
        return SourceIndex.subtreesOf(choice).stream()
                .allMatch(it ->
                        switch (it) {
                            case YieldTree statement -> isPresent(statement.getValue());
                            case CaseTree rule
                                    when rule.getBody() instanceof ExpressionTree result ->
                                    isPresent(result);
                            default -> true;
                        });
    }
}
