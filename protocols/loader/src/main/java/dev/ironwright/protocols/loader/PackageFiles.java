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
        return inside(ownFile()::equals).findFirst();
    }

    /// The Java files that the class is made of, its own first: those of its package, and those of
    /// the packages in the same place that they import from.
    List<SourceFile> sources() {
        return place().stream()
                .flatMap(place -> closure(place).stream())
                .sorted(Comparator.comparing(file -> !file.name().equals(ownFile())))
                .toList();
    }

    /// The files of the variants of the package's protocol.
    List<SourceFile> variants() {
        return inside(SourceReader::isVariant).toList();
    }

    /// The files of the scenarios of the package's protocol.
    List<SourceFile> scenarios() {
        return inside(name -> name.endsWith(".scenario")).toList();
    }

    private Stream<SourceFile> inside(Predicate<String> wanted) {
        return place().stream().flatMap(place -> read(place, home(), wanted));
    }

    private static Stream<SourceFile> read(
            TextPlace place, String folder, Predicate<String> wanted) {
        return place.names(folder).stream().filter(wanted).map(name -> place.read(folder, name));
    }

    private List<SourceFile> closure(TextPlace place) {
        var files = new ArrayList<SourceFile>();
        var seen = new HashSet<String>();
        var todo = new ArrayDeque<>(List.of(home()));
        while (!todo.isEmpty()) {
            var folder = todo.remove();
            if (seen.add(folder)) {
                read(place, folder, SourceReader::isSource)
                        .forEach(file -> {
                            files.add(file);
                            imports(file).forEach(todo::add);
                        });
            }
        }
        return files;
    }

    /// The folders of the packages that a file imports from.
    private static Stream<String> imports(SourceFile file) {
        return IMPORT.matcher(file.text())
                .results()
                .map(found -> found.group(1))
                .map(name -> name.substring(0, name.length() - 1).replace('.', '/'));
    }

    private String ownFile() {
        return type.getSimpleName() + ".java";
    }

    private String home() {
        return type.getPackageName().replace('.', '/');
    }

    private Optional<TextPlace> place() {
        return ClassPath.placeOf(type).map(TextPlace::of);
    }
}
