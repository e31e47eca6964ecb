package dev.ironwright.protocols.generator.source;

import com.github.javaparser.ast.CompilationUnit;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.BodyDeclaration;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.body.TypeDeclaration;
import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.FieldAccessExpr;
import com.github.javaparser.ast.expr.MethodReferenceExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.ObjectCreationExpr;
import com.github.javaparser.ast.expr.SimpleName;
import com.github.javaparser.ast.expr.TypeExpr;
import com.github.javaparser.ast.expr.TypePatternExpr;
import com.github.javaparser.ast.type.ClassOrInterfaceType;
import com.github.javaparser.ast.type.TypeParameter;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreeScanner;

import dev.ironwright.protocols.loader.ResolvedSources;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.NestingKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.util.ElementFilter;

/// Attaches the symbols that javac resolved to JavaParser's syntax trees of the same files.
/// Nodes of the two trees are matched by their offsets.
final class SymbolResolver {

    private final ResolvedSources javac;
    private final Map<Element, Symbol> symbols = new HashMap<>();

    SymbolResolver(ResolvedSources javac) {
        this.javac = javac;
    }

    void resolve(CompilationUnitTree resolvedTree, CompilationUnit syntaxTree) {
        new FileScanner(resolvedTree, syntaxTree, Text.containing(syntaxTree))
                .scan(resolvedTree.getTypeDecls(), new TreePath(resolvedTree));
        syntaxTree.findAll(MethodReferenceExpr.class).forEach(SymbolResolver::correctReceiver);
    }

    /// Corrects a method reference whose receiver is a variable, such as
    /// `self.seen::contains`. JavaParser parses that receiver as a type, so this method
    /// replaces it with an expression node.
    private static void correctReceiver(MethodReferenceExpr reference) {
        if (reference.getScope() instanceof TypeExpr scope
                && scope.getType() instanceof ClassOrInterfaceType receiver
                && Symbols.of(receiver).filter(symbol -> symbol.kind().isVariable()).isPresent()) {
            reference.setScope(toExpression(receiver));
        }
    }

    private static Expression toExpression(ClassOrInterfaceType name) {
        Expression expression =
                name.getScope().isPresent()
                        ? new FieldAccessExpr(
                                        toExpression(name.getScope().get()), name.getNameAsString())
                                .setName(name.getName())
                        : new NameExpr(name.getName());
        expression.setRange(name.getRange().orElseThrow());
        return expression;
    }

    private Symbol symbol(Element element) {
        var symbol = symbols.get(element);
        if (symbol == null) {
            // The variables of a lambda in a field's initializer are not members.
            var isMember =
                    element instanceof TypeElement type
                            ? type.getNestingKind() == NestingKind.MEMBER
                            : element.getKind().isField() || element instanceof ExecutableElement;
            var owner =
                    isMember && element.getEnclosingElement() instanceof TypeElement type
                            ? symbol(type)
                            : null;
            symbol = new Symbol(element, owner);
            symbol.isCanonicalConstructor =
                    element instanceof ExecutableElement method
                            && javac.task().getElements().isCanonicalConstructor(method);
            symbols.put(element, symbol);
        }
        return symbol;
    }

    private void linkToSupertypes(TypeElement type) {
        var methods = ElementFilter.methodsIn(type.getEnclosedElements());
        for (var supertype : supertypes(type)) {
            symbol(type).supertypes.add(symbol(supertype));
            for (var inheritedMethod : ElementFilter.methodsIn(supertype.getEnclosedElements())) {
                methods.forEach(method -> linkIfOverrides(method, inheritedMethod, type));
            }
        }
    }

    private void linkIfOverrides(
            ExecutableElement method, ExecutableElement inheritedMethod, TypeElement type) {
        if (javac.task().getElements().overrides(method, inheritedMethod, type)) {
            symbol(method).overriddenMethods.add(symbol(inheritedMethod));
            symbol(inheritedMethod).overridingMethods.add(symbol(method));
        }
    }

    private Set<TypeElement> supertypes(TypeElement type) {
        var supertypes = new LinkedHashSet<TypeElement>();
        for (var supertypeMirror : javac.task().getTypes().directSupertypes(type.asType())) {
            if (supertypeMirror instanceof DeclaredType declared
                    && declared.asElement() instanceof TypeElement supertype) {
                supertypes.add(supertype);
                supertypes.addAll(supertypes(supertype));
            }
        }
        return supertypes;
    }

    /// The name of a declaration, and the kind of javac's tree for it.
    private record DeclaredName(Class<? extends Tree> kind, String identifier) {}

