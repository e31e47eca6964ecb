package dev.ironwright.protocols.loader;

import dev.ironwright.protocols.loader.internal.instrument.ExtendedClassLoader;
import dev.ironwright.protocols.loader.internal.instrument.ModelClassLoader;
import dev.ironwright.protocols.loader.internal.lint.MistakeScan;
import dev.ironwright.protocols.loader.internal.lint.ModelClasses;
import dev.ironwright.protocols.loader.internal.source.ClassPath;
import dev.ironwright.protocols.loader.internal.source.Jar;
import dev.ironwright.protocols.loader.internal.source.Libraries;
import dev.ironwright.protocols.loader.internal.source.SourceOutline;
import dev.ironwright.protocols.loader.internal.source.SourceReader;
import dev.ironwright.protocols.loader.internal.source.VariantPatch;
import dev.ironwright.protocols.model.Mistake;
import dev.ironwright.protocols.model.MistakeException;
import dev.ironwright.protocols.model.Model;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Loads models from built-in names, Java files, folders and jars.
///
/// ```java
/// Model model = Loader.load("Ticket.java").model();
/// Instance instance = model.within(Map.of("hosts", "2"), Optional.empty());
/// ```
///
/// Each load rereads the files, uses a new class loader and scans for modelling errors. The
/// scan is a lint, not a sandbox: reflection, for example, bypasses it. Built-in protocols are
/// precompiled and are not scanned, so that they load quickly.
public final class Loader {

    private Loader() {}

    /// Loads a model.
    ///
    /// @param modelName a built-in name, a `.java` file, a folder of sources, or a jar; the first
    ///   three may name a variant, as in `paxos:forgets-vote` or `Paxos.java:forgets-vote`
    /// @throws LoadException if the model is missing, is unreadable or does not compile
    /// @throws MistakeException if the scan finds modelling errors; see [#mistakes]
    public static Loaded load(String modelName) {
        return load(modelName, List.of());
    }

    /// Loads a model that uses libraries; see [#load(String)].
    ///
    /// @param classPath jars and class folders; the project's sources take precedence over them
    public static Loaded load(String modelName, List<Path> classPath) {
        var libraries = Libraries.ofUser(classPath);
        return switch (ModelName.of(modelName, Library.builtIn())) {
            case ModelName.BuiltIn(var entry, var variant) ->
                    variant.map(name -> loadBuiltInVariant(entry, name))
                            .orElseGet(() -> loadBuiltIn(entry, Optional.empty()));
            case ModelName.JavaFile(var path, var variant) ->
                    scanAndLoad(compileJavaFile(path, variant, libraries));
            case ModelName.Folder(var path, var variant) ->
                    scanAndLoad(
                            CompiledModel.inProject(
                                    path.toString(),
                                    SourceReader.sources(path),
                                    libraries,
                                    patch(path, variant)));
            case ModelName.JarFile(var path) -> loadJar(path, libraries);
        };
    }

    /// Compiles the model in a Java file, together with the project files that belong to it.
    ///
    /// @param suffix the name of a variant, or of one of several protocols in the file
    private static CompiledModel compileJavaFile(
            Path path, Optional<String> suffix, Libraries libraries) {
        var variant = variantSuffix(path, suffix);
        var modelLocation =
                variant.equals(suffix) ? path.toString() : suffix.orElseThrow() + ".java";
        var compiledModel =
                CompiledModel.inProject(
                        modelLocation,
                        List.of(SourceReader.read(path)),
                        libraries,
                        patch(path, variant));
        if (!variant.equals(suffix)
                && !modelLocation.equals(
                        compiledModel.classes().protocol().getSimpleName() + ".java")) {
            throw new LoadException(
                    "no such variant or protocol in %s: %s; check the name after the colon"
                            .formatted(path, suffix.orElseThrow()));
        }
        return compiledModel;
    }

    /// Returns `suffix`, the text after the colon in a model name, if it should be read as a
    /// variant's name. Returns empty if it names a class in the file instead.
    private static Optional<String> variantSuffix(Path path, Optional<String> suffix) {
        return suffix.filter(name ->
                SourceReader.variants(path).stream()
                                .anyMatch(file -> file.name().endsWith("." + name + ".variant"))
                        || !new SourceOutline(SourceReader.read(path)).declares(name));
    }

