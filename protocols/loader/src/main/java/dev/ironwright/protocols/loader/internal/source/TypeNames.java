package dev.ironwright.protocols.loader.internal.source;

import com.github.javaparser.ast.ImportDeclaration;
import com.github.javaparser.ast.body.TypeDeclaration;
import com.github.javaparser.ast.nodeTypes.NodeWithName;

import java.lang.module.ModuleDescriptor;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Resolves type names in a source file in Java's order: the file's own declarations,
/// single-type imports, its package, and then on-demand imports.
public final class TypeNames {

    private final ParsedFile file;
    private final ClassLoader loader;
    private final Set<String> declaredNames;
    private final Map<String, Optional<Class<?>>> cache = new HashMap<>();

    public TypeNames(ParsedFile file, ClassLoader loader) {
        this.file = file;
        this.loader = loader;
        this.declaredNames =
                file.unit().stream()
                        .filter(TypeDeclaration.class::isInstance)
                        .map(type -> ((TypeDeclaration<?>) type).getNameAsString())
                        .collect(Collectors.toSet());
    }

    /// Resolves a simple or qualified class name. Returns empty for a class that the file
    /// declares, and for a name that does not start with an uppercase letter.
    public Optional<Class<?>> resolve(String name) {
        var simpleName = name.substring(name.lastIndexOf('.') + 1);
        if (simpleName.isEmpty() || !Character.isUpperCase(simpleName.charAt(0))) {
            return Optional.empty();
        }
        var cachedType = cache.get(name);
        if (cachedType == null) {
            cachedType =
                    name.equals(simpleName)
                            ? resolveSimple(name)
                            : resolveQualified(name, simpleName);
            cache.put(name, cachedType);
        }
        return cachedType;
    }

    /// The class whose member of this name is imported statically.
    public Optional<Class<?>> ownerOf(String member) {
        return imports(ImportDeclaration::isStatic)
                .flatMap(each -> ownerOf(member, each).stream())
                .findFirst();
    }

    private Optional<Class<?>> ownerOf(String member, ImportDeclaration staticImport) {
        var name = staticImport.getNameAsString();
        if (!staticImport.isAsterisk()) {
            var dot = name.lastIndexOf('.');
            return name.substring(dot + 1).equals(member)
                    ? loadClass(name.substring(0, dot))
                    : Optional.empty();
        }
        return loadClass(name).filter(owner -> hasMember(owner, member));
    }

    private static boolean hasMember(Class<?> owner, String member) {
        return Stream.concat(Stream.of(owner.getMethods()), Stream.of(owner.getFields()))
                .anyMatch(each -> each.getName().equals(member));
    }

    private Optional<Class<?>> resolveQualified(String name, String simpleName) {
        var qualifier = name.substring(0, name.length() - simpleName.length() - 1);
        return resolve(qualifier)
                .flatMap(type -> loadClass(type.getName() + "." + simpleName))
                .or(() -> loadClass(name));
    }

    private Optional<Class<?>> resolveSimple(String name) {
        if (declaredNames.contains(name)) {
            return Optional.empty();
        }
        return imports(each -> !each.isStatic() && !each.isAsterisk() && !each.isModule())
                .map(NodeWithName::getNameAsString)
                .filter(imported -> imported.endsWith("." + name))
                .findFirst()
                .map(this::loadClass)
                .orElseGet(() -> fromPackages(name));
    }

    private Optional<Class<?>> fromPackages(String name) {
        var onDemand =
                imports(each -> !each.isStatic() && (each.isAsterisk() || each.isModule()))
                        .flatMap(TypeNames::packages);
        return Stream.of(Stream.of(file.packageName()), onDemand, Stream.of("java.lang"))
                .flatMap(packages -> packages)
                .map(each -> each.isEmpty() ? name : each + "." + name)
                .flatMap(each -> loadClass(each).stream())
                .findFirst();
    }

    private static Stream<String> packages(ImportDeclaration onDemand) {
        if (!onDemand.isModule()) {
            return Stream.of(onDemand.getNameAsString());
        }
        return ModuleLayer.boot().findModule(onDemand.getNameAsString()).stream()
                .flatMap(module -> module.getDescriptor().exports().stream())
                .filter(exports -> !exports.isQualified())
                .map(ModuleDescriptor.Exports::source);
    }

    private Stream<ImportDeclaration> imports(Predicate<ImportDeclaration> filter) {
        return file.unit().getImports().stream().filter(filter);
    }

    /// Loads a class by its fully qualified name, in which a dot may also precede a nested
    /// class.
    private Optional<Class<?>> loadClass(String name) {
        try {
            return Optional.of(Class.forName(name, false, loader));
        } catch (ClassNotFoundException | LinkageError _) {
            var dot = name.lastIndexOf('.');
            return dot < 0
                    ? Optional.empty()
                    : loadClass(name.substring(0, dot) + "$" + name.substring(dot + 1));
        }
    }
}
