package dev.ironwright.protocols.loader;

import com.google.common.base.Suppliers;
import com.sun.source.tree.Scope;
import com.sun.source.util.TreePath;

import dev.ironwright.protocols.loader.internal.source.ClassPath;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.StandardLocation;

/// Finds the types that a model can import or qualify: its own, and the top-level types of `java.base` and
/// the model libraries.
record ImportableTypes(ResolvedSources resolvedSources) {

    /// The packages that models use most, in the order in which their types are proposed.
    private static final List<String> PREFERRED_PACKAGES =
            List.of(
                    "dev.ironwright.protocols",
                    "java.util",
                    "java.util.stream",
                    "java.util.function",
                    "com.google.common.collect",
                    "org.pcollections");

    /// Matches nested classes, `package-info`, and the classes of internal packages.
    private static final Pattern HIDDEN_CLASS_NAME = Pattern.compile("[$-]|\\.internal\\.");

    private static final Supplier<List<String>> LIBRARY_CLASS_NAMES =
            Suppliers.memoize(ImportableTypes::listLibraryClasses);

    /// Returns the types that are accessible in a scope, the most likely ones first.
    ///
    /// @param namePrefix the start of the simple name, in any case
    Stream<TypeElement> startingWith(String namePrefix, Scope scope) {
        var libraryTypes =
                LIBRARY_CLASS_NAMES.get().stream()
                        .filter(className -> simpleNameStartsWith(className, namePrefix))
                        .map(resolvedSources.task().getElements()::getTypeElement)
                        .filter(Objects::nonNull);
        return Stream.concat(
                        modelTypes()
                                .filter(type ->
                                        simpleNameStartsWith(
                                                type.getQualifiedName().toString(), namePrefix)),
                        libraryTypes)
                .filter(type -> resolvedSources.trees().isAccessible(scope, type));
    }

    private static boolean simpleNameStartsWith(String className, String namePrefix) {
        return className.regionMatches(
                true, className.lastIndexOf('.') + 1, namePrefix, 0, namePrefix.length());
    }

    private Stream<TypeElement> modelTypes() {
        return resolvedSources.syntaxTreesByFile().values().stream()
                .flatMap(unit ->
                        unit.getTypeDecls().stream()
                                .map(declaration -> new TreePath(new TreePath(unit), declaration)))
                .map(resolvedSources.trees()::getElement)
                .filter(TypeElement.class::isInstance)
                .map(TypeElement.class::cast)
                .flatMap(ImportableTypes::withMemberTypes);
    }

    private static Stream<TypeElement> withMemberTypes(TypeElement type) {
        return Stream.concat(
                Stream.of(type),
                ElementFilter.typesIn(type.getEnclosedElements()).stream()
                        .flatMap(ImportableTypes::withMemberTypes));
    }

    private static List<String> listLibraryClasses() {
        try (var fileManager =
                MemoryCompiler.systemCompiler().getStandardFileManager(_ -> {}, null, null)) {
            fileManager.setLocationFromPaths(
                    StandardLocation.CLASS_PATH, ClassPath.modelLibraries());
            var classNames = new ArrayList<String>();
            classNames.addAll(listClasses(fileManager, StandardLocation.CLASS_PATH, ""));
            var baseModule =
                    fileManager.getLocationForModule(StandardLocation.SYSTEM_MODULES, "java.base");
            classNames.addAll(listClasses(fileManager, baseModule, "java"));
            return classNames.stream()
                    .filter(className -> !HIDDEN_CLASS_NAME.matcher(className).find())
                    .sorted(
                            Comparator.comparingInt(ImportableTypes::packageRank)
                                    .thenComparing(Comparator.naturalOrder()))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> listClasses(
            JavaFileManager fileManager, JavaFileManager.Location location, String rootPackage)
            throws IOException {
        var classNames = new ArrayList<String>();
        fileManager
                .list(location, rootPackage, Set.of(JavaFileObject.Kind.CLASS), true)
                .forEach(file -> classNames.add(fileManager.inferBinaryName(location, file)));
        return classNames;
    }

    private static int packageRank(String className) {
        var packageName = className.substring(0, Math.max(0, className.lastIndexOf('.')));
        int rank = PREFERRED_PACKAGES.indexOf(packageName);
        return rank >= 0
                ? rank
                : PREFERRED_PACKAGES.size() + (className.startsWith("java.") ? 0 : 1);
    }
}