    private final class FileScanner extends TreeScanner<@Nullable Void, TreePath> {

        private final CompilationUnitTree unit;

        /// The variables in `Host a, b` have separate nodes for their type.
        private final ListMultimap<Integer, Node> referencesByEnd = ArrayListMultimap.create();

        private final Map<DeclaredName, TreeMap<Integer, SimpleName>> declarationsByStart =
                new HashMap<>();

        FileScanner(CompilationUnitTree unit, CompilationUnit syntaxTree, Text text) {
            this.unit = unit;
            syntaxTree.walk(
                    MethodReferenceExpr.class,
                    reference -> referencesByEnd.put(text.end(reference), reference));
            syntaxTree.walk(
                    ObjectCreationExpr.class,
                    creation -> referencesByEnd.put(text.end(creation), creation));
            syntaxTree.findAll(SimpleName.class).stream()
                    .filter(name -> name.getRange().isPresent())
                    .forEach(name -> index(name, text));
        }

        private void index(SimpleName name, Text text) {
            switch (name.getParentNode().orElseThrow()) {
                case TypeDeclaration<?> _ -> indexDeclaration(ClassTree.class, name, text);
                case MethodDeclaration _ -> indexDeclaration(MethodTree.class, name, text);
                case VariableDeclarator _, Parameter _, TypePatternExpr _ ->
                        indexDeclaration(VariableTree.class, name, text);
                case BodyDeclaration<?> _, TypeParameter _ -> {}
                default -> referencesByEnd.put(text.end(name), name);
            }
        }

        private void indexDeclaration(Class<? extends Tree> kind, SimpleName name, Text text) {
            declarationsByStart
                    .computeIfAbsent(
                            new DeclaredName(kind, name.getIdentifier()), _ -> new TreeMap<>())
                    .put(text.begin(name), name);
        }

        @Override
        public @Nullable Void scan(@Nullable Tree tree, TreePath parentPath) {
            if (tree == null) {
                return null;
            }
            var path = new TreePath(parentPath, tree);
            switch (tree) {
                case IdentifierTree _, MemberSelectTree _, MemberReferenceTree _, NewClassTree _ ->
                        attachReference(path);
                case MethodTree _ -> attachDeclaration(MethodTree.class, path);
                case VariableTree _ -> attachDeclaration(VariableTree.class, path);
                case ClassTree _ -> {
                    attachDeclaration(ClassTree.class, path);
                    element(path).ifPresent(type -> linkToSupertypes((TypeElement) type));
                }
                default -> {}
            }
            return tree.accept(this, path);
        }

        private Optional<Element> element(TreePath path) {
            return Optional.ofNullable(javac.trees().getElement(path))
                    .filter(element -> element.asType().getKind() != TypeKind.ERROR);
        }

        private void attachReference(TreePath path) {
            for (var node : referencesByEnd.get(end(path))) {
                element(path)
                        .filter(_ -> !node.containsData(Symbols.SYMBOL))
                        .map(SymbolResolver.this::symbol)
                        .filter(symbol ->
                                !(node instanceof SimpleName name)
                                        || name.getIdentifier().equals(symbol.name()))
                        .ifPresent(symbol -> {
                            node.setData(Symbols.SYMBOL, symbol);
                            symbol.references.add(node);
                        });
            }
        }

        /// Finds the JavaParser name node of the javac declaration at `path`, and attaches the
        /// declared symbol to it. Does nothing for implicit declarations, such as the
        /// parameters of a record's compact constructor.
        private void attachDeclaration(Class<? extends Tree> kind, TreePath path) {
            var start = javac.trees().getSourcePositions().getStartPosition(unit, path.getLeaf());
            element(path)
                    .map(SymbolResolver.this::symbol)
                    .ifPresent(symbol ->
                            Optional.ofNullable(
                                            declarationsByStart.get(
                                                    new DeclaredName(kind, symbol.name())))
                                    .filter(_ -> !isImplicitParameter(path))
                                    .map(names -> names.ceilingEntry((int) start))
                                    .map(Map.Entry::getValue)
                                    .filter(name -> !name.containsData(Symbols.SYMBOL))
                                    .ifPresent(name -> {
                                        name.setData(Symbols.SYMBOL, symbol);
                                        symbol.declaration = name.getParentNode().orElseThrow();
                                    }));
        }

        private boolean isImplicitParameter(TreePath path) {
            return path.getParentPath().getLeaf() instanceof MethodTree && end(path) < 0;
        }

        private int end(TreePath path) {
            return (int) javac.trees().getSourcePositions().getEndPosition(unit, path.getLeaf());
        }
    }
}
