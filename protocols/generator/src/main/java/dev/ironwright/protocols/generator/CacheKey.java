package dev.ironwright.protocols.generator;

import dev.ironwright.protocols.loader.Loaded;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/// Computes the cache key of generated code from the model's sources and the generator's build.
final class CacheKey {

    private static final int DIGITS = 16;

    private CacheKey() {}

    static String of(Loaded loadedModel) throws IOException {
        try {
            var sha = MessageDigest.getInstance("SHA-256");
            for (var file : loadedModel.sources().files()) {
                sha.update(
                        (file.name() + "\0" + file.text() + "\0").getBytes(StandardCharsets.UTF_8));
            }
            sha.update(generatorBuildId().getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(sha.digest()).substring(0, DIGITS);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available in this JDK", e);
        }
    }

    /// Identifies the generator's build by its location and latest modification time.
    private static String generatorBuildId() throws IOException {
        var source = Generator.class.getProtectionDomain().getCodeSource();
        if (source == null) {
            return "";
        }
        try (var files = Files.walk(Path.of(source.getLocation().toURI()))) {
            long newestMillis = 0;
            for (var file : files.toList()) {
                newestMillis = Math.max(newestMillis, Files.getLastModifiedTime(file).toMillis());
            }
            return source.getLocation() + " " + newestMillis;
        } catch (URISyntaxException e) {
            throw new IllegalStateException(
                    "cannot locate the generator's classes; reinstall Ironwright", e);
        }
    }
}
