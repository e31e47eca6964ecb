package dev.ironwright.protocols.generator.project;

import dev.ironwright.protocols.generator.parts.MavenWrapper;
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

    private static final String MAIN_SOURCE_FOLDER = "src/main/java/protocol/";
    private static final String TEST_SOURCE_FOLDER = "src/test/java/protocol/";

    private final Template template;
    private final String protocolClassName;
    private final Map<String, String> textsByPath;
    private final BundledLibraries libraries;

    /// Creates the project in memory. If this process runs from a package or a built checkout, the
    /// project includes Ironwright's libraries; otherwise Maven must find them elsewhere.
    ///
    /// @param version the Ironwright version that the project depends on
    /// @throws IOException if a template file cannot be read
    public NewProject(ProjectName name, Template template, String version) throws IOException {
        this(name, template, version, Installation.current());
    }

    NewProject(
            ProjectName name,
            Template template,
            String version,
            Optional<Installation> installation)
            throws IOException {
        this.template = template;
        libraries =
                installation.isPresent()
                        ? BundledLibraries.of(installation.get(), version)
                        : new BundledLibraries(version, Map.of());
        var protocolSource =
                readTemplateFile(template.label() + "/" + template.className() + ".java");
        var testSource = readTemplateFile("TicketTest.java");
        var implementation = new LinkedHashMap<String, String>();
        for (var path : template.implementationPaths()) {
            implementation.put(
                    path, readTemplateFile(template.label() + "/" + Path.of(path).getFileName()));
        }
        protocolClassName =
                avoidNameClash(
                        name.className(),
                        protocolSource + testSource + String.join("", implementation.values()));
        var variantSuffix = "." + template.seededBugName() + ".variant";
        var variantText =
                readTemplateFile(template.label() + "/" + template.className() + variantSuffix);
        textsByPath = new LinkedHashMap<>();
        textsByPath.put("pom.xml", fillTemplate("pom.xml", name));
        textsByPath.put("README.md", fillTemplate("README.md", name));
        textsByPath.put(".mvn/maven.config", readTemplateFile("maven.config"));
        textsByPath.put(".gitignore", readTemplateFile("gitignore"));
        textsByPath.putAll(MavenWrapper.texts());
        textsByPath.put(source(), renameProtocol(protocolSource));
        textsByPath.put(
                MAIN_SOURCE_FOLDER + protocolClassName + variantSuffix,
                renameProtocol(variantText));
        textsByPath.put(
                TEST_SOURCE_FOLDER + protocolClassName + "Test.java",
                testSource
                        .replace("Ticket", protocolClassName)
                        .replace(Template.MESSAGES.seededBugName(), template.seededBugName()));
        implementation.forEach((path, text) -> textsByPath.put(path, renameProtocol(text)));
        if (!implementation.isEmpty()) {
            textsByPath.merge(
                    "README.md", readTemplateFile(template.label() + "/README.md"), String::concat);
        }
    }

    /// The path of the protocol in the project.
    public String source() {
        return MAIN_SOURCE_FOLDER + protocolClassName + ".java";
    }

    /// The text of each file except the libraries, by its path in the project.
    public Map<String, String> texts() {
        return Collections.unmodifiableMap(textsByPath);
    }

    /// The contents of all files, including the libraries, by their paths in the project.
    /// After writing them, call [MavenWrapper#makeExecutable].
    public Map<String, byte[]> files() {
        var contentsByPath = new LinkedHashMap<String, byte[]>();
        textsByPath.forEach(
                (path, text) -> contentsByPath.put(path, text.getBytes(StandardCharsets.UTF_8)));
        contentsByPath.putAll(libraries.contentsByPath());
        return contentsByPath;
    }

    /// Returns whether the project includes Ironwright's libraries.
    public boolean includesLibraries() {
        return !libraries.contentsByPath().isEmpty();
    }

    /// Writes the files.
    public void writeTo(Path folder) throws IOException {
        for (var fileEntry : files().entrySet()) {
            var path = folder.resolve(fileEntry.getKey());
            Files.createDirectories(path.getParent());
            Files.write(path, fileEntry.getValue());
        }
        MavenWrapper.makeExecutable(folder);
    }

    /// Returns the class name, prefixed with `My` if the template already uses that name, such
    /// as `Message`.
    private String avoidNameClash(String className, String templateSource) {
        return !className.equals(template.className())
                        && wholeWordPattern(className).matcher(templateSource).find()
                ? "My" + className
                : className;
    }

    private String renameProtocol(String text) {
        return wholeWordPattern(template.className()).matcher(text).replaceAll(protocolClassName);
    }

    private static Pattern wholeWordPattern(String name) {
        return Pattern.compile("\\b" + name + "\\b");
    }

    private String fillTemplate(String fileName, ProjectName name) throws IOException {
        return readTemplateFile(fileName)
                .replace("{{version}}", libraries.version())
                .replace("{{class}}", protocolClassName)
                .replace("{{bug}}", template.seededBugName())
                .replace("{{artifact}}", name.artifactId());
    }

    static String readTemplateFile(String fileName) throws IOException {
        try (var stream = NewProject.class.getResourceAsStream(fileName)) {
            if (stream == null) {
                throw new FileNotFoundException(
                        "a project template is missing; reinstall Ironwright to restore "
                                + fileName);
            }
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
