package dev.ironwright.protocols.generator.project;

import dev.ironwright.protocols.internal.Installation;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// A starter Maven project with a small correct protocol, a seeded bug, and a test for each.
public final class NewProject {

    private static final String MAIN = "src/main/java/protocol/";
    private static final String TEST = "src/test/java/protocol/";

    private final Template template;
    private final String type;
    private final Map<String, String> texts;
    private final BundledLibraries libraries;

    /// Creates the project in memory. If this process runs from a package or a built checkout, the
    /// project includes Ironwright's libraries; otherwise Maven must find them elsewhere.
    ///
    /// @param version the Ironwright version that the project depends on
    /// @throws IOException if a template file cannot be read
    public NewProject(ProjectName name, Template template, String version) throws IOException {
        this(name, template, version, Installation.current());
    }

    NewProject(ProjectName name, Template template, String version, Optional<Installation> source)
            throws IOException {
        this.template = template;
        libraries =
                source.isPresent()
                        ? BundledLibraries.of(source.get(), version)
                        : new BundledLibraries(version, Map.of());
        var protocol = read(template.label() + "/" + template.type() + ".java");
        var test = read("TicketTest.java");
        type = avoidNameClash(name.type(), protocol + test);
        var bug = "." + template.bug() + ".variant";
        var variant = read(template.label() + "/" + template.type() + bug);
        texts = new LinkedHashMap<>();
        texts.put("pom.xml", fillTemplate("pom.xml", name));
        texts.put("README.md", fillTemplate("README.md", name));
        texts.put(".mvn/maven.config", read("maven.config"));
        texts.put(".gitignore", read("gitignore"));
        texts.put(source(), renameProtocol(protocol));
        texts.put(MAIN + type + bug, renameProtocol(variant));
        texts.put(
                TEST + type + "Test.java",
                test.replace("Ticket", type).replace(Template.MESSAGES.bug(), template.bug()));
    }

    /// The path of the protocol in the project.
    public String source() {
        return MAIN + type + ".java";
    }

    /// The text of each file except the libraries, by its path in the project.
    public Map<String, String> texts() {
        return Collections.unmodifiableMap(texts);
    }

    /// The contents of all files, including the libraries, by their paths in the project.
    public Map<String, byte[]> files() {
        var files = new LinkedHashMap<String, byte[]>();
        texts.forEach((path, text) -> files.put(path, text.getBytes(StandardCharsets.UTF_8)));
        files.putAll(libraries.files());
        return files;
    }

    /// Returns whether the project includes Ironwright's libraries.
    public boolean includesLibraries() {
        return !libraries.files().isEmpty();
    }

    /// Writes the files.
    public void writeTo(Path folder) throws IOException {
        for (var file : files().entrySet()) {
            var path = folder.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.write(path, file.getValue());
        }
    }

    /// Returns the class name, prefixed with `My` if the template already uses that name, such
    /// as `Message`.
    private String avoidNameClash(String name, String code) {
        return !name.equals(template.type()) && wholeWordPattern(name).matcher(code).find()
                ? "My" + name
                : name;
    }

    private String renameProtocol(String text) {
        return wholeWordPattern(template.type()).matcher(text).replaceAll(type);
    }

    private static Pattern wholeWordPattern(String name) {
        return Pattern.compile("\\b" + name + "\\b");
    }

    private String fillTemplate(String file, ProjectName name) throws IOException {
        return read(file)
                .replace("{{version}}", libraries.version())
                .replace("{{class}}", type)
                .replace("{{bug}}", template.bug())
                .replace("{{artifact}}", name.artifact());
    }

    private static String read(String file) throws IOException {
        try (var stream = NewProject.class.getResourceAsStream(file)) {
            if (stream == null) {
                throw new FileNotFoundException(
                        "a project template is missing; reinstall Ironwright to restore " + file);
            }
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
