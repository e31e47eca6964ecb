package dev.ironwright.protocols.generator;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;

import dev.ironwright.protocols.generator.cells.SortOrders;
import dev.ironwright.protocols.generator.compile.Compiled;
import dev.ironwright.protocols.generator.compile.InMemory;
import dev.ironwright.protocols.generator.internal.export.ReadmeSections;
import dev.ironwright.protocols.generator.parts.ExportNames;
import dev.ironwright.protocols.generator.parts.HostClaimsFile;
import dev.ironwright.protocols.generator.parts.InitialConditionsFile;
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

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Generates a Java implementation of a message-passing protocol from its model.
///
/// ```java
/// GeneratedProject project = Generator.generate(loaded);
/// project.withRuntime().writeTo(Path.of("lock-server"));
/// ```
public final class Generator {

    private record ModelKey(String modelName, List<SourceFile> sourceFiles, ExportNames names) {}

    /// A project, and the warnings about its model's source code.
    /// For internal use; this type is not public API.
    public record Result(GeneratedProject project, List<String> warnings) {}

    /// Recent results. Several workbench views request the same project.
    private static final Cache<ModelKey, ProvedProject> PROJECT_CACHE =
            CacheBuilder.newBuilder().maximumSize(8).softValues().build();

    private Generator() {}

    /// Generates a Maven project in memory. Each role becomes a class with mutable fields, and
    /// each action becomes a method. An action whose method is not proved equal to it is copied
    /// verbatim. The result compiles; use [Conformance] to test it against the model.
    ///
    /// @throws GenerationException if the model has no source code or uses an unsupported
    ///   feature, such as shared variables
    public static GeneratedProject generate(Loaded compiledModel) {
        return generate(compiledModel, ExportNames.DEFAULT);
    }

    /// Generates a project with the given package and Maven coordinates.
    /// For internal use; this member is not public API.
    public static GeneratedProject generate(Loaded compiledModel, ExportNames names) {
        return generateWithWarnings(compiledModel, names).project();
    }

    /// Like [#generate(Loaded, ExportNames)], with the warnings.
    /// For internal use; this member is not public API.
    public static Result generateWithWarnings(Loaded compiledModel, ExportNames names) {
        var proved = generateWithProof(compiledModel, names);
        return new Result(proved.project(), proved.warnings());
    }

    /// Like [#generateWithWarnings], with the proof that the hosts equal the model.
    /// For internal use; this member is not public API.
    public static ProvedProject generateWithProof(Loaded compiledModel, ExportNames names) {
        var cacheKey =
                new ModelKey(
                        compiledModel.name(), List.copyOf(compiledModel.sources().files()), names);
        if (!Loader.classPath(compiledModel.model()).isEmpty()) {
            // A library may be rebuilt while the sources stay the same.
            return generate(cacheKey, compiledModel.model());
        }
        var cachedProject = PROJECT_CACHE.getIfPresent(cacheKey);
        if (cachedProject != null) {
            return cachedProject;
        }
        var generatedProject = generate(cacheKey, compiledModel.model());
        PROJECT_CACHE.put(cacheKey, generatedProject);
        return generatedProject;
    }

    private static ProvedProject generate(ModelKey key, Model model) {
        var modelName = key.modelName;
        try {
            var instance = model.within(Map.of(), Optional.empty());
            RoleCollector.rejectSharedState(modelName, instance);
            SortOrders.requireNaturalInitially(instance);
            var modelSource =
                    ModelSource.read(
                            model, key.sourceFiles.stream().map(Generator::withoutFolder).toList());
            var roles = RoleCollector.collectRoles(modelSource, instance);
            var warnings = ClientEnumeration.checkServers(modelSource, instance, roles);
            Function<Set<String>, ProvedProject> generator =
                    verbatim -> {
                        var parts =
                                generateCompilableProject(
                                        key, modelSource, roles, instance, verbatim);
                        var readme = parts.readme().sections(instance.hosts());
                        var project = ProjectConverter.toGeneratedProject(modelName, parts, readme);
                        var proof = ProvedProject.proverOf(model, project).prove(Optional.empty());
                        return new ProvedProject(project, warnings, proof, readme);
                    };
            return new VerbatimFallback(model, generator).generate();
        } catch (Ungeneratable e) {
            throw new GenerationException(e.getMessage() + " (model " + modelName + ")", e);
        }
    }

    /// Returns the source file without the folder in its name, so that local paths do not
    /// appear in generated code.
    private static SourceFile withoutFolder(SourceFile file) {
        return new SourceFile(file.simpleName(), file.text());
    }

