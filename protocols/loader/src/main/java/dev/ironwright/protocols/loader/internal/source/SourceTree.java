package dev.ironwright.protocols.loader.internal.source;

import dev.ironwright.protocols.internal.FileNames;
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
    private static final int MAX_SCANNED_FOLDERS = 2_000;

    private final SourceOutline main;
    private final Path folder;
    private final List<Path> sourceRoots = new ArrayList<>();

    /// The first file's package and a dot, if its folder is not named after that package, as in a
    /// copy of a sample. The subfolders may then hold subpackages. Otherwise it is empty.
    private final String subpackagePrefix;

    private final Map<Path, SourceOutline> outlinesByPath = new HashMap<>();
    private final Map<Path, List<SourceOutline>> outlinesByFolder = new HashMap<>();
    private final Map<String, Map<String, SourceOutline>> typeFilesByPackage = new HashMap<>();
    private final Map<SourceOutline, Set<SourceOutline>> referencesByFile = new HashMap<>();
    private final Map<SourceFile, LoadException> decodingFailures = new HashMap<>();
    private final List<SourceOutline> initialFiles;
    private final List<Warning> warnings = new ArrayList<>();

    /// @param files take precedence over other declarations; the first locates the project
    public SourceTree(List<SourceFile> files) {
        initialFiles = files.stream().map(this::outlineOf).toList();
        main = initialFiles.getFirst();
        folder = Path.of(main.file().name()).resolveSibling("");
        var root = absolutePathOf(folder);
        if (!main.packageName().isEmpty() && root.endsWith(main.packageName().replace('.', '/'))) {
            root = root.resolve(main.packageName().replaceAll("[^.]+\\.?", "../")).normalize();
            subpackagePrefix = "";
        } else {
            subpackagePrefix = main.packageName().isEmpty() ? "" : main.packageName() + ".";
        }
        sourceRoots.add(root);
        if (root.endsWith("java") && root.resolve("../..").normalize().endsWith("src")) {
            var otherSourceSet = root.endsWith("main/java") ? "test" : "main";
            sourceRoots.add(root.resolve("../../" + otherSourceSet + "/java").normalize());
        }
    }

    private static Path absolutePathOf(Path path) {
        return path.toAbsolutePath().normalize();
    }

    public SourceOutline outlineOf(SourceFile file) {
        var cachedOutline =
                outlinesByPath.computeIfAbsent(
                        absolutePathOf(Path.of(file.name())), _ -> new SourceOutline(file));
        return cachedOutline.file().text().equals(file.text())
                ? cachedOutline
                : new SourceOutline(file);
    }

    /// Throws a [LoadException] if the file is not in a supported encoding.
    public void requireDecodable(SourceFile file) {
        var failure = decodingFailures.get(file);
        if (failure != null) {
            throw failure;
        }
    }

    public boolean isInitialFile(SourceFile file) {
        return initialFiles.stream()
                .anyMatch(initialFile -> initialFile.file().name().equals(file.name()));
    }

    /// The files and folders that could not be scanned.
    public List<Warning> warnings() {
        return warnings;
    }

    /// The absolute folders that were searched for sources so far, including missing ones.
    public Set<Path> searchedFolders() {
        return Set.copyOf(outlinesByFolder.keySet());
    }

    /// The files in the first file's folder, whatever their package.
    public List<SourceOutline> siblingFiles() {
        return outlinesIn(folder);
    }

    /// Whether this is a test source while the first file is a main source.
    public boolean isTestOnly(SourceOutline file) {
        return sourceRoots.size() > 1
                && sourceRoots.getLast().endsWith("test/java")
                && absolutePathOf(Path.of(file.file().name())).startsWith(sourceRoots.getLast());
    }

    /// The files of a package, by the simple names of their top-level types.
    public Map<String, SourceOutline> filesByTypeName(String packageName) {
        return typeFilesByPackage.computeIfAbsent(packageName, this::readPackage);
    }

    private Map<String, SourceOutline> readPackage(String packageName) {
        var files = new ArrayList<>(initialFiles);
        files.addAll(siblingFiles());
        try {
            sourceRoots.forEach(
                    root -> files.addAll(outlinesIn(root.resolve(packageName.replace('.', '/')))));
            if (!subpackagePrefix.isEmpty() && packageName.startsWith(subpackagePrefix)) {
                var subfolder = packageName.substring(subpackagePrefix.length()).replace('.', '/');
                files.addAll(outlinesIn(folder.resolve(subfolder)));
            }
        } catch (InvalidPathException _) {
            // This file system cannot have a folder for the package.
        }
        files.removeIf(file -> !file.packageName().equals(packageName));
        var filesByTypeName = new LinkedHashMap<String, SourceOutline>();
        for (var file : files) {
            file.topLevelNames().stream()
                    .filter(typeName ->
                            initialFiles.contains(file)
                                    || FileNames.isSourceOf(file.file().simpleName(), typeName))
                    .forEach(typeName -> filesByTypeName.putIfAbsent(typeName, file));
        }
        files.forEach(file ->
                file.topLevelNames()
                        .forEach(typeName -> filesByTypeName.putIfAbsent(typeName, file)));
        return filesByTypeName;
    }

    /// All files that can refer to the given ones. No package can refer to the unnamed package.
    public Set<SourceOutline> possibleReferrers(List<SourceFile> files) {
        var allFiles = new LinkedHashSet<>(siblingFiles());
        allFiles.addAll(filesByTypeName(main.packageName()).values());
        if (files.stream().anyMatch(file -> !outlineOf(file).packageName().isEmpty())) {
            sourceRoots.forEach(root -> scanSourceRoot(root, allFiles));
        }
        return allFiles;
    }

    private void scanSourceRoot(Path root, Set<SourceOutline> allFiles) {
        int maxFolders =
                root.endsWith("java") || root.endsWith("src")
                        ? Integer.MAX_VALUE
                        : MAX_SCANNED_FOLDERS;
        var pendingFolders = new ArrayDeque<>(List.of(root));
        for (int scannedFolderCount = 0;
                scannedFolderCount < maxFolders && !pendingFolders.isEmpty();
                scannedFolderCount++) {
            var folder = pendingFolders.remove();
            var packageName =
                    root.relativize(folder)
                            .toString()
                            .replace(root.getFileSystem().getSeparator(), ".");
            var expectedPackages = List.of(packageName, subpackagePrefix + packageName);
            var files =
                    outlinesIn(folder).stream()
                            .filter(file ->
                                    sourceRoots.size() > 1
                                            || expectedPackages.contains(file.packageName()))
                            .toList();
            allFiles.addAll(files);
            // A folder that has only files of other packages is another project.
            if (packageName.isEmpty() || !files.isEmpty() || outlinesIn(folder).isEmpty()) {
                pendingFolders.addAll(listIfReadable(folder, SourceTree::isPackageFolder));
            }
        }
        if (!pendingFolders.isEmpty()) {
            warnUnsearched(
                    root.toString(),
                    "only the first %s folders were searched for actions and claims; move the model's packages into a folder named src"
                            .formatted(MAX_SCANNED_FOLDERS));
        }
    }

    private void warnUnsearched(String location, String message) {
        warnings.add(
                new Warning(Warning.Kind.OMITTED_DECLARATION, Diagnostic.of(location, message)));
    }

    private static boolean isPackageFolder(Path path) {
        try {
            return SourceVersion.isIdentifier(String.valueOf(path.getFileName()))
                    && Files.isDirectory(path)
                    && !(Files.isSymbolicLink(path) && isSymlinkCycle(path));
        } catch (IOException _) {
            return false;
        }
    }

    private static boolean isSymlinkCycle(Path symlink) throws IOException {
        for (var ancestor = symlink.getParent();
                ancestor != null;
                ancestor = ancestor.getParent()) {
            if (Files.isSameFile(ancestor, symlink)) {
                return true;
            }
        }
        return false;
    }

    /// The other files whose types this file names, not counting names that it declares itself.
    public Set<SourceOutline> referencedFiles(SourceOutline file) {
        return referencesByFile.computeIfAbsent(
                file,
                _ -> {
                    var referencedFiles = new LinkedHashSet<SourceOutline>();
                    file.mentionedNames().stream()
                            .filter(name -> !file.declaresType(firstSegment(name)))
                            .forEach(name ->
                                    declaringFileOf(file, name).ifPresent(referencedFiles::add));
                    referencedFiles.remove(file);
                    return referencedFiles;
                });
    }

    /// The file that declares the type with which a name begins. A missing import of the protocol
    /// or a sibling's wrong package does not hide a reference: the compiler has to report those.
    public Optional<SourceOutline> declaringFileOf(SourceOutline referringFile, String name) {
        var leadingName = firstSegment(name);
        var importSuffix = "." + leadingName;
        for (var importName : referringFile.imports()) {
            if (importName.endsWith(importSuffix)) {
                return resolveQualified(importName)
                        .or(() -> resolveMisplaced(referringFile, leadingName));
            }
        }
        return Optional.ofNullable(filesByTypeName(referringFile.packageName()).get(leadingName))
                .or(() ->
                        referringFile.imports().stream()
                                .filter(onDemandImport -> onDemandImport.endsWith("."))
                                .flatMap(onDemandImport ->
                                        resolveQualified(onDemandImport + leadingName).stream())
                                .findFirst())
                .or(() -> resolveQualified(name))
                .or(() -> resolveMisplaced(referringFile, leadingName));
    }

    private Optional<SourceOutline> resolveMisplaced(SourceOutline referringFile, String typeName) {
        return Optional.ofNullable(filesByTypeName(main.packageName()).get(typeName))
                .filter(file -> file.equals(main) || siblingFiles().contains(referringFile));
    }

    private Optional<SourceOutline> resolveQualified(String name) {
        for (int dotIndex = name.indexOf('.');
                dotIndex > 0;
                dotIndex = name.indexOf('.', dotIndex + 1)) {
            var file =
                    filesByTypeName(name.substring(0, dotIndex))
                            .get(firstSegment(name.substring(dotIndex + 1)));
            if (file != null) {
                return Optional.of(file);
            }
        }
        return Optional.empty();
    }

    private static String firstSegment(String name) {
        int dotIndex = name.indexOf('.');
        return dotIndex < 0 ? name : name.substring(0, dotIndex);
    }

    /// Whether a type in the file inherits, directly or not, from a type with one of these names.
    public boolean inheritsFromAny(SourceOutline file, Set<String> supertypeNames) {
        return file.types().stream()
                .anyMatch(type -> inheritsFromAny(file, type, supertypeNames, new HashSet<>()));
    }

    private boolean inheritsFromAny(
            SourceOutline file,
            SourceOutline.TypeOutline type,
            Set<String> supertypeNames,
            Set<SourceOutline.TypeOutline> visitedTypes) {
        if (type.supertypeNames().isEmpty() || !visitedTypes.add(type)) {
            return false;
        }
        var declaringFiles = new ArrayList<>(referencedFiles(file));
        declaringFiles.add(file);
        for (var supertypeName : type.supertypeNames()) {
            boolean usesModellingApi =
                    file.mentionedNames().stream()
                                    .anyMatch(candidate -> candidate.startsWith("dev.ironwright."))
                            || siblingFiles().contains(file)
                            || referencedFiles(file).contains(main);
            if (supertypeNames.contains(supertypeName) && usesModellingApi) {
                return true;
            }
            for (var declaringFile : declaringFiles) {
                if (declaringFile.types().stream()
                        .anyMatch(candidate ->
                                candidate.name().equals(supertypeName)
                                        && inheritsFromAny(
                                                declaringFile,
                                                candidate,
                                                supertypeNames,
                                                visitedTypes))) {
                    return true;
                }
            }
        }
        return false;
    }

    private List<SourceOutline> outlinesIn(Path directory) {
        return outlinesByFolder.computeIfAbsent(
                absolutePathOf(directory),
                absolutePath ->
                        listIfReadable(absolutePath, SourceReader::isSource).stream()
                                .filter(Files::isRegularFile)
                                .flatMap(file -> readOutline(file).stream())
                                .toList());
    }

    private static List<Path> listIfReadable(Path directory, Predicate<Path> filter) {
        return Files.isDirectory(directory) && Files.isReadable(directory)
                ? SourceReader.listFiles(directory, filter)
                : List.of();
    }

    private Optional<SourceOutline> readOutline(Path file) {
        var relativePath = absolutePathOf(folder).relativize(file);
        var path = folder.resolve(relativePath);
        var fileName = (relativePath.startsWith("..") ? path.normalize() : path).toString();
        try {
            return Optional.of(outlineOf(SourceReader.read(file, fileName)));
        } catch (LoadException failure) {
            try {
                var latin1File = readAsLatin1(file, fileName);
                decodingFailures.put(latin1File, failure);
                return Optional.of(outlineOf(latin1File));
            } catch (IOException _) {
                warnUnsearched(
                        fileName,
                        "this file cannot be read, so it was not searched for actions and"
                                + " claims; check its permissions");
                return Optional.empty();
            }
        }
    }

    /// Reads a file of unknown encoding well enough for its outline.
    public static SourceFile readAsLatin1(Path file, String name) throws IOException {
        return new SourceFile(name, Files.readString(file, StandardCharsets.ISO_8859_1));
    }
}
