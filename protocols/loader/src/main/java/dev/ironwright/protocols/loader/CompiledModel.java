package dev.ironwright.protocols.loader;

import com.google.common.collect.Maps;

import dev.ironwright.protocols.loader.internal.lint.ModelClasses;
import dev.ironwright.protocols.loader.internal.source.Libraries;
import dev.ironwright.protocols.loader.internal.source.VariantPatch;
import dev.ironwright.protocols.model.Mistake;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A model that was compiled and not yet scanned for errors.
///
/// @param sources with the variant applied
/// @param warnings from the compiler, and about files that were left out
/// @param helpers the names of the classes in helper files; see [ModelFiles#isHelper]
record CompiledModel(
        List<SourceFile> sources,
        ModelClasses classes,
        List<Diagnostic> warnings,
        Optional<Variant> variant,
        Set<String> helpers) {

    /// Compiles exactly these sources.
    ///
    /// @param where the file or folder that is the model, by which one of several protocols is chosen
    static CompiledModel of(
            String where,
            List<SourceFile> sources,
            Libraries libraries,
            Optional<VariantPatch> patch) {
        var patchedSources = patch.map(it -> it.applyTo(sources)).orElse(sources);
        var compilation = Compilation.of(patchedSources, libraries);
        return new CompiledModel(
                patchedSources,
                ModelClasses.of(compilation.classes(), where, libraries.added()),
                compilation.warnings(),
                patch.map(VariantPatch::variant),
                Set.of());
    }

    /// Compiles these files together with the rest of the model in their project.
    static CompiledModel inProject(
            String modelLocation,
            List<SourceFile> initialFiles,
            Libraries libraries,
            Optional<VariantPatch> patch) {
        var files = new ModelFiles(initialFiles, libraries);
        var compilation = Compilation.of(files.sources(patch), libraries);
        return of(
                files,
                compilation,
                ModelClasses.of(compilation.classes(), modelLocation, libraries.added()),
                patch);
    }

    static CompiledModel of(
            ModelFiles files,
            Compilation compilation,
            ModelClasses classes,
            Optional<VariantPatch> patch) {
        var helpers = compilation.sources().stream().filter(files::isHelper).toList();
        return new CompiledModel(
                compilation.sources(),
                classes,
                Stream.concat(compilation.warnings().stream(), files.warnings().stream()).toList(),
                patch.map(VariantPatch::variant),
                Set.copyOf(Maps.filterValues(compilation.origins(), helpers::contains).keySet()));
    }

    CompiledModel withHelpers(Set<String> names) {
        return new CompiledModel(sources, classes, warnings, variant, names);
    }

    /// Whether a finding is only a warning. Helpers are application code, of which the model may
    /// call only a pure part. The source scan attributes an anonymous protocol's code to the
    /// method around it.
    boolean tolerates(Mistake error) {
        var method = classes.protocol().getEnclosingMethod();
        var site = error.site();
        return method != null && site.type().equals(method.getDeclaringClass().getName())
                ? site.member().equals(method.getName())
                : helpers.contains(site.type())
                        && (error.kind() == Mistake.Kind.IMPURE
                                || error.kind() == Mistake.Kind.STATIC_MUTABLE);
    }

    /// Whether a finding is in the test code around a nested protocol.
    boolean isOutside(Mistake error) {
        var type = error.site().type();
        return (type + "$").startsWith(classes.protocol().getNestHost().getName() + "$")
                && classes.all().stream().noneMatch(each -> each.getName().equals(type));
    }
}
