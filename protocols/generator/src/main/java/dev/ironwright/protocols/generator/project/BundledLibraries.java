package dev.ironwright.protocols.generator.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;

import dev.ironwright.protocols.internal.Installation;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/// The Maven repository in a new project, with `ironwright-junit` and the Ironwright artifacts that
/// it depends on.
///
/// Maven never refreshes a cached release, so the artifacts' version ends with a digest of their
/// contents. Otherwise a project could silently run the checker of another build.
///
/// @param version the version that the project must depend on
/// @param contentsByPath the contents of each file, by its path in the project
record BundledLibraries(String version, Map<String, byte[]> contentsByPath) {

    private static final String REPOSITORY_FOLDER = "maven-repository/";
    private static final String PARENT_ARTIFACT_ID = "ironwright";

    private static final Pattern IRONWRIGHT_ARTIFACT_ID =
            Pattern.compile("<artifactId>(ironwright-[^<]+)<");

    private static final Pattern DEPENDENCY_ELEMENT =
            Pattern.compile("(?s)<dependency>.*?</dependency>");

    /// Collects the artifacts of an installation.
    static BundledLibraries of(Installation installation, String releaseVersion)
            throws IOException {
        var appFolder = installation.appFolder();
        var jarsByArtifact = new TreeMap<String, byte[]>();
        var pomsByArtifact = new TreeMap<String, String>();
        pomsByArtifact.put(
                PARENT_ARTIFACT_ID,
                Files.readString(requireFile(appFolder.resolve("maven/pom.xml"))));
        collectArtifact(
                "ironwright-junit", appFolder, releaseVersion, jarsByArtifact, pomsByArtifact);
        var hasher = Hashing.sha256().newHasher();
        jarsByArtifact.values().forEach(hasher::putBytes);
        pomsByArtifact.values().forEach(pom -> hasher.putString(pom, UTF_8));
        var version = releaseVersion + "-" + hasher.hash().toString().substring(0, 12);
        var libraries = new BundledLibraries(version, new LinkedHashMap<>());
        // Converted line endings would invalidate the checksums.
        libraries.contentsByPath.put(
                REPOSITORY_FOLDER + ".gitattributes", "* -text\n".getBytes(UTF_8));
        for (var jar : jarsByArtifact.entrySet()) {
            var artifactId = jar.getKey();
            libraries.addArtifactFile(artifactId, ".jar", jar.getValue());
            var sourcesJar = SourcesJar.of(jar.getValue());
            sourcesJar.ifPresent(it -> libraries.addArtifactFile(artifactId, "-sources.jar", it));
        }
        pomsByArtifact.forEach((artifactId, pom) -> {
            var versionedPom =
                    pom.replaceFirst(
                            Pattern.quote(versionElement(releaseVersion)), versionElement(version));
            libraries.addArtifactFile(artifactId, ".pom", versionedPom.getBytes(UTF_8));
        });
        return libraries;
    }

    private static void collectArtifact(
            String artifactId,
            Path appFolder,
            String releaseVersion,
            SortedMap<String, byte[]> jarsByArtifact,
            SortedMap<String, String> pomsByArtifact)
            throws IOException {
        var jarName = artifactId + "-" + releaseVersion + ".jar";
        var installedJar = appFolder.resolve("lib").resolve(jarName);
        var jar =
                Files.exists(installedJar)
                        ? installedJar
                        : requireFile(appFolder.resolve("maven/" + jarName));
        var pom = readEmbeddedPom(jar, artifactId);
        jarsByArtifact.put(artifactId, Files.readAllBytes(jar));
        pomsByArtifact.put(artifactId, pom);
        for (var dependencyMatch : DEPENDENCY_ELEMENT.matcher(pom).results().toList()) {
            var artifactIdMatcher = IRONWRIGHT_ARTIFACT_ID.matcher(dependencyMatch.group());
            if (artifactIdMatcher.find()
                    && !dependencyMatch.group().contains("<scope>test</scope>")
                    && !jarsByArtifact.containsKey(artifactIdMatcher.group(1))) {
                collectArtifact(
                        artifactIdMatcher.group(1),
                        appFolder,
                        releaseVersion,
                        jarsByArtifact,
                        pomsByArtifact);
            }
        }
    }

    /// Reads the POM that Maven embeds in every jar.
    private static String readEmbeddedPom(Path jar, String artifactId) throws IOException {
        try (var zip = new ZipFile(jar.toFile())) {
            var pomEntry = zip.getEntry("META-INF/maven/dev.ironwright/" + artifactId + "/pom.xml");
            if (pomEntry == null) {
                throw missingLibraryError("the POM in " + jar);
            }
            return new String(zip.getInputStream(pomEntry).readAllBytes(), UTF_8);
        }
    }

    private static Path requireFile(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw missingLibraryError(file.toString());
        }
        return file;
    }

    private static IOException missingLibraryError(String file) {
        return new FileNotFoundException(
                "a library for new projects is missing; reinstall Ironwright to restore " + file);
    }

    private static String versionElement(String version) {
        return "<version>" + version + "</version>";
    }

    private void addArtifactFile(String artifactId, String suffix, byte[] content) {
        var path =
                REPOSITORY_FOLDER
                        + "dev/ironwright/%1$s/%2$s/%1$s-%2$s%3$s"
                                .formatted(artifactId, version, suffix);
        contentsByPath.put(path, content);
        contentsByPath.put(path + ".sha1", sha1(content).getBytes(UTF_8));
    }

    /// Returns the SHA-1 checksum in hexadecimal. Maven warns about artifacts that have no
    /// checksum.
    private static String sha1(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK must support SHA-1", e);
        }
    }

    /// Repacks the sources that a library embeds as the `-sources.jar` in which IDEs look for
    /// them.
    private static final class SourcesJar {

        private static final String SOURCES_FOLDER = "META-INF/ironwright/sources/";

        private SourcesJar() {}

        /// Returns the jar, unless the library embeds no sources. Equal libraries give equal jars.
        static Optional<byte[]> of(byte[] libraryJar) throws IOException {
            var sourcesJar = new ByteArrayOutputStream();
            boolean hasSources = false;
            try (var library = new ZipInputStream(new ByteArrayInputStream(libraryJar));
                    var sources = new ZipOutputStream(sourcesJar)) {
                for (var entry = library.getNextEntry();
                        entry != null;
                        entry = library.getNextEntry()) {
                    if (entry.getName().startsWith(SOURCES_FOLDER) && !entry.isDirectory()) {
                        var source =
                                new ZipEntry(entry.getName().substring(SOURCES_FOLDER.length()));
                        source.setTimeLocal(entry.getTimeLocal());
                        sources.putNextEntry(source);
                        library.transferTo(sources);
                        hasSources = true;
                    }
                }
            }
            return hasSources ? Optional.of(sourcesJar.toByteArray()) : Optional.empty();
        }
    }
}
