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

/// Applies [CollectionReplacements] to a source file, by adding edits to an [ExactWriter].
final class StableCollectionWriter extends TreePathScanner<@Nullable Void, @Nullable Void> {

    private final Trees trees;
    private final ExactWriter writer;
    private final UnaryOperator<String> runtime;

    /// @param runtime maps the simple name of a runtime class to its name in the project
    StableCollectionWriter(Trees trees, ExactWriter writer, UnaryOperator<String> runtime) {
        this.trees = trees;
        this.writer = writer;
        this.runtime = runtime;
    }

    @Override
    public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
        if (tree == null || tree instanceof ImportTree) {
            return null;
        }
        if ((tree instanceof IdentifierTree || tree instanceof MemberSelectTree)
                && writer.end(tree) > writer.begin(tree)
                && writer.begin(tree) >= 0) {
            var replacement = CollectionReplacements.TYPES.get(typeName(tree));
            if (replacement != null) {
                replace(tree, replacement);
                return null;
            }
        }
        return super.scan(tree, null);
    }

    @Override
    public @Nullable Void visitClass(ClassTree tree, @Nullable Void unused) {
        var parent = tree.getExtendsClause();
        if (parent != null && !tree.getSimpleName().isEmpty()) {
            stableSubclass(parent).ifPresent(name -> replace(rawType(parent), name));
        }
        return super.visitClass(tree, null);
    }

    @Override
    public @Nullable Void visitNewClass(NewClassTree tree, @Nullable Void unused) {
        var type = tree.getIdentifier();
        var subclass = stableSubclass(type);
        if (subclass.isEmpty()) {
            return super.visitNewClass(tree, null);
        }
        if (tree.getClassBody() == null) {
            // A factory keeps the static type, which `var` and type inference depend on.
            writer.replace(
                    writer.begin(tree),
                    writer.end(type),
                    subclass.get() + "." + typeArguments(type) + "create");
        } else {
            replace(rawType(type), subclass.get());
            scan(tree.getClassBody(), null);
        }
        return scan(tree.getArguments(), null);
    }

    @Override
    public @Nullable Void visitMethodInvocation(MethodInvocationTree tree, @Nullable Void unused) {
        var select = tree.getMethodSelect();
        if (!(trees.getElement(new TreePath(getCurrentPath(), select))
                instanceof ExecutableElement method)) {
            return super.visitMethodInvocation(tree, null);
        }
        var owner = String.valueOf(method.getEnclosingElement());
        var name = method.getSimpleName().toString();
        int count = method.getParameters().size();
        var factory = CollectionReplacements.factory(owner, name, count);
        if (factory.isPresent()) {
            replace(
                    select,
                    name(factory.get().owner())
                            + "."
                            + formatTypeArguments(tree.getTypeArguments())
                            + factory.get().name());
            return scan(tree.getArguments(), null);
        }
        CollectionReplacements.wrapper(owner, name, count, method.isVarArgs())
                .ifPresent(wrapper -> {
                    writer.insert(
                            writer.begin(tree), name(wrapper.owner()) + "." + wrapper.name() + "(");
                    writer.insert(writer.end(tree) - 1, ")");
                });
        if (CollectionReplacements.dropsLastArgument(owner, name, count)) {
            writer.insert(writer.end(select), "(java.lang.Math.max");
            writer.insert(writer.end(tree) - 1, ")");
        }
        var replacementName = CollectionReplacements.renamed(owner, name);
        if (select instanceof IdentifierTree
                && (!replacementName.equals(name)
                        || CollectionReplacements.TYPES.containsKey(owner))) {
            replace(
                    select,
                    CollectionReplacements.TYPES.getOrDefault(owner, owner)
                            + "."
                            + replacementName);
        } else if (!replacementName.equals(name)) {
            writer.replace(writer.end(select) - name.length(), writer.end(select), replacementName);
        }
        return super.visitMethodInvocation(tree, null);
    }

    @Override
    public @Nullable Void visitMemberReference(MemberReferenceTree tree, @Nullable Void unused) {
        if (trees.getElement(getCurrentPath()) instanceof ExecutableElement method) {
            var factory =
                    CollectionReplacements.reference(
                            String.valueOf(method.getEnclosingElement()),
                            method.getSimpleName().toString(),
                            method.getParameters().size(),
                            method.isVarArgs());
            if (factory.isPresent()) {
                var arguments =
                        typeArguments(tree.getQualifierExpression())
                                + formatTypeArguments(tree.getTypeArguments());
                replace(
                        tree,
                        name(factory.get().owner()) + "::" + arguments + factory.get().name());
                return null;
            }
        }
        return super.visitMemberReference(tree, null);
    }

    private Optional<String> stableSubclass(Tree type) {
        return Optional.ofNullable(CollectionReplacements.SUBCLASSES.get(typeName(rawType(type))))
                .map(this::name);
    }

    private String typeName(Tree tree) {
        return trees.getElement(new TreePath(getCurrentPath(), tree)) instanceof TypeElement type
                ? type.getQualifiedName().toString()
                : "";
    }

    private static Tree rawType(Tree type) {
        return type instanceof ParameterizedTypeTree generic ? generic.getType() : type;
    }

    private String typeArguments(Tree type) {
        return type instanceof ParameterizedTypeTree generic
                ? formatTypeArguments(generic.getTypeArguments())
                : "";
    }

    private String formatTypeArguments(@Nullable List<? extends Tree> types) {
        if (types == null || types.isEmpty()) {
            return "";
        }
        var text = types.stream().map(writer::text).collect(Collectors.joining(", ", "<", ">"));
        for (var names : CollectionReplacements.TYPES.entrySet()) {
            var simpleName = names.getKey().substring(names.getKey().lastIndexOf('.') + 1);
            text = text.replaceAll("[\\w.]*\\b" + simpleName + "\\b", names.getValue());
        }
        return text;
    }

    private String name(Class<?> type) {
        return runtime.apply(type.getSimpleName());
    }

    private void replace(Tree tree, String text) {
        writer.replace(writer.begin(tree), writer.end(tree), text);
    }
}
