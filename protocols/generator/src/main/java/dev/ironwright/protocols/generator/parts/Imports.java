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
final class Imports {

    private final Layout layout;
    private final Set<String> runtimeTypes;
    private final Set<String> sharedMembers;
    private final Map<String, String> otherImports;

    /// The model's imports that also apply to generated code.
    private final List<ImportDeclaration> modelImports;

    /// The qualified names of the single-type imports among them, by simple name.
    private final Map<String, String> singleTypeImports = new HashMap<>();

    /// @param runtimeTypes the simple names of the runtime's types
    /// @param sharedMembers the method and constant names in the class of shared helpers
    /// @param otherImports further names that generated code uses
    Imports(
            Layout layout,
            Set<String> runtimeTypes,
            Set<String> sharedMembers,
            Map<String, String> otherImports) {
        this.layout = layout;
        this.runtimeTypes = runtimeTypes;
        this.sharedMembers = sharedMembers;
        this.otherImports = otherImports;
        this.modelImports = applicableImports(layout.model());
        modelImports.stream()
                .filter(each -> !each.isStatic() && !each.isAsterisk() && !each.isModule())
                .forEach(each ->
                        singleTypeImports.putIfAbsent(simpleName(each), each.getNameAsString()));
    }

    /// Returns the model's imports, except those of its own classes, Ironwright and JSpecify.
    private static List<ImportDeclaration> applicableImports(ModelSource model) {
        return model.imports().stream()
                .filter(each -> !model.isOwn(each))
                .filter(each -> !each.getNameAsString().startsWith("dev.ironwright."))
                .filter(each -> !each.getNameAsString().startsWith("org.jspecify."))
                .toList();
    }

    /// Returns the source file of a top-level type: its package, its imports and the code.
    String file(String type, String headerComment, String code) {
        var identifiers = Tokens.of(code);
        var imports = new TreeSet<String>();
        for (var identifier : identifiers) {
            qualified(identifier, type).filter(name -> !name.isEmpty()).ifPresent(imports::add);
        }
        return "%s\npackage %s;\n\n%s%s%s%s\n"
                .formatted(
                        headerComment,
                        layout.base(),
                        importBlock(modules(), "module "),
                        importBlock(staticImports(identifiers, type), "static "),
                        importBlock(imports, ""),
                        code);
    }

    private static String importBlock(Set<String> names, String kind) {
        return names.isEmpty()
                ? ""
                : names.stream()
                        .map(name -> "import " + kind + name + ";\n")
                        .collect(Collectors.joining("", "", "\n"));
    }

    /// Returns the qualified name that the file must import to use the identifier. Returns an
    /// empty `Optional` or an empty string if no import is needed.
    private Optional<String> qualified(String identifier, String file) {
        return importOfModelType(identifier, file)
                .or(() -> Optional.ofNullable(singleTypeImports.get(identifier)))
                .or(() ->
                        runtimeTypes.contains(identifier)
                                ? Optional.of(layout.runtime() + "." + identifier)
                                : Optional.empty())
                .or(() -> resolveWildcardImport(identifier))
                .or(() -> Optional.ofNullable(otherImports.get(identifier)));
    }

    private Optional<String> importOfModelType(String identifier, String file) {
        return layout.model()
                .type(identifier)
                .map(type -> {
                    var qualifiedName = layout.qualified(type);
                    var isState = layout.role(type).filter(Role::hasFields).isPresent();
                    var isInScope =
                            qualifiedName.equals(layout.base() + "." + identifier)
                                    || layout.topLevel(type).equals(file);
                    return isState || isInScope ? "" : qualifiedName;
                })
                .or(() ->
                        layout.model()
                                .imported(identifier)
                                .flatMap(type -> importOfNestedType(type, file)));
    }

    private Optional<String> importOfNestedType(Class<?> type, String file) {
        return layout.qualified(type)
                .map(name -> name.startsWith(layout.base() + "." + file + ".") ? "" : name);
    }

    private Set<String> modules() {
        return modelImports.stream()
                .filter(ImportDeclaration::isModule)
                .map(ImportDeclaration::getNameAsString)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Optional<String> resolveWildcardImport(String identifier) {
        return Character.isUpperCase(identifier.charAt(0))
                ? modelImports.stream()
                        .filter(each -> !each.isStatic() && each.isAsterisk())
                        .map(each -> each.getNameAsString() + "." + identifier)
                        .filter(this::exists)
                        .findFirst()
                : Optional.empty();
    }

    private Set<String> staticImports(Set<String> identifiers, String file) {
        var model = layout.model().protocol().name();
        var fromModel =
                modelImports.stream()
                        .filter(ImportDeclaration::isStatic)
                        .filter(each -> each.isAsterisk() || identifiers.contains(simpleName(each)))
                        .map(each -> each.getNameAsString() + (each.isAsterisk() ? ".*" : ""));
        var fromSharedHelpers =
                identifiers.stream()
                        .filter(identifier ->
                                sharedMembers.contains(identifier) && !file.equals(model))
                        .map(identifier -> layout.base() + "." + model + "." + identifier);
        return Stream.of(
                        fromModel,
                        fromSharedHelpers,
                        staticImportsFromOtherPackages(identifiers, file))
                .flatMap(each -> each)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// Returns the static imports that the file needs for members of other model classes. Each
    /// import uses the name that the class has in the generated project.
    private Stream<String> staticImportsFromOtherPackages(Set<String> identifiers, String file) {
        return layout.model().types().stream()
                .filter(type -> !layout.topLevel(type).equals(file))
                .flatMap(type ->
                        layout.model()
                                .staticImports(type, identifiers)
                                .map(name -> layout.qualified(type) + "." + name));
    }

    private static String simpleName(ImportDeclaration declaration) {
        return declaration.getName().getIdentifier();
    }

    private boolean exists(String type) {
        try {
            var loader = layout.model().protocol().type().getClassLoader();
            return Class.forName(type, false, loader) != null;
        } catch (ClassNotFoundException | LinkageError _) {
            return false;
        }
    }
}