    /// The absolute class path with which a model was loaded.
    public static List<Path> classPath(Model model) {
        return model.type().getClassLoader() instanceof ModelClassLoader loader
                ? loader.classPath()
                : List.of();
    }

    /// The protocols in a folder and below it, as [#load(String)] takes them. Includes those that
    /// do not compile, and excludes specifications.
    public static List<String> discover(Path folder, List<Path> classPath) {
        return ProtocolFinder.in(folder, Libraries.ofUser(classPath));
    }

    /// Compiles edited sources of a loaded model, such as a mutant, with that model's class path.
    public static Loaded recompile(Model originalModel, List<SourceFile> sources) {
        var type = originalModel.type();
        var compiledModel =
                CompiledModel.of(
                        type.getSimpleName() + ".java",
                        sources,
                        Libraries.ofUser(classPath(originalModel)),
                        Optional.empty());
        var helpers =
                compiledModel.classes().all().stream()
                        .filter(each -> !each.getPackageName().equals(type.getPackageName()))
                        .map(Class::getName)
                        .collect(Collectors.toSet());
        return scanAndLoad(compiledModel.withHelpers(helpers));
    }

    /// Compiles and loads the model in these sources, for an editor.
    ///
    /// @throws LoadException when they do not compile
    /// @throws MistakeException as [#load]
    public static Loaded compile(List<SourceFile> sources) {
        if (sources.isEmpty()) {
            throw new LoadException("there are no source files to compile; pass at least one");
        }
        return scanAndLoad(
                CompiledModel.of(
                        sources.getFirst().name(),
                        sources,
                        Libraries.ofUser(List.of()),
                        Optional.empty()));
    }

    /// Applies a `.variant` file to a model's sources.
    ///
    /// @throws LoadException if the variant does not match the sources
    public static List<SourceFile> seeded(List<SourceFile> sources, SourceFile variant) {
        return VariantPatch.read(variant).applyTo(sources);
    }

    /// Reloads a model with additional `java.util.ServiceLoader` providers.
    ///
    /// @param classes a folder with the providers' classes and `META-INF/services`
    public static Loaded extended(Loaded loadedModel, Path classes) throws IOException {
        // The loader stays open, because it loads classes for as long as the model is used.
        var model =
                new ExtendedClassLoader(loadedModel.model().type(), classes)
                        .model(loadedModel.model());
        return new Loaded(
                loadedModel.name(),
                model,
                loadedModel.sources(),
                loadedModel.variant(),
                loadedModel.warnings());
    }

    /// Reads a model's sources without loading it, for example to locate load errors.
    ///
    /// @throws LoadException if the sources are missing or unreadable
    public static Sources sources(String modelName) {
        return Sources.of(
                switch (ModelName.of(modelName, Library.builtIn())) {
                    case ModelName.BuiltIn(var entry, var variant) ->
                            variant.map(name -> patch(entry, name).applyTo(requireSources(entry)))
                                    .orElseGet(() -> entry.files().sources());
                    case ModelName.JavaFile(var path, var variant) ->
                            modelSources(
                                    List.of(SourceReader.read(path)),
                                    patch(path, variantSuffix(path, variant)));
                    case ModelName.Folder(var path, var variant) ->
                            modelSources(SourceReader.sources(path), patch(path, variant));
                    case ModelName.JarFile(var path) -> Jar.read(path).sources();
                });
    }

    /// Returns a model's named configurations: the variants that only choose bounds.
    ///
    /// @throws LoadException if the model is missing or a variant is unreadable
    public static List<Variant> configurations(String modelName) {
        List<SourceFile> files =
                switch (ModelName.of(modelName, Library.builtIn())) {
                    case ModelName.BuiltIn(var entry, var _) -> entry.files().variants();
                    case ModelName.JavaFile(var path, var _) -> SourceReader.variants(path);
                    case ModelName.Folder(var path, var _) -> SourceReader.variants(path);
                    case ModelName.JarFile _ -> List.of();
                };
        return files.stream()
                .map(file -> VariantPatch.read(file).variant())
                .filter(Variant::isConfiguration)
                .toList();
    }

    private static Loaded loadBuiltIn(Library.Entry entry, Optional<Variant> configuration) {
        var sources = new Sources(() -> entry.files().sources());
        var model = Model.of(entry.type());
        return new Loaded(
                entry.name() + configuration.map(it -> ":" + it.name()).orElse(""),
                configuration.map(it -> model.aiming(it.goals())).orElse(model),
                sources,
                configuration,
                List.of());
    }

