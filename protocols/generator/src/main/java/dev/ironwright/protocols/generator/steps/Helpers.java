package dev.ironwright.protocols.generator.steps;

import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.MethodReferenceExpr;
import com.github.javaparser.ast.type.Type;

import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.Edits;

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
final class Helpers {

    private final Role role;
    private final TypeNames types;
    private final String boundsType;
    private final Set<String> methodNames;
    private final IdentityHashMap<MethodDeclaration, Optional<Helper>> cache =
            new IdentityHashMap<>();
    private final List<Helper> convertedHelpers = new ArrayList<>();

    /// The nesting depth of conversions that must not use a snapshot of the state.
    private int noSnapshotDepth;

    private final Map<String, Emitted> emittedByHelper = new HashMap<>();
    private Emitted emitted = new Emitted();

    /// @param methodNames the method names that are already in use in the host class
    Helpers(Role role, TypeNames types, String boundsType, Set<String> methodNames) {
        this.role = role;
        this.types = types;
        this.boundsType = boundsType;
        this.methodNames = new HashSet<>(methodNames);
    }

    TypeNames types() {
        return types;
    }

    Role role() {
        return role;
    }

    String boundsType() {
        return boundsType;
    }

    /// Starts recording a new method.
    void beginMethod() {
        emitted = new Emitted();
    }

    /// Returns the record of the method that is being generated.
    Emitted emitted() {
        return emitted;
    }

    Emitted emitted(Helper helper) {
        return Objects.requireNonNull(emittedByHelper.get(helper.name()));
    }

    /// Returns all converted helpers, including unused ones.
    List<Helper> convertedHelpers() {
        return List.copyOf(convertedHelpers);
    }

    /// Reserves and returns an unused method name.
    String reserveMethodName(String... candidates) {
        var name = Names.pick(methodNames, candidates);
        methodNames.add(name);
        return name;
    }

    /// Returns an expression for the host's whole state as an immutable value.
    String snapshot(Scope scope) {
        if (!role.hasFields()) {
            return scope.field(role.whole());
        }
        requireStateRecord();
        emitted.takesSnapshot = true;
        return "snapshot()";
    }

    void requireStateRecord() {
        if (noSnapshotDepth > 0) {
            throw new Unconvertible("the method uses the state record as a value");
        }
        types.state(role);
    }

    void requirePerformMethod() {
        requireStateRecord();
        emitted.appliesOutcome = true;
    }

    /// Returns the generated name of a type that occurs in the state record.
    String stateTypeText(Type type) {
        return Edits.apply(role.state().text(), type, types);
    }

    /// Returns whether `x.name` or `x.name()` only reads the field, with no custom accessor.
    boolean isPlainField(Expression expression, String name) {
        var hasCustomAccessor = role.state().methods().stream().anyMatch(m -> isAccessor(m, name));
        return role.hasFields()
                && role.fields().contains(name)
                && !(expression instanceof MethodCallExpr && hasCustomAccessor);
    }

    private static boolean isAccessor(MethodDeclaration method, String name) {
        return method.getNameAsString().equals(name) && method.getParameters().isEmpty();
    }

    /// Rewrites a call of an instance method of the state record. Returns empty for other
    /// calls.
    Optional<String> rewriteStateCall(MethodCallExpr call, Rewriter rewriter) {
        var method = role.state().method(call.getNameAsString());
        var isStatic = method.filter(MethodDeclaration::isStatic).isPresent();
        var isOwn = call.getScope().isEmpty();
        if (!role.hasFields() || isOwn && (isStatic || !isStateMethod(call))) {
            return Optional.empty();
        }
        var arguments = rewriter.arguments(call.getArguments());
        var helper = method.flatMap(this::stateHelper).filter(h -> h.kind() == Helper.Kind.QUERY);
        return Optional.of(
                helper.map(h -> h.call(arguments))
                        .orElseGet(() ->
                                "%s.%s(%s)"
                                        .formatted(
                                                snapshot(rewriter.scope()),
                                                call.getNameAsString(),
                                                arguments)));
    }

    private boolean isStateMethod(MethodCallExpr call) {
        return !role.state().node().getMethodsByName(call.getNameAsString()).isEmpty();
    }

    /// Rewrites a call of an action's helper that computes a value. Returns empty for other
    /// calls.
    Optional<String> rewriteActionCall(MethodCallExpr call, Rewriter rewriter) {
        var helper = actionHelper(call, rewriter.scope());
        if (helper.filter(h -> h.kind() != Helper.Kind.QUERY).isPresent()) {
            throw new Unconvertible("an outcome is used instead of being returned directly");
        }
        return helper.map(h -> h.call(rewriteArguments(call, rewriter, h)));
    }

    /// Rewrites a call of an action's helper whose outcome the caller returns.
    ///
    /// @param choice the caller's `Choice` expression
    Optional<String> rewriteOutcomeCall(MethodCallExpr call, Rewriter rewriter, String choice) {
        return actionHelper(call, rewriter.scope())
                .filter(helper -> helper.kind() == Helper.Kind.STEP)
                .map(helper -> {
                    var arguments = rewriteArguments(call, rewriter, helper);
                    if (!choice.equals(new Choices(this).noChoice())) {
                        arguments.add(choice);
                    }
                    return helper.call(arguments);
                });
    }

