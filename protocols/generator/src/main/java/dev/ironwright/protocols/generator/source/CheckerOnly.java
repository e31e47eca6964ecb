package dev.ironwright.protocols.generator.source;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.BodyDeclaration;
import com.github.javaparser.ast.body.ConstructorDeclaration;
import com.github.javaparser.ast.body.FieldDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.body.TypeDeclaration;
import com.github.javaparser.ast.expr.AnnotationExpr;
import com.github.javaparser.ast.type.ClassOrInterfaceType;

import dev.ironwright.protocols.ConnectionReset;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the declarations that cannot be copied to a generated project, because they depend on
/// the checker's part of the API, such as `Hosts`, or on a library that servers do not have.
public final class CheckerOnly {

    private static final List<String> AVAILABLE_PACKAGES =
            List.of("java.", "javax.", "jdk.", "com.google.common.", "org.pcollections.");

    private CheckerOnly() {}

    /// Returns the unavailable type that the symbol is or depends on, if any.
    public static Optional<Symbol> cause(Symbol symbol) {
        var topLevelType = symbol.outermost();
        if (topLevelType.declaration().isPresent()) {
            return Optional.ofNullable(symbol.unavailableDependency);
        }
        var name = topLevelType.qualifiedName();
        var isAvailable =
                !topLevelType.isType()
                        // Arrays and anonymous classes have no package.
                        || !name.contains(".")
                        // Plain methods and assignments replace it.
                        || topLevelType.isApi("Copyable")
                        || AVAILABLE_PACKAGES.stream().anyMatch(name::startsWith)
                        || symbol.withOwners()
                                .anyMatch(owner ->
                                        SupportTypes.replacing(owner).isPresent()
                                                || owner.is(ConnectionReset.class));
        return isAvailable ? Optional.empty() : Optional.of(topLevelType);
    }

    public static boolean isUsedIn(Node code) {
        return Symbols.in(code).stream().anyMatch(symbol -> cause(symbol).isPresent());
    }

    /// Returns whether a member is omitted when its type is copied.
    public static boolean isOmitted(BodyDeclaration<?> member) {
        return member instanceof ConstructorDeclaration
                ? isUsedIn(member)
                : Symbols.declaredBy(member).stream()
                        .anyMatch(symbol ->
                                cause(symbol).isPresent() || isUnreferencedAction(symbol));
    }

    /// Returns whether the node is part of a method, field or type that only the checker uses.
    public static boolean contains(Node node) {
        return Nodes.ancestors(node, BodyDeclaration.class)
                .flatMap(member -> Symbols.declaredBy((BodyDeclaration<?>) member).stream())
                .anyMatch(symbol -> cause(symbol).isPresent());
    }

    /// Returns whether the symbol is an action type that generated code does not need. That is
    /// the case if no message type is nested in it, and it is used only by itself, in
    /// annotations, or by code that runs only during model checking.
    private static boolean isUnreferencedAction(Symbol symbol) {
        return symbol.isAction()
                && symbol.members().noneMatch(Symbol::isMessage)
                && Stream.concat(
                                Stream.of(symbol),
                                symbol.members()
                                        .filter(member -> member.isType() || member.isStatic()))
                        .flatMap(member -> member.references().stream())
                        .filter(reference ->
                                Nodes.ancestors(reference, AnnotationExpr.class)
                                        .findAny()
                                        .isEmpty())
                        .allMatch(reference -> symbol.encloses(reference) || contains(reference));
    }

    /// Records the cause of each of the model's checker-only declarations.
    static void mark(ModelSource model) {
        var dependencies = new LinkedHashMap<Symbol, Set<Symbol>>();
        model.homes().forEach(home -> collectMembers(home.node(), dependencies));
        model.types().forEach(type -> collect(type.node(), dependencies));
        model.homes().forEach(home -> dependencies.remove(home.symbol()));
        int previousCount;
        do {
            previousCount = dependencies.size();
            dependencies
                    .entrySet()
                    .removeIf(entry -> markIfCaused(entry.getKey(), entry.getValue()));
        } while (dependencies.size() < previousCount);
    }

    private static boolean markIfCaused(Symbol symbol, Set<Symbol> dependencies) {
        symbol.unavailableDependency =
                dependencies.stream()
                        .flatMap(dependency -> cause(dependency).stream())
                        .findFirst()
                        .orElse(null);
        return symbol.unavailableDependency != null;
    }

    private static void collect(BodyDeclaration<?> member, Map<Symbol, Set<Symbol>> dependencies) {
        for (var symbol : Symbols.declaredBy(member)) {
            if (dependencies.containsKey(symbol)) {
                return;
            }
            var usedSymbols = new LinkedHashSet<Symbol>(symbol.overriddenMethods());
            if (member instanceof TypeDeclaration<?> type) {
                type.getChildNodes().stream()
                        .filter(child -> isPartOfEveryInstance(child, type))
                        .forEach(child -> usedSymbols.addAll(Symbols.in(child)));
                collectMembers(type, dependencies);
            } else {
                usedSymbols.addAll(Symbols.in(member));
                usedSymbols.addAll(symbol.overridingMethods());
            }
            dependencies.put(symbol, usedSymbols);
        }
    }

    private static void collectMembers(
            TypeDeclaration<?> type, Map<Symbol, Set<Symbol>> dependencies) {
        type.getMembers().forEach(member -> collect(member, dependencies));
    }

    /// Returns whether `child` declares a supertype, record component or instance field of the
    /// type.
    private static boolean isPartOfEveryInstance(Node child, TypeDeclaration<?> type) {
        return switch (child) {
            case FieldDeclaration field -> !field.isStatic();
            case Parameter _ -> true;
            case ClassOrInterfaceType supertype ->
                    Symbols.of(type).stream()
                            .flatMap(symbol -> symbol.supertypes().stream())
                            .anyMatch(symbol -> Symbols.is(supertype, symbol));
            default -> false;
        };
    }
}
