package dev.ironwright.protocols.generator.compile;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.ImportTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParameterizedTypeTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;

import dev.ironwright.protocols.internal.bytecode.CollectionReplacements;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;

/// Applies [CollectionReplacements] to a source file, by adding edits to an
/// [OverflowCheckRewriter].
final class StableCollectionWriter extends TreePathScanner<@Nullable Void, @Nullable Void> {

    private final Trees trees;
    private final OverflowCheckRewriter rewriter;
    private final UnaryOperator<String> runtimeNameMapper;

    /// @param runtimeNameMapper maps the simple name of a runtime class to its name in the project
    StableCollectionWriter(
            Trees trees, OverflowCheckRewriter rewriter, UnaryOperator<String> runtimeNameMapper) {
        this.trees = trees;
        this.rewriter = rewriter;
        this.runtimeNameMapper = runtimeNameMapper;
    }

    @Override
    public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
        if (tree == null || tree instanceof ImportTree) {
            return null;
        }
        if ((tree instanceof IdentifierTree || tree instanceof MemberSelectTree)
                && rewriter.endOffsetOf(tree) > rewriter.startOffsetOf(tree)
                && rewriter.startOffsetOf(tree) >= 0) {
            var replacement = CollectionReplacements.REPLACEMENT_TYPE_NAMES.get(typeName(tree));
            if (replacement != null) {
                replaceTree(tree, replacement);
                return null;
            }
        }
        return super.scan(tree, null);
    }

    @Override
    public @Nullable Void visitClass(ClassTree tree, @Nullable Void unused) {
        var superclass = tree.getExtendsClause();
        if (superclass != null && !tree.getSimpleName().isEmpty()) {
            stableSubclassNameOf(superclass)
                    .ifPresent(subclassName -> replaceTree(rawType(superclass), subclassName));
        }
        return super.visitClass(tree, null);
    }

    @Override
    public @Nullable Void visitNewClass(NewClassTree tree, @Nullable Void unused) {
        var type = tree.getIdentifier();
        var stableSubclassName = stableSubclassNameOf(type);
        if (stableSubclassName.isEmpty()) {
            return super.visitNewClass(tree, null);
        }
        if (tree.getClassBody() == null) {
            // A factory keeps the static type, which `var` and type inference depend on.
            rewriter.replaceRange(
                    rewriter.startOffsetOf(tree),
                    rewriter.endOffsetOf(type),
                    stableSubclassName.get() + "." + typeArgumentsTextOf(type) + "create");
        } else {
            replaceTree(rawType(type), stableSubclassName.get());
            scan(tree.getClassBody(), null);
        }
        return scan(tree.getArguments(), null);
    }

    @Override
    public @Nullable Void visitMethodInvocation(MethodInvocationTree tree, @Nullable Void unused) {
        var methodSelect = tree.getMethodSelect();
        if (!(trees.getElement(new TreePath(getCurrentPath(), methodSelect))
                instanceof ExecutableElement method)) {
            return super.visitMethodInvocation(tree, null);
        }
        var declaringClassName = String.valueOf(method.getEnclosingElement());
        var methodName = method.getSimpleName().toString();
        int parameterCount = method.getParameters().size();
        var replacementFactory =
                CollectionReplacements.staticMethodReplacement(
                        declaringClassName, methodName, parameterCount);
        if (replacementFactory.isPresent()) {
            replaceTree(
                    methodSelect,
                    runtimeClassName(replacementFactory.get().owner())
                            + "."
                            + formatTypeArguments(tree.getTypeArguments())
                            + replacementFactory.get().name());
            return scan(tree.getArguments(), null);
        }
        CollectionReplacements.orderingWrapper(
                        declaringClassName, methodName, parameterCount, method.isVarArgs())
                .ifPresent(wrapperMethod -> {
                    rewriter.insertAt(
                            rewriter.startOffsetOf(tree),
                            runtimeClassName(wrapperMethod.owner())
                                    + "."
                                    + wrapperMethod.name()
                                    + "(");
                    rewriter.insertAt(rewriter.endOffsetOf(tree) - 1, ")");
                });
        if (CollectionReplacements.dropsLastArgument(
                declaringClassName, methodName, parameterCount)) {
            rewriter.insertAt(rewriter.endOffsetOf(methodSelect), "(java.lang.Math.max");
            rewriter.insertAt(rewriter.endOffsetOf(tree) - 1, ")");
        }
        var replacementName =
                CollectionReplacements.replacementMethodName(declaringClassName, methodName);
        if (methodSelect instanceof IdentifierTree
                && (!replacementName.equals(methodName)
                        || CollectionReplacements.REPLACEMENT_TYPE_NAMES.containsKey(
                                declaringClassName))) {
            replaceTree(
                    methodSelect,
                    CollectionReplacements.REPLACEMENT_TYPE_NAMES.getOrDefault(
                                    declaringClassName, declaringClassName)
                            + "."
                            + replacementName);
        } else if (!replacementName.equals(methodName)) {
            rewriter.replaceRange(
                    rewriter.endOffsetOf(methodSelect) - methodName.length(),
                    rewriter.endOffsetOf(methodSelect),
                    replacementName);
        }
        return super.visitMethodInvocation(tree, null);
    }

    @Override
    public @Nullable Void visitMemberReference(MemberReferenceTree tree, @Nullable Void unused) {
        if (trees.getElement(getCurrentPath()) instanceof ExecutableElement method) {
            var replacementFactory =
                    CollectionReplacements.methodRefReplacement(
                            String.valueOf(method.getEnclosingElement()),
                            method.getSimpleName().toString(),
                            method.getParameters().size(),
                            method.isVarArgs());
            if (replacementFactory.isPresent()) {
                var typeArgumentsText =
                        typeArgumentsTextOf(tree.getQualifierExpression())
                                + formatTypeArguments(tree.getTypeArguments());
                replaceTree(
                        tree,
                        runtimeClassName(replacementFactory.get().owner())
                                + "::"
                                + typeArgumentsText
                                + replacementFactory.get().name());
                return null;
            }
        }
        return super.visitMemberReference(tree, null);
    }

    private Optional<String> stableSubclassNameOf(Tree type) {
        return Optional.ofNullable(
                        CollectionReplacements.REPLACEMENT_SUBCLASSES.get(typeName(rawType(type))))
                .map(this::runtimeClassName);
    }

    private String typeName(Tree tree) {
        return trees.getElement(new TreePath(getCurrentPath(), tree)) instanceof TypeElement type
                ? type.getQualifiedName().toString()
                : "";
    }

    private static Tree rawType(Tree type) {
        return type instanceof ParameterizedTypeTree parameterizedType
                ? parameterizedType.getType()
                : type;
    }

    private String typeArgumentsTextOf(Tree type) {
        return type instanceof ParameterizedTypeTree parameterizedType
                ? formatTypeArguments(parameterizedType.getTypeArguments())
                : "";
    }

    private String formatTypeArguments(@Nullable List<? extends Tree> types) {
        if (types == null || types.isEmpty()) {
            return "";
        }
        var typeArgumentsText =
                types.stream()
                        .map(rewriter::sourceTextOf)
                        .collect(Collectors.joining(", ", "<", ">"));
        for (var typeReplacement : CollectionReplacements.REPLACEMENT_TYPE_NAMES.entrySet()) {
            var simpleName =
                    typeReplacement
                            .getKey()
                            .substring(typeReplacement.getKey().lastIndexOf('.') + 1);
            typeArgumentsText =
                    typeArgumentsText.replaceAll(
                            "[\\w.]*\\b" + simpleName + "\\b", typeReplacement.getValue());
        }
        return typeArgumentsText;
    }

    private String runtimeClassName(Class<?> type) {
        return runtimeNameMapper.apply(type.getSimpleName());
    }

    private void replaceTree(Tree tree, String replacement) {
        rewriter.replaceRange(
                rewriter.startOffsetOf(tree), rewriter.endOffsetOf(tree), replacement);
    }
}
