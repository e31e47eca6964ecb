package dev.ironwright.protocols.loader;

import dev.ironwright.protocols.loader.internal.source.ClassPath;
import dev.ironwright.protocols.loader.internal.source.SourceReader;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the source, variant and scenario files packaged with a class in its folder or jar.
record PackageFiles(Class<?> type) {

    private static final Pattern IMPORT =
            Pattern.compile("(?m)^import (?:static )?((?:[a-z]\\w*\\.)+)");

    /// The class's own Java file.
    Optional<SourceFile> main() {
        return readMatching(ownFileName()::equals).findFirst();
    }

    /// Returns the Java files of the class's package, and of the packages in the same jar or
    /// folder that they import from. The class's own file is first.
    List<SourceFile> sources() {
        return classPathEntry().stream()
                .flatMap(entry -> sourcesWithImports(entry).stream())
                .sorted(Comparator.comparing(file -> !file.name().equals(ownFileName())))
                .toList();
    }

    /// The files of the variants of the package's protocol.
    List<SourceFile> variants() {
        return readMatching(SourceReader::isVariant).toList();
    }

    /// The files of the scenarios of the package's protocol.
    List<SourceFile> scenarios() {
        return readMatching(name -> name.endsWith(".scenario")).toList();
    }

    private Stream<SourceFile> readMatching(Predicate<String> filter) {
        return classPathEntry().stream().flatMap(entry -> read(entry, packageFolder(), filter));
    }

    private static Stream<SourceFile> read(
            ClassPathEntry entry, String folder, Predicate<String> filter) {
        return entry.names(folder).stream().filter(filter).map(name -> entry.read(folder, name));
    }

    private List<SourceFile> sourcesWithImports(ClassPathEntry entry) {
        var files = new ArrayList<SourceFile>();
        var seen = new HashSet<String>();
        var pending = new ArrayDeque<>(List.of(packageFolder()));
        while (!pending.isEmpty()) {
            var folder = pending.remove();
            if (seen.add(folder)) {
                read(entry, folder, SourceReader::isSource)
                        .forEach(file -> {
                            files.add(file);
                            imports(file).forEach(pending::add);
                        });
            }
        }
        return files;
    }

    /// Returns the folders of the packages that a file imports from.
    private static Stream<String> imports(SourceFile file) {
        return IMPORT.matcher(file.text())
                .results()
                .map(found -> found.group(1))
                .map(name -> name.substring(0, name.length() - 1).replace('.', '/'));
    }

    private String ownFileName() {
        return type.getSimpleName() + ".java";
    }

    private String packageFolder() {
        return type.getPackageName().replace('.', '/');
    }

    private Optional<ClassPathEntry> classPathEntry() {
        return ClassPath.placeOf(type).map(ClassPathEntry::of);
    }
}
