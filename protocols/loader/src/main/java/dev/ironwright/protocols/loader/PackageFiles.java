package dev.ironwright.protocols.loader;

import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.protocols.loader.internal.source.ClassPath;
import dev.ironwright.protocols.loader.internal.source.SourceReader;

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

    /// The subpackage for lemmas. No import leads to it, because no protocol refers to its proof.
    private static final String LEMMA_FOLDER = "lemmas";

    private static final Pattern IMPORTED_PACKAGE =
            Pattern.compile("(?m)^import (?:static )?((?:[a-z]\\w*\\.)+)");

    /// The class's own Java file.
    Optional<SourceFile> main() {
        return readMatching(ownFileName()::equals).findFirst();
    }

    /// Returns the Java files of the class's package and of its lemmas, and of the packages in
    /// the same jar or folder that they import from. The class's own file is first.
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
        var files = new ArrayList<>(ownSources(classPathEntry));
        var visitedFolders = new HashSet<>(List.of(packageFolder(), lemmaFolder()));
        for (int i = 0; i < files.size(); i++) {
            importedFolders(files.get(i))
                    .filter(visitedFolders::add)
                    .flatMap(folder -> readFolder(classPathEntry, folder, SourceReader::isSource))
                    .forEach(files::add);
        }
        return files;
    }

    /// Returns the files of the package and of its lemmas, sorted by name regardless of their
    /// folder. The prover takes claims in this order, on which the solver's time depends.
    private List<SourceFile> ownSources(ClassPathEntry classPathEntry) {
        var lemmas =
                readFolder(classPathEntry, lemmaFolder(), SourceReader::isSource)
                        .map(file -> new SourceFile(LEMMA_FOLDER + "/" + file.name(), file.text()));
        return Stream.concat(
                        readFolder(classPathEntry, packageFolder(), SourceReader::isSource), lemmas)
                .sorted(Comparator.comparing(SourceFile::simpleName))
                .toList();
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

    private String lemmaFolder() {
        return packageFolder() + "/" + LEMMA_FOLDER;
    }

    private Optional<ClassPathEntry> classPathEntry() {
        return ClassPath.codeLocationOf(protocolClass).map(ClassPathEntry::open);
    }
}
