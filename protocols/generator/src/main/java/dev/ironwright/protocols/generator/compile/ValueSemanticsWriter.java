package dev.ironwright.protocols.generator.compile;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;

import dev.ironwright.protocols.internal.bytecode.HashReplacements;
import dev.ironwright.protocols.internal.collect.ValueEquality;
import dev.ironwright.protocols.internal.collect.ValueHash;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.WildcardType;

/// Redirects `==` on references to [ValueEquality] and applies [HashReplacements] to a source file,
/// by adding edits to an [OverflowCheckRewriter].
///
/// Edits at the same offset apply in the order of their creation. This pass therefore runs after
/// that for arithmetic, which can enclose its expressions, and before that for collections.
final class ValueSemanticsWriter extends TreePathScanner<@Nullable Void, @Nullable Void> {

    private static final Set<String> CONTAINERS =
            Set.of("java.util.List", "java.util.Set", "java.util.Map", "java.util.Optional");

    private final Trees trees;
    private final OverflowCheckRewriter rewriter;
    private final String equalityClass;
    private final String hashClass;

    /// @param runtimeNameMapper maps the simple name of a runtime class to its name in the project
    ValueSemanticsWriter(
            Trees trees, OverflowCheckRewriter rewriter, UnaryOperator<String> runtimeNameMapper) {
        this.trees = trees;
        this.rewriter = rewriter;
        equalityClass = runtimeNameMapper.apply(ValueEquality.class.getSimpleName());
        hashClass = runtimeNameMapper.apply(ValueHash.class.getSimpleName());
    }

    @Override
    public @Nullable Void visitBinary(BinaryTree tree, @Nullable Void unused) {
        var left = tree.getLeftOperand();
        var right = tree.getRightOperand();
        boolean isNegated = tree.getKind() == Tree.Kind.NOT_EQUAL_TO;
        if ((isNegated || tree.getKind() == Tree.Kind.EQUAL_TO)
                && isValue(left)
                && isValue(right)
                && !(left instanceof LiteralTree && right instanceof LiteralTree)) {
            rewriter.insertAt(
                    rewriter.startOffsetOf(tree),
                    (isNegated ? "!" : "") + equalityClass + ".same(");
            rewriter.replaceRange(rewriter.endOffsetOf(left), rewriter.startOffsetOf(right), ", ");
            rewriter.insertAt(rewriter.endOffsetOf(tree), ")");
        }
        return super.visitBinary(tree, null);
    }

    /// Returns true if an operand of `==` should be compared by value rather than by identity.
    /// That applies to all objects except enum constants, `Class` objects, and `this` inside
    /// an `equals` method.
    private boolean isValue(ExpressionTree operand) {
        if (isNamed(operand, "this") && isInEquals()) {
            return false;
        }
        var type = typeOf(operand);
        if (type instanceof DeclaredType declaredType && type.getKind() == TypeKind.DECLARED) {
            var element = declaredType.asElement();
            return element.getKind() != ElementKind.ENUM
                    && !element.toString().equals(Class.class.getName());
        }
        return type != null
                && (type.getKind() == TypeKind.TYPEVAR || type.getKind() == TypeKind.INTERSECTION);
    }

    private boolean isInEquals() {
        return StreamSupport.stream(getCurrentPath().spliterator(), false)
                .anyMatch(it ->
                        it instanceof MethodTree method
                                && method.getName().contentEquals("equals"));
    }

    @Override
    public @Nullable Void visitMethodInvocation(MethodInvocationTree tree, @Nullable Void unused) {
        var select = tree.getMethodSelect();
        if (trees.getElement(new TreePath(getCurrentPath(), select))
                instanceof ExecutableElement method) {
            replacement(method)
                    .ifPresent(name -> replaceCall(tree, method, hashClass + "." + name));
        }
        return super.visitMethodInvocation(tree, null);
    }

    private void replaceCall(MethodInvocationTree call, ExecutableElement method, String target) {
        var select = call.getMethodSelect();
        if (isStatic(method)) {
            if (call.getArguments().stream().anyMatch(this::mayHashIdentity)) {
                rewriter.replaceRange(
                        rewriter.startOffsetOf(select), rewriter.endOffsetOf(select), target);
            }
        } else if (!(select instanceof MemberSelectTree member)) {
            rewriter.replaceRange(
                    rewriter.startOffsetOf(call), rewriter.endOffsetOf(call), target + "(this)");
        } else if (!isNamed(member.getExpression(), "super")
                && mayHashIdentity(member.getExpression())) {
            rewriter.insertAt(rewriter.startOffsetOf(call), target + "(");
            rewriter.replaceRange(
                    rewriter.endOffsetOf(member.getExpression()), rewriter.endOffsetOf(call), ")");
        }
    }

