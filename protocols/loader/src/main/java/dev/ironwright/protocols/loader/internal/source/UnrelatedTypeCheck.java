package dev.ironwright.protocols.loader.internal.source;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Streams;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.tools.Diagnostic;

/// Warns of comparisons and look-ups between unrelated types, such as an [At] in a set of
/// [HostId]s. Java accepts them, but they never match, which can make a claim vacuous.
final class UnrelatedTypeCheck extends TreePathScanner<@Nullable Void, @Nullable Void> {
    private final JavacTask task;
    private final Trees trees;
    private final TypeOverlap overlap;

    UnrelatedTypeCheck(JavacTask task) {
        this.task = task;
        trees = Trees.instance(task);
        overlap = new TypeOverlap(task.getTypes());
    }

    @Override
    public @Nullable Void visitMethodInvocation(MethodInvocationTree call, @Nullable Void unused) {
        var method = comparingMethod();
        if (method != null) {
            var passedTypes = new ArrayList<TypeMirror>();
            if (!isStatic(method)) {
                passedTypes.add(
                        call.getMethodSelect() instanceof MemberSelectTree select
                                ? typeOf(select.getExpression())
                                : ownerOf(method).asType());
            }
            call.getArguments().forEach(argument -> passedTypes.add(typeOf(argument)));
            check(method, passedTypes);
        }
        return super.visitMethodInvocation(call, null);
    }

    @Override
    public @Nullable Void visitMemberReference(
            MemberReferenceTree reference, @Nullable Void unused) {
        var method = comparingMethod();
        if (method != null
                && trees.getTypeMirror(getCurrentPath()) instanceof DeclaredType function) {
            var passedTypes = new ArrayList<TypeMirror>(parameterTypesOf(function));
            if (!isStatic(method) && passedTypes.size() == method.getParameters().size()) {
                passedTypes.addFirst(typeOf(reference.getQualifierExpression()));
            }
            check(method, passedTypes);
        }
        return super.visitMemberReference(reference, null);
    }

    private @Nullable ExecutableElement comparingMethod() {
        return trees.getElement(getCurrentPath()) instanceof ExecutableElement method
                        && (Comparison.BY_METHOD.containsKey(method.getSimpleName().toString())
                                || isGenericPredicate(method))
                ? method
                : null;
    }

    private List<? extends TypeMirror> parameterTypesOf(DeclaredType function) {
        var members = task.getElements().getAllMembers((TypeElement) function.asElement());
        for (var method : ElementFilter.methodsIn(members)) {
            if (method.getModifiers().contains(Modifier.ABSTRACT)
                    && !method.getSimpleName().contentEquals("equals")
                    && task.getTypes().asMemberOf(function, method)
                            instanceof ExecutableType type) {
                return type.getParameterTypes();
            }
        }
        return List.of();
    }

    private void check(ExecutableElement method, List<TypeMirror> passedTypes) {
        if (isGenericPredicate(method)) {
            checkTypeVariable(method, passedTypes.stream().skip(isStatic(method) ? 0 : 1).toList());
            return;
        }
        for (var comparison : Comparison.BY_METHOD.get(method.getSimpleName().toString())) {
            var left = comparison.left().typeIn(passedTypes, overlap);
            var right = comparison.right().typeIn(passedTypes, overlap);
            if (left.isPresent()
                    && right.isPresent()
                    && performs(method, comparison)
                    && overlap.areUnrelated(left.get(), right.get())) {
                report(method, left.get(), right.get());
                return;
            }
        }
    }

    /// Returns true for a helper such as `<T> boolean has(Set<? extends T> set, T element)`, for
    /// which javac infers a common supertype of any two types.
    private static boolean isGenericPredicate(ExecutableElement method) {
        var variables = method.getTypeParameters();
        return method.getReturnType().getKind() == TypeKind.BOOLEAN
                && method.getParameters().size() == 2
                && variables.size() == 1
                && variables.getFirst().getBounds().stream()
                        .allMatch(it -> it.toString().equals(Object.class.getName()));
    }

    private void checkTypeVariable(ExecutableElement method, List<TypeMirror> argumentTypes) {
        var variable = method.getTypeParameters().getFirst().asType();
        var actualTypes =
                Streams.zip(
                                method.getParameters().stream(),
                                argumentTypes.stream(),
                                (parameter, type) ->
                                        overlap.bindingsOf(variable, parameter.asType(), type)
                                                .findFirst())
                        .flatMap(Optional::stream)
                        .toList();
        if (actualTypes.size() == 2
                && overlap.areUnrelated(actualTypes.getFirst(), actualTypes.getLast())) {
            report(method, actualTypes.getFirst(), actualTypes.getLast());
        }
    }

    /// Returns false for other methods of the same name, such as `List.remove(int)`.
    private boolean performs(ExecutableElement method, Comparison comparison) {
        var owner = ownerOf(method);
        if (isStatic(method)) {
            return owner.getQualifiedName().contentEquals(comparison.owner());
        }
        var object = task.getElements().getTypeElement(Object.class.getName()).asType();
        boolean takesAnyValue =
                method.getParameters().stream()
                        .limit(1)
                        .anyMatch(it -> task.getTypes().isSameType(it.asType(), object));
        return overlap.asSupertype(owner.asType(), comparison.owner()).isPresent()
                && (takesAnyValue || !comparison.right().container().isEmpty());
    }

    private void report(ExecutableElement method, TypeMirror left, TypeMirror right) {
        var message =
                "%s compares %s, so it never finds a match. %s"
                        .formatted(
                                method.getSimpleName(),
                                describe(left) + CompilerChecks.UNRELATED_TYPE + describe(right),
                                remedyFor(List.of(left, right)));
        var path = getCurrentPath();
        trees.printMessage(
                Diagnostic.Kind.WARNING, message, path.getLeaf(), path.getCompilationUnit());
    }

    private String remedyFor(List<TypeMirror> operands) {
        boolean hasId = count(operands, HostId.class) == 1;
        if (count(operands, At.class) == 1) {
            return hasId ? "Add .id() to the host" : "Use the host's id() or state()";
        }
        if (count(operands, Packet.class) == 1) {
            return "Use the packet's source() or message()";
        }
        if (count(operands, Optional.class) == 1) {
            return "Wrap the other value in Optional.of";
        }
        return hasId
                ? "Use a host's id, such as HostId.of(Server.class, 1) for server1"
                : "Use values of the same type";
    }

    private long count(List<TypeMirror> operands, Class<?> type) {
        return operands.stream()
                .filter(it -> overlap.asSupertype(it, type.getName()).isPresent())
                .count();
    }

    /// Omits packages, enclosing classes and javac's names for captured wildcards.
    private String describe(TypeMirror type) {
        var name = overlap.bounds(type).findFirst().orElseThrow().toString();
        return name.replaceAll("capture#\\d+ of |\\p{javaJavaIdentifierPart}+\\.", "");
    }

    private TypeMirror typeOf(Tree expression) {
        var type = trees.getTypeMirror(new TreePath(getCurrentPath(), expression));
        return type == null ? task.getTypes().getNullType() : type;
    }

    private static boolean isStatic(ExecutableElement method) {
        return method.getModifiers().contains(Modifier.STATIC);
    }

    private static TypeElement ownerOf(ExecutableElement method) {
        return (TypeElement) requireNonNull(method.getEnclosingElement());
    }
}
