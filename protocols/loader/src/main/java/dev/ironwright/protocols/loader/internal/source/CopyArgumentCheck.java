package dev.ironwright.protocols.loader.internal.source;

import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;

import dev.ironwright.protocols.Copyable;

import org.jspecify.annotations.Nullable;

import java.util.Optional;

import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.tools.Diagnostic;

/// Reports invalid arguments of [Copyable#with] as compiler errors. By itself, javac accepts any
/// value, because it infers a common supertype of the value and the component.
final class CopyArgumentCheck {

    private final JavacTask task;

    CopyArgumentCheck(JavacTask task) {
        this.task = task;
    }

    void scan(TreePath classPath) {
        var trees = Trees.instance(task);
        new TreePathScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void visitMethodInvocation(
                    MethodInvocationTree call, @Nullable Void unused) {
                if (call.getArguments().size() == 2
                        && trees.getElement(getCurrentPath()) instanceof ExecutableElement method
                        && method.getSimpleName().contentEquals("with")
                        && method.getEnclosingElement() instanceof TypeElement owner
                        && owner.getQualifiedName().contentEquals(Copyable.class.getName())) {
                    checkCall(getCurrentPath(), call, trees);
                }
                return super.visitMethodInvocation(call, null);
            }
        }.scan(classPath, null);
    }

    private void checkCall(TreePath callPath, MethodInvocationTree call, Trees trees) {
        var resultType = trees.getTypeMirror(callPath);
        if (resultType == null || resultType.getKind() == TypeKind.ERROR) {
            return;
        }
        var accessorPath = new TreePath(callPath, call.getArguments().getFirst());
        while (accessorPath.getLeaf() instanceof ParenthesizedTree parentheses) {
            accessorPath = new TreePath(accessorPath, parentheses.getExpression());
        }
        var accessor = accessorOf(accessorPath, trees);
        if (!(resultType instanceof DeclaredType recordType)) {
            report(
                    "with needs to know the record, but its type here is %s; call it on a variable of the record's type"
                            .formatted(resultType),
                    callPath,
                    trees);
            return;
        }
        var record = (TypeElement) recordType.asElement();
        var component =
                record.getRecordComponents().stream()
                        .filter(candidate ->
                                accessor != null
                                        && candidate
                                                .getSimpleName()
                                                .equals(accessor.getSimpleName()))
                        .findFirst();
        if (component.isEmpty()) {
            report(
                    "the first argument of with is not a reference to an accessor; write %s::component directly in the call"
                            .formatted(record.getSimpleName()),
                    accessorPath,
                    trees);
            return;
        }
        var componentType =
                ((ExecutableType)
                                task.getTypes()
                                        .asMemberOf(recordType, component.get().getAccessor()))
                        .getReturnType();
        var valuePath = new TreePath(callPath, call.getArguments().getLast());
        if (!new Assignability(trees, task.getTypes()).isAssignable(valuePath, componentType)) {
            report(
                    "%s.%s has type %s, but with is given %s; pass a value of the component's type"
                            .formatted(
                                    record.getSimpleName(),
                                    component.get().getSimpleName(),
                                    componentType,
                                    describeValueOf(trees.getTypeMirror(valuePath))),
                    valuePath,
                    trees);
        } else if (isOptional(componentType) && hasNullBranch(valuePath.getLeaf())) {
            report(
                    "%s.%s is an Optional, but with is given null; pass Optional.empty()"
                            .formatted(record.getSimpleName(), component.get().getSimpleName()),
                    valuePath,
                    trees);
        }
    }

    /// Omits the types that javac infers for mixed values, which cannot be written in Java.
    private static String describeValueOf(TypeMirror type) {
        if (type.getKind() == TypeKind.NULL) {
            return "null";
        }
        var name = type.toString();
        return name.contains("capture#") || name.contains("&")
                ? "a value that may have another type"
                : "a value of type " + name;
    }

    private static boolean isOptional(TypeMirror type) {
        return type instanceof DeclaredType declaredType
                && declaredType.asElement() instanceof TypeElement element
                && element.getQualifiedName().contentEquals(Optional.class.getName());
    }

    /// Returns true for the literal `null`, and for a conditional that may select it.
    private static boolean hasNullBranch(Tree expression) {
        return switch (expression) {
            case ParenthesizedTree parentheses -> hasNullBranch(parentheses.getExpression());
            case TypeCastTree cast -> hasNullBranch(cast.getExpression());
            case ConditionalExpressionTree conditional ->
                    hasNullBranch(conditional.getTrueExpression())
                            || hasNullBranch(conditional.getFalseExpression());
            default -> expression.getKind() == Tree.Kind.NULL_LITERAL;
        };
    }

    /// Returns the method of a reference such as `Replica::log`, or null for other expressions.
    private static @Nullable ExecutableElement accessorOf(TreePath expression, Trees trees) {
        return expression.getLeaf() instanceof MemberReferenceTree
                        && trees.getElement(expression) instanceof ExecutableElement method
                        && method.getParameters().isEmpty()
                ? method
                : null;
    }

    private static void report(String message, TreePath location, Trees trees) {
        trees.printMessage(
                Diagnostic.Kind.ERROR, message, location.getLeaf(), location.getCompilationUnit());
    }
}