    private static Loaded loadBuiltInVariant(Library.Entry entry, String name) {
        var patch = patch(entry, name);
        if (patch.variant().isConfiguration()) {
            return loadBuiltIn(entry, Optional.of(patch.variant()));
        }
        var ownClassPath = ClassPath.placeOf(entry.type()).stream().toList();
        var texts = requireSources(entry);
        return scanAndLoad(
                CompiledModel.of(
                        texts.getFirst().name(),
                        texts,
                        Libraries.ofProcess(ownClassPath),
                        Optional.of(patch)));
    }

    private static List<SourceFile> requireSources(Library.Entry entry) {
        var sources = entry.files().sources();
        if (sources.isEmpty()) {
            throw new LoadException(
                    ("the variant cannot be applied because the source %s.java is"
                                    + " missing; package it next to the class")
                            .formatted(entry.type().getName()));
        }
        return sources;
    }

    private static VariantPatch patch(Library.Entry entry, String name) {
        return VariantPatch.named(name, entry.name(), entry.files().variants());
    }

    private static List<SourceFile> modelSources(
            List<SourceFile> given, Optional<VariantPatch> patch) {
        return new ModelFiles(given, Libraries.ofUser(List.of())).sources(patch);
    }

    static Optional<VariantPatch> patch(Path path, Optional<String> variant) {
        return variant.map(
                name -> VariantPatch.named(name, path.toString(), SourceReader.variants(path)));
    }

    private static Loaded loadJar(Path path, Libraries libraries) {
        var jar = Jar.read(path);
        var classes = ModelClasses.ofJar(jar.classes(), path.toString(), libraries.added());
        return scanAndLoad(
                new CompiledModel(jar.sources(), classes, List.of(), Optional.empty(), Set.of()));
    }

    static Loaded scanAndLoad(CompiledModel compiledModel) {
        var sources = Sources.of(compiledModel.sources());
        var variant = compiledModel.variant();
        var scan = scan(compiledModel.classes(), sources);
        var warnings = new ArrayList<>(compiledModel.warnings());
        warnings.addAll(scan.warnings());
        var errors = new ArrayList<Mistake>();
        for (var error : scan.mistakes()) {
            if (compiledModel.tolerates(error)) {
                warnings.add(warning(error, sources));
            } else if (!compiledModel.isOutside(error)) {
                errors.add(error);
            }
        }
        if (!errors.isEmpty()) {
            throw combinedException(errors);
        }
        var declaredModel = compiledModel.classes().model();
        var model = variant.map(v -> declaredModel.aiming(v.goals())).orElse(declaredModel);
        var name = model.name() + variant.map(v -> ":" + v.name()).orElse("");
        return new Loaded(name, model, sources, variant, warnings);
    }

    private static Diagnostic warning(Mistake error, Sources sources) {
        var text =
                error.what()
                        + "; the verdict is valid only if no step or claim depends on this code";
        return sources.locate(error.site())
                .map(span -> Diagnostic.of(span.file(), error.site().line(), 0, text))
                .orElseGet(() -> Diagnostic.of(error.site().type(), text));
    }

    private static MistakeScan scan(ModelClasses classes, Sources sources) {
        try {
            return MistakeScan.of(classes, sources);
        } catch (LinkageError | TypeNotPresentException e) {
            throw new LoadException(
                    ("the model %s needs a class that was not found: %s; add its"
                                    + " library with --class-path")
                            .formatted(classes.protocol().getName(), e.getMessage()),
                    e);
        }
    }

    /// Returns an exception for the first error, with the other errors as suppressed
    /// exceptions.
    private static MistakeException combinedException(List<Mistake> errors) {
        var exception = errors.getFirst().asException();
        errors.stream().skip(1).map(Mistake::asException).forEach(exception::addSuppressed);
        return exception;
    }

    /// Returns all errors that the exception carries, starting with its primary error.
    public static List<Mistake> mistakes(MistakeException exception) {
        var suppressedErrors =
                Arrays.stream(exception.getSuppressed())
                        .filter(MistakeException.class::isInstance)
                        .map(other -> ((MistakeException) other).mistake());
        return Stream.concat(Stream.of(exception.mistake()), suppressedErrors).toList();
    }
}
