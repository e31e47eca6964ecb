package dev.ironwright.protocols.generator;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;

import dev.ironwright.protocols.generator.compile.Compiled;
import dev.ironwright.protocols.generator.compile.InMemory;
import dev.ironwright.protocols.generator.parts.Project;
import dev.ironwright.protocols.generator.parts.Projects;
import dev.ironwright.protocols.generator.source.ModelSource;
import dev.ironwright.protocols.generator.source.Ungeneratable;
import dev.ironwright.protocols.generator.steps.Role;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.model.Instance;
import dev.ironwright.protocols.model.Model;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Generates a Java implementation of a message-passing protocol from its model.
///
/// ```java
/// GeneratedProject project = Generator.generate(loaded);
/// project.withRuntime().writeTo(Path.of("lock-server"));
/// ```
public final class Generator {

    private record ModelKey(String name, List<SourceFile> files) {}

    /// Recent results. Several workbench views request the same project.
    private static final Cache<ModelKey, GeneratedProject> CACHE =
            CacheBuilder.newBuilder().maximumSize(8).softValues().build();

    private Generator() {}

    /// Generates a Maven project in memory. Each role becomes a class with mutable fields, and
    /// each action becomes a method. The result compiles; use [Conformance] to test it against
    /// the model.
    ///
    /// @throws GenerationException if the model has no source code or uses an unsupported
    ///   feature, such as shared variables
    public static GeneratedProject generate(Loaded loaded) {
        var key = new ModelKey(loaded.name(), List.copyOf(loaded.sources().files()));
        var cached = CACHE.getIfPresent(key);
        if (cached != null) {
            return cached;
        }
        var generated = generate(key.name, loaded.model(), key.files);
        CACHE.put(key, generated);
        return generated;
    }

    private static GeneratedProject generate(String name, Model model, List<SourceFile> files) {
        try {
            var instance = model.within(Map.of(), Optional.empty());
            Roles.rejectSharedState(name, instance);
            var source =
                    ModelSource.read(model, files.stream().map(Generator::withoutFolder).toList());
            var roles = Roles.of(source, instance);
            return ProjectText.of(name, generateCompilableProject(name, source, roles, instance));
        } catch (Ungeneratable e) {
            throw new GenerationException(e.getMessage() + " (model " + name + ")", e);
        }
    }

    /// Strips the folder, so that local paths do not appear in generated code.
    private static SourceFile withoutFolder(SourceFile file) {
        return new SourceFile(file.simpleName(), file.text());
    }

    /// Generates the project, copying an action verbatim if its rewritten form does not
    /// compile.
    private static Project generateCompilableProject(
            String name, ModelSource source, List<Role> roles, Instance instance) {
        var verbatim = new HashSet<String>();
        while (true) {
            var project = Projects.of(source, roles, name, instance, verbatim);
            var errors = compileErrors(project);
            if (errors.isEmpty()) {
                return project;
            }
            if (!verbatim.addAll(actionsWithErrors(project, errors))) {
                if (!Loader.classPath(instance.model()).isEmpty()) {
                    throw new GenerationException(
                            ("the code generated for %s cannot use libraries from"
                                            + " --class-path; add the sources that the actions and"
                                            + " states need to the model's project")
                                    .formatted(name));
                }
                throw new GenerationException(
                        "the generated code does not compile;"
                                + (" report this generator bug with the model %s and"
                                                + " these errors: %s")
                                        .formatted(name, errors));
            }
        }
    }

    private static List<Compiled.Fault> compileErrors(Project project) {
        var sources = new LinkedHashMap<String, String>();
        project.sources().forEach(path -> sources.put(path, project.files().get(path)));
        return InMemory.compile(sources).errors();
    }

    /// Returns the actions whose generated methods have compile errors. An error outside
    /// every action method is attributed to all actions of its class.
    private static Set<String> actionsWithErrors(Project project, List<Compiled.Fault> errors) {
        var faultyActions = new HashSet<String>();
        for (var error : errors) {
            var enclosing = actionsAt(project, error, true);
            faultyActions.addAll(
                    enclosing.isEmpty() ? actionsAt(project, error, false) : enclosing);
        }
        return faultyActions;
    }

    private static Set<String> actionsAt(
            Project project, Compiled.Fault error, boolean mustContainLine) {
        return project.methods().entrySet().stream()
                .filter(entry -> error.path().equals(entry.getValue().path()))
                .filter(entry -> !mustContainLine || containsLine(entry.getValue(), error.line()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private static boolean containsLine(Project.Method method, int line) {
        return method.firstLine() <= line && line <= method.lastLine();
    }
}
