package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.MethodReferenceExpr;
import com.github.javaparser.ast.type.Type;

import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.Edits;
import dev.ironwright.protocols.generator.source.ModelSource;
import dev.ironwright.protocols.generator.source.Symbols;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/// Converts and caches the helper methods that one host's actions call.
///
/// A query on the state record becomes a host method, and a method that returns the next state
/// becomes a mutator. Methods that cannot be converted are called on a snapshot of the state.
final class HelperMethodRegistry {

    private final Role role;
    private final TypeNames typeNames;

    private final Set<String> usedMethodNames;
    private final IdentityHashMap<MethodDeclaration, Optional<HelperMethod>> helpersByMethod =
            new IdentityHashMap<>();
    private final List<HelperMethod> convertedHelpers = new ArrayList<>();

    /// The nesting depth of conversions that must not use a snapshot of the state.
    private int noSnapshotDepth;

    private final Map<String, EmittedEffects> effectsByHelperName = new HashMap<>();
    private EmittedEffects currentEffects = new EmittedEffects();

    /// @param methodNames the method names that are already in use in the host class
    HelperMethodRegistry(Role role, TypeNames types, Set<String> methodNames) {
        this.role = role;
        this.typeNames = types;

        this.usedMethodNames = new HashSet<>(methodNames);
    }

    TypeNames typeNames() {
        return typeNames;
    }

    Role role() {
        return role;
    }

    ModelSource model() {
        return typeNames.model();
    }

    /// Starts recording a new method.
    void beginMethodEffects() {
        currentEffects = new EmittedEffects();
    }

    /// Returns the record of the method that is being generated.
    EmittedEffects currentEffects() {
        return currentEffects;
    }

    EmittedEffects effectsOf(HelperMethod helperMethod) {
        return Objects.requireNonNull(effectsByHelperName.get(helperMethod.name()));
    }

    /// Returns all converted helpers, including unused ones.
    List<HelperMethod> convertedHelpers() {
        return List.copyOf(convertedHelpers);
    }

    /// Reserves and returns an unused method name.
    String reserveMethodName(String... candidateNames) {
        var name = Names.pick(usedMethodNames, candidateNames);
        usedMethodNames.add(name);
        return name;
    }

    /// Returns an expression for the host's whole state as an immutable value.
    String snapshotExpression(MethodScope scope) {
        if (!role.hasFields()) {
            return scope.fieldAccessText(role.whole());
        }
        requireStateRecord();
        currentEffects.takesSnapshot = true;
        return "snapshot()";
    }

    void requireStateRecord() {
        if (noSnapshotDepth > 0) {
            throw new UnconvertibleException("the method uses the state record as a value");
        }
        typeNames.state(role);
    }

    void requirePerformMethod() {
        requireStateRecord();
        currentEffects.appliesOutcome = true;
    }

    /// Returns the generated name of a type that occurs in the state record.
    String stateTypeText(Type type) {
        return Edits.apply(role.state().text(), type, typeNames);
    }

    /// Returns whether `x.name` or `x.name()` only reads the field, with no custom accessor.
    boolean isSimpleFieldRead(Expression expression, String fieldName) {
        var hasCustomAccessor =
                role.state().methods().stream()
                        .anyMatch(method -> SyntaxPatterns.isAccessor(method, fieldName));
        return role.hasFields()
                && role.fields().contains(fieldName)
                && !(expression instanceof MethodCallExpr && hasCustomAccessor);
    }

    /// Rewrites a call of an instance method of the state record. Returns empty for other
    /// calls.
    Optional<String> rewriteStateCall(MethodCallExpr call, ExpressionRewriter rewriter) {
        var method = role.state().target(call);
        if (!role.hasFields() || call.getScope().isEmpty() && !isInstanceCall(call)) {
            return Optional.empty();
        }
        var withCall = WithCall.parse(call);
        if (withCall.isPresent()) {
            return Optional.of(
                    "%s.%s(%s)"
                            .formatted(
                                    snapshotExpression(rewriter.scope()),
                                    CopyMethods.useMethod(withCall.get(), typeNames),
                                    rewriter.rewrite(withCall.get().value())));
        }
        var arguments = rewriter.rewriteArguments(call.getArguments());
        var helperMethod =
                method.flatMap(this::stateHelper)
                        .filter(queryHelper -> queryHelper.kind() == HelperMethod.Kind.QUERY);
        return Optional.of(
                helperMethod
                        .map(queryHelper -> queryHelper.callText(arguments))
                        .orElseGet(() ->
                                "%s.%s(%s)"
                                        .formatted(
                                                snapshotExpression(rewriter.scope()),
                                                call.getNameAsString(),
                                                arguments)));
    }