    @Override
    public @Nullable Void visitMemberReference(MemberReferenceTree tree, @Nullable Void unused) {
        if (trees.getElement(getCurrentPath()) instanceof ExecutableElement method) {
            replacement(method).ifPresent(name -> replaceReference(tree, method, name));
        }
        return super.visitMemberReference(tree, null);
    }

    private void replaceReference(MemberReferenceTree tree, ExecutableElement method, String name) {
        var qualifier = tree.getQualifierExpression();
        if (isNamed(qualifier, "super") || !mayHashIdentity(qualifier)) {
            return;
        }
        if (isStatic(method)) {
            rewriter.replaceRange(
                    rewriter.startOffsetOf(tree),
                    rewriter.endOffsetOf(tree),
                    hashClass + "::" + name);
        } else if (trees.getElement(new TreePath(getCurrentPath(), qualifier))
                instanceof TypeElement type) {
            // The receiver's type takes part in inference, as in `comparing(…).reversed()`.
            var function =
                    takesExactly(typeOf(tree), type)
                            ? "(%s hashedValue) -> %s.%s(hashedValue)"
                                    .formatted(rewriter.sourceTextOf(qualifier), hashClass, name)
                            : hashClass + "::" + name;
            rewriter.replaceRange(
                    rewriter.startOffsetOf(tree), rewriter.endOffsetOf(tree), function);
        } else {
            rewriter.insertAt(
                    rewriter.startOffsetOf(tree), "((Integer) " + hashClass + "." + name + "(");
            rewriter.replaceRange(
                    rewriter.endOffsetOf(qualifier), rewriter.endOffsetOf(tree), "))::intValue");
        }
    }

    /// Returns true if `type` is not generic and is the first type argument of `functionType`,
    /// as `String` is in `Function<String, Integer>`.
    private static boolean takesExactly(@Nullable TypeMirror functionType, TypeElement type) {
        return functionType instanceof DeclaredType function
                && function.getTypeArguments().stream()
                        .limit(1)
                        .map(it ->
                                it instanceof WildcardType wildcard ? wildcard.getSuperBound() : it)
                        .anyMatch(it ->
                                it instanceof DeclaredType parameter
                                        && parameter.asElement().equals(type))
                && type.getTypeParameters().isEmpty();
    }

    private static Optional<String> replacement(ExecutableElement method) {
        var owner = String.valueOf(method.getEnclosingElement());
        var name = method.getSimpleName().toString();
        var parameters = method.getParameters();
        if (!isStatic(method)) {
            return HashReplacements.ofInstanceMethod(owner, name).filter(_ -> parameters.isEmpty());
        }
        return HashReplacements.ofStaticMethod(owner, name)
                .filter(_ ->
                        !(parameters.getFirst().asType() instanceof ArrayType array
                                && array.getComponentType().getKind().isPrimitive()));
    }

    private boolean mayHashIdentity(Tree value) {
        var type = typeOf(value);
        return type == null || !hasDeterministicHash(type, new HashSet<>());
    }

    /// Returns true if the hash codes of the type's values are known not to depend on object
    /// identity. Calls that hash such values are not rewritten, so the checksum of the
    /// generated server code stays the same.
    private static boolean hasDeterministicHash(TypeMirror type, Set<String> visitedTypes) {
        if (!(type instanceof DeclaredType declaredType
                && declaredType.asElement() instanceof TypeElement element)) {
            return type.getKind().isPrimitive();
        }
        var name = element.getQualifiedName().toString();
        if (HashReplacements.isDeterministic(name) || !visitedTypes.add(type.toString())) {
            return true;
        }
        Stream<? extends TypeMirror> contents;
        if (element.getKind() == ElementKind.RECORD) {
            contents = element.getRecordComponents().stream().map(it -> it.asType());
        } else if (CONTAINERS.contains(name) && !declaredType.getTypeArguments().isEmpty()) {
            contents = declaredType.getTypeArguments().stream();
        } else {
            return false;
        }
        return contents.allMatch(it -> hasDeterministicHash(it, visitedTypes));
    }

    private @Nullable TypeMirror typeOf(Tree tree) {
        return trees.getTypeMirror(new TreePath(getCurrentPath(), tree));
    }

    private static boolean isStatic(ExecutableElement method) {
        return method.getModifiers().contains(Modifier.STATIC);
    }

    private static boolean isNamed(Tree tree, String name) {
        return tree instanceof IdentifierTree identifier
                && identifier.getName().contentEquals(name);
    }
}
