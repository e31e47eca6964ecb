package dev.ironwright.protocols.generator.project;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/// A starter Maven project with a small correct protocol, a seeded bug, and a test for each.
public final class NewProject {

    private static final String MAIN = "src/main/java/protocol/";
    private static final String TEST = "src/test/java/protocol/";

    private final Template template;
    private final String type;
    private final Map<String, String> texts;

    /// Creates the project in memory.
    ///
    /// @param version the Ironwright version that the project depends on
    /// @throws IOException if a template file cannot be read
    public NewProject(ProjectName name, Template template, String version) throws IOException {
        this.template = template;
        var protocol = read(template.label() + "/" + template.type() + ".java");
        var test = read("TicketTest.java");
        type = free(name.type(), protocol + test);
        var bug = "." + template.bug() + ".variant";
        var variant = read(template.label() + "/" + template.type() + bug);
        texts = new LinkedHashMap<>();
        texts.put("pom.xml", filled("pom.xml", name).replace("{{version}}", version));
        texts.put("README.md", filled("README.md", name).replace("{{version}}", version));
        texts.put(".gitignore", read("gitignore"));
        texts.put(source(), renamed(protocol));
        texts.put(MAIN + type + bug, renamed(variant));
        texts.put(
                TEST + type + "Test.java",
                test.replace("Ticket", type).replace(Template.MESSAGES.bug(), template.bug()));
    }

    /// The path of the protocol in the project.
    public String source() {
        return MAIN + type + ".java";
    }

    /// The text of each file, by its path in the project.
    public Map<String, String> texts() {
        return Collections.unmodifiableMap(texts);
    }

    /// Writes the files.
    public void writeTo(Path folder) throws IOException {
        for (var file : texts.entrySet()) {
            var path = folder.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
    }

    /// Prefixes the class name if it clashes with a name in the template, such as `Message`.
    private String free(String name, String code) {
        return !name.equals(template.type()) && word(name).matcher(code).find()
                ? "My" + name
                : name;
    }

    private String renamed(String text) {
        return word(template.type()).matcher(text).replaceAll(type);
    }

    private static Pattern word(String name) {
        return Pattern.compile("\\b" + name + "\\b");
    }

    private String filled(String file, ProjectName name) throws IOException {
        return read(file)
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
