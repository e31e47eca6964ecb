package dev.ironwright.protocols.generator.source;

import com.github.javaparser.ast.DataKey;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.BodyDeclaration;
import com.github.javaparser.ast.body.FieldDeclaration;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.expr.AnnotationExpr;
import com.github.javaparser.ast.expr.TypeExpr;
import com.github.javaparser.ast.nodeTypes.NodeWithSimpleName;

import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Looks up the [Symbol] that a syntax node declares or refers to.
public final class Symbols {

    static final DataKey<Symbol> SYMBOL = new DataKey<>() {};

    private Symbols() {}

    /// Returns the symbol of a name, type, call, field access, method reference, `new`
    /// expression or declaration. Returns empty for other nodes.
    public static Optional<Symbol> of(Node node) {
        return switch (node) {
            case NodeWithSimpleName<?> named -> named.getName().findData(SYMBOL);
            case TypeExpr expression -> of(expression.getType());
            default -> node.findData(SYMBOL);
        };
    }

    /// Returns whether the node declares or refers to the symbol.
    public static boolean is(Node node, Symbol symbol) {
        return of(node).filter(symbol::equals).isPresent();
    }

    public static boolean is(Node node, Optional<Symbol> symbol) {
        return symbol.isPresent() && is(node, symbol.get());
    }

    /// Returns whether the node refers to the API's type or member with the given name.
    public static boolean isApi(Node node, String nameInApi) {
        return of(node).filter(symbol -> symbol.isApi(nameInApi)).isPresent();
    }

    /// Returns the model's method that a call or a method reference resolves to.
    public static Optional<MethodDeclaration> method(Node reference) {
        return of(reference)
                .flatMap(Symbol::declaration)
                .filter(MethodDeclaration.class::isInstance)
                .map(MethodDeclaration.class::cast);
    }

    /// Returns the symbols that a member declares. A field declaration may have several.
    public static List<Symbol> declaredBy(BodyDeclaration<?> member) {
        return member instanceof FieldDeclaration field
                ? field.getVariables().stream().flatMap(variable -> of(variable).stream()).toList()
                : of(member).stream().toList();
    }

    /// Returns the symbols that the code declares or refers to, except in annotations.
    public static Set<Symbol> in(Node code) {
        var symbols = new LinkedHashSet<Symbol>();
        collect(code, symbols);
        return symbols;
    }

    private static void collect(Node node, Set<Symbol> symbols) {
        if (!(node instanceof AnnotationExpr)) {
            node.findData(SYMBOL).ifPresent(symbols::add);
            node.getChildNodes().forEach(child -> collect(child, symbols));
        }
    }

    /// Returns the symbols in the code, and in the methods and fields that it uses directly or
    /// indirectly.
    public static Set<Symbol> reachableFrom(Node code) {
        var reachedSymbols = in(code);
        var pendingSymbols = new ArrayDeque<>(reachedSymbols);
        while (!pendingSymbols.isEmpty()) {
            var symbol = pendingSymbols.remove();
            var usedSymbols =
                    symbol
                            .declaration()
                            .filter(_ -> !symbol.isType() && !symbol.isLocalVariable())
                            .stream()
                            .flatMap(node -> in(node).stream());
            Stream.concat(usedSymbols, symbol.overridingMethods().stream())
                    .filter(reachedSymbols::add)
                    .forEach(pendingSymbols::add);
        }
        return reachedSymbols;
    }
}
