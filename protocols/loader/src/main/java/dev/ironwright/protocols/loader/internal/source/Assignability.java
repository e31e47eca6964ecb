package dev.ironwright.protocols.loader.internal.source;

import com.sun.source.tree.CaseTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParameterizedTypeTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.SwitchExpressionTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.YieldTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.TypeVariable;
import javax.lang.model.type.WildcardType;
import javax.lang.model.util.Types;

/// Decides whether an expression could be assigned to a variable, although javac has typed it
/// without that target. `List.of()`, for example, then has the type `List<Object>`.
record Assignability(Trees trees, Types types) {

    boolean isAssignable(TreePath expression, TypeMirror target) {
        var type = trees.getTypeMirror(expression);
        if (type == null
                || type.getKind() == TypeKind.ERROR
                || target.getKind() == TypeKind.ERROR) {
            return true;
        }
        if (type.getKind() == TypeKind.NULL) {
            return !target.getKind().isPrimitive();
        }
        return types.isAssignable(type, target)
                || switch (expression.getLeaf()) {
                    case ParenthesizedTree parentheses ->
                            isAssignable(
                                    new TreePath(expression, parentheses.getExpression()), target);
                    case ConditionalExpressionTree conditional when !type.getKind().isPrimitive() ->
                            isAssignable(
                                            new TreePath(
                                                    expression, conditional.getTrueExpression()),
                                            target)
                                    && isAssignable(
                                            new TreePath(
                                                    expression, conditional.getFalseExpression()),
                                            target);
                    case SwitchExpressionTree _ ->
                            resultsOf(expression).stream()
                                    .allMatch(result -> isAssignable(result, target));
                    case MethodInvocationTree call when call.getTypeArguments().isEmpty() ->
                            canInfer(expression, call.getArguments(), target);
                    case NewClassTree creation
                            when creation.getIdentifier() instanceof ParameterizedTypeTree name
                                    && name.getTypeArguments().isEmpty() ->
                            canInfer(expression, creation.getArguments(), target);
                    default -> false;
                };
    }

