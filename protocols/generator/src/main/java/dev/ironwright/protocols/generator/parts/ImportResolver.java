package dev.ironwright.protocols.generator.parts;

import dev.ironwright.protocols.generator.internal.tokens.Tokens;
import dev.ironwright.protocols.generator.source.Declared;
import dev.ironwright.protocols.generator.source.Symbol;
import dev.ironwright.protocols.generator.steps.NameTable;
import dev.ironwright.protocols.generator.steps.Role;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Computes the imports of a generated file. The [NameTable] gives each simple name one meaning
/// in the whole project, so the names in a file determine its imports.
final class ImportResolver {

    private final ProjectLayout layout;
    private final NameTable table;
    private final Set<String> runtimeTypeNames;
    private final Map<String, String> additionalImports;

    /// @param runtimeTypes the simple names of the runtime's types
    /// @param otherImports further names that generated code uses
    ImportResolver(
            ProjectLayout layout,
            NameTable table,
            Set<String> runtimeTypes,
            Map<String, String> otherImports) {
        this.layout = layout;
        this.table = table;
        this.runtimeTypeNames = runtimeTypes;
        this.additionalImports = otherImports;
    }

    /// Returns the source file of a top-level type: its package, its imports and the code.
    String fileWithImports(String topLevelTypeName, String headerComment, String classCode) {
        var file = layout.basePackage() + "." + topLevelTypeName;
        var typeImports = new TreeSet<String>();
        var staticImports = new TreeSet<String>();
        for (var name : Tokens.unqualifiedNames(classCode)) {
            typeNamed(name, file)
                    .filter(canonicalName ->
                            Stream.of("java.lang", layout.basePackage(), file)
                                    .noneMatch(scope -> canonicalName.equals(scope + "." + name)))
                    .ifPresent(typeImports::add);
            table.ownerOfImportedMember(name)
                    .map(this::canonicalName)
                    .filter(owner -> !owner.equals(file))
                    .ifPresent(owner -> staticImports.add(owner + "." + name));
        }
        return "%s\npackage %s;\n\n%s%s%s\n"
                .formatted(
                        headerComment,
                        layout.basePackage(),
                        importBlock(staticImports, "static "),
                        importBlock(typeImports, ""),
                        classCode);
    }

    private static String importBlock(Set<String> importedNames, String importModifier) {
        return importedNames.isEmpty()
                ? ""
                : importedNames.stream()
                        .map(name -> "import " + importModifier + name + ";\n")
                        .collect(Collectors.joining("", "", "\n"));
    }

    /// Returns the canonical name that `file` must import in order to use the simple type name
    /// `name`. Returns empty if the type is unknown or needs no import.
    private Optional<String> typeNamed(String name, String file) {
        var modelType = layout.modelSource().type(name);
        if (modelType.isPresent()) {
            return modelType
                    .filter(type -> layout.roleWithState(type).filter(Role::hasFields).isEmpty())
                    .filter(type -> table.usedSymbols().contains(type.symbol()))
                    .filter(type -> !isInScopeThroughout(type, file))
                    .map(layout::qualifiedName);
        }
        return runtimeTypeNames.contains(name)
                ? Optional.of(layout.runtimePackage() + "." + name)
                : table.importedType(name)
                        .map(this::canonicalName)
                        .or(() -> Optional.ofNullable(additionalImports.get(name)));
    }

    /// Returns whether the file can use the type's simple name without an import. That is the
    /// case if the type is nested in a class of this file, and the file uses it only inside
    /// that class.
    private boolean isInScopeThroughout(Declared type, String file) {
        var name = layout.qualifiedName(type);
        var parentPrefix = name.substring(0, name.lastIndexOf('.') + 1);
        return name.startsWith(file + ".")
                && layout.modelSource().types().stream()
                        .filter(user -> (layout.qualifiedName(user) + ".").startsWith(file + "."))
                        .filter(user ->
                                !(layout.qualifiedName(user) + ".").startsWith(parentPrefix))
                        .noneMatch(user ->
                                type.symbol().references().stream()
                                        .anyMatch(user.symbol()::encloses));
    }

    private String canonicalName(Symbol type) {
        if (layout.modelSource().isHome(type)) {
            return layout.basePackage() + "." + layout.modelSource().protocol().name();
        }
        if (type.isApi("Values")) {
            return layout.runtimePackage()
                    + "."
                    + Role.supportClassName(type.name(), layout.modelSource(), layout.roles());
        }
        return layout.roles().stream()
                .filter(role -> role.hasFields() && role.state().symbol().equals(type))
                .map(role -> layout.basePackage() + "." + role.host())
                .findFirst()
                .or(() -> layout.modelSource().type(type).map(layout::qualifiedName))
                .or(() -> type.owner().map(owner -> canonicalName(owner) + "." + type.name()))
                .orElse(type.qualifiedName());
    }
}
