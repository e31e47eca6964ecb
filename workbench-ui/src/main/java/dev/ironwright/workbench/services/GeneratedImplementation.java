package dev.ironwright.workbench.services;

import dev.ironwright.protocols.generator.ActionMethod;
import dev.ironwright.protocols.generator.Generator;
import dev.ironwright.protocols.loader.Loaded;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.Span;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A model's generated source files, for display next to a trace.
///
/// @param methodSpansByAction the location of each action's method, by action name
public record GeneratedImplementation(
        List<SourceFile> files, Map<String, Span> methodSpansByAction) {

    public GeneratedImplementation {
        files = List.copyOf(files);
        methodSpansByAction = Map.copyOf(methodSpansByAction);
    }

    /// Generates a model's implementation.
    ///
    /// @throws dev.ironwright.protocols.generator.GenerationException if the model has no
    /// hosts and messages, or no source
    static GeneratedImplementation generate(Loaded loadedModel) {
        var project = Generator.generate(loadedModel);
        var filesByPath = new LinkedHashMap<String, SourceFile>();
        project.files()
                .forEach(generatedFile ->
                        filesByPath.put(
                                generatedFile.path(),
                                new SourceFile(generatedFile.path(), generatedFile.text())));
        var methodSpansByAction = new HashMap<String, Span>();
        project.actions()
                .forEach((actionName, method) ->
                        Optional.ofNullable(filesByPath.get(method.path()))
                                .map(file -> toSpan(file, method))
                                .ifPresent(span -> methodSpansByAction.put(actionName, span)));
        return new GeneratedImplementation(List.copyOf(filesByPath.values()), methodSpansByAction);
    }

    private static Span toSpan(SourceFile file, ActionMethod method) {
        return new Span(file, method.firstLine(), method.lastLine());
    }

    /// The method that implements the action with this name.
    public Optional<Span> methodSpanOf(String actionName) {
        return Optional.ofNullable(methodSpansByAction.get(actionName));
    }
}
