package dev.ironwright.reports.itf;

import com.google.common.base.Splitter;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;

import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.protocols.internal.ModelArgument;
import dev.ironwright.protocols.loader.ModelPlace;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/// Names and finds the model and libraries of a trace or scenario file, so that the file can
/// move with its folder.
public final class StoredPaths {

    private static final Path WORKING_DIRECTORY = Path.of("").toAbsolutePath();
    private static final Splitter PATH_NAMES = Splitter.onPattern("[/\\\\]").omitEmptyStrings();

    private final Path file;
    private final Path folder;

    /// @param file the trace or scenario, which need not exist yet
    public StoredPaths(Path file) {
        this.file = file;
        folder = file.toAbsolutePath().normalize().resolveSibling("");
    }

    /// Returns the value of a scenario's `model:` line.
    ///
    /// @param modelName the model as named on the command line
    public String nameInScenario(String modelName) {
        boolean isShadowed = ModelPlace.in(folder, modelName).isPresent();
        return relativeName(modelName)
                .or(() -> ModelPlace.in(WORKING_DIRECTORY, modelName).filter(_ -> isShadowed))
                .orElse(modelName);
    }

    /// Returns a copy of a trace that locates its model and libraries relative to the file.
    public JsonObject relativize(JsonObject trace) {
        var copy = trace.deepCopy();
        var metadata = copy.getAsJsonObject("#meta");
        var modelName = metadata.get("model").getAsString();
        var relativeName = relativeName(modelName);
        if (relativeName.isPresent()) {
            metadata.addProperty("modelPath", relativeName.get());
            metadata.addProperty("model", withoutPrivateFolders(modelName));
        }
        if (metadata.get("classPath") instanceof JsonArray entries) {
            // A library outside the folder that holds both the trace and the model stays behind.
            long projectLevels = levelsUp(relativeName.orElse(""));
            var storedEntries = new JsonArray();
            for (var entry : entries) {
                storedEntries.add(
                        relativePath(Path.of(entry.getAsString()))
                                .filter(it -> levelsUp(it) <= projectLevels)
                                .orElse(entry.getAsString()));
            }
            metadata.add("classPath", storedEntries);
        }
        return copy;
    }

    /// Returns the name by which a trace that moves alone finds its model from the working
    /// directory. It must not reveal the author's home folder.
    private static String withoutPrivateFolders(String modelName) {
        var argument = ModelArgument.parse(modelName);
        var absolutePath = argument.path().filter(Path::isAbsolute);
        if (absolutePath.isEmpty()) {
            return modelName;
        }
        var model = absolutePath.get().normalize();
        var parent = model.resolveSibling("");
        // A path from `/` or `/home` would contain the user's name.
        boolean isInProject =
                WORKING_DIRECTORY.getNameCount() > 1 && parent.startsWith(WORKING_DIRECTORY);
        var path = (isInProject ? WORKING_DIRECTORY : parent).relativize(model);
        return argument.textAt(asPath(path.toString().replace(File.separatorChar, '/')));
    }

    private static long levelsUp(String path) {
        var location = ModelArgument.split(path).location();
        return PATH_NAMES.splitToStream(location).takeWhile(".."::equals).count();
    }

    private Optional<String> relativeName(String modelName) {
        if (ModelPlace.isBuiltIn(modelName)) {
            return Optional.empty();
        }
        var argument = ModelArgument.parse(modelName);
        return argument.path()
                .filter(Files::exists)
                .flatMap(this::relativePath)
                .map(it -> argument.textAt(asPath(it)));
    }

    /// Returns empty if the target shares no folder with the file, and so cannot move with it.
    private Optional<String> relativePath(Path target) {
        var absoluteTarget = target.toAbsolutePath().normalize();
        boolean isInside = absoluteTarget.startsWith(folder);
        var from = isInside ? folder : realPath(folder);
        var to = isInside ? absoluteTarget : realPath(target);
        if (from.getNameCount() == 0
                || !to.startsWith(
                        Objects.requireNonNull(from.getRoot()).resolve(from.getName(0)))) {
            return Optional.empty();
        }
        var path = from.relativize(to).toString().replace(File.separatorChar, '/');
        return Optional.of(path.isEmpty() ? "." : path);
    }