    private static boolean isInstanceCall(MethodCallExpr call) {
        return Symbols.of(call).filter(method -> !method.isStatic()).isPresent();
    }

    /// Rewrites a call of an action's helper that computes a value. Returns empty for other
    /// calls.
    Optional<String> rewriteActionCall(MethodCallExpr call, ExpressionRewriter rewriter) {
        var helperMethod = actionHelper(call, rewriter.scope());
        if (helperMethod
                .filter(calledHelper -> calledHelper.kind() != HelperMethod.Kind.QUERY)
                .isPresent()) {
            throw new UnconvertibleException(
                    "an outcome is used instead of being returned directly");
        }
        return helperMethod.map(calledHelper ->
                calledHelper.callText(rewriteArguments(call, rewriter, calledHelper)));
    }

    /// Rewrites a call of an action's helper whose outcome the caller returns.
    ///
    /// @param choiceExpression the caller's `Choice` expression
    Optional<String> rewriteOutcomeCall(
            MethodCallExpr call, ExpressionRewriter rewriter, String choiceExpression) {
        return actionHelper(call, rewriter.scope())
                .filter(helperMethod -> helperMethod.kind() == HelperMethod.Kind.STEP)
                .map(helperMethod -> {
                    var arguments = rewriteArguments(call, rewriter, helperMethod);
                    if (!choiceExpression.equals(new ChoiceParameters(this).noChoiceExpression())) {
                        arguments.add(choiceExpression);
                    }
                    return helperMethod.callText(arguments);
                });
    }

    /// Converts an action's `fieldsReadBy` method.
    HelperMethod inboxFilterHelper(MethodDeclaration readsMethod, Declared action) {
        return actionHelper(readsMethod, action).orElseThrow();
    }

    /// Returns the mutator for a call of a state method that returns the next state.
    Optional<HelperMethod> mutatorFor(MethodCallExpr call, MethodScope scope) {
        return role.state()
                .target(call)
                .filter(method -> !method.isStatic())
                .filter(_ -> scope.isStateMethod() || call.getScope().isPresent())
                .flatMap(this::stateHelper)
                .filter(helperMethod -> helperMethod.kind() == HelperMethod.Kind.MUTATOR);
    }

    private static List<String> rewriteArguments(
            MethodCallExpr call, ExpressionRewriter rewriter, HelperMethod helperMethod) {
        var argumentTexts = new ArrayList<String>();
        for (int i = 0; i < call.getArguments().size(); i++) {
            argumentTexts.add(
                    helperMethod.droppedParameterIndexes().contains(i)
                            ? ""
                            : rewriter.rewrite(call.getArgument(i)));
        }
        return argumentTexts;
    }

    /// Rewrites a method reference such as `this::newer`.
    String rewriteReference(MethodReferenceExpr reference, ExpressionRewriter rewriter) {
        return referencedHelper(reference, rewriter.scope())
                .filter(referencedHelper -> referencedHelper.kind() == HelperMethod.Kind.QUERY)
                .filter(referencedHelper ->
                        referencedHelper.actionComponents().isEmpty()
                                && referencedHelper.droppedParameterIndexes().isEmpty())
                .map(referencedHelper -> "this::" + referencedHelper.name())
                .orElseThrow(() ->
                        new UnconvertibleException(
                                "a method reference targets a method whose signature was"
                                        + " rewritten"));
    }

    Optional<HelperMethod> referencedHelper(MethodReferenceExpr reference, MethodScope scope) {
        return scope.declaringType()
                .target(reference)
                .flatMap(method ->
                        scope.isStateMethod()
                                ? stateHelper(method)
                                : actionHelper(method, scope.declaringType()));
    }

