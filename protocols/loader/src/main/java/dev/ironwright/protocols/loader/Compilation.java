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

    private record Place(List<String> files, List<Path> classPath) {}

    /// The latest of each model without warnings.
    private static final Cache<Place, Compilation> LATEST =
            CacheBuilder.newBuilder().maximumSize(32).softValues().build();

    /// All errors are wanted, so the compiler goes on after the first as far as it can.
    private static final List<String> OPTIONS =
            List.of(
                    "-proc:none",
                    "-g",
                    // Nobody has to name a file after the class in it.
                    "-Xlint:all,-auxiliaryclass",
                    "-Xmaxerrs",
                    "10000",
                    "-Xmaxwarns",
                    "10000",
                    "--should-stop=ifError=FLOW");

    /// Compiles these sources against what every model may use, and `more`.
    ///
    /// @throws LoadException with every error when they do not compile
    static Compilation of(List<SourceFile> sources, List<Path> more) {
        return of(sources, Libraries.ofProcess(more));
    }

    static Compilation of(List<SourceFile> sources, Libraries libraries) {
        var classPath = new ArrayList<>(ClassPath.ofModels());
        classPath.addAll(libraries.all());
        var compiler = new MemoryCompiler(OPTIONS, classPath, MemoryCompiler.Names.ANY);
        var place = new Place(sources.stream().map(SourceFile::name).toList(), classPath);
        var compilation =
                Optional.ofNullable(LATEST.getIfPresent(place))
                        .flatMap(before -> before.changed(sources, compiler))
                        .orElseGet(() -> of(sources, compiler));
        // A user's library may be rebuilt between two compilations.
        if (compilation.warnings.isEmpty() && libraries.added().isEmpty()) {
            LATEST.put(place, compilation);
        }
        return compilation;
    }

    /// The same with the classes of the files that have changed; nothing where others may have to be
    /// compiled again too, or where the compiler has something to say.
    private Optional<Compilation> changed(List<SourceFile> now, MemoryCompiler compiler) {
        var same = new HashSet<>(sources);
        var changed = now.stream().filter(file -> !same.contains(file)).toList();
        if (changed.isEmpty()) {
            return Optional.of(this);
        }
        same.retainAll(now);
        var kept = Map.copyOf(Maps.filterKeys(classes, name -> same.contains(origins.get(name))));
        if (kept.isEmpty()) {
            return Optional.empty();
        }
        var result = compiler.compile(now, changed, kept);
        var replaced = Maps.filterKeys(classes, name -> !kept.containsKey(name));
        var messages = CompilerMessages.of(result.messages());
        if (!result.succeeded()
                || !messages.warnings().isEmpty()
                || !Declarations.areSame(replaced, result.classes())) {
            return Optional.empty();
        }
        return Optional.of(
                new Compilation(
                        now,
                        joined(kept, result.classes()),
                        joined(Maps.filterKeys(origins, kept::containsKey), result.origins()),
                        List.of()));
    }

    private static <T> Map<String, T> joined(Map<String, T> one, Map<String, T> other) {
        var all = new HashMap<>(one);
        all.putAll(other);
        return Map.copyOf(all);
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
