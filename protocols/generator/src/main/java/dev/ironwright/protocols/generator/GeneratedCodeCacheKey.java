package dev.ironwright.protocols.generator;

import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.internal.source.ClassPath;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.TreeMap;

/// Computes the cache key of generated code from the model's sources and libraries, and the
/// generator's build.
final class GeneratedCodeCacheKey {

    private static final int KEY_HEX_DIGITS = 16;

    private GeneratedCodeCacheKey() {}

    static String of(Loaded compiledModel) throws IOException {
        try {
            var sha256Digest = MessageDigest.getInstance("SHA-256");
            for (var file : compiledModel.sources().files()) {
                sha256Digest.update(
                        (file.name() + "\0" + file.text() + "\0").getBytes(StandardCharsets.UTF_8));
            }
            for (var library :
                    ClassPath.withManifestEntries(Loader.classPath(compiledModel.model()))) {
                if (Files.exists(library)) {
                    new TreeMap<>(ClassPath.classFilesIn(library))
                            .values()
                            .forEach(sha256Digest::update);
                }
            }
            sha256Digest.update(generatorBuildId().getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(sha256Digest.digest()).substring(0, KEY_HEX_DIGITS);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available in this JDK", e);
        }
    }

    /// Identifies the generator's build by its location and latest modification time.
    private static String generatorBuildId() throws IOException {
        var codeSource = Generator.class.getProtectionDomain().getCodeSource();
        if (codeSource == null) {
            return "";
        }
        try (var files = Files.walk(Path.of(codeSource.getLocation().toURI()))) {
            long newestMillis = 0;
            for (var file : files.toList()) {
                newestMillis = Math.max(newestMillis, Files.getLastModifiedTime(file).toMillis());
            }
            return codeSource.getLocation() + " " + newestMillis;
        } catch (URISyntaxException e) {
            throw new IllegalStateException(
                    "cannot locate the generator's classes; reinstall Ironwright", e);
        }
    }
}
