package dev.ironwright.protocols.loader;

import dev.ironwright.protocols.Protocol;
import dev.ironwright.protocols.Specification;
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
    static List<String> in(Path folder, Libraries libraries) {
        if (!Files.isDirectory(folder)) {
            throw new LoadException(
                    "no such folder: %s; specify a folder of Java sources".formatted(folder));
        }
        var modelNames = new ArrayList<String>();
        var trees = new HashMap<Path, SourceTree>();
        for (var path : SourceReader.below(folder.resolve("."), SourceReader::isSource)) {
            try {
                var file = read(path);
                var tree =
                        trees.computeIfAbsent(
                                path.resolveSibling(""), _ -> new SourceTree(List.of(file)));
                var outline = tree.outline(file);
                boolean namesProtocol = tree.inherits(outline, Set.of("Protocol"));
                boolean mayExtendLibrary =
                        !libraries.all().isEmpty()
                                && outline.types().stream()
                                        .anyMatch(type -> !type.supertypes().isEmpty());
                if (namesProtocol || mayExtendLibrary || file.text().contains("dev.ironwright.")) {
                    modelNames.addAll(in(outline, tree, libraries, namesProtocol));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return modelNames;
    }

    private static SourceFile read(Path path) throws IOException {
        var name = path.normalize().toString();
        try {
            return SourceReader.read(path, name);
        } catch (LoadException _) {
            return SourceTree.readAsLatin1(path, name);
        }
    }

    private static List<String> in(
            SourceOutline file, SourceTree tree, Libraries libraries, boolean namesProtocol)
            throws IOException {
        var names = new ArrayList<String>();
        boolean unresolved = false;
        try (var path = new SourcePath(tree, libraries)) {
            var task = path.task(List.of(file.file()));
            var prefix = file.packageName().isEmpty() ? "" : file.packageName() + ".";
            var declaredTypes =
                    file.topLevelNames().stream()
                            .flatMap(name ->
                                    Stream.ofNullable(
                                            task.getElements().getTypeElement(prefix + name)))
                            .flatMap(ProtocolFinder::withMembers)
                            .toList();
            for (var type : declaredTypes) {
                var allSupertypes = supertypes(type, task.getTypes());
                if (!type.getModifiers().contains(Modifier.ABSTRACT)) {
                    unresolved |=
                            allSupertypes.stream().anyMatch(it -> it.getKind() == TypeKind.ERROR);
                    if (contains(allSupertypes, Protocol.class)
                            && !contains(allSupertypes, Specification.class)) {
                        names.add(type.getSimpleName().toString());
                    }
                }
            }
            unresolved |= declaredTypes.isEmpty() || !file.hasBalancedBraces();
        }
        var name = file.file().name();
        if (names.isEmpty()) {
            boolean hasSetup =
                    file.names().containsAll(List.of("Setup", "setup"))
                            && !tree.inherits(file, Set.of("Specification"));
            return unresolved && (namesProtocol || hasSetup) ? List.of(name) : List.of();
        }
        boolean isOnlyProtocol =
                names.size() == 1
                        && tree.references(file).isEmpty()
                        && !tree.inherits(file, Set.of("Specification"));
        return names.stream()
                .map(type ->
                        isOnlyProtocol || file.file().simpleName().equals(type + ".java")
                                ? name
                                : name + ":" + type)
                .toList();
    }

    private static Stream<TypeElement> withMembers(TypeElement type) {
        return Stream.concat(
                Stream.of(type),
                ElementFilter.typesIn(type.getEnclosedElements()).stream()
                        .flatMap(ProtocolFinder::withMembers));
    }

    /// Returns all erased supertypes of a type, including those that javac could not resolve.
    private static List<TypeMirror> supertypes(TypeElement type, Types types) {
        var directSupertypes = new ArrayList<TypeMirror>(type.getInterfaces());
        directSupertypes.add(type.getSuperclass());
        var allSupertypes = new ArrayList<TypeMirror>();
        for (var each : directSupertypes) {
            if (each.getKind() == TypeKind.DECLARED
                    && types.asElement(each) instanceof TypeElement parent) {
                allSupertypes.add(types.erasure(parent.asType()));
                allSupertypes.addAll(supertypes(parent, types));
            } else {
                allSupertypes.add(each);
            }
        }
        return allSupertypes;
    }

    private static boolean contains(List<TypeMirror> types, Class<?> target) {
        return types.stream().map(TypeMirror::toString).anyMatch(target.getName()::equals);
    }
}
