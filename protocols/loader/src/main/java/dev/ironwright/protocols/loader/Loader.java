package dev.ironwright.protocols.loader;

import dev.ironwright.protocols.loader.internal.instrument.ExtendedClassLoader;
import dev.ironwright.protocols.loader.internal.instrument.ModelClassLoader;
import dev.ironwright.protocols.loader.internal.lint.ModelClasses;
import dev.ironwright.protocols.loader.internal.lint.ModelErrorScan;
import dev.ironwright.protocols.loader.internal.lint.ReachableCode;
import dev.ironwright.protocols.loader.internal.source.ClassPath;
import dev.ironwright.protocols.loader.internal.source.Jar;
import dev.ironwright.protocols.loader.internal.source.Libraries;
import dev.ironwright.protocols.loader.internal.source.SourceOutline;
import dev.ironwright.protocols.loader.internal.source.SourceReader;
import dev.ironwright.protocols.loader.internal.source.VariantPatch;
import dev.ironwright.protocols.loader.internal.source.Warning;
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
import java.util.function.Supplier;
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
        var libraries = Libraries.addedByUser(classPath);
        return switch (ModelName.parse(modelName)) {
            case ModelName.BuiltIn(var libraryEntry, var variantName) ->
                    variantName
                            .map(requestedVariant ->
                                    loadBuiltInVariant(libraryEntry, requestedVariant))
                            .orElseGet(() -> loadBuiltIn(libraryEntry, Optional.empty()));
            case ModelName.JavaFile(var path, var variantName) ->
                    scanAndLoad(compileJavaFile(path, variantName, libraries));
            case ModelName.Folder(var path, var variantName) ->
                    scanAndLoad(
                            CompiledModel.compileInProject(
                                    path.toString(),
                                    SourceReader.readSources(path),
                                    libraries,
                                    findVariantPatch(path, variantName)));
            case ModelName.JarFile(var path) -> loadJar(path, libraries);
        };
    }

    /// Compiles the model in a Java file, together with the other source files of the project
    /// that are part of that model.
    ///
    /// @param nameSuffix the text after the colon in the model's name, which selects either a
    /// variant (a patch to the model) or one of several protocol classes in the file
    private static CompiledModel compileJavaFile(
            Path path, Optional<String> nameSuffix, Libraries libraries) {
        var variantName = variantSuffix(path, nameSuffix);
        var modelLocation =
                variantName.equals(nameSuffix)
                        ? path.toString()
                        : nameSuffix.orElseThrow() + ".java";
        var compiledModel =
                CompiledModel.compileInProject(
                        modelLocation,
                        List.of(SourceReader.read(path)),
                        libraries,
                        findVariantPatch(path, variantName));
        if (!variantName.equals(nameSuffix)
                && !modelLocation.equals(
                        compiledModel.classes().protocolClass().getSimpleName() + ".java")) {
            throw new LoadException(
                    "no such variant or protocol in %s: %s; check the name after the colon"
                            .formatted(path, nameSuffix.orElseThrow()));
        }
        return compiledModel;
    }

    /// Returns `nameSuffix` if it is to be read as the name of a variant, which is a patch to
    /// the model. Returns empty if it instead names a class in the file at `path`.
    static Optional<String> variantSuffix(Path path, Optional<String> nameSuffix) {
        return nameSuffix.filter(suffixName ->
                SourceReader.readVariants(path).stream()
                                .anyMatch(file ->
                                        SourceReader.isVariantNamed(file.simpleName(), suffixName))
                        || !new SourceOutline(SourceReader.read(path)).declaresType(suffixName));
    }

    /// Runs a task that loads models on the calling thread, and sets whether their streams and
    /// records are rewritten for speed, as they are by default.
    ///
    /// ```java
    /// Loaded plain = Loader.withOptimizations(false, () -> Loader.load("Ticket.java"));
    /// ```
    public static <T> T withOptimizations(boolean enabled, Supplier<T> task) {
        return ModelClassLoader.withOptimizations(enabled, task);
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
        return ProtocolFinder.findInFolder(folder, Libraries.addedByUser(classPath));
    }

    /// Compiles edited sources of a loaded model, such as a mutant, with that model's class path.
    public static Loaded recompile(Model originalModel, List<SourceFile> sources) {
        boolean optimizes =
                !(originalModel.type().getClassLoader() instanceof ModelClassLoader loader)
                        || loader.optimizes();
        return withOptimizations(optimizes, () -> compileEdited(originalModel, sources));
    }

    private static Loaded compileEdited(Model originalModel, List<SourceFile> sources) {
        var protocolClass = originalModel.type();
        var compiledModel =
                CompiledModel.compile(
                        protocolClass.getSimpleName() + ".java",
                        sources,
                        Libraries.addedByUser(classPath(originalModel)),
                        Optional.empty());
        return loadEdited(compiledModel, protocolClass);
    }

    /// Like [#recompile], for a model that needs this process's class path, such as one in a test.
    /// For internal use; this member is not public API.
    public static Loaded recompileInProcess(Model originalModel, List<SourceFile> sources) {
        var protocol = new ClassPathProtocol(originalModel.type(), Optional.empty());
        return loadEdited(protocol.compileEdited(sources), originalModel.type());
    }

    private static Loaded loadEdited(CompiledModel compiledModel, Class<?> protocolClass) {
        var helperClassNames =
                compiledModel.classes().allClasses().stream()
                        .filter(modelClass ->
                                !modelClass.getPackageName().equals(protocolClass.getPackageName()))
                        .map(Class::getName)
                        .collect(Collectors.toSet());
        return scanAndLoad(compiledModel.withHelpers(helperClassNames));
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
                CompiledModel.compile(
                        sources.getFirst().name(),
                        sources,
                        Libraries.addedByUser(List.of()),
                        Optional.empty()));
    }

    /// Applies a `.variant` file to a model's sources.
    ///
    /// @throws LoadException if the variant does not match the sources
    public static List<SourceFile> seeded(List<SourceFile> sources, SourceFile variantFile) {
        return VariantPatch.read(variantFile).applyTo(sources);
    }

    /// Reloads a model with additional `java.util.ServiceLoader` providers.
    ///
    /// @param providerFolder a folder with the providers' classes and `META-INF/services`
    public static Loaded extended(Loaded loadedModel, Path providerFolder) throws IOException {
        // The loader stays open, because it loads classes for as long as the model is used.
        var model =
                new ExtendedClassLoader(loadedModel.model().type(), providerFolder)
                        .reloadModel(loadedModel.model());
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
                switch (ModelName.parse(modelName)) {
                    case ModelName.BuiltIn(var libraryEntry, var variantName) ->
                            variantName
                                    .map(requestedVariant ->
                                            findVariantPatch(libraryEntry, requestedVariant)
                                                    .applyTo(requireSources(libraryEntry)))
                                    .orElseGet(() -> libraryEntry.packageFiles().sources());
                    case ModelName.JavaFile(var path, var variantName) ->
                            modelSources(
                                    List.of(SourceReader.read(path)),
                                    findVariantPatch(path, variantSuffix(path, variantName)));
                    case ModelName.Folder(var path, var variantName) ->
                            modelSources(
                                    SourceReader.readSources(path),
                                    findVariantPatch(path, variantName));
                    case ModelName.JarFile(var path) -> Jar.read(path).sources();
                });
    }

    /// Returns a model's named configurations: the variants that only choose bounds.
    ///
    /// @throws LoadException if the model is missing or a variant is unreadable
    public static List<Variant> configurations(String modelName) {
        return variants(modelName).stream().filter(Variant::isConfiguration).toList();
    }

    /// Returns all variants of a model. For internal use; this member is not public API.
    public static List<Variant> variants(String modelName) {
        List<SourceFile> variantFiles =
                switch (ModelName.parse(modelName)) {
                    case ModelName.BuiltIn(var libraryEntry, var _) ->
                            libraryEntry.packageFiles().variants();
                    case ModelName.JavaFile(var path, var _) -> SourceReader.readVariants(path);
                    case ModelName.Folder(var path, var _) -> SourceReader.readVariants(path);
                    case ModelName.JarFile _ -> List.of();
                };
        return variantFiles.stream().map(file -> VariantPatch.read(file).variant()).toList();
    }

    private static Loaded loadBuiltIn(Library.Entry libraryEntry, Optional<Variant> configuration) {
        var sources = new Sources(() -> libraryEntry.packageFiles().sources());
        var model = Model.of(libraryEntry.type());
        return new Loaded(
                libraryEntry.name() + configuration.map(variant -> ":" + variant.name()).orElse(""),
                configuration.map(variant -> model.aiming(variant.goals())).orElse(model),
                sources,
                configuration,
                List.of());
    }

    private static Loaded loadBuiltInVariant(Library.Entry libraryEntry, String variantName) {
        var patch = findVariantPatch(libraryEntry, variantName);
        if (patch.variant().isConfiguration()) {
            return loadBuiltIn(libraryEntry, Optional.of(patch.variant()));
        }
        var protocolClassPath = ClassPath.codeLocationOf(libraryEntry.type()).stream().toList();
        var sources = requireSources(libraryEntry);
        return scanAndLoad(
                CompiledModel.compile(
                        sources.getFirst().name(),
                        sources,
                        Libraries.onProcessClassPath(protocolClassPath),
                        Optional.of(patch)));
    }

    private static List<SourceFile> requireSources(Library.Entry libraryEntry) {
        var sources = libraryEntry.packageFiles().sources();
        if (sources.isEmpty()) {
            throw new LoadException(
                    ("the variant cannot be applied because the source %s.java is"
                                    + " missing; package it next to the class")
                            .formatted(libraryEntry.type().getName()));
        }
        return sources;
    }

    private static VariantPatch findVariantPatch(Library.Entry libraryEntry, String variantName) {
        return VariantPatch.findByName(
                variantName, libraryEntry.name(), libraryEntry.packageFiles().variants());
    }

    private static List<SourceFile> modelSources(
            List<SourceFile> initialFiles, Optional<VariantPatch> patch) {
        return new ModelFiles(initialFiles, Libraries.addedByUser(List.of())).sources(patch);
    }

    static Optional<VariantPatch> findVariantPatch(Path path, Optional<String> variantName) {
        return variantName.map(requestedVariant ->
                VariantPatch.findByName(
                        requestedVariant, path.toString(), SourceReader.readVariants(path)));
    }

    private static Loaded loadJar(Path path, Libraries libraries) {
        ForeignCode.beforeLoadingJar();
        var jar = Jar.read(path);
        var classes =
                ModelClasses.ofJar(jar.classFiles(), path.toString(), libraries.addedClassPath());
        return scanAndLoad(
                new CompiledModel(
                        jar.sources(),
                        jar.sources(),
                        classes,
                        List.of(),
                        Compilation.mismatchesIn(jar.sources(), libraries),
                        Optional.empty(),
                        Set.of()));
    }

    static Loaded scanAndLoad(CompiledModel compiledModel) {
        var sources =
                new Sources(
                        compiledModel::sources,
                        compiledModel.variant().map(_ -> compiledModel.unpatchedSources()));
        var variant = compiledModel.variant();
        var scanResult = scanForErrors(compiledModel.classes(), sources);
        var warnings = new ArrayList<>(compiledModel.warnings());
        warnings.addAll(scanResult.warnings());
        var errors = new ArrayList<Mistake>();
        for (var error : scanResult.errors()) {
            if (compiledModel.isOnlyWarning(error)) {
                warnings.add(toWarning(error, sources, scanResult.code()));
            } else if (!compiledModel.isInEnclosingTest(error)) {
                errors.add(error);
            }
        }
        for (var mismatch : compiledModel.mismatches()) {
            var error = mismatch.error();
            if (compiledModel.isInEnclosingTest(error)) {
                continue;
            }
            boolean isOwnCode =
                    !compiledModel.isInHelper(error)
                            && compiledModel.classes().allClasses().stream()
                                    .anyMatch(it -> it.getName().equals(error.site().type()));
            if (!isOwnCode && !scanResult.code().mayUse(error.site())) {
                warnings.add(Warning.remark(mismatch.diagnostic()));
            } else {
                // An error would keep the model's stored scenarios and checkpoints from opening.

                warnings.add(new Warning(Warning.Kind.SUSPECT_COMPARISON, mismatch.diagnostic()));
            }
        }
        if (!errors.isEmpty()) {
            throw combinedException(errors);
        }
        var declaredModel = compiledModel.classes().buildModel();
        var model =
                variant.map(appliedVariant -> declaredModel.aiming(appliedVariant.goals()))
                        .orElse(declaredModel);
        var modelName =
                model.name()
                        + variant.map(appliedVariant -> ":" + appliedVariant.name()).orElse("");
        return withWarnings(new Loaded(modelName, model, sources, variant, List.of()), warnings);
    }

    static Loaded withWarnings(Loaded loaded, List<Warning> warnings) {
        return new Loaded(
                loaded.name(),
                loaded.model(),
                loaded.sources().withWarnings(warnings),
                loaded.variant(),
                warnings.stream().map(Warning::diagnostic).toList());
    }

    private static Warning toWarning(Mistake error, Sources sources, ReachableCode code) {
        var message =
                error.what()
                        + "; the verdict is valid only if no step or claim depends on this code";
        var diagnostic =
                sources.locate(error.site())
                        .map(span -> Diagnostic.of(span.file(), error.site().line(), 0, message))
                        .orElseGet(() -> Diagnostic.of(error.site().type(), message));
        return new Warning(
                code.mayUse(error.site()) ? Warning.Kind.IMPURE_HELPER : Warning.Kind.REMARK,
                diagnostic);
    }

    private static ModelErrorScan scanForErrors(ModelClasses classes, Sources sources) {
        try {
            return ModelErrorScan.scan(classes, sources);
        } catch (LinkageError | TypeNotPresentException e) {
            throw new LoadException(
                    ("the model %s needs a class that was not found: %s; add its"
                                    + " library with --class-path")
                            .formatted(classes.protocolClass().getName(), e.getMessage()),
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
                        .map(suppressedException ->
                                ((MistakeException) suppressedException).mistake());
        return Stream.concat(Stream.of(exception.mistake()), suppressedErrors).toList();
    }
}
