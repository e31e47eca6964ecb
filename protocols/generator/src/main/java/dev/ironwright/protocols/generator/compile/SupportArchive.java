package dev.ironwright.protocols.generator.compile;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Suppliers;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/// The support classes of exports, as the build of Ironwright compiled them. Their names contain
/// placeholders, which [SupportNames] replaces.
/// For internal use; this class is not public API.
///
/// @param sources the source of each top-level class, by its simple name
/// @param classes the class files, by binary name
public record SupportArchive(Map<String, String> sources, Map<String, byte[]> classes) {

    /// The placeholder for the name of the package.
    public static final String PACKAGE = "ANY_PACKAGE";

    /// Starts every occurrence of a support class's name, because a project may add a prefix.
    public static final String PREFIX = "ANY_PREFIX_";

    private static final String RESOURCE = "support-classes.zip";
    private static final String SOURCE_SUFFIX = ".java";

    /// A fixed date makes the build reproducible.
    private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(2026, 1, 1, 0, 0);

    static final Supplier<SupportArchive> INSTALLED = Suppliers.memoize(SupportArchive::read);

    /// Compiles sources that contain the placeholders.
    ///
    /// @param release the Java release to compile for
    public static SupportArchive compile(Map<String, String> sources, String release) {
        var files = new TreeMap<String, String>();
        sources.forEach((className, text) -> files.put(className + SOURCE_SUFFIX, text));
        var options = new ArrayList<>(Classpath.options());
        options.addAll(List.of("--release", release));
        var compiled = InMemory.compile(files, options);
        if (!compiled.errors().isEmpty()) {
            throw new IllegalStateException(
                    "the support classes do not compile: " + compiled.errors());
        }
        return new SupportArchive(sources, compiled.classes());
    }

    /// Stores this archive in the folder of the generator's classes. An unchanged file keeps its
    /// date, so that Maven does not compile the dependent modules again.
    public void install(Path classFolder) throws IOException {
        var entries = new TreeMap<>(classes);
        sources.forEach((name, text) -> entries.put(name + SOURCE_SUFFIX, text.getBytes(UTF_8)));
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            for (var entry : entries.entrySet()) {
                var zipEntry = new ZipEntry(entry.getKey());
                zipEntry.setTimeLocal(ENTRY_TIME);
                zip.putNextEntry(zipEntry);
                zip.write(entry.getValue());
            }
        }
        var packageFolder = SupportArchive.class.getPackageName().replace('.', '/');
        var file = classFolder.resolve(packageFolder).resolve(RESOURCE);
        if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), bytes.toByteArray())) {
            Files.write(file, bytes.toByteArray());
        }
    }

    /// The result is empty after a build that skipped the archive, such as that of an IDE.
    private static SupportArchive read() {
        var stream = SupportArchive.class.getResourceAsStream(RESOURCE);
        if (stream == null) {
            return new SupportArchive(Map.of(), Map.of());
        }
        var sources = new HashMap<String, String>();
        var classes = new HashMap<String, byte[]>();
        try (var zip = new ZipInputStream(stream)) {
            for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                var name = entry.getName();
                if (name.endsWith(SOURCE_SUFFIX)) {
                    var className = name.substring(0, name.length() - SOURCE_SUFFIX.length());
                    sources.put(className, new String(zip.readAllBytes(), UTF_8));
                } else {
                    classes.put(name, zip.readAllBytes());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new SupportArchive(Map.copyOf(sources), Map.copyOf(classes));
    }
}
