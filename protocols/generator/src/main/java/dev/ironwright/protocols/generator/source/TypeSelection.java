package dev.ironwright.protocols.generator.source;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Divides a model's types into those whose members are merged into one generated class, and
/// those that are copied as a whole.
record TypeSelection(Declared protocol, List<Declared> topLevelTypes) {

    /// Returns the protocol class, its supertypes in the model, and the classes that enclose it.
    List<Declared> homes() {
        var otherHomes =
                topLevelTypes.stream()
                        .flatMap(TypeSelection::withNestedTypes)
                        .filter(type ->
                                type.type().isAssignableFrom(protocol.type())
                                        || enclosesProtocol(type));
        return Stream.concat(Stream.of(protocol), otherHomes).distinct().toList();
    }

    /// Returns the types that are copied out of their enclosing class or their package.
    ///
    /// @param roles the state types of the hosts, which move even if they are deeply nested
    List<Declared> movedTypes(List<Class<?>> roles) {
        var homes = homes();
        var types = new ArrayList<Declared>();
        for (var home : homes) {
            // An enclosing class, such as a test, may hold other models too.
            ModelSource.nested(home).stream()
                    .filter(type -> !enclosesProtocol(home) || isUsedByProtocol(type))
                    .forEach(types::add);
        }
        types.addAll(topLevelTypes);
        types.removeAll(homes);
        var nestedRoles =
                types.stream()
                        .flatMap(TypeSelection::withNestedTypes)
                        .filter(type -> roles.contains(type.type()) && !types.contains(type))
                        .toList();
        return Stream.concat(nestedRoles.stream(), types.stream()).toList();
    }

    private boolean enclosesProtocol(Declared type) {
        return type.node().isAncestorOf(protocol.node());
    }

    private boolean isUsedByProtocol(Declared type) {
        var usedSymbols = new HashSet<>(Set.of(protocol.symbol()));
        var pendingSymbols = new ArrayDeque<>(usedSymbols);
        while (!pendingSymbols.isEmpty()) {
            pendingSymbols
                    .remove()
                    .declaration()
                    .filter(node -> !node.isAncestorOf(protocol.node()))
                    .stream()
                    .flatMap(node -> Symbols.in(node).stream())
                    .flatMap(Symbol::withOwners)
                    .filter(usedSymbols::add)
                    .forEach(pendingSymbols::add);
        }
        return usedSymbols.contains(type.symbol());
    }

    private static Stream<Declared> withNestedTypes(Declared type) {
        return Stream.concat(
                Stream.of(type),
                ModelSource.nested(type).stream().flatMap(TypeSelection::withNestedTypes));
    }
}
