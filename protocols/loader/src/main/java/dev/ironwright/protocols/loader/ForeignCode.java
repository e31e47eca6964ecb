package dev.ironwright.protocols.loader;

import dev.ironwright.protocols.loader.internal.lint.EffectScan;
import dev.ironwright.protocols.loader.internal.source.Libraries;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Keeps a page, trace or scenario from running a jar or impure code. Such a file chooses its
/// model, and its reader takes it for a document. For internal use; this class is not public API.
///
/// This is a static check and not a sandbox. It ends before any class of the model is initialized.
public final class ForeignCode {
    private static final ScopedValue<String> GUARDED_MODEL = ScopedValue.newInstance();

    private ForeignCode() {}

    /// Thrown instead of running code that needs the user's consent. The message names that code.
    public static final class ConsentException extends RuntimeException {
        private static final long serialVersionUID = 1;

        private ConsentException(String modelName, String reason) {
            super("the file's model %s was not run, because %s".formatted(modelName, reason));
        }
    }

    /// Runs a task that loads a file's model on the calling thread.
    ///
    /// @param libraries the jars and class folders that the file, rather than the user, has chosen
    /// @throws ConsentException unless the model is built in, or consists of pure sources
    public static <T> T excluding(String modelName, List<Path> libraries, Supplier<T> loading) {
        if (ModelPlace.isBuiltIn(modelName)) {
            return loading.get();
        }
        if (!libraries.isEmpty()) {
            // Even the compiler must not see them, because it starts the plug-ins that it finds.
            throw new ConsentException(
                    modelName,
                    libraries.stream()
                            .map(Path::toString)
                            .collect(Collectors.joining(", ", "it loads compiled code from ", "")));
        }
        return ScopedValue.where(GUARDED_MODEL, modelName).call(loading::get);
    }

    static void beforeLoadingJar() {
        if (GUARDED_MODEL.isBound()) {
            throw new ConsentException(GUARDED_MODEL.get(), "it is a jar");
        }
    }

    /// Checks the result of compiling a model's sources.
    static void beforeLoading(Compilation compilation) {
        if (GUARDED_MODEL.isBound()) {
            EffectScan.findFirst(compilation.classFiles())
                    .ifPresent(use -> {
                        var file =
                                Objects.requireNonNull(
                                        compilation.sourcesByClassName().get(use.className()));
                        throw new ConsentException(
                                GUARDED_MODEL.get(),
                                "%s%s uses %s, which may be impure"
                                        .formatted(
                                                file.name(),
                                                use.line() > 0 ? ":" + use.line() : "",
                                                use.member()));
                    });
        }
    }

    /// Checks a variant's original, which the explanation of a trace also runs.
    static void beforeLoadingVariantOf(List<SourceFile> original, Libraries libraries) {
        if (GUARDED_MODEL.isBound()) {
            try {
                beforeLoading(Compilation.compile(original, libraries));
            } catch (LoadException _) {
                // Sources that do not compile cannot run.
            }
        }
    }
}