    /// Converts an action's `reads` method.
    Helper filter(MethodDeclaration readsMethod, Declared action) {
        return actionHelper(readsMethod, action).orElseThrow();
    }

    /// Returns the mutator for a call of a state method that returns the next state.
    Optional<Helper> mutator(MethodCallExpr call, Scope scope) {
        return role.state()
                .method(call.getNameAsString())
                .filter(method -> !method.isStatic())
                .filter(_ -> scope.isStateMethod() || call.getScope().isPresent())
                .flatMap(this::stateHelper)
                .filter(helper -> helper.kind() == Helper.Kind.MUTATOR);
    }

    private static List<String> rewriteArguments(
            MethodCallExpr call, Rewriter rewriter, Helper helper) {
        var texts = new ArrayList<String>();
        for (int i = 0; i < call.getArguments().size(); i++) {
            texts.add(
                    helper.droppedParameters().contains(i)
                            ? ""
                            : rewriter.text(call.getArgument(i)));
        }
        return texts;
    }

    /// Rewrites a method reference such as `this::newer`.
    String rewriteReference(MethodReferenceExpr reference, Rewriter rewriter) {
        var scope = rewriter.scope();
        var helper =
                scope.isStateMethod()
                        ? role.state().method(reference.getIdentifier()).flatMap(this::stateHelper)
                        : scope.owner()
                                .method(reference.getIdentifier())
                                .flatMap(method -> actionHelper(method, scope.owner()));
        return helper.filter(h -> h.kind() == Helper.Kind.QUERY)
                .filter(h -> h.actionComponents().isEmpty() && h.droppedParameters().isEmpty())
                .map(h -> "this::" + h.name())
                .orElseThrow(() ->
                        new Unconvertible(
                                "a method reference targets a method whose signature was"
                                        + " rewritten"));
    }

    /// Returns the fields that the called method reads.
    Set<String> reads(MethodCallExpr call, Scope scope) {
        var isCallOnSelf =
                call.getScope().filter(it -> SyntaxPatterns.isName(it, scope.self())).isPresent();
        if (isCallOnSelf
                || scope.isStateMethod()
                        && SyntaxPatterns.isCallOnThis(call)
                        && isStateMethod(call)) {
            return role.state()
                    .method(call.getNameAsString())
                    .flatMap(this::stateHelper)
                    .map(Helper::reads)
                    .orElseGet(() -> Set.copyOf(role.fields()));
        }
        return SyntaxPatterns.isCallOnThis(call)
                ? actionHelper(call, scope).map(Helper::reads).orElse(Set.of())
                : Set.of();
    }

    private Optional<Helper> stateHelper(MethodDeclaration method) {
        if (method.isStatic() || method.getBody().isEmpty()) {
            return Optional.empty();
        }
        return convertOnce(
                method,
                () ->
                        convertWithoutSnapshot(
                                new HelperMethods(this, role.state())::convertStateMethod, method));
    }

    private Optional<Helper> actionHelper(MethodCallExpr call, Scope scope) {
        return SyntaxPatterns.isCallOnThis(call) && role.actions().contains(scope.owner())
                ? scope.owner()
                        .method(call.getNameAsString())
                        .flatMap(method -> actionHelper(method, scope.owner()))
                : Optional.empty();
    }

    private Optional<Helper> actionHelper(MethodDeclaration method, Declared action) {
        var helper =
                convertOnce(
                        method, () -> new HelperMethods(this, action).convertActionMethod(method));
        if (helper.isEmpty()) {
            throw new Unconvertible("a helper method of the action cannot be converted");
        }
        return helper;
    }

    /// Registers a placeholder for a method that is being converted, so that it can call
    /// itself.
    void registerPlaceholder(MethodDeclaration method, Helper helper) {
        cache.put(method, Optional.of(helper));
    }

    /// Converts a helper method of the model to a method of the generated host, and caches the
    /// result. Returns empty if the method cannot be converted.
    private Optional<Helper> convertOnce(MethodDeclaration method, Supplier<Helper> converter) {
        var cachedHelper = cache.get(method);
        if (cachedHelper != null) {
            return cachedHelper;
        }
        cache.put(method, Optional.empty());
        var callerEmitted = emitted;
        beginMethod();
        Optional<Helper> helper;
        try {
            helper = Optional.of(converter.get());
            emittedByHelper.put(helper.get().name(), emitted);
        } catch (Unconvertible _) {
            helper = Optional.empty();
        }
        emitted = callerEmitted;
        cache.put(method, helper);
        helper.ifPresent(convertedHelpers::add);
        return helper;
    }

    private Helper convertWithoutSnapshot(
            Function<MethodDeclaration, Helper> converter, MethodDeclaration method) {
        noSnapshotDepth++;
        try {
            return converter.apply(method);
        } finally {
            noSnapshotDepth--;
        }
    }
}
