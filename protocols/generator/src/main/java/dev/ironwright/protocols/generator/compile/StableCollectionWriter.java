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
    private final ExactWriter file;
    private final UnaryOperator<String> runtime;

    /// @param runtime maps the simple name of a runtime class to its name in the project
    StableCollectionWriter(Trees trees, ExactWriter file, UnaryOperator<String> runtime) {
        this.trees = trees;
        this.file = file;
        this.runtime = runtime;
    }

    @Override
    public @Nullable Void scan(@Nullable Tree tree, @Nullable Void none) {
        if (tree == null || tree instanceof ImportTree) {
            return null;
        }
        if ((tree instanceof IdentifierTree || tree instanceof MemberSelectTree)
                && file.end(tree) > file.begin(tree)
                && file.begin(tree) >= 0) {
            var replacement = CollectionReplacements.TYPES.get(typeName(tree));
            if (replacement != null) {
                replace(tree, replacement);
                return null;
            }
        }
        return super.scan(tree, null);
    }

    @Override
    public @Nullable Void visitClass(ClassTree it, @Nullable Void none) {
        var parent = it.getExtendsClause();
        if (parent != null && !it.getSimpleName().isEmpty()) {
            subclass(parent).ifPresent(name -> replace(raw(parent), name));
        }
        return super.visitClass(it, null);
    }

    @Override
    public @Nullable Void visitNewClass(NewClassTree it, @Nullable Void none) {
        var type = it.getIdentifier();
        var subclass = subclass(type);
        if (subclass.isEmpty()) {
            return super.visitNewClass(it, null);
        }
        if (it.getClassBody() == null) {
            // A factory keeps the static type, which `var` and type inference depend on.
            file.replace(
                    file.begin(it),
                    file.end(type),
                    subclass.get() + "." + typeArguments(type) + "create");
        } else {
            replace(raw(type), subclass.get());
            scan(it.getClassBody(), null);
        }
        return scan(it.getArguments(), null);
    }

    @Override
    public @Nullable Void visitMethodInvocation(MethodInvocationTree it, @Nullable Void none) {
        var select = it.getMethodSelect();
        if (!(trees.getElement(new TreePath(getCurrentPath(), select))
                instanceof ExecutableElement method)) {
            return super.visitMethodInvocation(it, null);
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
                            + bracketed(it.getTypeArguments())
                            + factory.get().name());
            return scan(it.getArguments(), null);
        }
        CollectionReplacements.wrapper(owner, name, count, method.isVarArgs())
                .ifPresent(wrapper -> {
                    file.insert(file.begin(it), name(wrapper.owner()) + "." + wrapper.name() + "(");
                    file.insert(file.end(it) - 1, ")");
                });
        if (CollectionReplacements.dropsLastArgument(owner, name, count)) {
            file.insert(file.end(select), "(java.lang.Math.max");
            file.insert(file.end(it) - 1, ")");
        }
        var renamed = CollectionReplacements.renamed(owner, name);
        if (select instanceof IdentifierTree
                && (!renamed.equals(name) || CollectionReplacements.TYPES.containsKey(owner))) {
            replace(
                    select,
                    CollectionReplacements.TYPES.getOrDefault(owner, owner) + "." + renamed);
        } else if (!renamed.equals(name)) {
            file.replace(file.end(select) - name.length(), file.end(select), renamed);
        }
        return super.visitMethodInvocation(it, null);
    }

    @Override
    public @Nullable Void visitMemberReference(MemberReferenceTree it, @Nullable Void none) {
        if (trees.getElement(getCurrentPath()) instanceof ExecutableElement method) {
            var factory =
                    CollectionReplacements.reference(
                            String.valueOf(method.getEnclosingElement()),
                            method.getSimpleName().toString(),
                            method.getParameters().size(),
                            method.isVarArgs());
            if (factory.isPresent()) {
                var arguments =
                        typeArguments(it.getQualifierExpression())
                                + bracketed(it.getTypeArguments());
                replace(it, name(factory.get().owner()) + "::" + arguments + factory.get().name());
                return null;
            }
        }
        return super.visitMemberReference(it, null);
    }

    private Optional<String> subclass(Tree type) {
        return Optional.ofNullable(CollectionReplacements.SUBCLASSES.get(typeName(raw(type))))
                .map(this::name);
    }

    private String typeName(Tree tree) {
        return trees.getElement(new TreePath(getCurrentPath(), tree)) instanceof TypeElement type
                ? type.getQualifiedName().toString()
                : "";
    }

    private static Tree raw(Tree type) {
        return type instanceof ParameterizedTypeTree generic ? generic.getType() : type;
    }

    private String typeArguments(Tree type) {
        return type instanceof ParameterizedTypeTree generic
                ? bracketed(generic.getTypeArguments())
                : "";
    }

    private String bracketed(@Nullable List<? extends Tree> types) {
        if (types == null || types.isEmpty()) {
            return "";
        }
        var text = types.stream().map(file::text).collect(Collectors.joining(", ", "<", ">"));
        for (var names : CollectionReplacements.TYPES.entrySet()) {
            var simple = names.getKey().substring(names.getKey().lastIndexOf('.') + 1);
            text = text.replaceAll("[\\w.]*\\b" + simple + "\\b", names.getValue());
        }
        return text;
    }

    private String name(Class<?> type) {
        return runtime.apply(type.getSimpleName());
    }

    private void replace(Tree tree, String text) {
        file.replace(file.begin(tree), file.end(tree), text);
    }
}
