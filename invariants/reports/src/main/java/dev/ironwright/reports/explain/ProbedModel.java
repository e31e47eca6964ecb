package dev.ironwright.reports.explain;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;

import dev.ironwright.protocols.loader.Loader;
import dev.ironwright.protocols.loader.SourceFile;
import dev.ironwright.protocols.loader.internal.instrument.ModelClassLoader;
import dev.ironwright.protocols.loader.internal.source.ClassPath;
import dev.ironwright.protocols.loader.internal.source.JarCopies;
import dev.ironwright.protocols.model.Model;
import dev.ironwright.reports.flow.FlowTracker;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/// A second copy of a model's classes, compiled with probes and rewritten like the original.
final class ProbedModel {

    /// The same sources are often loaded again, for example to check other bounds.
    private static final Cache<List<SourceFile>, ProbedCode> COMPILED =
            CacheBuilder.newBuilder().maximumSize(16).softValues().build();

    private final ProbedCode compiled;
    private final ModelCopy copy;

    ProbedModel(Model model, ProbedCode compiled) throws ReflectiveOperationException {
        this.compiled = compiled;
        var libraries = Loader.classPath(model);
        var loader =
                Loader.withOptimizations(
                        false,
                        () -> new ModelClassLoader(compiled.classes(), _ -> true, libraries));
        copy =
                new ModelCopy(
                        model,
                        loader.loadClass(model.type().getName()),
                        compiled.classes().keySet());
    }

    static ProbedCode compile(Model model, List<SourceFile> files) throws Exception {
        var libraries = new ArrayList<>(JarCopies.currentEntries(Loader.classPath(model)));
        ClassPath.codeLocationOf(model.type()).ifPresent(libraries::add);
        Callable<ProbedCode> compiler = () -> new ProbedCode(files, libraries, Map.of());
        // A user's library may have been rebuilt.
        return Loader.classPath(model).isEmpty() ? COMPILED.get(files, compiler) : compiler.call();
    }

    ModelCopy copy() {
        return copy;
    }

    /// Runs one piece of the copy's code at a time.
    synchronized ProbedCode.Run run(CopiedCall call, ChangedLines changes) {
        return compiled.run(() -> new FlowTracker(call.inputs()).run(call.code()), changes);
    }
}
