package dev.ironwright.protocols.loader;

import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Specification;
import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.protocols.loader.internal.source.Libraries;
import dev.ironwright.protocols.loader.internal.source.SourceOutline;
import dev.ironwright.protocols.loader.internal.source.SourceReader;
import dev.ironwright.protocols.loader.internal.source.SourceTree;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Types;

/// Finds the protocols in a folder by having the compiler resolve each class's supertypes.
final class ProtocolFinder {

    private ProtocolFinder() {}

    /// See [Loader#discover].
    static List<String> findInFolder(Path folder, Libraries libraries) {
        if (!Files.isDirectory(folder)) {
            throw new LoadException(
                    "no such folder: %s; specify a folder of Java sources".formatted(folder));
        }
        var modelNames = new ArrayList<String>();
        var sourceTreesByFolder = new HashMap<Path, SourceTree>();
        for (var path :
                SourceReader.listFilesRecursively(folder.resolve("."), SourceReader::isSource)) {
            try {
                var file = readSource(path);
                var sourceTree =
                        sourceTreesByFolder.computeIfAbsent(
                                path.resolveSibling(""), _ -> new SourceTree(List.of(file)));
                var outline = sourceTree.outlineOf(file);
                boolean inheritsProtocol = sourceTree.inheritsFromAny(outline, Set.of("Protocol"));
                boolean mayExtendLibrary =
                        !libraries.allEntries().isEmpty()
                                && outline.types().stream()
                                        .anyMatch(type -> !type.supertypeNames().isEmpty());
                if (inheritsProtocol
                        || mayExtendLibrary
                        || file.text().contains("dev.ironwright.")) {
                    modelNames.addAll(findInFile(outline, sourceTree, libraries, inheritsProtocol));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return modelNames;
    }

    private static SourceFile readSource(Path path) throws IOException {
        var name = path.normalize().toString();
        try {
            return SourceReader.read(path, name);
        } catch (LoadException _) {
            return SourceTree.readAsLatin1(path, name);
        }
    }

    private static List<String> findInFile(
            SourceOutline file,
            SourceTree sourceTree,
            Libraries libraries,
            boolean inheritsProtocol)
            throws IOException {
        var protocolNames = new ArrayList<String>();
        boolean hasUnresolvedTypes = false;
        try (var sourcePath = new SourcePathFileManager(sourceTree, libraries)) {
            var task = sourcePath.newJavacTask(List.of(file.file()));
            var packagePrefix = file.packageName().isEmpty() ? "" : file.packageName() + ".";
            var declaredTypes =
                    file.topLevelNames().stream()
                            .flatMap(name ->
                                    Stream.ofNullable(
                                            task.getElements()
                                                    .getTypeElement(packagePrefix + name)))
                            .flatMap(ProtocolFinder::withNestedTypes)
                            .toList();
            for (var declaredType : declaredTypes) {
                var allSupertypes = supertypes(declaredType, task.getTypes());
                if (!declaredType.getModifiers().contains(Modifier.ABSTRACT)) {
                    hasUnresolvedTypes |=
                            allSupertypes.stream()
                                    .anyMatch(supertype -> supertype.getKind() == TypeKind.ERROR);
                    if (containsClass(allSupertypes, Protocol.class)
                            && !containsClass(allSupertypes, Specification.class)) {
                        protocolNames.add(declaredType.getSimpleName().toString());
                    }
                }
            }
            hasUnresolvedTypes |= declaredTypes.isEmpty() || !file.hasBalancedBraces();
        }
        var name = file.file().name();
        if (protocolNames.isEmpty()) {
            boolean mentionsSetup =
                    file.mentionedNames().containsAll(List.of("Setup", "setup"))
                            && !sourceTree.inheritsFromAny(file, Set.of("Specification"));
            return hasUnresolvedTypes && (inheritsProtocol || mentionsSetup)
                    ? List.of(name)
                    : List.of();
        }
        boolean isOnlyProtocol =
                protocolNames.size() == 1
                        && sourceTree.referencedFiles(file).isEmpty()
                        && !sourceTree.inheritsFromAny(file, Set.of("Specification"));
        return protocolNames.stream()
                .map(declaredType ->
                        isOnlyProtocol
                                        || FileNames.isSourceOf(
                                                file.file().simpleName(), declaredType)
                                ? name
                                : name + ":" + declaredType)
                .toList();
    }

    private static Stream<TypeElement> withNestedTypes(TypeElement type) {
        return Stream.concat(
                Stream.of(type),
                ElementFilter.typesIn(type.getEnclosedElements()).stream()
                        .flatMap(ProtocolFinder::withNestedTypes));
    }

    /// Returns all erased supertypes of a type, including those that javac could not resolve.
    private static List<TypeMirror> supertypes(TypeElement type, Types typeUtils) {
        var directSupertypes = new ArrayList<TypeMirror>(type.getInterfaces());
        directSupertypes.add(type.getSuperclass());
        var allSupertypes = new ArrayList<TypeMirror>();
        for (var supertype : directSupertypes) {
            if (supertype.getKind() == TypeKind.DECLARED
                    && typeUtils.asElement(supertype) instanceof TypeElement supertypeElement) {
                allSupertypes.add(typeUtils.erasure(supertypeElement.asType()));
                allSupertypes.addAll(supertypes(supertypeElement, typeUtils));
            } else {
                allSupertypes.add(supertype);
            }
        }
        return allSupertypes;
    }

    private static boolean containsClass(List<TypeMirror> types, Class<?> targetClass) {
        return types.stream().map(TypeMirror::toString).anyMatch(targetClass.getName()::equals);
    }
}
