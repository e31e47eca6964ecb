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

    private record Subject(String name, List<SourceFile> files) {}

    /// Recent results. Several workbench views request the same project.
    private static final Cache<Subject, GeneratedProject> LATEST =
            CacheBuilder.newBuilder().maximumSize(8).softValues().build();

    private Generator() {}

    /// Generates a Maven project in memory. Each role becomes a class with mutable fields, and
    /// each action becomes a method. The result compiles; use [Conformance] to test it against
    /// the model.
    ///
    /// @throws GenerationException if the model has no source code or uses an unsupported
    ///   feature, such as shared variables
    public static GeneratedProject generate(Loaded loaded) {
        var subject = new Subject(loaded.name(), List.copyOf(loaded.sources().files()));
        var known = LATEST.getIfPresent(subject);
        if (known != null) {
            return known;
        }
        var generated = generate(subject.name, loaded.model(), subject.files);
        LATEST.put(subject, generated);
        return generated;
    }

    private static GeneratedProject generate(String name, Model model, List<SourceFile> files) {
        try {
            var instance = model.within(Map.of(), Optional.empty());
            Roles.refuseShared(name, instance);
            var source = ModelSource.read(model, files.stream().map(Generator::plain).toList());
            var roles = Roles.of(source, instance);
            return ProjectText.of(name, compiling(name, source, roles, instance));
        } catch (Ungeneratable e) {
            throw new GenerationException(e.getMessage() + " (model " + name + ")", e);
        }
    }

    /// Strips the folder, so that local paths do not appear in generated code.
    private static SourceFile plain(SourceFile file) {
        return new SourceFile(file.simpleName(), file.text());
    }

    /// Generates the project, copying an action verbatim if its rewritten form does not
    /// compile.
    private static Project compiling(
            String name, ModelSource source, List<Role> roles, Instance instance) {
        var verbatim = new HashSet<String>();
        while (true) {
            var project = Projects.of(source, roles, name, instance, verbatim);
            var errors = errors(project);
            if (errors.isEmpty()) {
                return project;
            }
            if (!verbatim.addAll(blamed(project, errors))) {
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

    private static List<Compiled.Fault> errors(Project project) {
        var sources = new LinkedHashMap<String, String>();
        project.sources().forEach(path -> sources.put(path, project.files().get(path)));
        return InMemory.compile(sources).errors();
    }

    /// Returns the actions with compile errors. An error outside them counts for the whole
    /// class.
    private static Set<String> blamed(Project project, List<Compiled.Fault> errors) {
        var blamed = new HashSet<String>();
        for (var error : errors) {
            var near = actions(project, error, true);
            blamed.addAll(near.isEmpty() ? actions(project, error, false) : near);
        }
        return blamed;
    }

    private static Set<String> actions(Project project, Compiled.Fault error, boolean inside) {
        return project.methods().entrySet().stream()
                .filter(entry -> error.path().equals(entry.getValue().path()))
                .filter(entry -> !inside || isIn(entry.getValue(), error.line()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private static boolean isIn(Project.Method method, int line) {
        return method.firstLine() <= line && line <= method.lastLine();
    }
}
