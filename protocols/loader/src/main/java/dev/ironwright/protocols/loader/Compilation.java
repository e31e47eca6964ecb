package dev.ironwright.protocols.loader;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Maps;

import dev.ironwright.protocols.loader.internal.source.ClassPath;
import dev.ironwright.protocols.loader.internal.source.Libraries;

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
/// @param classes the class files, by binary name
/// @param origins the source file of each class
record Compilation(
        List<SourceFile> sources,
        Map<String, byte[]> classes,
        Map<String, SourceFile> origins,
        List<Diagnostic> warnings) {

    private record CacheKey(List<String> files, List<Path> classPath) {}

    /// The most recent compilation of each model that had no warnings.
    private static final Cache<CacheKey, Compilation> LATEST =
            CacheBuilder.newBuilder().maximumSize(32).softValues().build();

    /// The javac options, which make it continue after an error and report all errors.
    private static final List<String> OPTIONS =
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
    static Compilation of(List<SourceFile> sources, List<Path> extraClassPath) {
        return of(sources, Libraries.ofProcess(extraClassPath));
    }

    static Compilation of(List<SourceFile> sources, Libraries libraries) {
        var classPath = new ArrayList<>(ClassPath.ofModels());
        classPath.addAll(libraries.all());
        var compiler = new MemoryCompiler(OPTIONS, classPath, MemoryCompiler.Names.ANY);
        var key = new CacheKey(sources.stream().map(SourceFile::name).toList(), classPath);
        var compilation =
                Optional.ofNullable(LATEST.getIfPresent(key))
                        .flatMap(before -> before.recompileChanged(sources, compiler))
                        .orElseGet(() -> of(sources, compiler));
        // A user's library may be rebuilt between two compilations.
        if (compilation.warnings.isEmpty() && libraries.added().isEmpty()) {
            LATEST.put(key, compilation);
        }
        return compilation;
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
                                classes, name -> unchangedFiles.contains(origins.get(name))));
        if (reusedClasses.isEmpty()) {
            return Optional.empty();
        }
        var result = compiler.compile(newSources, changedFiles, reusedClasses);
        var replacedClasses = Maps.filterKeys(classes, name -> !reusedClasses.containsKey(name));
        var messages = CompilerMessages.of(result.messages());
        if (!result.succeeded()
                || !messages.warnings().isEmpty()
                || !Declarations.areSame(replacedClasses, result.classes())) {
            return Optional.empty();
        }
        return Optional.of(
                new Compilation(
                        newSources,
                        union(reusedClasses, result.classes()),
                        union(
                                Maps.filterKeys(origins, reusedClasses::containsKey),
                                result.origins()),
                        List.of()));
    }

    private static <T> Map<String, T> union(Map<String, T> one, Map<String, T> other) {
        var union = new HashMap<>(one);
        union.putAll(other);
        return Map.copyOf(union);
    }

    private static Compilation of(List<SourceFile> sources, MemoryCompiler compiler) {
        var result = compiler.compile(sources);
        var messages = CompilerMessages.of(result.messages());
        if (!result.succeeded()) {
            throw new LoadException(
                    "the model does not compile: %d error%s in %s%s"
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
        return new Compilation(sources, result.classes(), result.origins(), messages.warnings());
    }
}
