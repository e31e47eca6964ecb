package dev.ironwright.protocols.generator;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;

import dev.ironwright.protocols.generator.internal.export.Export;
import dev.ironwright.protocols.generator.parts.SchemaFile;
import dev.ironwright.protocols.generator.source.SampleHistory;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.TextFile;
import dev.ironwright.protocols.loader.internal.source.SourceReader;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.runtime.HostCode;
import dev.ironwright.runtime.internal.host.ReleasedDigest;
import dev.ironwright.runtime.internal.schema.Schema;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/// Reads the schemas and the clock epoch of the export that a new one replaces.
final class EarlierExport {

    private final Path folder;
    private final Map<String, String> digests;

    EarlierExport(Path folder) throws IOException {
        this.folder = folder;
        digests = new TreeMap<>(new ProjectWriter(folder).generatedDigests());
    }

    /// Returns empty if the folder has nothing to compare with.
    ///
    /// @throws IOException if it has servers whose types cannot be determined
    Optional<SchemaFile> schemas(Loaded newModel) throws IOException {
        var path =
                digests.keySet().stream()
                        .filter(it -> it.endsWith(SchemaFile.PATH_SUFFIX))
                        .findFirst();
        try {
            if (path.isPresent() && Files.exists(folder.resolve(path.get()))) {
                return Optional.of(SchemaFile.parse(TextFile.read(folder.resolve(path.get()))));
            }
            // A built-in protocol names its earlier releases itself.
            boolean isBuiltIn = !SampleHistory.codeDigests(newModel.model().type()).isEmpty();
            if (path.isPresent() || !digests.containsKey("cluster.conf") || isBuiltIn) {
                return Optional.empty();
            }
            var schema = schemaOfModelCopy();
            var released = schema.with(Schema.CODE, codeDigest());
            return Optional.of(new SchemaFile(released, released, schema));
        } catch (IllegalArgumentException
                | LoadException
                | MistakeException
                | GenerationException e) {
            throw new IOException("its schema or its copy of the model cannot be loaded", e);
        }
    }

    /// An export of 0.2.0 has no schema, but the same encoding and a copy of its model.
    private Schema schemaOfModelCopy() throws IOException {
        var sources = new ArrayList<SourceFile>();
        for (var file : generatedFilesIn(SourceReader.MODEL_COPY_FOLDER + "/")) {
            if (!isUnedited(file.path())) {
                throw new IOException(file.path() + " was edited");
            }
            sources.add(new SourceFile(file.path(), file.text()));
        }
        if (sources.isEmpty()) {
            throw new IOException("it has no copy of its model");
        }
        return Generator.generate(Loader.compile(sources))
                .export()
                .server()
                .map(server -> new Schema(server.schema()))
                .orElseThrow(() -> new IOException("its model has no servers"));
    }

    private boolean isUnedited(String path) throws IOException {
        var file = folder.resolve(path);
        return Files.isRegularFile(file)
                && ProjectWriter.possibleDigests(file).contains(digests.getOrDefault(path, ""));
    }

    /// Returns the year in which the ticks of this export's servers begin, if they read a clock.
    Optional<Integer> clockEpoch() throws IOException {
        var files = new ArrayList<GeneratedFile>();
        if (isUnedited(Export.FILE)) {
            files.add(read(Export.FILE));
        }
        for (var path : HandWritten.javaFilePaths(folder, "src/main/java")) {
            // Earlier exports have the runtime here, whose classes this JVM has loaded already.
            if (!path.contains("/dev/ironwright/runtime/")) {
                files.add(read(path));
            }
        }
        var project = projectOf(files);
        var server = project.export().server();
        var recorded = server.flatMap(Export.Server::clockEpoch);
        return server.isEmpty() || isUnedited(server.get().path())
                ? recorded
                : GeneratedServers.query(project, HostCode::clockEpoch).orElse(recorded);
    }

    /// Returns the identity of this export's servers, unless their main class is edited or equals
    /// that of the new project, which then keeps it.
    Optional<ServerIdentity> identityUnlessKeptBy(GeneratedProject next) throws IOException {
        var files = generatedFilesIn("src/main/java/");
        // Earlier exports have the runtime here, whose classes this JVM has loaded already.
        files.removeIf(it -> it.path().contains("/dev/ironwright/runtime/"));
        if (isUnedited(Export.FILE)) {
            files.add(read(Export.FILE));
        }
        var project = projectOf(files);
        var path = project.export().server().map(Export.Server::path);
        if (path.isEmpty()
                || !isUnedited(path.get())
                || project.file(path.get()).equals(next.file(path.get()))) {
            return Optional.empty();
        }
        return identityOf(project);
    }

    static Optional<ServerIdentity> identityOf(GeneratedProject project) {
        try {
            return Optional.of(inspect(project, ServerIdentity::of));
        } catch (GenerationException | IllegalStateException | LinkageError _) {
            return Optional.empty(); // An edited class needs the user's code.
        }
    }

    private static GeneratedProject projectOf(List<GeneratedFile> files) {
        return new GeneratedProject("earlier", files, Map.of(), Map.of(), Map.of());
    }

    /// Returns the digest that this export's servers have stored.
    private String codeDigest() throws IOException {
        var files = generatedFilesIn("src/main/java/");
        files.addAll(generatedFilesIn("src/main/resources/"));
        try {
            return codeDigestOf(projectOf(files), ReleasedDigest::ofWholeClasses);
        } catch (GenerationException _) {
            return "unknown"; // An edited class needs the user's code.
        }
    }

    /// Compiles a project's servers, and returns a digest of their main class.
    static String codeDigestOf(GeneratedProject project, Function<Class<?>, String> digest) {
        return inspect(project, code -> digest.apply(code.getClass()));
    }

    /// Compiles a project's servers to a folder, because an analysis may read their class files.
    private static <T> T inspect(GeneratedProject project, Function<HostCode, T> analysis) {
        try {
            var classes = Files.createTempDirectory("ironwright-export");
            try {
                return analysis.apply(GeneratedServers.compile(project, classes).code());
            } finally {
                MoreFiles.deleteRecursively(classes, RecursiveDeleteOption.ALLOW_INSECURE);
            }
        } catch (IOException e) {
            throw new GenerationException(
                    "cannot write to the temporary folder: " + e.getMessage(), e);
        }
    }

    private List<GeneratedFile> generatedFilesIn(String prefix) throws IOException {
        var files = new ArrayList<GeneratedFile>();
        for (var path : digests.keySet()) {
            if (path.startsWith(prefix) && Files.exists(folder.resolve(path))) {
                files.add(read(path));
            }
        }
        return files;
    }

    private GeneratedFile read(String path) throws IOException {
        return new GeneratedFile(path, HandWritten.readText(folder.resolve(path)));
    }
}
