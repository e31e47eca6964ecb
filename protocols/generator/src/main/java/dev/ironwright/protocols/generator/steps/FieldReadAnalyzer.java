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
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Computes which host fields an expression reads. A use of a variable that holds a lambda
/// counts as reading every field that the lambda reads.
final class FieldReadAnalyzer {

    private static final Pattern LAZY_TYPE =
            Pattern.compile(
                    "(?s)[\\w.]*(Stream|Iterator|Iterable|Comparator|Predicate|Function|Operator|Supplier)(<.*)?");

    private static final Pattern TERMINAL_METHOD =
            Pattern.compile(
                    "to(List|Array)|collect|count|sum|min|max|reduce|find\\w+|\\w+Match|test|apply\\w*|get\\w*");

    private static final Pattern STORING_METHOD = Pattern.compile("(add|put|offer|push|set)\\w*");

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
        method.walk(MethodCallExpr.class, this::recordStoredLambdas);
    }

    /// Treats `actions.add(() -> …)` like an assignment of the lambda to `actions`.
    private void recordStoredLambdas(MethodCallExpr call) {
        if (STORING_METHOD.matcher(call.getNameAsString()).matches()) {
            for (var argument : call.getArguments()) {
                if (argument instanceof LambdaExpr || argument instanceof MethodReferenceExpr) {
                    call.getScope()
                            .filter(NameExpr.class::isInstance)
                            .ifPresent(it -> recordDeferredReads(it, argument));
                }
            }
        }
    }

    /// Returns true for a call of a model's method that may return a lambda, or a stream with one.
    private static boolean returnsLambda(MethodCallExpr call) {
        return Symbols.method(call)
                .filter(method -> LAZY_TYPE.matcher(method.getType().asString()).matches())
                .filter(method ->
                        Stream.concat(
                                        Stream.of(method),
                                        Symbols.reachableFrom(method).stream()
                                                .filter(it -> !it.isType())
                                                .flatMap(it -> it.declaration().stream()))
                                .anyMatch(FieldReadAnalyzer::hasLambda))
                .isPresent();
    }

    /// Returns true if the calls that follow this one end with an operation that runs its lambdas.
    private static boolean isConsumedAtOnce(MethodCallExpr call) {
        return call.getParentNode().orElseThrow() instanceof MethodCallExpr next
                && next.getScope().filter(it -> Nodes.same(it, call)).isPresent()
                && (TERMINAL_METHOD.matcher(next.getNameAsString()).matches()
                        || isConsumedAtOnce(next));
    }

    private static boolean hasLambda(Node code) {
        return code.findFirst(LambdaExpr.class).isPresent()
                || code.findFirst(MethodReferenceExpr.class, it -> !WithCall.isAccessor(it))
                        .isPresent();
    }

    private void recordDeferredReads(Node variable, Expression value) {
        var mayDeferReads =
                hasLambda(value)
                        || value.findFirst(
                                        MethodCallExpr.class,
                                        it -> returnsLambda(it) && !isConsumedAtOnce(it))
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
