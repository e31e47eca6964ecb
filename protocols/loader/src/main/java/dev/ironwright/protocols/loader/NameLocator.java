package dev.ironwright.protocols.loader;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TypeParameterTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.util.ElementFilter;

/// Maps the names in source text to the elements that they denote, and elements to their
/// declarations.
record NameLocator(ResolvedSources sources) {

    /// Returns the type, method or variable whose name contains the offset, or ends there.
    Optional<Element> elementAt(SourceFile file, int offset) {
        var unit = Objects.requireNonNull(sources.syntaxTreesByFile().get(file));
        var matches = new ArrayList<TreePath>();
        new TreePathScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
                boolean isImplicitConstructor = tree instanceof MethodTree && endOf(unit, tree) < 0;
                if (tree == null || isImplicitConstructor) {
                    return null;
                }
                int start = nameOffset(file, unit, tree);
                if (start >= 0 && start <= offset && offset <= start + nameOf(tree).length()) {
                    matches.add(new TreePath(getCurrentPath(), tree));
                }
                return super.scan(tree, null);
            }
        }.scan(new TreePath(unit), null);
        return matches.stream()
                .map(sources.trees()::getElement)
                .filter(Objects::nonNull)
                .filter(element ->
                        element.getKind() != ElementKind.PACKAGE
                                && element.asType().getKind() != TypeKind.ERROR)
                .map(element ->
                        element.getKind() == ElementKind.CONSTRUCTOR
                                ? Objects.requireNonNull(element.getEnclosingElement())
                                : element)
                .findFirst();
    }

    /// Locates the declaration of an element of these sources. An implicit accessor is declared by
    /// its record component, and any other implicit member by its class.
    Optional<SymbolInfo.NamePosition> declarationOf(Element element) {
        var candidates = new ArrayList<>(List.of(element));
        if (element.getEnclosingElement() instanceof TypeElement owner) {
            ElementFilter.fieldsIn(owner.getEnclosedElements()).stream()
                    .filter(field -> field.getSimpleName().contentEquals(element.getSimpleName()))
                    .forEach(candidates::add);
            candidates.add(owner);
        }
        return candidates.stream()
                .map(sources.trees()::getPath)
                .filter(Objects::nonNull)
                .flatMap(this::positionOf)
                .findFirst();
    }

    private Stream<SymbolInfo.NamePosition> positionOf(TreePath declaration) {
        var unit = declaration.getCompilationUnit();
        return sources.syntaxTreesByFile().entrySet().stream()
                .filter(entry -> entry.getValue().equals(unit))
                .map(Map.Entry::getKey)
                .map(file ->
                        new SymbolInfo.NamePosition(
                                file, nameOffset(file, unit, declaration.getLeaf())))
                .filter(position -> position.offset() >= 0);
    }

    private static CharSequence nameOf(Tree tree) {
        return switch (tree) {
            case IdentifierTree identifier -> identifier.getName();
            case MemberSelectTree member -> member.getIdentifier();
            case MemberReferenceTree reference -> reference.getName();
            case ClassTree type -> type.getSimpleName();
            case MethodTree method -> method.getName();
            case VariableTree variable -> variable.getName();
            case TypeParameterTree parameter -> parameter.getName();
            default -> "";
        };
    }

    /// Returns the offset of the name that a node uses or declares, or -1 if the text has none.
    private int nameOffset(SourceFile file, CompilationUnitTree unit, Tree tree) {
        var name = nameOf(tree).toString();
        int start = (int) sources.trees().getSourcePositions().getStartPosition(unit, tree);
        if (name.isEmpty() || start < 0) {
            return -1;
        }
        if (tree instanceof ExpressionTree) {
            int nameStart = endOf(unit, tree) - name.length();
            return file.text().startsWith(name, nameStart) ? nameStart : -1;
        }
        Tree precedingPart =
                switch (tree) {
                    case ClassTree type -> type.getModifiers();
                    case MethodTree method -> method.getReturnType();
                    case VariableTree variable -> variable.getType();
                    default -> null;
                };
        var wholeWord =
                Pattern.compile(
                                "(?<!\\p{javaJavaIdentifierPart})"
                                        + Pattern.quote(name)
                                        + "(?!\\p{javaJavaIdentifierPart})")
                        .matcher(file.text());
        return wholeWord.find(Math.max(start, endOf(unit, precedingPart))) ? wholeWord.start() : -1;
    }

    private int endOf(CompilationUnitTree unit, @Nullable Tree tree) {
        return tree == null
                ? -1
                : (int) sources.trees().getSourcePositions().getEndPosition(unit, tree);
    }
}
