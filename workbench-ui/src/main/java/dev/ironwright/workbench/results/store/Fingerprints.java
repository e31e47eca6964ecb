package dev.ironwright.workbench.results.store;

import com.google.common.base.Splitter;
import com.google.common.base.Suppliers;
import com.google.common.hash.Hashing;
import com.google.common.io.Files;

import dev.ironwright.protocols.internal.FileNames;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.ModelInputs;
import dev.ironwright.protocols.loader.internal.source.ClassPath;
import dev.ironwright.reports.Version;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Identifies the program and the model that produced a result.
final class Fingerprints {
    /// The running program. Reads files on first use.
    static final Supplier<String> BUILD =
            Suppliers.memoize(() -> ofBuild(System.getProperty("java.class.path", "")));

    private Fingerprints() {}

    /// Includes the size and time of each jar, because uncommitted builds share a version.
    static String ofBuild(String classPath) {
        var parts = new ArrayList<String>();
        parts.add(Version.describeWithCommit());
        parts.add(Runtime.version().toString());
        var entries =
                Splitter.on(File.pathSeparatorChar)
                        .omitEmptyStrings()
                        .splitToStream(classPath)
                        .flatMap(entry -> FileNames.toPath(entry).stream())
                        .toList();
        for (var entry : ClassPath.withManifestEntries(entries)) {
            for (var file : Files.fileTraverser().breadthFirst(entry.toFile())) {
                if (file.isFile()) {
                    parts.add(file.getName() + " " + file.length() + " " + file.lastModified());
                }
            }
        }
        return digest(parts);
    }

    /// @param inputs the model's files and libraries, or empty for a built-in model
    static String ofModel(Loaded model, Optional<ModelInputs> inputs) {
        var parts = new ArrayList<String>();
        parts.add(model.name());
        inputs.ifPresent(it -> parts.add(it.contentDigest()));
        model.sources().files().forEach(file -> parts.add(file.text()));
        return digest(parts);
    }

    private static String digest(List<String> parts) {
        var hasher = Hashing.sha256().newHasher();
        parts.stream().sorted().forEach(it -> hasher.putInt(it.length()).putUnencodedChars(it));
        return hasher.hash().toString();
    }
}
