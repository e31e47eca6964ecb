package dev.ironwright.protocols.loader.internal.source;

import dev.ironwright.protocols.loader.Diagnostic;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.SourceFile;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

import javax.lang.model.SourceVersion;

/// The project around a Java file: the file's folder, the source root that its package implies,
/// and the other source set of a Maven or Gradle project. Packages are read on demand.
public final class SourceTree {

    /// Limits the scan of a root that is not named like a source root, such as a home folder.
    private static final int MAX_FOLDERS = 2_000;

    private final SourceOutline main;
    private final Path folder;
    private final List<Path> roots = new ArrayList<>();
    private final Map<Path, SourceOutline> outlines = new HashMap<>();
    private final Map<Path, List<SourceOutline>> folders = new HashMap<>();
    private final Map<String, Map<String, SourceOutline>> packages = new HashMap<>();
    private final Map<SourceOutline, Set<SourceOutline>> references = new HashMap<>();
    private final Map<SourceFile, LoadException> undecodable = new HashMap<>();
    private final List<SourceOutline> initialFiles;
    private final List<Diagnostic> warnings = new ArrayList<>();

    /// @param files take precedence over other declarations; the first locates the project
    public SourceTree(List<SourceFile> files) {
        initialFiles = files.stream().map(this::outline).toList();
        main = initialFiles.getFirst();
        folder = Path.of(main.file().name()).resolveSibling("");
        var root = absolute(folder);
        if (!main.packageName().isEmpty() && root.endsWith(main.packageName().replace('.', '/'))) {
            root = root.resolve(main.packageName().replaceAll("[^.]+\\.?", "../")).normalize();
        }
        roots.add(root);
        if (root.endsWith("java") && root.resolve("../..").normalize().endsWith("src")) {
            var otherSourceSet = root.endsWith("main/java") ? "test" : "main";
            roots.add(root.resolve("../../" + otherSourceSet + "/java").normalize());
        }
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    public SourceOutline outline(SourceFile file) {
        var cachedOutline =
                outlines.computeIfAbsent(
                        absolute(Path.of(file.name())), _ -> new SourceOutline(file));
        return cachedOutline.file().text().equals(file.text())
                ? cachedOutline
                : new SourceOutline(file);
    }

    /// Throws a [LoadException] if the file is not in a supported encoding.
    public void requireDecodable(SourceFile file) {
        var failure = undecodable.get(file);
        if (failure != null) {
            throw failure;
        }
    }

    public boolean isGiven(SourceFile file) {
        return initialFiles.stream().anyMatch(it -> it.file().name().equals(file.name()));
    }

    /// The files and folders that could not be scanned.
    public List<Diagnostic> warnings() {
        return warnings;
    }

    /// The files in the first file's folder, whatever their package.
    public List<SourceOutline> siblings() {
        return outlinesIn(folder);
    }

    /// Whether this is a test source while the first file is a main source.
    public boolean isTestOnly(SourceOutline file) {
        return roots.size() > 1
                && roots.getLast().endsWith("test/java")
                && absolute(Path.of(file.file().name())).startsWith(roots.getLast());
    }

    /// The files of a package, by the simple names of their top-level types.
    public Map<String, SourceOutline> types(String packageName) {
        return packages.computeIfAbsent(packageName, this::readPackage);
    }

    private Map<String, SourceOutline> readPackage(String name) {
        var files = new ArrayList<>(initialFiles);
        files.addAll(siblings());
        try {
            roots.forEach(root -> files.addAll(outlinesIn(root.resolve(name.replace('.', '/')))));
        } catch (InvalidPathException _) {
            // This file system cannot have a folder for the package.
        }
        files.removeIf(file -> !file.packageName().equals(name));
        var types = new LinkedHashMap<String, SourceOutline>();
        for (var file : files) {
            file.topLevelNames().stream()
                    .filter(type ->
                            initialFiles.contains(file)
                                    || file.file().simpleName().equals(type + ".java"))
                    .forEach(type -> types.putIfAbsent(type, file));
        }
        files.forEach(file -> file.topLevelNames().forEach(type -> types.putIfAbsent(type, file)));
        return types;
    }

    /// All files that can refer to the given ones. No package can refer to the unnamed package.
    public Set<SourceOutline> scan(List<SourceFile> files) {
        var allFiles = new LinkedHashSet<>(siblings());
        allFiles.addAll(types(main.packageName()).values());
        if (files.stream().anyMatch(file -> !outline(file).packageName().isEmpty())) {
            roots.forEach(root -> scan(root, allFiles));
        }
        return allFiles;
    }

    private void scan(Path root, Set<SourceOutline> allFiles) {
        int limit = root.endsWith("java") || root.endsWith("src") ? Integer.MAX_VALUE : MAX_FOLDERS;
        var pending = new ArrayDeque<>(List.of(root));
        for (int count = 0; count < limit && !pending.isEmpty(); count++) {
            var folder = pending.remove();
            var name =
                    root.relativize(folder)
                            .toString()
                            .replace(root.getFileSystem().getSeparator(), ".");
            var files =
                    outlinesIn(folder).stream()
                            .filter(file -> roots.size() > 1 || file.packageName().equals(name))
                            .toList();
            allFiles.addAll(files);
            // A folder that has only files of other packages is another project.
            if (name.isEmpty() || !files.isEmpty() || outlinesIn(folder).isEmpty()) {
                pending.addAll(list(folder, SourceTree::isPackageFolder));
            }
        }
        if (!pending.isEmpty()) {
            warnings.add(
                    Diagnostic.of(
                            root.toString(),
                            "only the first %d folders were searched for actions and claims; move the model's packages into a folder named src"
                                    .formatted(MAX_FOLDERS)));
        }
    }

    private static boolean isPackageFolder(Path path) {
        try {
            return SourceVersion.isIdentifier(String.valueOf(path.getFileName()))
                    && Files.isDirectory(path)
                    && !(Files.isSymbolicLink(path) && isCycle(path));
        } catch (IOException _) {
            return false;
        }
    }

    private static boolean isCycle(Path link) throws IOException {
        for (var ancestor = link.getParent(); ancestor != null; ancestor = ancestor.getParent()) {
            if (Files.isSameFile(ancestor, link)) {
                return true;
            }
        }
        return false;
    }

    /// The other files whose types this file names, not counting names that it declares itself.
    public Set<SourceOutline> references(SourceOutline file) {
        return references.computeIfAbsent(
                file,
                _ -> {
                    var referencedFiles = new LinkedHashSet<SourceOutline>();
                    file.names().stream()
                            .filter(name -> !file.declares(firstSegment(name)))
                            .forEach(name -> resolve(file, name).ifPresent(referencedFiles::add));
                    referencedFiles.remove(file);
                    return referencedFiles;
                });
    }

    /// The file that declares the type with which a name begins. A missing import of the protocol
    /// or a sibling's wrong package does not hide a reference: the compiler has to report those.
    public Optional<SourceOutline> resolve(SourceOutline referringFile, String name) {
        var head = firstSegment(name);
        var suffix = "." + head;
        for (var importName : referringFile.imports()) {
            if (importName.endsWith(suffix)) {
                return resolveQualified(importName).or(() -> resolveMisplaced(referringFile, head));
            }
        }
        return Optional.ofNullable(types(referringFile.packageName()).get(head))
                .or(() ->
                        referringFile.imports().stream()
                                .filter(it -> it.endsWith("."))
                                .flatMap(it -> resolveQualified(it + head).stream())
                                .findFirst())
                .or(() -> resolveQualified(name))
                .or(() -> resolveMisplaced(referringFile, head));
    }

    private Optional<SourceOutline> resolveMisplaced(SourceOutline referringFile, String type) {
        return Optional.ofNullable(types(main.packageName()).get(type))
                .filter(file -> file.equals(main) || siblings().contains(referringFile));
    }

    private Optional<SourceOutline> resolveQualified(String name) {
        for (int dot = name.indexOf('.'); dot > 0; dot = name.indexOf('.', dot + 1)) {
            var file = types(name.substring(0, dot)).get(firstSegment(name.substring(dot + 1)));
            if (file != null) {
                return Optional.of(file);
            }
        }
        return Optional.empty();
    }

    private static String firstSegment(String name) {
        int dot = name.indexOf('.');
        return dot < 0 ? name : name.substring(0, dot);
    }

    /// Whether a type in the file inherits, directly or not, from a type with one of these names.
    public boolean inherits(SourceOutline file, Set<String> names) {
        return file.types().stream().anyMatch(type -> inherits(file, type, names, new HashSet<>()));
    }

    private boolean inherits(
            SourceOutline file,
            SourceOutline.Type type,
            Set<String> names,
            Set<SourceOutline.Type> seen) {
        if (type.supertypes().isEmpty() || !seen.add(type)) {
            return false;
        }
        var declaringFiles = new ArrayList<>(references(file));
        declaringFiles.add(file);
        for (var name : type.supertypes()) {
            boolean usesModellingApi =
                    file.names().stream().anyMatch(it -> it.startsWith("dev.ironwright."))
                            || siblings().contains(file)
                            || references(file).contains(main);
            if (names.contains(name) && usesModellingApi) {
                return true;
            }
            for (var declaringFile : declaringFiles) {
                if (declaringFile.types().stream()
                        .anyMatch(it ->
                                it.name().equals(name)
                                        && inherits(declaringFile, it, names, seen))) {
                    return true;
                }
            }
        }
        return false;
    }

    private List<SourceOutline> outlinesIn(Path directory) {
        return folders.computeIfAbsent(
                absolute(directory),
                absolutePath ->
                        list(absolutePath, SourceReader::isSource).stream()
                                .filter(Files::isRegularFile)
                                .flatMap(file -> read(file).stream())
                                .toList());
    }

    private static List<Path> list(Path directory, Predicate<Path> filter) {
        return Files.isDirectory(directory) && Files.isReadable(directory)
                ? SourceReader.inside(directory, filter)
                : List.of();
    }

    private Optional<SourceOutline> read(Path file) {
        var relative = absolute(folder).relativize(file);
        var path = folder.resolve(relative);
        var name = (relative.startsWith("..") ? path.normalize() : path).toString();
        try {
            return Optional.of(outline(SourceReader.read(file, name)));
        } catch (LoadException failure) {
            try {
                var approximate = readAsLatin1(file, name);
                undecodable.put(approximate, failure);
                return Optional.of(outline(approximate));
            } catch (IOException _) {
                warnings.add(
                        Diagnostic.of(
                                name,
                                "this file cannot be read, so it was not searched for actions and"
                                        + " claims; check its permissions"));
                return Optional.empty();
            }
        }
    }

    /// Reads a file of unknown encoding well enough for its outline.
    public static SourceFile readAsLatin1(Path file, String name) throws IOException {
        return new SourceFile(name, Files.readString(file, StandardCharsets.ISO_8859_1));
    }
}
