package dev.ironwright.protocols.loader;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Maps;

import dev.ironwright.protocols.loader.internal.source.ClassPath;
import dev.ironwright.protocols.loader.internal.source.Libraries;
import dev.ironwright.protocols.loader.internal.source.TypeMismatch;
import dev.ironwright.protocols.loader.internal.source.Warning;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The result of compiling a model's sources.
///
/// Compilation is incremental: if an edit, variant or mutant changes only method bodies, the
/// other files reuse their classes from the previous compilation.
///
/// @param classFiles the class files, by binary name
/// @param sourcesByClassName the source file of each class
record Compilation(
        List<SourceFile> sources,
        Map<String, byte[]> classFiles,
        Map<String, SourceFile> sourcesByClassName,
        List<Diagnostic> warnings,
        List<TypeMismatch> mismatches) {

    private record CacheKey(List<String> fileNames, List<Path> classPath) {}

    /// The most recent compilation of each model that had no warnings or mismatches.
    private static final Cache<CacheKey, Compilation> LATEST_COMPILATIONS =
            CacheBuilder.newBuilder().maximumSize(32).softValues().build();

    /// The javac options, which make it continue after an error and report all errors.
    private static final List<String> JAVAC_OPTIONS =
            List.of(
                    "-proc:none",
                    "-g",
                    // A model's files need not be named after their classes.
                    "-Xlint:all,-auxiliaryclass",
                    "-Xmaxerrs",
                    "10000",
                    "-Xmaxwarns",
                    "10000",
                    "--should-stop=ifError=FLOW");

    /// Compiles these sources against the standard model class path and `extraClassPath`.
    ///
    /// @throws LoadException with all errors, if the sources do not compile
    static Compilation compile(List<SourceFile> sources, List<Path> extraClassPath) {
        return compile(sources, Libraries.onProcessClassPath(extraClassPath));
    }

    static Compilation compile(List<SourceFile> sources, Libraries libraries) {
        var classPath = new ArrayList<>(ClassPath.modelLibraries());
        classPath.addAll(libraries.allEntries());
        var compiler = new MemoryCompiler(JAVAC_OPTIONS, classPath, MemoryCompiler.Names.ANY);
        var cacheKey = new CacheKey(sources.stream().map(SourceFile::name).toList(), classPath);
        var compilation =
                Optional.ofNullable(LATEST_COMPILATIONS.getIfPresent(cacheKey))
                        .flatMap(previousCompilation ->
                                previousCompilation.recompileChanged(sources, compiler))
                        .orElseGet(() -> compile(sources, compiler));
        // A user's library may be rebuilt between two compilations.
        if (compilation.warnings.isEmpty()
                && compilation.mismatches.isEmpty()
                && libraries.addedClassPath().isEmpty()) {
            LATEST_COMPILATIONS.put(cacheKey, compilation);
        }
        return compilation;
    }

    /// Finds the mismatches in the sources of classes that are already built. Finds none if the
    /// sources compile only in their own build.
    static List<TypeMismatch> mismatchesIn(List<SourceFile> sources, Libraries libraries) {
        try {
            return sources.isEmpty() ? List.of() : compile(sources, libraries).mismatches;
        } catch (LoadException _) {
            return List.of();
        }
    }

    /// Returns the compiler's warnings, none of which affects a verdict.
    List<Warning> remarks() {
        return warnings.stream().map(Warning::remark).toList();
    }

    /// Recompiles only the changed files, and reuses the other classes. Returns empty if a
    /// full compilation is needed, because a declaration changed or javac reported an error or
    /// warning.
    private Optional<Compilation> recompileChanged(
            List<SourceFile> newSources, MemoryCompiler compiler) {
        var unchangedFiles = new HashSet<>(sources);
        var changedFiles =
                newSources.stream().filter(file -> !unchangedFiles.contains(file)).toList();
        if (changedFiles.isEmpty()) {
            return Optional.of(this);
        }
        unchangedFiles.retainAll(newSources);
        var reusedClasses =
                Map.copyOf(
                        Maps.filterKeys(
                                classFiles,
                                className ->
                                        unchangedFiles.contains(
                                                sourcesByClassName.get(className))));
        if (reusedClasses.isEmpty()) {
            return Optional.empty();
        }
        var newMismatches = new ArrayList<TypeMismatch>();
        var result = compiler.compile(newSources, changedFiles, reusedClasses, newMismatches::add);
        var replacedClasses =
                Maps.filterKeys(classFiles, className -> !reusedClasses.containsKey(className));
        var messages = CompilerMessages.of(result.messages(), newSources);
        if (!result.succeeded()
                || !messages.warnings().isEmpty()
                || !newMismatches.isEmpty()
                || !ClassSignatures.haveSameDeclarations(replacedClasses, result.classes())) {
            return Optional.empty();
        }
        return Optional.of(
                new Compilation(
                        newSources,
                        union(reusedClasses, result.classes()),
                        union(
                                Maps.filterKeys(sourcesByClassName, reusedClasses::containsKey),
                                result.origins()),
                        List.of(),
                        List.of()));
    }

    private static <T> Map<String, T> union(Map<String, T> firstMap, Map<String, T> secondMap) {
        var mergedMap = new HashMap<>(firstMap);
        mergedMap.putAll(secondMap);
        return Map.copyOf(mergedMap);
    }

    private static Compilation compile(List<SourceFile> sources, MemoryCompiler compiler) {
        var mismatches = new ArrayList<TypeMismatch>();
        var result = compiler.compile(sources, sources, Map.of(), mismatches::add);
        var messages = CompilerMessages.of(result.messages(), sources);
        if (!result.succeeded()) {
            throw new LoadException(
                    "the model does not compile: %s error%s in %s%s"
                            .formatted(
                                    messages.errors().size(),
                                            messages.errors().size() == 1 ? "" : "s",
                                    String.join(
                                                    ", ",
                                                    sources.stream()
                                                            .map(SourceFile::name)
                                                            .toList()),
                                            result.output().isBlank()
                                                    ? ""
                                                    : "\n" + result.output()),
                    messages.errors());
        }
        return new Compilation(
                sources, result.classes(), result.origins(), messages.warnings(), mismatches);
    }
}
