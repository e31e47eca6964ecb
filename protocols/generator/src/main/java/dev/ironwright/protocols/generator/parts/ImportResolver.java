package dev.ironwright.protocols.generator.parts;

import com.github.javaparser.ast.ImportDeclaration;

import dev.ironwright.protocols.generator.source.ModelSource;
import dev.ironwright.protocols.generator.steps.Role;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Computes the imports of a generated file from the identifiers that it uses.
final class ImportResolver {

    private final ProjectLayout layout;
    private final Set<String> runtimeTypeNames;
    private final Set<String> sharedMemberNames;
    private final Map<String, String> additionalImports;

    /// The model's imports that also apply to generated code.
    private final List<ImportDeclaration> modelImports;

    /// The qualified names of the single-type imports among them, by simple name.
    private final Map<String, String> singleTypeImports = new HashMap<>();

    /// @param runtimeTypeNames the simple names of the runtime's types
    /// @param sharedMemberNames the method and constant names in the class of shared helpers
    /// @param additionalImports further names that generated code uses
    ImportResolver(
            ProjectLayout layout,
            Set<String> runtimeTypeNames,
            Set<String> sharedMemberNames,
            Map<String, String> additionalImports) {
        this.layout = layout;
        this.runtimeTypeNames = runtimeTypeNames;
        this.sharedMemberNames = sharedMemberNames;
        this.additionalImports = additionalImports;
        this.modelImports = applicableImports(layout.modelSource());
        modelImports.stream()
                .filter(modelImport ->
                        !modelImport.isStatic()
                                && !modelImport.isAsterisk()
                                && !modelImport.isModule())
                .forEach(modelImport ->
                        singleTypeImports.putIfAbsent(
                                simpleName(modelImport), modelImport.getNameAsString()));
    }

    /// Returns the model's imports, except those of its own classes, Ironwright and JSpecify.
    private static List<ImportDeclaration> applicableImports(ModelSource modelSource) {
        return modelSource.imports().stream()
                .filter(modelImport -> !modelSource.isOwn(modelImport))
                .filter(modelImport -> !modelImport.getNameAsString().startsWith("dev.ironwright."))
                .filter(modelImport -> !modelImport.getNameAsString().startsWith("org.jspecify."))
                .toList();
    }

    /// Returns the source file of a top-level type: its package, its imports and the code.
    String fileWithImports(String topLevelTypeName, String headerComment, String classCode) {
        var identifiers = IdentifierScanner.identifiersIn(classCode);
        var imports = new TreeSet<String>();
        for (var identifier : identifiers) {
            requiredImport(identifier, topLevelTypeName)
                    .filter(name -> !name.isEmpty())
                    .ifPresent(imports::add);
        }
        return "%s\npackage %s;\n\n%s%s%s%s\n"
                .formatted(
                        headerComment,
                        layout.basePackage(),
                        importBlock(moduleImports(), "module "),
                        importBlock(staticImports(identifiers, topLevelTypeName), "static "),
                        importBlock(imports, ""),
                        classCode);
    }

    private static String importBlock(Set<String> importedNames, String importModifier) {
        return importedNames.isEmpty()
                ? ""
                : importedNames.stream()
                        .map(name -> "import " + importModifier + name + ";\n")
                        .collect(Collectors.joining("", "", "\n"));
    }

    /// Returns the qualified name that the file must import to use the identifier. Returns an
    /// empty `Optional` or an empty string if no import is needed.
    private Optional<String> requiredImport(String identifier, String topLevelTypeName) {
        return importOfModelType(identifier, topLevelTypeName)
                .or(() -> Optional.ofNullable(singleTypeImports.get(identifier)))
                .or(() ->
                        runtimeTypeNames.contains(identifier)
                                ? Optional.of(layout.runtimePackage() + "." + identifier)
                                : Optional.empty())
                .or(() -> resolveWildcardImport(identifier))
                .or(() -> Optional.ofNullable(additionalImports.get(identifier)));
    }

    private Optional<String> importOfModelType(String identifier, String topLevelTypeName) {
        return layout.modelSource()
                .type(identifier)
                .map(type -> {
                    var qualifiedName = layout.qualifiedName(type);
                    var isStateRecord =
                            layout.roleWithState(type).filter(Role::hasFields).isPresent();
                    var isInScope =
                            qualifiedName.equals(layout.basePackage() + "." + identifier)
                                    || layout.topLevelTypeName(type).equals(topLevelTypeName);
                    return isStateRecord || isInScope ? "" : qualifiedName;
                })
                .or(() ->
                        layout.modelSource()
                                .imported(identifier)
                                .flatMap(type -> importOfNestedType(type, topLevelTypeName)));
    }

    private Optional<String> importOfNestedType(Class<?> type, String topLevelTypeName) {
        return layout.qualifiedName(type)
                .map(name ->
                        name.startsWith(layout.basePackage() + "." + topLevelTypeName + ".")
                                ? ""
                                : name);
    }

    private Set<String> moduleImports() {
        return modelImports.stream()
                .filter(ImportDeclaration::isModule)
                .map(ImportDeclaration::getNameAsString)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Optional<String> resolveWildcardImport(String identifier) {
        return Character.isUpperCase(identifier.charAt(0))
                ? modelImports.stream()
                        .filter(modelImport -> !modelImport.isStatic() && modelImport.isAsterisk())
                        .map(modelImport -> modelImport.getNameAsString() + "." + identifier)
                        .filter(this::classExists)
                        .findFirst()
                : Optional.empty();
    }

    private Set<String> staticImports(Set<String> identifiers, String topLevelTypeName) {
        var protocolClassName = layout.modelSource().protocol().name();
        var modelStaticImports =
                modelImports.stream()
                        .filter(ImportDeclaration::isStatic)
                        .filter(element ->
                                element.isAsterisk() || identifiers.contains(simpleName(element)))
                        .map(element ->
                                element.getNameAsString() + (element.isAsterisk() ? ".*" : ""));
        var sharedHelperImports =
                identifiers.stream()
                        .filter(identifier ->
                                sharedMemberNames.contains(identifier)
                                        && !topLevelTypeName.equals(protocolClassName))
                        .map(identifier ->
                                layout.basePackage() + "." + protocolClassName + "." + identifier);
        return Stream.of(
                        modelStaticImports,
                        sharedHelperImports,
                        staticImportsFromOtherPackages(identifiers, topLevelTypeName))
                .flatMap(element -> element)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// Returns the static imports that the file needs for members of other model classes. Each
    /// import uses the name that the class has in the generated project.
    private Stream<String> staticImportsFromOtherPackages(
            Set<String> identifiers, String topLevelTypeName) {
        return layout.modelSource().types().stream()
                .filter(type -> !layout.topLevelTypeName(type).equals(topLevelTypeName))
                .flatMap(type ->
                        layout.modelSource()
                                .staticImports(type, identifiers)
                                .map(name -> layout.qualifiedName(type) + "." + name));
    }

    private static String simpleName(ImportDeclaration declaration) {
        return declaration.getName().getIdentifier();
    }

    private boolean classExists(String className) {
        try {
            var loader = layout.modelSource().protocol().type().getClassLoader();
            return Class.forName(className, false, loader) != null;
        } catch (ClassNotFoundException | LinkageError _) {
            return false;
        }
    }
}
