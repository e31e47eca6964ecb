package dev.ironwright.protocols.generator;

import dev.ironwright.protocols.generator.compile.Compiled;
import dev.ironwright.protocols.generator.compile.InMemory;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Generates and compiles each test model once, and shares the result between tests.
final class GeneratedModels {

    private static final List<String> ALL =
            List.of("LockService", "Shapes", "States", "Letters", "Raft", "Gossip");

    private static final Map<String, GeneratedProject> PROJECTS = new ConcurrentHashMap<>();

    private GeneratedModels() {}

    static GeneratedProject of(String model) {
        return PROJECTS.computeIfAbsent(model, name -> Generator.generate(Models.load(name)));
    }

    static String readme(GeneratedProject project) {
        return project.file("README.md").orElseThrow().text();
    }

    /// Compiles all projects, including their tests and the examples in their READMEs.
    static Compiled compiled() {
        var classes = new HashMap<String, byte[]>();
        var warnings = new ArrayList<Compiled.Fault>();
        var otherFiles = new LinkedHashMap<String, String>();
        for (var model : ALL) {
            var project = of(model);
            var compiled = InMemory.compile(project.sources());
            classes.putAll(compiled.classes());
            warnings.addAll(compiled.warnings());
            project.files().stream()
                    .filter(file -> file.path().startsWith("src/test/java/"))
                    .forEach(file -> otherFiles.put(file.path(), file.text()));
            var name = model.toLowerCase(Locale.ROOT);
            otherFiles.put("src/main/java/" + name + "/Main.java", example(name, project));
        }
        var options = List.of("-Xlint:all,-processing", "-proc:none");
        var compiled = InMemory.compile(otherFiles, options, classes);
        classes.putAll(compiled.classes());
        warnings.addAll(compiled.warnings());
        return new Compiled(classes, compiled.errors(), warnings);
    }

    /// Wraps the README's example code in a class.
    private static String example(String name, GeneratedProject project) {
        var example = readme(project).replaceAll("(?s)^.*```java\n(.*?)```.*$", "$1").indent(8);
        return "package %s;\n\nimport %s.runtime.*;\nimport java.util.*;\n\nclass Main {\n    void main() {\n%s    }\n}\n"
                .formatted(name, name, example);
    }
}
