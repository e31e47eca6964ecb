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
public final class TypeNameResolver {

    private final ParsedFile file;
    private final ClassLoader loader;
    private final Set<String> declaredTypeNames;
    private final Map<String, Optional<Class<?>>> resolvedTypes = new HashMap<>();

    public TypeNameResolver(ParsedFile file, ClassLoader loader) {
        this.file = file;
        this.loader = loader;
        this.declaredTypeNames =
                file.nodes().stream()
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
        var cachedType = resolvedTypes.get(name);
        if (cachedType == null) {
            cachedType =
                    name.equals(simpleName)
                            ? resolveSimple(name)
                            : resolveQualified(name, simpleName);
            resolvedTypes.put(name, cachedType);
        }
        return cachedType;
    }

    /// The class whose member of this name is imported statically.
    public Optional<Class<?>> staticImportOwner(String memberName) {
        return importsMatching(ImportDeclaration::isStatic)
                .flatMap(staticImport -> staticImportOwner(memberName, staticImport).stream())
                .findFirst();
    }

    private Optional<Class<?>> staticImportOwner(
            String memberName, ImportDeclaration staticImport) {
        var name = staticImport.getNameAsString();
        if (!staticImport.isAsterisk()) {
            var lastDotIndex = name.lastIndexOf('.');
            return name.substring(lastDotIndex + 1).equals(memberName)
                    ? loadClass(name.substring(0, lastDotIndex))
                    : Optional.empty();
        }
        return loadClass(name).filter(ownerClass -> hasMember(ownerClass, memberName));
    }

    private static boolean hasMember(Class<?> ownerClass, String memberName) {
        return Stream.concat(Stream.of(ownerClass.getMethods()), Stream.of(ownerClass.getFields()))
                .anyMatch(member -> member.getName().equals(memberName));
    }

    private Optional<Class<?>> resolveQualified(String name, String simpleName) {
        var qualifier = name.substring(0, name.length() - simpleName.length() - 1);
        return resolve(qualifier)
                .flatMap(type -> loadClass(type.getName() + "." + simpleName))
                .or(() -> loadClass(name));
    }

    private Optional<Class<?>> resolveSimple(String name) {
        if (declaredTypeNames.contains(name)) {
            return Optional.empty();
        }
        return importsMatching(importDeclaration ->
                        !importDeclaration.isStatic()
                                && !importDeclaration.isAsterisk()
                                && !importDeclaration.isModule())
                .map(NodeWithName::getNameAsString)
                .filter(importedName -> importedName.endsWith("." + name))
                .findFirst()
                .map(this::loadClass)
                .orElseGet(() -> resolveInPackages(name));
    }

    private Optional<Class<?>> resolveInPackages(String name) {
        var onDemandPackages =
                importsMatching(candidate ->
                                !candidate.isStatic()
                                        && (candidate.isAsterisk() || candidate.isModule()))
                        .flatMap(TypeNameResolver::importedPackages);
        return Stream.of(Stream.of(file.packageName()), onDemandPackages, Stream.of("java.lang"))
                .flatMap(packages -> packages)
                .map(candidate -> candidate.isEmpty() ? name : candidate + "." + name)
                .flatMap(candidate -> loadClass(candidate).stream())
                .findFirst();
    }

    private static Stream<String> importedPackages(ImportDeclaration onDemandImport) {
        if (!onDemandImport.isModule()) {
            return Stream.of(onDemandImport.getNameAsString());
        }
        return ModuleLayer.boot().findModule(onDemandImport.getNameAsString()).stream()
                .flatMap(module -> module.getDescriptor().exports().stream())
                .filter(exportedPackage -> !exportedPackage.isQualified())
                .map(ModuleDescriptor.Exports::source);
    }

    private Stream<ImportDeclaration> importsMatching(Predicate<ImportDeclaration> filter) {
        return file.compilationUnit().getImports().stream().filter(filter);
    }

    /// Loads a class by its qualified name, or returns empty if there is none. Nested classes
    /// may be named as in source code, such as `java.util.Map.Entry`.
    private Optional<Class<?>> loadClass(String name) {
        try {
            return Optional.of(Class.forName(name, false, loader));
        } catch (ClassNotFoundException | LinkageError _) {
            var lastDotIndex = name.lastIndexOf('.');
            return lastDotIndex < 0
                    ? Optional.empty()
                    : loadClass(
                            name.substring(0, lastDotIndex)
                                    + "$"
                                    + name.substring(lastDotIndex + 1));
        }
    }
}