    /// Returns the fields that the called method reads.
    Set<String> fieldsReadBy(MethodCallExpr call, MethodScope scope) {
        var isCallOnSelf = call.getScope().filter(scope::isStateVariable).isPresent();
        if (isCallOnSelf
                || scope.isStateMethod()
                        && SyntaxPatterns.isCallOnThis(call)
                        && isInstanceCall(call)) {
            return role.state()
                    .target(call)
                    .flatMap(this::stateHelper)
                    .map(HelperMethod::readFields)
                    .orElseGet(() -> Set.copyOf(role.fields()));
        }
        return SyntaxPatterns.isCallOnThis(call)
                ? actionHelper(call, scope).map(HelperMethod::readFields).orElse(Set.of())
                : Set.of();
    }

    private Optional<HelperMethod> stateHelper(MethodDeclaration method) {
        // A host method needs a name of its own, so overloads stay in the record.
        var isOverloaded =
                role.state().node().getMethodsByName(method.getNameAsString()).size() > 1;
        if (method.isStatic() || isOverloaded || method.getBody().isEmpty()) {
            return Optional.empty();
        }
        return convertOnce(
                method,
                () ->
                        convertWithoutSnapshot(
                                new HelperMethodConverter(this, role.state())::convertStateMethod,
                                method));
    }

    private Optional<HelperMethod> actionHelper(MethodCallExpr call, MethodScope scope) {
        if (!SyntaxPatterns.isCallOnThis(call) || !scope.isActionMethod()) {
            return Optional.empty();
        }
        var method = scope.declaringType().target(call);
        var isInherited =
                method.isEmpty()
                        && isInstanceCall(call)
                        && !SyntaxPatterns.isOutcomeFactory(call)
                        && SyntaxPatterns.thisMemberName(call)
                                .filter(scope.declaringType().componentNames()::contains)
                                .isEmpty();
        if (isInherited) {
            throw new UnconvertibleException("the action calls an inherited method");
        }
        return method.flatMap(declaration -> actionHelper(declaration, scope.declaringType()));
    }

    private Optional<HelperMethod> actionHelper(MethodDeclaration method, Declared action) {
        var helperMethod =
                convertOnce(
                        method,
                        () -> new HelperMethodConverter(this, action).convertActionMethod(method));
        if (helperMethod.isEmpty()) {
            throw new UnconvertibleException("a helper method of the action cannot be converted");
        }
        return helperMethod;
    }

    /// Registers a placeholder for a method that is being converted, so that it can call
    /// itself.
    void registerPlaceholder(MethodDeclaration method, HelperMethod helperMethod) {
        helpersByMethod.put(method, Optional.of(helperMethod));
    }

    /// Converts a helper method of the model to a method of the generated host, and caches the
    /// result. Returns empty if the method cannot be converted.
    private Optional<HelperMethod> convertOnce(
            MethodDeclaration method, Supplier<HelperMethod> converter) {
        var cachedHelper = helpersByMethod.get(method);
        if (cachedHelper != null) {
            return cachedHelper;
        }
        helpersByMethod.put(method, Optional.empty());
        if (SyntaxPatterns.hasClassBody(method)) {
            return Optional.empty();
        }
        var callerEffects = currentEffects;
        beginMethodEffects();
        Optional<HelperMethod> helperMethod;
        try {
            helperMethod = Optional.of(converter.get());
            effectsByHelperName.put(helperMethod.get().name(), currentEffects);
        } catch (UnconvertibleException _) {
            helperMethod = Optional.empty();
        }
        currentEffects = callerEffects;
        helpersByMethod.put(method, helperMethod);
        helperMethod.ifPresent(convertedHelpers::add);
        return helperMethod;
    }

    private HelperMethod convertWithoutSnapshot(
            Function<MethodDeclaration, HelperMethod> converter, MethodDeclaration method) {
        noSnapshotDepth++;
        try {
            return converter.apply(method);
        } finally {
            noSnapshotDepth--;
        }
    }
}
