package dev.ironwright.protocols.generator;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;

import dev.ironwright.protocols.generator.parts.SchemaFile;
import dev.ironwright.protocols.generator.source.SampleHistory;
import dev.ironwright.protocols.loader.LoadException;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.TextFile;
import dev.ironwright.protocols.loader.internal.source.SourceReader;
import dev.ironwright.protocols.model.MistakeException;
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
import java.util.regex.Pattern;

/// Reads the schemas of the export that a new one replaces.
final class EarlierExport {

    /// @param current the schema of its code
    /// @param baseline the latest schema that servers could be upgraded to
    /// @param first the schema of the first export to the folder
    record Schemas(Schema current, Schema baseline, Schema first) {}

    private static final Pattern CLOCK_EPOCH =
            Pattern.compile("clockEpoch\\(\\) \\{\\s*return Optional\\.of\\((\\d{4})\\)");

    private final Path folder;
    private final Map<String, String> digests;

    EarlierExport(Path folder) throws IOException {
        this.folder = folder;
        digests = new TreeMap<>(new ProjectWriter(folder).generatedDigests());
    }

    /// Returns empty if the folder has nothing to compare with.
    ///
    /// @throws IOException if it has servers whose types cannot be determined
    Optional<Schemas> schemas(Loaded newModel) throws IOException {
        var path =
                digests.keySet().stream()
                        .filter(it -> it.endsWith(SchemaFile.PATH_SUFFIX))
                        .findFirst();
        try {
            if (path.isPresent() && Files.exists(folder.resolve(path.get()))) {
                var file = new SchemaFile(TextFile.read(folder.resolve(path.get())));
                return Optional.of(new Schemas(file.current(), file.baseline(), file.first()));
            }
            // A built-in protocol names its earlier releases itself.
            boolean isBuiltIn = !SampleHistory.codeDigests(newModel.model().type()).isEmpty();
            if (path.isPresent() || !digests.containsKey("cluster.conf") || isBuiltIn) {
                return Optional.empty();
            }
            var schema = schemaOfModelCopy();
            return Optional.of(new Schemas(schema, schema, schema.with(Schema.CODE, codeDigest())));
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
            var possibleDigests = ProjectWriter.possibleDigests(folder.resolve(file.path()));
            if (!possibleDigests.contains(digests.get(file.path()))) {
                throw new IOException(file.path() + " was edited");
            }
            sources.add(new SourceFile(file.path(), file.text()));
        }
        if (sources.isEmpty()) {
            throw new IOException("it has no copy of its model");
        }
        var file =
                schemaFileOf(Generator.generate(Loader.compile(sources)))
                        .orElseThrow(() -> new IOException("its model has no servers"));
        return new SchemaFile(file.text()).current();
    }

    /// Returns the year in which the ticks of this export's servers begin, if they read a clock.
    Optional<Integer> clockEpoch() throws IOException {
        return clockEpochIn(generatedFilesIn("src/main/java/"));
    }

    static Optional<Integer> clockEpochIn(List<GeneratedFile> files) {
        return files.stream()
                .filter(it -> it.path().endsWith("Server.java"))
                .flatMap(it -> CLOCK_EPOCH.matcher(it.text()).results())
                .map(it -> Integer.valueOf(it.group(1)))
                .findFirst();
    }

    static Optional<GeneratedFile> schemaFileOf(GeneratedProject project) {
        return project.files().stream()
                .filter(it -> it.path().endsWith(SchemaFile.PATH_SUFFIX))
                .findFirst();
    }

    /// Returns the digest that this export's servers have stored.
    private String codeDigest() throws IOException {
        var files = generatedFilesIn("src/main/java/");
        files.addAll(generatedFilesIn("src/main/resources/"));
        var project = new GeneratedProject("earlier", files, Map.of(), Map.of(), Map.of());
        try {
            return codeDigestOf(project, ReleasedDigest::ofWholeClasses);
        } catch (GenerationException _) {
            return "unknown"; // An edited class needs the user's code.
        }
    }

    /// Compiles a project's servers, and returns a digest of their main class.
    static String codeDigestOf(GeneratedProject project, Function<Class<?>, String> digest) {
        try {
            var classes = Files.createTempDirectory("ironwright-export");
            try {
                return digest.apply(GeneratedServers.compile(project, classes).code().getClass());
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
                files.add(new GeneratedFile(path, HandWritten.readText(folder.resolve(path))));
            }
        }
        return files;
    }
}
