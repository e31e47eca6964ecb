package dev.ironwright.protocols.generator.compile;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;

import dev.ironwright.protocols.loader.MemoryCompiler;
import dev.ironwright.protocols.loader.SourceFile;

import java.util.HashMap;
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
    private static final Cache<Map<String, String>, Compiled> COMPILATION_CACHE =
            CacheBuilder.newBuilder().maximumSize(32).softValues().build();

    private static final Set<Kind> WARNING_KINDS = Set.of(Kind.WARNING, Kind.MANDATORY_WARNING);

    private InMemory() {}

    /// Compiles these files, given by path, against the runtime and its libraries.
    public static Compiled compile(Map<String, String> sources) {
        var cachedResult = COMPILATION_CACHE.getIfPresent(sources);
        if (cachedResult != null) {
            return cachedResult;
        }
        var input = CompilerInput.of(sources);
        var compilation = compile(input.sources(), Classpath.options(), input.classes());
        // A failure may be temporary: the compiler reports an interrupt as an unreadable class
        // file.
        if (!compilation.errors().isEmpty()) {
            return compilation;
        }
        var classes = new HashMap<>(input.classes());
        classes.putAll(compilation.classes());
        var result = new Compiled(classes, List.of(), compilation.warnings());
        COMPILATION_CACHE.put(Map.copyOf(sources), result);
        return result;
    }

    /// Compiles these files, given by path.
    ///
    /// @param compilerOptions options of the compiler
    public static Compiled compile(Map<String, String> sources, List<String> compilerOptions) {
        return compile(sources, compilerOptions, Map.of());
    }

    /// Compiles these files, given by path.
    ///
    /// @param compilerOptions options of the compiler
    /// @param additionalClasses additional classes that the sources may use, by binary name
    public static Compiled compile(
            Map<String, String> sources,
            List<String> compilerOptions,
            Map<String, byte[]> additionalClasses) {
        var compilerResult =
                newCompiler(compilerOptions).compile(toSourceFiles(sources), additionalClasses);
        boolean warningsAreErrors =
                !compilerResult.succeeded() && compilerOptions.contains("-Werror");
        return new Compiled(
                compilerResult.classes(),
                selectDiagnostics(compilerResult, kind -> kind == Kind.ERROR || warningsAreErrors),
                selectDiagnostics(compilerResult, WARNING_KINDS::contains));
    }

    /// Passes an unstarted compilation task for the files to the reader, and returns its
    /// result.
    static <T> T withCompilationTask(
            CompilerInput input,
            List<String> compilerOptions,
            Function<JavaCompiler.CompilationTask, T> taskFunction) {
        return newCompiler(compilerOptions)
                .read(toSourceFiles(input.sources()), input.classes(), taskFunction);
    }

    private static MemoryCompiler newCompiler(List<String> compilerOptions) {
        return new MemoryCompiler(compilerOptions, List.of(), MemoryCompiler.Names.AS_THE_FILE);
    }

    private static List<SourceFile> toSourceFiles(Map<String, String> sources) {
        return sources.entrySet().stream()
                .map(sourceEntry -> new SourceFile(sourceEntry.getKey(), sourceEntry.getValue()))
                .toList();
    }

    private static List<Compiled.Fault> selectDiagnostics(
            MemoryCompiler.Result compilerResult, Predicate<Kind> kindFilter) {
        return compilerResult.messages().stream()
                .filter(message -> kindFilter.test(message.getKind()))
                .map(InMemory::toFault)
                .toList();
    }

    private static Compiled.Fault toFault(Diagnostic<? extends JavaFileObject> diagnostic) {
        return new Compiled.Fault(
                Optional.<JavaFileObject>ofNullable(diagnostic.getSource())
                        .map(JavaFileObject::getName)
                        .orElse(""),
                (int) Math.max(0, diagnostic.getLineNumber()),
                diagnostic.getMessage(Locale.ROOT));
    }
}
