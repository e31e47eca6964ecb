package dev.ironwright.protocols.generator.source;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Renames declarations that have the same name and move to the same scope: types, which all
/// move to one package, and the members of the protocol's supertypes, which move to one class.
final class UniqueNames {

    /// Type names that the generator's own code uses with another meaning.
    private static final Set<String> RESERVED_TYPE_NAMES =
            Set.of(
                    "List",
                    "Map",
                    "Object",
                    "String",
                    "Override",
                    "Local",
                    "Outcome",
                    "Saved",
                    "Wording",
                    "OperatorView",
                    "HostId",
                    "ByteReader",
                    "ByteWriter",
                    "MalformedMessageException");

    private UniqueNames() {}

    /// @param roles the state types of the hosts
    static void assign(ModelSource model, List<Class<?>> roles) {
        renameTypes(model, roles);
        renameSharedMembers(model);
    }

    /// Renames the model types whose simple names would clash in generated code. The types in
    /// `roles` keep their names, because host identifiers contain them. Of two other clashing
    /// types, the one less likely to appear in generated code is renamed.
    private static void renameTypes(ModelSource model, List<Class<?>> roles) {
        var usedNames = new HashSet<>(RESERVED_TYPE_NAMES);
        usedNames.add(model.protocol().name());
        usedNames.add(model.protocol().name() + "Codec");
        roles.forEach(role -> usedNames.add("Running" + role.getSimpleName()));
        var clashingTypes = new ArrayList<Symbol>();
        var types = new ArrayList<>(model.types());
        types.sort(
                Comparator.comparing((Declared type) -> !roles.contains(type.type()))
                        .thenComparing(type -> CheckerOnly.cause(type.symbol()).isPresent())
                        .thenComparing(type -> type.symbol().isAction()));
        for (var type : types) {
            if (!usedNames.add(type.name()) && !roles.contains(type.type())) {
                clashingTypes.add(type.symbol());
            }
        }
        for (var type : clashingTypes) {
            rename(type, type.owner().map(Symbol::name).orElse("Other") + type.name(), usedNames);
        }
    }

    private static void renameSharedMembers(ModelSource model) {
        var members =
                model.homes().stream()
                        .flatMap(home -> home.node().getMembers().stream())
                        .filter(member -> !member.isTypeDeclaration())
                        .flatMap(member -> Symbols.declaredBy(member).stream())
                        .filter(member -> model.implementation(member).equals(member))
                        .filter(member -> CheckerOnly.cause(member).isEmpty())
                        .toList();
        var usedNames = members.stream().map(Symbol::name).collect(Collectors.toSet());
        var ownerByName = new HashMap<String, Symbol>();
        for (var member : members) {
            var owner = member.owner().orElseThrow();
            if (!ownerByName.computeIfAbsent(member.name(), _ -> owner).equals(owner)) {
                var separator = member.kind().isField() ? "_" : "Of";
                rename(member, member.name() + separator + owner.name(), usedNames);
            }
        }
    }

    private static void rename(Symbol symbol, String preferredName, Set<String> usedNames) {
        var name = preferredName;
        for (int suffix = 2; !usedNames.add(name); suffix++) {
            name = preferredName + suffix;
        }
        symbol.rename(name);
    }
}
