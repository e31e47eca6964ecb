package dev.ironwright.protocols.generator.compile;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;

import dev.ironwright.protocols.loader.MemoryCompiler;
import dev.ironwright.protocols.loader.SourceFile;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

import javax.tools.Diagnostic;
import javax.tools.Diagnostic.Kind;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;

/// Compiles generated sources in memory and caches recent results.
public final class InMemory {

    /// Recent results. Generated code is compiled once to validate it, and again to test or
    /// run it.
    private static final Cache<Map<String, String>, Compiled> CACHE =
            CacheBuilder.newBuilder().maximumSize(32).softValues().build();

    private static final Set<Kind> WARNINGS = Set.of(Kind.WARNING, Kind.MANDATORY_WARNING);

    private InMemory() {}

    /// Compiles these files, given by path, against the runtime and its libraries.
    public static Compiled compile(Map<String, String> sources) {
        var cachedResult = CACHE.getIfPresent(sources);
        if (cachedResult != null) {
            return cachedResult;
        }
        var compilation = compile(sources, Classpath.options());
        // A failure may be temporary: the compiler reports an interrupt as an unreadable class
        // file.
        if (compilation.errors().isEmpty()) {
            CACHE.put(Map.copyOf(sources), compilation);
        }
        return compilation;
    }

    /// Compiles these files, given by path.
    ///
    /// @param options options of the compiler
    public static Compiled compile(Map<String, String> sources, List<String> options) {
        return compile(sources, options, Map.of());
    }

    /// Compiles these files, given by path.
    ///
    /// @param options options of the compiler
    /// @param classes additional classes that the sources may use, by binary name
    public static Compiled compile(
            Map<String, String> sources, List<String> options, Map<String, byte[]> classes) {
        var result = compiler(options).compile(files(sources), classes);
        boolean warningsAreErrors = !result.succeeded() && options.contains("-Werror");
        return new Compiled(
                result.classes(),
                faults(result, kind -> kind == Kind.ERROR || warningsAreErrors),
                faults(result, WARNINGS::contains));
    }

    /// Passes an unstarted compilation task for the files to the reader, and returns its
    /// result.
    static <T> T read(
            Map<String, String> sources,
            List<String> options,
            Function<JavaCompiler.CompilationTask, T> reader) {
        return compiler(options).read(files(sources), reader);
    }

    private static MemoryCompiler compiler(List<String> options) {
        return new MemoryCompiler(options, List.of(), MemoryCompiler.Names.AS_THE_FILE);
    }

    private static List<SourceFile> files(Map<String, String> sources) {
        return sources.entrySet().stream()
                .map(each -> new SourceFile(each.getKey(), each.getValue()))
                .toList();
    }

    private static List<Compiled.Fault> faults(
            MemoryCompiler.Result result, Predicate<Kind> kindFilter) {
        return result.messages().stream()
                .filter(message -> kindFilter.test(message.getKind()))
                .map(InMemory::fault)
                .toList();
    }

    private static Compiled.Fault fault(Diagnostic<? extends JavaFileObject> diagnostic) {
        return new Compiled.Fault(
                Optional.<JavaFileObject>ofNullable(diagnostic.getSource())
                        .map(JavaFileObject::getName)
                        .orElse(""),
                (int) Math.max(0, diagnostic.getLineNumber()),
                diagnostic.getMessage(Locale.ROOT));
    }
}
