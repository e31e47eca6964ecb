package dev.ironwright.protocols.loader.internal.source;

import static java.util.Comparator.comparing;
import static java.util.Objects.requireNonNull;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Streams;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;

import dev.ironwright.protocols.At;
import dev.ironwright.protocols.HostId;
import dev.ironwright.protocols.Packet;
import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.model.Mistake;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.TypeVariable;
import javax.lang.model.type.WildcardType;
import javax.lang.model.util.ElementFilter;

/// Finds comparisons and look-ups between unrelated types, such as an [At] in a set of
/// [HostId]s. Java accepts them, but they never match, which can make a claim vacuous.
final class UnrelatedTypeCheck extends TreePathScanner<@Nullable Void, @Nullable Void> {
    private final JavacTask task;
    private final Trees trees;
    private final TypeOverlap overlap;
    private final List<TypeMismatch> mismatches = new ArrayList<>();

    /// The calls of generic predicates with unrelated types, which the predicate may never compare.
    private final ListMultimap<Element, TypeMismatch> mismatchesByPredicate =
            LinkedListMultimap.create();

    /// For each generic predicate with source, whether it compares values of its type variable.
    private final Map<Element, Boolean> isComparingByPredicate = new HashMap<>();

    UnrelatedTypeCheck(JavacTask task) {
        this.task = task;
        trees = Trees.instance(task);
        overlap = new TypeOverlap(task.getTypes());
    }

    /// Returns the findings in all scanned classes.
    List<TypeMismatch> mismatches() {
        var all = new ArrayList<>(mismatches);
        mismatchesByPredicate.forEach((predicate, call) -> {
            // A predicate without source is assumed to compare its arguments.
            if (isComparingByPredicate.getOrDefault(predicate, true)) {
                all.add(call);
            }
        });
        all.sort(
                comparing((TypeMismatch it) -> it.diagnostic().file())
                        .thenComparingLong(TypeMismatch::offset));
        return all;
    }

    @Override
    public @Nullable Void visitMethod(MethodTree tree, @Nullable Void unused) {
        if (tree.getBody() != null
                && trees.getElement(getCurrentPath()) instanceof ExecutableElement method
                && isGenericPredicate(method)) {
            isComparingByPredicate.put(method, false);
        }
        return super.visitMethod(tree, null);
    }

    @Override
    public @Nullable Void visitBinary(BinaryTree tree, @Nullable Void unused) {
        if (tree.getKind() == Tree.Kind.EQUAL_TO || tree.getKind() == Tree.Kind.NOT_EQUAL_TO) {
            noteComparison(typeOf(tree.getLeftOperand()), typeOf(tree.getRightOperand()));
        }
        return super.visitBinary(tree, null);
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
            if (left.isPresent() && right.isPresent() && performs(method, comparison)) {
                var mismatch = compare(method, left.get(), right.get());
                if (mismatch.isPresent()) {
                    mismatches.add(mismatch.get());
                    return;
                }
            }
        }
    }

    /// Records that a generic predicate compares, if both operands have its type variable.
    private void noteComparison(TypeMirror left, TypeMirror right) {
        declaringMethodOf(left)
                .filter(it -> declaringMethodOf(right).equals(Optional.of(it)))
                .ifPresent(it -> isComparingByPredicate.replace(it, true));
    }

    /// Returns the method whose type variable a type is, or is bounded by.
    private static Optional<Element> declaringMethodOf(@Nullable TypeMirror type) {
        return switch (type) {
            case TypeVariable it
                    when it.asElement().getEnclosingElement() instanceof ExecutableElement method
                            && method.getTypeParameters().contains(it.asElement()) ->
                    Optional.of(method);
            case TypeVariable it -> declaringMethodOf(it.getUpperBound());
            case WildcardType it -> declaringMethodOf(it.getExtendsBound());
            case null, default -> Optional.empty();
        };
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
        if (actualTypes.size() == 2) {
            compare(method, actualTypes.getFirst(), actualTypes.getLast())
                    .ifPresent(it -> mismatchesByPredicate.put(method, it));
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

    private Optional<TypeMismatch> compare(
            ExecutableElement method, TypeMirror left, TypeMirror right) {
        noteComparison(left, right);
        if (!overlap.areUnrelated(left, right)) {
            return Optional.empty();
        }
        if (overlap.hasHandWrittenEquals(left) && overlap.hasHandWrittenEquals(right)) {
            // Two classes can agree on a symmetric equality, as the JDK's lists do.
            return Optional.empty();
        }
        var problem =
                "%s compares %s with the unrelated type %s, so it never finds a match"
                        .formatted(method.getSimpleName(), describe(left), describe(right));
        var remedy = remedyFor(List.of(left, right)) + ".";
        var unit = getCurrentPath().getCompilationUnit();
        var tree = getCurrentPath().getLeaf();
        // The end of the method's name locates a call in a chain of several lines.
        long offset =
                trees.getSourcePositions()
                                .getEndPosition(
                                        unit,
                                        tree instanceof MethodInvocationTree call
                                                ? call.getMethodSelect()
                                                : tree)
                        - 1;
        int line = Math.toIntExact(unit.getLineMap().getLineNumber(offset));
        return Optional.of(
                new TypeMismatch(
                        new Mistake(Mistake.Kind.MALFORMED, siteAt(line), problem, remedy),
                        new Diagnostic(
                                unit.getSourceFile().getName(),
                                line,
                                0,
                                problem + ". " + remedy,
                                ""),
                        offset));
    }

    private Mistake.Site siteAt(int line) {
        var member = getCurrentPath();
        while (!(member.getParentPath().getLeaf() instanceof ClassTree)) {
            member = member.getParentPath();
        }
        var type = (TypeElement) trees.getElement(member.getParentPath());
        var memberName =
                switch (member.getLeaf()) {
                    case MethodTree it when it.getReturnType() != null -> it.getName().toString();
                    case VariableTree it -> it.getName().toString();
                    default -> "";
                };
        var typeName = task.getElements().getBinaryName(type).toString();
        return new Mistake.Site(typeName, memberName, line, Optional.empty(), Optional.empty());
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