    /// Generates a Java project from the model, and checks that it compiles. If the method
    /// generated for an action has compile errors, tries again with that action's source code
    /// copied unchanged instead of translated.
    private static Project generateCompilableProject(
            ModelKey key,
            ModelSource modelSource,
            List<Role> roles,
            Instance instance,
            Set<String> copiedActions) {
        var modelName = key.modelName;
        var verbatimActions = new HashSet<>(copiedActions);
        while (true) {
            var project =
                    Projects.of(
                            modelSource, roles, modelName, instance, verbatimActions, key.names);
            var errors = compileErrors(project);
            if (errors.isEmpty()) {
                return project;
            }
            if (areAllIn(HostClaimsFile.PATH_SUFFIX, errors)
                    && verbatimActions.add(HostClaimsFile.WITHOUT_CODE)) {
                continue;
            }
            requireCompilableConditions(modelName, errors);
            if (!verbatimActions.addAll(actionsWithErrors(project, errors))) {
                if (!Loader.classPath(instance.model()).isEmpty()) {
                    throw new GenerationException(
                            ("the code generated for %s cannot use libraries from"
                                            + " --class-path; add the sources that the actions and"
                                            + " states need to the model's project")
                                    .formatted(modelName));
                }
                if (key.names.packageName().isPresent()) {
                    throw new GenerationException(
                            ("the generated code does not compile in the package %s, whose name a"
                                            + " variable or class may hide; choose another"
                                            + " --package. The errors are: %s")
                                    .formatted(project.base(), errors));
                }
                throw new GenerationException(
                        "the generated code does not compile;"
                                + (" report this generator bug with the model %s and"
                                                + " these errors: %s")
                                        .formatted(modelName, errors));
            }
        }
    }

    private static boolean areAllIn(String pathSuffix, List<Compiled.Fault> errors) {
        return errors.stream().allMatch(error -> error.path().endsWith(pathSuffix));
    }

    private static void requireCompilableConditions(String modelName, List<Compiled.Fault> errors) {
        if (areAllIn(InitialConditionsFile.PATH_SUFFIX, errors)) {
            throw new GenerationException(
                    "servers cannot enforce the `where` conditions of %s; %s. The errors are: %s"
                            .formatted(modelName, InitialConditionsFile.REMEDY, errors));
        }
    }

    private static List<Compiled.Fault> compileErrors(Project project) {
        var sources = new LinkedHashMap<String, String>();
        project.sources().forEach(path -> sources.put(path, project.files().get(path)));
        return InMemory.compile(sources).errors();
    }

    /// Returns the names of the actions whose generated methods have compile errors. If an
    /// error is outside these methods, all actions of the generated class that contains it are
    /// included.
    private static Set<String> actionsWithErrors(Project project, List<Compiled.Fault> errors) {
        var faultyActions = new HashSet<String>();
        for (var error : errors) {
            var enclosingActions = actionsAt(project, error, true);
            faultyActions.addAll(
                    enclosingActions.isEmpty()
                            ? actionsAt(project, error, false)
                            : enclosingActions);
        }
        return faultyActions;
    }

    private static Set<String> actionsAt(
            Project project, Compiled.Fault error, boolean mustContainLine) {
        return project.methods().entrySet().stream()
                .filter(methodEntry -> error.path().equals(methodEntry.getValue().path()))
                .filter(methodEntry ->
                        !mustContainLine || containsLine(methodEntry.getValue(), error.line()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private static boolean containsLine(Project.Method method, int lineNumber) {
        return method.firstLine() <= lineNumber && lineNumber <= method.lastLine();
    }

    /// Converts an internal [Project] to a [GeneratedProject].
    private static final class ProjectConverter {

        private ProjectConverter() {}

        static GeneratedProject toGeneratedProject(
                String modelName, Project project, ReadmeSections readme) {
            var files = new ArrayList<GeneratedFile>();
            project.files().forEach((path, text) -> files.add(new GeneratedFile(path, text)));
            files.set(0, new GeneratedFile("README.md", readme.text(uncheckedNotice(modelName))));
            var methodsByAction = new LinkedHashMap<String, ActionMethod>();
            project.methods()
                    .forEach((actionName, method) ->
                            methodsByAction.put(
                                    actionName,
                                    new ActionMethod(
                                            method.type(),
                                            method.name(),
                                            method.path(),
                                            method.firstLine(),
                                            method.lastLine())));
            return new GeneratedProject(
                    modelName, files, methodsByAction, project.hosts(), project.types());
        }

        private static String uncheckedNotice(String modelName) {
            return ("This project was generated without checking its model. Run `ironwright"
                            + " generate %s` to check the model and test this code against every"
                            + " explored transition.")
                    .formatted(modelName);
        }
    }
}