    /// Keeps a path from being read as a built-in name, or from losing its outer spaces.
    private static String asPath(String path) {
        boolean needsPrefix = ModelPlace.isBuiltIn(path) || path.matches("\\h.*");
        return (needsPrefix ? "./" : "") + path + (path.matches(".*\\h") ? "/" : "");
    }

    /// Returns the command-line name of a scenario's model, or `modelName` if it is not found.
    public String findScenarioModel(String modelName) {
        return inFolder(modelName).orElseGet(() -> findElsewhere(modelName));
    }

    /// Returns the command-line name of a trace's model, or `modelName` if it is not found.
    ///
    /// @param modelPath the path from the trace to the model, which older traces lack
    String findTraceModel(String modelName, Optional<String> modelPath) {
        var found = modelPath.flatMap(this::inFolder).filter(StoredPaths::mayBeModel);
        if (found.isEmpty()) {
            return findElsewhere(ModelPlace.beside(file, modelName));
        }
        return found.equals(ModelPlace.in(WORKING_DIRECTORY, modelName)) ? modelName : found.get();
    }

    Optional<String> findLibrary(String entry) {
        return inFolder(asPath(entry)).or(() -> findMoved(entry));
    }

    private Optional<String> inFolder(String name) {
        // The parent of a linked folder is that of the link's target.
        return ModelPlace.in(name.startsWith("..") ? realPath(folder) : folder, name)
                .or(() -> ModelPlace.in(realPath(file).resolveSibling(""), name));
    }

    private String findElsewhere(String modelName) {
        if (ModelPlace.in(WORKING_DIRECTORY, modelName).isPresent()) {
            return modelName;
        }
        var argument = ModelArgument.split(modelName);
        var path = argument.location();
        boolean isAbsoluteFolder = path.matches("(?is)([a-z]:)?[/\\\\].*(?<!\\.java|\\.jar)");
        boolean isOwnFolder =
                (isAbsoluteFolder || path.equals(String.valueOf(folder.getFileName())))
                        && hasSources(folder, 1);
        return findMoved(modelName)
                .orElse(isOwnFolder ? argument.textAt(folder.toString()) : modelName);
    }

    /// Looks for the end of an outdated path in the file's folder, or else in its parent.
    /// Several matches count as none.
    private Optional<String> findMoved(String path) {
        var names = PATH_NAMES.splitToList(path);
        for (var base : List.of(folder, folder.resolve("..").normalize())) {
            var matches =
                    IntStream.range(1, names.size())
                            .mapToObj(first -> String.join("/", names.subList(first, names.size())))
                            .flatMap(end -> ModelPlace.in(base, "./" + end).stream())
                            .distinct()
                            .toList();
            if (!matches.isEmpty()) {
                return matches.size() == 1 ? Optional.of(matches.getFirst()) : Optional.empty();
            }
        }
        return Optional.empty();
    }

    /// The paths `.` and `..` still exist after a trace has moved without its model.
    private static boolean mayBeModel(String existingModel) {
        var path = ModelArgument.parse(existingModel).path().orElseThrow();
        return Files.isRegularFile(path) || hasSources(path, Integer.MAX_VALUE);
    }

    private static boolean hasSources(Path folder, int maxDepth) {
        try (var files = Files.walk(folder.resolve("."), maxDepth)) {
            return Files.isDirectory(folder.resolve("src/main/java"))
                    || files.anyMatch(it -> FileNames.hasExtension(it.toString(), ".java"));
        } catch (IOException | UncheckedIOException _) {
            return false;
        }
    }

    private static Path realPath(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException _) {
            return path.toAbsolutePath().normalize();
        }
    }
}
