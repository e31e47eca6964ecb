package dev.ironwright.protocols.loader;

import dev.ironwright.protocols.internal.FileNames;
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
record PackageFiles(Class<?> protocolClass) {

    private static final Pattern IMPORTED_PACKAGE =
            Pattern.compile("(?m)^import (?:static )?((?:[a-z]\\w*\\.)+)");

    /// The class's own Java file.
    Optional<SourceFile> main() {
        return readMatching(ownFileName()::equals).findFirst();
    }

    /// Returns the Java files of the class's package, and of the packages in the same jar or
    /// folder that they import from. The class's own file is first.
    List<SourceFile> sources() {
        return classPathEntry().stream()
                .flatMap(classPathEntry -> sourcesWithImports(classPathEntry).stream())
                .sorted(Comparator.comparing(file -> !file.name().equals(ownFileName())))
                .toList();
    }

    /// The files of the variants of the package's protocol.
    List<SourceFile> variants() {
        return readMatching(SourceReader::isVariant).toList();
    }

    /// The files of the scenarios of the package's protocol.
    List<SourceFile> scenarios() {
        return readMatching(name -> FileNames.hasExtension(name, ".scenario")).toList();
    }

    private Stream<SourceFile> readMatching(Predicate<String> fileNameFilter) {
        return classPathEntry().stream()
                .flatMap(classPathEntry ->
                        readFolder(classPathEntry, packageFolder(), fileNameFilter));
    }

    private static Stream<SourceFile> readFolder(
            ClassPathEntry classPathEntry, String folder, Predicate<String> fileNameFilter) {
        return classPathEntry.fileNamesIn(folder).stream()
                .filter(fileNameFilter)
                .map(name -> classPathEntry.read(folder, name));
    }

    private List<SourceFile> sourcesWithImports(ClassPathEntry classPathEntry) {
        var files = new ArrayList<SourceFile>();
        var visitedFolders = new HashSet<String>();
        var pendingFolders = new ArrayDeque<>(List.of(packageFolder()));
        while (!pendingFolders.isEmpty()) {
            var folder = pendingFolders.remove();
            if (visitedFolders.add(folder)) {
                readFolder(classPathEntry, folder, SourceReader::isSource)
                        .forEach(file -> {
                            files.add(file);
                            importedFolders(file).forEach(pendingFolders::add);
                        });
            }
        }
        return files;
    }

    /// Returns the folders of the packages that a file imports from.
    private static Stream<String> importedFolders(SourceFile file) {
        return IMPORTED_PACKAGE
                .matcher(file.text())
                .results()
                .map(match -> match.group(1))
                .map(name -> name.substring(0, name.length() - 1).replace('.', '/'));
    }

    private String ownFileName() {
        return protocolClass.getSimpleName() + ".java";
    }

    private String packageFolder() {
        return protocolClass.getPackageName().replace('.', '/');
    }

    private Optional<ClassPathEntry> classPathEntry() {
        return ClassPath.codeLocationOf(protocolClass).map(ClassPathEntry::open);
    }
}
