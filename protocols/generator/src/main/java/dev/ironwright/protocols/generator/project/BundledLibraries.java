package dev.ironwright.protocols.generator.project;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;

import dev.ironwright.protocols.internal.Installation;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;

/// The Maven repository in a new project, with `ironwright-junit` and the Ironwright artifacts that
/// it depends on.
///
/// Maven never refreshes a cached release, so the artifacts' version ends with a digest of their
/// contents. Otherwise a project could silently run the checker of another build.
///
/// @param version the version that the project must depend on
/// @param files the contents of each file, by its path in the project
record BundledLibraries(String version, Map<String, byte[]> files) {

    private static final String FOLDER = "maven-repository/";
    private static final String PARENT = "ironwright";

    private static final Pattern OWN_ARTIFACT = Pattern.compile("<artifactId>(ironwright-[^<]+)<");

    private static final Pattern ANY_DEPENDENCY =
            Pattern.compile("(?s)<dependency>.*?</dependency>");

    /// Collects the artifacts of an installation.
    static BundledLibraries of(Installation installation, String release) throws IOException {
        var app = installation.app();
        var jars = new TreeMap<String, byte[]>();
        var poms = new TreeMap<String, String>();
        poms.put(PARENT, Files.readString(requireFile(app.resolve("maven/pom.xml"))));
        collect("ironwright-junit", app, release, jars, poms);
        var digest = Hashing.sha256().newHasher();
        jars.values().forEach(digest::putBytes);
        poms.values().forEach(pom -> digest.putString(pom, UTF_8));
        var version = release + "-" + digest.hash().toString().substring(0, 12);
        var libraries = new BundledLibraries(version, new LinkedHashMap<>());
        // Converted line endings would invalidate the checksums.
        libraries.files.put(FOLDER + ".gitattributes", "* -text\n".getBytes(UTF_8));
        jars.forEach((artifact, jar) -> libraries.add(artifact, "jar", jar));
        poms.forEach((artifact, pom) -> {
            var text =
                    pom.replaceFirst(
                            Pattern.quote(versionElement(release)), versionElement(version));
            libraries.add(artifact, "pom", text.getBytes(UTF_8));
        });
        return libraries;
    }

    private static void collect(
            String artifact,
            Path app,
            String release,
            SortedMap<String, byte[]> jars,
            SortedMap<String, String> poms)
            throws IOException {
        var name = artifact + "-" + release + ".jar";
        var installedJar = app.resolve("lib").resolve(name);
        var jar =
                Files.exists(installedJar)
                        ? installedJar
                        : requireFile(app.resolve("maven/" + name));
        var pom = pom(jar, artifact);
        jars.put(artifact, Files.readAllBytes(jar));
        poms.put(artifact, pom);
        for (var element : ANY_DEPENDENCY.matcher(pom).results().toList()) {
            var ownArtifactMatcher = OWN_ARTIFACT.matcher(element.group());
            if (ownArtifactMatcher.find()
                    && !element.group().contains("<scope>test</scope>")
                    && !jars.containsKey(ownArtifactMatcher.group(1))) {
                collect(ownArtifactMatcher.group(1), app, release, jars, poms);
            }
        }
    }

    /// Reads the POM that Maven embeds in every jar.
    private static String pom(Path jar, String artifact) throws IOException {
        try (var zip = new ZipFile(jar.toFile())) {
            var entry = zip.getEntry("META-INF/maven/dev.ironwright/" + artifact + "/pom.xml");
            if (entry == null) {
                throw missingLibraryError("the POM in " + jar);
            }
            return new String(zip.getInputStream(entry).readAllBytes(), UTF_8);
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

    private void add(String artifact, String extension, byte[] content) {
        var path =
                FOLDER
                        + "dev/ironwright/%1$s/%2$s/%1$s-%2$s.%3$s"
                                .formatted(artifact, version, extension);
        files.put(path, content);
        files.put(path + ".sha1", sha1(content).getBytes(UTF_8));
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
}