    private static List<TreePath> resultsOf(TreePath switchExpression) {
        var results = new ArrayList<TreePath>();
        new TreePathScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void visitSwitchExpression(
                    SwitchExpressionTree tree, @Nullable Void unused) {
                return tree.equals(switchExpression.getLeaf())
                        ? super.visitSwitchExpression(tree, null)
                        : null;
            }

            @Override
            public @Nullable Void visitCase(CaseTree tree, @Nullable Void unused) {
                if (tree.getBody() instanceof ExpressionTree result) {
                    results.add(new TreePath(getCurrentPath(), result));
                    return null;
                }
                return super.visitCase(tree, null);
            }

            @Override
            public @Nullable Void visitYield(YieldTree tree, @Nullable Void unused) {
                results.add(new TreePath(getCurrentPath(), tree.getValue()));
                return null;
            }
        }.scan(switchExpression, null);
        return results;
    }

    /// Returns true if the target suggests other type arguments for a generic call, which its
    /// arguments also fit.
    private boolean canInfer(
            TreePath call, List<? extends ExpressionTree> arguments, TypeMirror target) {
        if (!(trees.getElement(call) instanceof ExecutableElement method)
                || !(method.getEnclosingElement() instanceof TypeElement owner)) {
            return false;
        }
        boolean isConstructor = method.getKind() == ElementKind.CONSTRUCTOR;
        var bindings = new HashMap<Element, TypeMirror>();
        bind(isConstructor ? owner.asType() : method.getReturnType(), target, bindings);
        bindings.keySet()
                .retainAll(isConstructor ? owner.getTypeParameters() : method.getTypeParameters());
        boolean mayNarrow = arguments.stream().noneMatch(Assignability::isFunction);
        if (bindings.isEmpty() || !canWiden(trees.getTypeMirror(call), target, mayNarrow)) {
            return false;
        }
        return IntStream.range(0, arguments.size())
                .allMatch(i -> {
                    Tree argument = arguments.get(i);
                    var argumentPath = new TreePath(call, argument);
                    return isFunction(argument)
                            || substitute(parameterType(method, i, argumentPath), bindings)
                                    .map(parameterType -> isAssignable(argumentPath, parameterType))
                                    .orElse(true);
                });
    }

    private static boolean isFunction(Tree argument) {
        return argument instanceof LambdaExpressionTree || argument instanceof MemberReferenceTree;
    }

    private TypeMirror parameterType(ExecutableElement method, int position, TreePath argument) {
        int lastPosition = method.getParameters().size() - 1;
        var declaredType = method.getParameters().get(Math.min(position, lastPosition)).asType();
        return method.isVarArgs()
                        && position >= lastPosition
                        && !(trees.getTypeMirror(argument) instanceof ArrayType)
                ? ((ArrayType) declaredType).getComponentType()
                : declaredType;
    }

    /// Matches the type variables in `pattern` with the corresponding parts of `target`.
    private void bind(
            TypeMirror pattern, @Nullable TypeMirror target, Map<Element, TypeMirror> bindings) {
        if (target instanceof WildcardType wildcard) {
            bind(pattern, wildcard.getExtendsBound(), bindings);
        } else if (target != null
                && pattern instanceof TypeVariable variable
                && !target.getKind().isPrimitive()) {
            bindings.put(variable.asElement(), target);
        } else if (target instanceof DeclaredType declaredTarget) {
            var patterns = typeArgumentsAs(pattern, declaredTarget).orElse(List.of());
            var targets = declaredTarget.getTypeArguments();
            for (int i = 0; i < Math.min(patterns.size(), targets.size()); i++) {
                bind(patterns.get(i), targets.get(i), bindings);
            }
        }
    }

    /// Returns true if `type` becomes assignable by widening its inferred type arguments. Without
    /// any constraint, javac infers `Object`.
    ///
    /// @param mayNarrow whether other supertypes of the target may be mere bounds too; not if
    ///     they can stem from the result of a function, which is not checked again
    private boolean canWiden(TypeMirror type, TypeMirror target, boolean mayNarrow) {
        if (target instanceof WildcardType wildcard) {
            return wildcard.getExtendsBound() == null
                    || canWiden(type, wildcard.getExtendsBound(), mayNarrow);
        }
        if (type instanceof WildcardType wildcard) {
            return wildcard.getExtendsBound() == null
                    || canWiden(wildcard.getExtendsBound(), target, mayNarrow);
        }
        if (types.isAssignable(type, target)
                || types.isSubtype(target, type)
                        && (mayNarrow || type.toString().equals(Object.class.getName()))) {
            return true;
        }
        if (!(target instanceof DeclaredType declaredTarget)) {
            return false;
        }
        var targets = declaredTarget.getTypeArguments();
        return typeArgumentsAs(type, declaredTarget)
                .filter(arguments -> arguments.size() == targets.size())
                .filter(arguments ->
                        IntStream.range(0, targets.size())
                                .allMatch(
                                        i -> canWiden(arguments.get(i), targets.get(i), mayNarrow)))
                .isPresent();
    }

    /// Returns the type arguments with which `type` extends the class of `supertype`.
    private Optional<List<? extends TypeMirror>> typeArgumentsAs(
            TypeMirror type, DeclaredType supertype) {
        if (type instanceof TypeVariable variable) {
            return typeArgumentsAs(variable.getUpperBound(), supertype);
        }
        if (!(type instanceof DeclaredType declaredType)) {
            return Optional.empty();
        }
        return declaredType.asElement().equals(supertype.asElement())
                ? Optional.of(declaredType.getTypeArguments())
                : types.directSupertypes(type).stream()
                        .flatMap(parent -> typeArgumentsAs(parent, supertype).stream())
                        .findFirst();
    }

    /// Replaces the type variables; empty if one of them is not bound.
    private Optional<TypeMirror> substitute(TypeMirror type, Map<Element, TypeMirror> bindings) {
        return switch (type) {
            case TypeVariable variable -> Optional.ofNullable(bindings.get(variable.asElement()));
            case WildcardType wildcard when wildcard.getExtendsBound() != null ->
                    substitute(wildcard.getExtendsBound(), bindings)
                            .map(bound -> types.getWildcardType(bound, null));
            case DeclaredType declaredType
                    when declaredType.getEnclosingType().getKind() == TypeKind.NONE -> {
                var arguments =
                        declaredType.getTypeArguments().stream()
                                .flatMap(argument -> substitute(argument, bindings).stream())
                                .toArray(TypeMirror[]::new);
                yield arguments.length == declaredType.getTypeArguments().size()
                        ? Optional.of(
                                types.getDeclaredType(
                                        (TypeElement) declaredType.asElement(), arguments))
                        : Optional.empty();
            }
            default -> Optional.empty();
        };
    }
}
