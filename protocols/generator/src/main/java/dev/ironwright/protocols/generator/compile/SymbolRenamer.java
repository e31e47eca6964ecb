package dev.ironwright.protocols.generator.compile;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.ImportTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;

import dev.ironwright.protocols.generator.internal.tokens.Tokens;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;

/// Renames types, fields and methods in their declarations and in all code that resolves to them.
public final class SymbolRenamer extends TreePathScanner<@Nullable Void, @Nullable Void> {

    /// An argument in those constructor calls of a type that have `count` arguments.
    public record Argument(String typeName, int index, int count) {}

    private record Replacement(int length, String text) {}

    private final JavacTask task;
    private final Trees trees;
    private final Map<String, String> namesBySymbol;
    private final Map<Argument, String> insertions;
    private final String source;
    private final TreeMap<Integer, Replacement> replacementsByOffset = new TreeMap<>();

    private SymbolRenamer(
            JavacTask task,
            Map<String, String> namesBySymbol,
            Map<Argument, String> insertions,
            String source) {
        this.task = task;
        this.trees = Trees.instance(task);
        this.namesBySymbol = namesBySymbol;
        this.insertions = insertions;
        this.source = source;
    }

    /// Returns the renamed files, by path. Code that does not resolve is unchanged.
    ///
    /// @param namesBySymbol the new simple names by the old qualified names, which end with the
    ///   [#signature] for a method
    /// @param insertions the text to insert after arguments of constructor calls
    public static Map<String, String> rename(
            Map<String, String> sources,
            Map<String, String> namesBySymbol,
            Map<Argument, String> insertions) {
        var options = new ArrayList<>(Classpath.options());
        options.add("--should-stop=ifError=FLOW");
        return InMemory.withCompilationTask(
                new CompilerInput(sources, Map.of()),
                options,
                task -> renameAll((JavacTask) task, sources, namesBySymbol, insertions));
    }

    /// Returns a method's name with the simple, raw names of its parameter types.
    public static String signature(String name, Stream<String> parameterTypes) {
        return parameterTypes
                .map(type -> type.replace("...", "[]").replaceAll("<.*>|\\w+\\.", ""))
                .collect(Collectors.joining(",", name + "(", ")"));
    }

    private static Map<String, String> renameAll(
            JavacTask task,
            Map<String, String> sources,
            Map<String, String> namesBySymbol,
            Map<Argument, String> insertions) {
        try {
            var units = task.parse();
            task.analyze();
            var renamed = new TreeMap<>(sources);
            for (var unit : units) {
                renamed.computeIfPresent(
                        unit.getSourceFile().getName(),
                        (_, text) ->
                                new SymbolRenamer(task, namesBySymbol, insertions, text)
                                        .rewrite(unit));
            }
            return renamed;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String rewrite(CompilationUnitTree unit) {
        scan(new TreePath(unit), null);
        var text = new StringBuilder(source);
        replacementsByOffset
                .descendingMap()
                .forEach((offset, replacement) ->
                        text.replace(offset, offset + replacement.length, replacement.text));
        return text.toString();
    }

    @Override
    public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
        if (tree != null) {
            elementsOf(tree)
                    .forEach(element ->
                            newNameOf(element).ifPresent(name -> replace(tree, element, name)));
        }
        return super.scan(tree, null);
    }

    @Override
    public @Nullable Void visitNewClass(NewClassTree call, @Nullable Void unused) {
        var typeName = String.valueOf(trees.getTypeMirror(getCurrentPath()));
        var arguments = call.getArguments();
        for (int i = 0; i < arguments.size(); i++) {
            var insertion = insertions.get(new Argument(typeName, i, arguments.size()));
            if (insertion != null) {
                replacementsByOffset.put(endOf(arguments.get(i)), new Replacement(0, insertion));
            }
        }
        return super.visitNewClass(call, null);
    }

    private Stream<? extends Element> elementsOf(Tree tree) {
        var path = new TreePath(getCurrentPath(), tree);
        if (getCurrentPath().getLeaf() instanceof ImportTree imported
                && imported.isStatic()
                && tree instanceof MemberSelectTree member) {
            return Stream.ofNullable(trees.getElement(new TreePath(path, member.getExpression())))
                    .flatMap(owner -> owner.getEnclosedElements().stream())
                    .filter(element ->
                            element.getSimpleName().contentEquals(member.getIdentifier()));
        }
        return Stream.ofNullable(trees.getElement(path))
                .map(element ->
                        element.getKind() == ElementKind.CONSTRUCTOR
                                ? Objects.requireNonNull(element.getEnclosingElement())
                                : element);
    }

    private Optional<String> newNameOf(Element element) {
        if (!(element.getEnclosingElement() instanceof TypeElement owner)) {
            return Optional.empty();
        }
        var name = element.getSimpleName().toString();
        if (element instanceof ExecutableElement method) {
            return newMethodName(
                    owner,
                    signature(
                            name,
                            method.getParameters().stream().map(it -> it.asType().toString())));
        }
        return Optional.ofNullable(namesBySymbol.get(owner.getQualifiedName() + "." + name));
    }

    /// Returns the new name of the method, or of a method that it overrides.
    private Optional<String> newMethodName(Element owner, String signature) {
        return Optional.ofNullable(namesBySymbol.get(owner + "." + signature))
                .or(() ->
                        task.getTypes().directSupertypes(owner.asType()).stream()
                                .flatMap(type -> Stream.ofNullable(task.getTypes().asElement(type)))
                                .flatMap(supertype -> newMethodName(supertype, signature).stream())
                                .findFirst());
    }

    private void replace(Tree tree, Element element, String newName) {
        var name = element.getSimpleName().toString();
        int offset =
                switch (tree) {
                    case IdentifierTree _, MemberSelectTree _, MemberReferenceTree _ ->
                            endOf(tree) - name.length();
                    case VariableTree field -> firstOccurrence(name, endOf(field.getType()));
                    case ClassTree _, MethodTree _ ->
                            endOf(tree) < 0 ? -1 : firstOccurrence(name, startOf(tree));
                    default -> -1;
                };
        // Implicit members and inferred types have no position.
        if (source.startsWith(name, offset)) {
            replacementsByOffset.put(offset, new Replacement(name.length(), newName));
        }
    }

    private int firstOccurrence(String name, int from) {
        return Tokens.all(source).stream()
                .filter(token -> from >= 0 && token.begin() >= from && token.is(name))
                .mapToInt(Tokens.Token::begin)
                .findFirst()
                .orElse(-1);
    }

    private int startOf(Tree tree) {
        return (int)
                trees.getSourcePositions()
                        .getStartPosition(getCurrentPath().getCompilationUnit(), tree);
    }

    private int endOf(Tree tree) {
        return (int)
                trees.getSourcePositions()
                        .getEndPosition(getCurrentPath().getCompilationUnit(), tree);
    }
}
